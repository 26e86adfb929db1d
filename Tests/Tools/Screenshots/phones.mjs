// Takes the picture of three phones that are nodes: a leader, a follower, and a paused node.
import { startChromium } from '../../Products/WebPage/chromium.mjs'
import { openRoom, phone } from '../../Products/WebPage/room.mjs'

const browser = startChromium(), room = await openRoom(['.build/release/raft-tui', '--phones'])
const tabs = []
while (tabs.length < 5) {
  const tab = await browser.open(room.address, phone)
  await tab.tapButton('Be a node')
  await tab.until(`$('seatName').textContent === 'n${tabs.length + 1}'`)
  tabs.push(tab)
}
room.press('Escape')
const leader = Number((await room.sees(/★ leader n(\d)/))[1]) - 1, follower = (leader + 1) % 5, paused = (leader + 2) % 5
room.command('set x 1')
for (const tab of tabs) await tab.until("document.querySelector('.committed:last-child')?.textContent.endsWith('x = 1')")
room.command(`pause ${paused + 1}`)
await tabs[paused].until("/PAUSED/.test($('seatRole').textContent)")

let images = ''
for (const index of [leader, follower, paused]) {
  const { data } = await tabs[index].call('Page.captureScreenshot')
  images += `<img width="260" style="margin: 4px" src="data:image/png;base64,${data}">`
}
const sheet = await browser.open('data:text/html,', { width: 804, height: 515 })
await sheet.evaluate(`document.body.style.cssText = 'margin: 0; display: flex', document.body.innerHTML = ${JSON.stringify(images)}`)
await sheet.until('[...document.images].every(image => image.complete)')
await sheet.savePicture('assets/phones.png')
room.close()
await browser.close()
