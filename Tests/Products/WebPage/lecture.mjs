// Gives the whole lecture with its encore by Page Down. It takes minutes, so only `make test-release` runs it.
// With phones, five of them are browsers and become the nodes, and the others are connections that vote.
//
// usage: node Tests/Products/WebPage/lecture.mjs BINARY COLUMNS ROWS PHONES [FOLDER FOR PICTURES]
import assert from 'node:assert/strict'
import { setTimeout } from 'node:timers/promises'
import { startChromium } from './chromium.mjs'
import { openRoom, phone, setLocked } from './room.mjs'

const [binary, columns, rows, count, pictures] = process.argv.slice(2), hasPhones = count > 0
const room = await openRoom([binary, 'lecture', ...hasPhones ? ['--phones'] : []], [columns, rows])
const browser = hasPhones && startChromium(), tabs = [], locked = [], ending = new AbortController()
let votes = 0

async function startVoter() {
  const stream = await fetch(`${room.address}events?view=stage`, { signal: ending.signal })
  const headers = { cookie: stream.headers.get('set-cookie').split(';')[0], origin: new URL(room.address).origin }
  for await (const text of stream.body.pipeThrough(new TextDecoderStream())) {
    const poll = JSON.parse(text.match(/event: poll\ndata: (.*)\n/)?.[1] ?? '{}')
    if (!poll.isOpen || poll.mine || poll.asker === 0) continue
    const choice = poll.asker ?? 1 + Math.floor(Math.random() * poll.choices.length)
    const body = JSON.stringify({ id: poll.id, round: poll.round, choice })
    if ((await fetch(`${room.address}vote`, { method: 'POST', headers, body })).ok) votes++
  }
}

async function savePicture(name, tab) { if (pictures) await tab.savePicture(`${pictures}/${name}.png`) }

if (hasPhones) {
  while (tabs.length < 5) tabs.push(await browser.open(room.address, phone))
  for (let number = 5; number < count; number++) startVoter().catch(() => {})
  await room.sees(new RegExp(`${count} devices`))
  room.press('PageDown')
}
const start = Date.now(), text = screen => screen.split('\n').slice(1, 5).join('\n')
for (let presses = 0, shown; ; presses++) {
  await room.sees(screen => /^.*Page Down|The end/.test(screen) && text(screen) !== shown)
  await setTimeout(hasPhones ? 700 : 100)
  const screen = await room.screen()
  shown = text(screen)
  assert.doesNotMatch(screen, /lesson stopped|refused/)
  if (/No leader in this term|are a majority\.|To remember|Phones:/.test(screen)) console.log(screen)
  if (/The end/.test(screen) && !/end of the lecture/.test(screen)) {
    console.log(`${presses} presses, ${votes} votes, ${Math.round((Date.now() - start) / 1000)} s`)
    break
  }
  if (hasPhones && /You are the nodes/.test(screen) && !/No leader in/.test(screen)) await savePicture('election', tabs[0])
  if (hasPhones && /tap "be a node"/.test(screen)) for (const tab of tabs) await tab.tapButton('Be a node')
  if (hasPhones && /lock it now/.test(screen)) {
    const number = screen.match(/★ leader n(\d)/)[1]
    await savePicture('leader', tabs[number - 1])
    await savePicture('follower', tabs[number % 5])
    locked.push(tabs[number - 1])
    await setLocked(locked[0], true)
    await room.sees(new RegExp(`n${number} \\S+ paused`))
  }
  if (/unlock your phones/.test(screen.replace(/\s+/g, ' '))) {
    await setLocked(locked[0], false)
    await locked[0].until("$('seatDetail').textContent.includes('lecturer')")
    await savePicture('paused', locked[0])
  }
  if (!/end of the lecture/.test(screen)) room.press('PageDown')
  else while (/end of the lecture/.test(await setTimeout(1000).then(room.screen))) room.press('PageDown')
}
ending.abort()
room.close()
if (hasPhones) await browser.close()
