// Opens raft-tui.html from a web server of its own: slowly, cut off, under hosts' policies, and in a frame.
//
// usage: node Tests/Products/WebPage/hosts.mjs BINARY
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { startChromium } from './chromium.mjs'
import { test } from './test.mjs'

const page = readFileSync('raft-tui.html'), browser = startChromium()
const laptop = { width: 1280, height: 720 }, phone = { width: 390, height: 760, isTouch: true }
/** The bytes that arrive in the first second at 1.6 Mbit/s. */
const firstSecond = 200_000

/** Runs a test with a server that gives this answer to each request, and an empty tab. */
const served = (name, device, answer, body) => test(name, async () => {
  const server = createServer((request, response) => answer(response.setHeader('content-type', 'text/html'), request.url))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = `http://127.0.0.1:${server.address().port}`, tab = await browser.open('data:text/html,', device)
  try {
    await body(tab, path => tab.call('Page.navigate', { url: address + path }), address)
  } finally {
    await tab.close()
    server.closeAllConnections()
    server.close()
  }
})

let slowAnswer
await served('the first second has the title, the two ways and the progress, and an early choice counts', phone,
  response => (slowAnswer = response).write(page.subarray(0, firstSecond)), async (tab, open) => {
    await open('/')
    await tab.sees(/Raft, running in your browser[^]*Learn Raft[^]*Loading 4 MB/)
    await tab.until("document.querySelector('#progress')?.offsetWidth")
    await tab.tapButton('Learn Raft')
    slowAnswer.write(page.subarray(firstSecond, page.length / 2))
    await tab.until("document.querySelectorAll('#progress i').length > 20")
    slowAnswer.end(page.subarray(page.length / 2))
    await tab.sees(/1\/15 Core/)
  })

const withPolicy = policy => response => response.setHeader('content-security-policy', policy).end(page)
for (const [cause, answer, advice] of [
  ['a cut download', response => response.end(page.subarray(0, 1e6)), /download is cut off/],
  ['a host that forbids workers', withPolicy("default-src 'unsafe-inline' 'unsafe-eval' data:"), /site's policy/],
  ['a host that forbids WebAssembly', withPolicy("default-src 'unsafe-inline' blob: data:"), /site's policy/],
  ['a host that forbids scripts', withPolicy("default-src 'none'"), /site may forbid scripts/],
]) {
  await served(`the page names ${cause}, and keeps its link`, laptop, answer, async (tab, open) => {
    await open('/#v1&lesson=commit')
    await tab.sees(advice)
    assert.equal(await tab.evaluate('location.hash'), '#v1&lesson=commit')
  })
}

const frame = (...words) => execFileSync(process.argv[2], ['link', ...words, '--embed', '--page', '/page'], { encoding: 'utf8' })
const course = html => (response, path) =>
  response.end(path === '/page' ? page : `<!doctype html><meta name=viewport content="width=device-width">${html}<p style="height: 2000px">`)

await served('in the frame that link prints, a lesson leaves the history alone, and a drag scrolls the page', phone,
  course(frame('commit')), async (tab, open) => {
    await open('/')
    const inner = expression => `frames[0]?.eval?.length && (({ document }) => ${expression})(frames[0])`
    await tab.until(inner("document.querySelector('.step .text')?.textContent"))
    const entries = await tab.evaluate('history.length')
    await tab.evaluate(inner("document.getElementById('showLessons').click()"))
    await tab.until(inner("document.querySelector('#lessons button')?.offsetWidth"))
    await tab.evaluate(inner("document.querySelector('#lessons button').click()"))
    await tab.until(inner("document.body.innerText.includes('1/15 Core')"))
    assert.deepEqual(await tab.evaluate('[history.length, frames[0].location.hash]'), [entries, '#v1&lesson=commit'])
    await tab.touch(...[400, 350, 300, 250, 200].map(y => ({ x: 200, y })))
    await tab.until('scrollY > 0')
  })

await served('a frame never claims to have saved a file', laptop, course(frame('two-down')), async (tab, open) => {
  await open('/')
  await tab.until("frames[0]?.document.getElementById('workText')?.value")
  await tab.evaluate("frames[0].download = () => {}, frames[0].document.getElementById('handIn').click()")
  await tab.until("frames[0].document.querySelector('dialog[open]')?.textContent.includes('If no file arrives')")
})

await browser.close()
