// Plays a lesson's first question in WebKit, Safari's engine, and opens the page as Lockdown Mode does.
//
// usage: xvfb-run -a -s -noreset node Tests/Products/WebPage/webkit.mjs [PICTURE]
//
// Without -noreset, the X server resets when one test's browser ends, and can refuse that of the next test. The driver
// then never answers.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { pageAddress } from './chromium.mjs'
import { test, whenInterrupted } from './test.mjs'

/** Returns a function's value as soon as it is true. WebDriver has no signal to wait for. */
async function until(what, value) {
  for (const end = Date.now() + 120_000; Date.now() < end; await setTimeout(100)) {
    const result = await value()
    if (result) return result
  }
  assert.fail(`waited in vain for ${what}`)
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

/** Runs a test in a new WebKit with these further variables in its environment. */
const inWebKit = (name, variables, body) => test(name, async () => {
  const HOME = mkdtempSync(`${tmpdir()}/raft-tui-webkit-`), port = await freePort()
  const env = { ...process.env, HOME, NO_AT_BRIDGE: '1', DBUS_SESSION_BUS_ADDRESS: 'disabled:', ...variables }
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], { stdio: ['ignore', 'ignore', 'inherit'], detached: true, env })
  const ended = once(driver, 'exit')
  const kill = () => process.kill(-driver.pid, 'SIGKILL'), cancel = whenInterrupted(kill)
  async function call(path, body) {
    const { value } = await (await fetch(`http://127.0.0.1:${port}/${path}`, body && { method: 'POST', body: JSON.stringify(body) })).json()
    assert(!value?.error, value?.message)
    return value
  }
  try {
    await until('the driver', () => call('status').catch(() => null))
    const session = `session/${(await call('session', { capabilities: {} })).sessionId}`
    const evaluate = expression => call(`${session}/execute/sync`, { script: `return ${expression}`, args: [] })
    await call(`${session}/url`, { url: `${pageAddress}#v1&lesson=commit` })
    await body({
      evaluate,
      sees: pattern => until(pattern, () => evaluate(`${pattern}.test(document.body.innerText)`)).catch(async error => {
        throw new Error(`${error.message}\n${await evaluate('document.body.innerText')}`)
      }),
      async click(selector) {
        const [element] = Object.values(await call(`${session}/element`, { using: 'css selector', value: selector }))
        await call(`${session}/element/${element}/click`, {})
      },
      savePicture: async path => writeFileSync(path, await call(`${session}/screenshot`), 'base64'),
    })
  } finally {
    cancel()
    kill()
    await ended
    rmSync(HOME, { recursive: true, force: true, maxRetries: 20 })
  }
})

// WebKitGTK's interpreter for WebAssembly can crash on a busy machine, so this test uses only its compilers.
await inWebKit('in WebKit, clicks lead to a question and answer it', { JSC_useWasmIPInt: '0' }, async tab => {
  await tab.sees(/1 of 11[^]*n1 leads, and[^]*LEADER[^]*Next/)
  await tab.click('#buttons .primary')
  await tab.sees(/nothing yet/)
  await tab.click('.choice:last-child')
  await tab.sees(/That is right/)
  if (process.argv[2]) await tab.savePicture(process.argv[2])
})

await inWebKit('without WebAssembly, the page names Lockdown Mode and keeps its link', { JSC_useWasm: '0' }, async tab => {
  await tab.sees(/Lockdown Mode/)
  assert.equal(await tab.evaluate('location.hash'), '#v1&lesson=commit')
})
