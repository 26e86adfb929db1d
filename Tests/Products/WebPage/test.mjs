/** Calls a function if a signal ends this process. Returns a function that cancels this. */
export function whenInterrupted(cleanUp) {
  const signals = ['SIGHUP', 'SIGINT', 'SIGTERM']
  const cancel = () => signals.forEach(signal => process.off(signal, end))
  function end(signal) {
    cancel()
    cleanUp()
    process.kill(process.pid, signal)
  }
  for (const signal of signals) process.on(signal, end)
  return cancel
}

/** Runs one test, and prints the line that Tests/Tools/run.sh counts. */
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
