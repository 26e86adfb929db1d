// Opens the audience's page on a phone, and in more tabs than a browser has connections to a server.
//
// usage: node Tests/Products/WebPage/audience.mjs BINARY
import assert from 'node:assert/strict'
import { startChromium } from './chromium.mjs'
import { openRoom, phone } from './room.mjs'
import { test } from './test.mjs'

const browser = startChromium(), room = await openRoom([process.argv[2], '--simulated', '--audience'])

await test("the audience's page opens in eight tabs, and the first one follows again when it is used", async () => {
  const tabs = []
  while (tabs.length < 8) {
    tabs.push(await browser.open(room.address, { width: 800, height: 600 }))
    await tabs.at(-1).until("$('terminal').textContent.includes('Audience')")
  }
  room.press('?')
  await tabs[0].call('Page.bringToFront')
  await tabs[0].press('a')
  await tabs[0].until("$('terminal').textContent.includes('Help')")
})

await test('a phone shows the tally of copies beside a new entry with a long key', async () => {
  const tab = await browser.open(room.address, phone)
  room.press('Escape')
  const [, leader] = await room.sees(/★ leader n(\d).*commit 1/)
  for (const node of '12345'.replace(leader, '')) room.command(`kill n${node}`)
  await tab.sees(/Nothing can commit/)
  room.command('set user:42 alice')
  const [row] = await tab.until("document.querySelector('.logs').textContent.match(/user:42←alice.*/)")
  assert.match(row, /(n\d |○ ){2}(n\d|○)┃|[●○]{3}┃/)
})

room.close()
await browser.close()
