// Runs one test, and prints the line that Tests/Tools/run.sh counts.
export async function test(name, body) {
  if (process.env.ONLY && !name.includes(process.env.ONLY)) return
  try {
    await body()
    console.log(`ok: ${name}`)
  } catch (error) {
    console.log(`FAILED: ${name}\n${error.stack}`)
    process.exitCode = 1
  }
}
