// Opens the audience's page in more tabs than a browser has connections to a server.
//
// usage: node Tests/Products/WebPage/audience.mjs BINARY
import { startChromium } from './chromium.mjs'
import { openRoom } from './room.mjs'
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

room.close()
await browser.close()
