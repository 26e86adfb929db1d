// Five phones as the nodes of a cluster, and the lecturer's own phone.
//
// usage: node Tests/Products/WebPage/phones.mjs BINARY
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { startChromium } from './chromium.mjs'
import { openRoom, phone, setHidden, setLocked } from './room.mjs'
import { test } from './test.mjs'

const browser = startChromium(), room = await openRoom([process.argv[2], '--simulated', '--audience'])
const tabs = []
while (tabs.length < 6) tabs.push(await browser.open(room.address, phone))
const spare = tabs.pop(), role = (tab, pattern) => tab.until(`${pattern}.test($('seatRole').textContent)`)
const status = (tab, path) => tab.evaluate(`fetch(room + '${path}', { method: 'POST', body: '{"isForward":true}' }).then(answer => answer.status)`)

/** Returns the only leader on the wall, and its term. It must not be this one. */
async function leader(other = 0) {
  const [, number, term] = await room.sees(new RegExp(`★ leader n(?!${other})(\\d) +term (\\d+)`))
  await role(tabs[number - 1], /LEADER/)
  return { number, term, tab: tabs[number - 1] }
}

await test('seats are closed until the lecturer opens them, and the first five phones become n1 to n5', async () => {
  assert.equal(await status(spare, '/seat'), 409)
  room.press('Escape')
  await room.sees(/Logs.*Store/)
  room.press('N', 'N')
  // Browsers run in real time. With timeouts of 15 s, a busy machine causes no election.
  await room.sees(/ phones  /)
  room.command('speed 1/10')
  await room.sees(/LIVE 1\/10×/)
  for (const [index, tab] of tabs.entries()) {
    await tab.tapButton('Be a node')
    await tab.until(`$('seatName').textContent === 'n${index + 1}' && !$('awake').paused && $('awake').offsetHeight === innerHeight`)
  }
  assert.deepEqual([await status(spare, '/seat'), await status(spare, '/turn')], [409, 409])
  await leader()
  room.command('set x <i>1')
  for (const tab of tabs) await tab.until("document.querySelector('.committed:last-child')?.textContent.endsWith('x = <i>1')")
})

for (const [way, away] of Object.entries({
  locked: setLocked, hidden: setHidden,
  offline: (tab, offline) => tab.call('Network.emulateNetworkConditions', { offline, latency: 0, downloadThroughput: -1, uploadThroughput: -1 }),
})) {
  await test(`a leader that is ${way} is shown as paused, and comes back with its log without deposing its successor`, async () => {
    const old = await leader()
    await away(old.tab, true)
    await room.sees(new RegExp(`n${old.number} \\S+ paused`))
    const next = await leader(old.number)
    await away(old.tab, false)
    await role(old.tab, `/follows n${next.number}/`)
    room.command(`set y ${way}`)
    await old.tab.until(`document.querySelector('.committed:last-child')?.textContent.endsWith('${way}')`)
    assert.equal((await leader()).term, next.term)
  })
}

await test('a reloaded page, a revived node and another phone in a seat have the log', async () => {
  const hasLog = tab => tab.until("document.querySelector('#seatLog')?.textContent.includes('y = offline')")
  await tabs[0].evaluate('window.isOld = true')
  await tabs[0].call('Page.reload')
  await tabs[0].until("!window.isOld && document.querySelector('#awake')?.paused === false")
  room.press('2', 'x')
  await role(tabs[1], /DOWN/)
  room.press('x', '3', 'N', 'N')
  await spare.tapButton('Be a node')
  await tabs[2].until("$('seat').hidden")
  tabs[2] = spare
  for (const tab of tabs) await Promise.all([role(tab, /follows|LEADER/), hasLog(tab)])
  room.command('get x')
  await room.sees(/safe ✓ +linearizable ✓[^]*get x was answered: <i>1/)
})

await test("the lecturer's phone gets notes and Page Down after its code is typed, and others get neither", async () => {
  const [own, other] = tabs
  room.command('lesson who-may-lead')
  await room.sees(/deletes your cluster's data for good/)
  room.press('y')
  // The lesson changes the height of all that stands above the button, and a finger would miss it meanwhile.
  await own.until("$('seat').hidden && $('takeSeat').hidden && /1 of 8[^]*set x owl( at n1 →|:) ok/.test($('scene').textContent) && document.querySelectorAll('.disc').length === 5")
  await own.tapButton('I am the lecturer')
  assert.equal(await status(own, '/lectern'), 409)
  room.command(`presenter ${(await own.until("$('lecternCode').textContent.match(/\\d{6}/)"))[0]}`)
  await own.until("$('lecternNotes').textContent.includes('6 minutes')")
  await own.tapButton('Page Down')
  await room.sees(/2 of 8/)
  assert.equal(await status(other, '/lectern'), 409)
  assert(await other.evaluate("$('lectern').hidden && !$('lecternNotes').textContent && $('ownCluster').hidden"))
  // Of six browsers, the lecturer's is no voter.
  room.press('A')
  await room.sees(/5 devices are here/)
  room.press('Escape')
  await room.sees(screen => !screen.includes('devices are here'))
})

await test('after the lesson, a phone gets a cluster of its own, which it may keep', async () => {
  room.press('q', 'q')
  const address = await tabs[1].until("!$('ownCluster').hidden && /MB/.test($('ownCluster').textContent) && $('ownCluster').href")
  const answer = await fetch(address), page = readFileSync('raft-tui.html', 'utf8')
  assert.match(answer.headers.get('cache-control'), /immutable/)
  assert(answer.headers.get('content-length') < .85 * page.length && await answer.text() === page)
  const own = await browser.open(address, phone)
  await own.sees(/★ LEADER/)
  assert.deepEqual(own.problems, [])
})

room.close()
await browser.close()

await test('a deposed leader refuses a write once it can never be committed, although no entry takes its place', () => {
  const RaftNode = Function(`${readFileSync('Sources/Integrations/Phones/node.js')}; return RaftNode`)(), node = new RaftNode({ entries: [] })
  const answers = (src, body) => (node.receive({ src, body }), node.outbox.splice(0).filter(message => message.dest === 'c1'))
  answers('c0', { type: 'init', node_id: 'n1', node_ids: ['n1', 'n2', 'n3'] })
  answers('c0', { type: 'timeout' })
  answers('n2', { type: 'request_vote_ok', term: 1, vote_granted: true })
  answers('c1', { type: 'write', msg_id: 7, key: 'x', value: 1 })
  const append = { type: 'append_entries', term: 2, prev_log_index: 0, prev_log_term: 0, entries: [{ term: 2 }] }
  assert.deepEqual(answers('n3', { ...append, leader_commit: 0 }), [])
  assert.deepEqual(answers('n3', { ...append, leader_commit: 1 }).map(({ body }) => [body.in_reply_to, body.code]), [[7, 11]])
})

await test("the phones' node passes the exam's scenarios on votes and commits", () => {
  for (const name of ['longest-log', 'old-term-commit', 'old-clients']) {
    const { stdout } = spawnSync(process.argv[2], ['exam', 'node Tests/Products/WebPage/phone-node.mjs', '--only', name], { encoding: 'utf8' })
    assert.match(stdout, new RegExp(`${name} +(held|not reached)`))
  }
})
