// Uses raft-tui.html in headless Chromium, by keys and by touches. No test may cause an error or a request.
//
// usage: node Tests/Products/WebPage/browser.mjs BINARY
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { pageAddress, startChromium } from './chromium.mjs'
import { test } from './test.mjs'
import { watchPicture } from './tidiness.mjs'

const laptop = { width: 1280, height: 720 }, phone = { width: 390, height: 760, isTouch: true }
const linkTo = script => execFileSync(process.argv[2], ['link', '-', '--page', ''], { input: script, encoding: 'utf8' }).trim()
const storedBy = (version, name) => Object.entries(JSON.parse(readFileSync(`Tests/Released/${version}/${name}.json`, 'utf8')))
/** Waits until the table of stores shows a value under a key. */
const seesStored = (tab, key, value) => tab.until(`[...document.querySelectorAll('.logs th.key')].some(head => head.textContent === '${key}'
  && head.checkVisibility() && [...head.closest('table').rows].some(row => row.cells[head.cellIndex].textContent === '${value}'))`)
const browser = startChromium()

const on = (device, link, name, body) => test(name, async () => {
  const tab = await browser.open(pageAddress + link, device)
  try {
    await body(tab)
    assert.deepEqual(tab.problems, [])
  } finally {
    await tab.close()
  }
})

await on(laptop, '', 'keys write, kill the leader and go back in time, and a screen reader gets all of it', async tab => {
  const [, leader] = await tab.sees(/(n\d) ★ LEADER/)
  await tab.press(...']]:set x 17', 'Enter')
  await tab.sees(/answered set x 17: ok/)
  await tab.press('X')
  await tab.sees(new RegExp(`(?!${leader})n\\d ★ LEADER`))
  await tab.press('ArrowLeft')
  // Depending on the newest event, its sentence takes the place of the advice about the past.
  await tab.sees(/^the past$/m)
  const names = async () => (await tab.call('Accessibility.getFullAXTree')).nodes.filter(node => !node.ignored).map(node => node.name?.value ?? '')
  const heard = await names()
  for (const text of [`${leader} down`, `The leader ${leader} was killed.`, 'Now: ', 'x←17 term 1']) assert(heard.some(name => name.startsWith(text)), text)
  await tab.press('b')
  await tab.until("$('spoken').textContent.includes('PAST')")
  assert((await names()).some(name => name.includes('term log commit')))
})

await on(laptop, '#v1', 'in the past, * points at a message, and the death of the leader loses the write', async tab => {
  await tab.until("document.querySelectorAll('.box.committed').length >= 5")
  await tab.press('=')
  await tab.sees(/answered set x 1: ok/)
  for (let count = 0; count < 3; count++) {
    await tab.call('Input.dispatchKeyEvent', { type: 'keyDown', key: 'ArrowLeft', modifiers: 8 })
  }
  await tab.press('*')
  await tab.until("document.querySelector('.message.chosen')?.textContent.includes('x←1')")
  await tab.press('x')
  await tab.sees(/message with x←1 was lost on its way/)
  await tab.press('X', ' ')
  await tab.sees(/x←1 was lost/)
})

for (const device of [laptop, phone]) {
  await on(device, '#v1', `at ${device.width} px, nothing overlaps or jumps in a write, an election and a partition`, async tab => {
    await tab.until("document.querySelectorAll('.box.committed').length >= 5")
    await tab.evaluate(`(${watchPicture})()`)
    await tab.press('=')
    await tab.sees(/answered set x 1: ok/)
    await tab.press('|', '|')
    await tab.sees(/two leaders/)
    await tab.press('1', '@', '=')
    await tab.sees(/answered set x 3: ok/)
    assert.deepEqual(await tab.evaluate('[...flaws]'), [])
    assert(await tab.evaluate('labelCount') > 0)
    await tab.call('Input.dispatchKeyEvent', { type: 'keyDown', key: 'ArrowLeft', modifiers: 8 })
    await tab.sees(/x←3: a majority, so committed[^]*the past/)
  })
}

await on(laptop, '', 'a mouse alone begins, writes, kills, revives, partitions, heals, and drags the timeline', async tab => {
  await tab.sees(/Raft lets several servers[^]*★ LEADER/)
  await tab.until("document.querySelector('.box')")
  await tab.tapButton('Play')
  for (const speed of ['auto 1/3', '1']) {
    await tab.tapButton('Faster')
    await tab.until(`$('speed').textContent === 'speed ${speed}'`)
  }
  await tab.until("document.querySelectorAll('.box.committed').length >= 5")
  await tab.tapButton('Write x←1')
  await tab.until("document.querySelectorAll('.box.command.committed').length >= 5")
  await tab.tapButton('Read x')
  await tab.sees(/answered get x.*: 1/)
  await tab.tapButton('Kill the leader')
  await tab.sees(/n\d down/)
  await tab.tapButton('Revive')
  await tab.until("!document.querySelector('.node.faulty')")
  await tab.tapButton('Partition')
  await tab.tapButton('Cut the network')
  await tab.sees(/no majority\s+(n\d |●){2}○┃○ ?○/)
  await tab.tapButton('Heal')
  await tab.until("!document.querySelector('.wall')")
  await tab.tapButton('Freeze')
  // For a moment after the network is cut, the timeline ignores presses: they could be the rest of a double click.
  await tab.until("$('freeze').textContent === 'Run' && !$('moment').style.pointerEvents")
  const { x, y } = await tab.placeOf("$('moment')")
  for (const [type, shift] of [['mousePressed', 0], ['mouseMoved', -500], ['mouseReleased', -500]]) {
    await tab.call('Input.dispatchMouseEvent', { type, x: x + shift, y, button: 'left', buttons: 1, clickCount: 1 })
  }
  await tab.until("controls.ruler.place === 0 && !document.querySelector('.box')")
  await tab.tapButton('Now')
  for (const [view, pattern] of [['Diagram', /★ LEADER t\d/], ['One node', /believes that|knows of no/], ['Checks', /§5/], ['Details', /term +log commit/]]) {
    await tab.tapButton(view)
    await tab.sees(pattern)
  }
})

await on(laptop, '', 'Learn Raft leads through a lesson by clicks, and the browser keeps the progress', async tab => {
  await tab.tapButton('Learn Raft')
  await tab.sees(/1\/15 Core[^]*rely on Raft/)
  assert.doesNotMatch(await tab.evaluate('document.querySelector("main").innerText'), /term|log|follower|heartbeat|commit/)
  for (let step = { text: '' }; !step.text.startsWith('The end.');) {
    const before = JSON.stringify(step)
    step = await tab.until(`JSON.stringify(scene.parts.step) !== ${JSON.stringify(before)} && scene.parts.step`)
    if (step.takesGuess) {
      await tab.tapButton('2')
      await tab.sees(/Not quite/)
    } else if (!step.text.startsWith('The end.')) await tab.tap(await tab.placeOf("$('buttons').lastChild"))
  }
  await tab.evaluate('window.isOld = true')
  await tab.call('Page.navigate', { url: pageAddress })
  await tab.until('!window.isOld')
  await tab.tapButton('Learn Raft')
  await tab.sees(/1 of 15 finished/)
  await tab.tapButton('Start')
  await tab.sees(/2\/15 Core/)
  await tab.evaluate('localStorage.clear()')
})

await on(phone, '#v1&lesson=test-clients&step=13', "a test's answers outlast a reload, and its result opens what to review", async tab => {
  await tab.tapButton('3')
  await tab.sees(/That is right/)
  await tab.evaluate("window.isOld = true, location.hash = '#v1&lesson=test-clients&step=15', location.reload()")
  await tab.until('!window.isOld')
  await tab.tapButton('1')
  for (const words of [/Not quite/, /which has replaced y = 1/]) {
    await tab.sees(words)
    await tab.tap(await tab.placeOf("$('buttons').lastChild"))
  }
  await tab.sees(/You answered 1 of 7 questions right[^]*Question 7, wrong/)
  await tab.tapButton('Review the lesson "Exactly once')
  await tab.until("state.item === 'exactly-once'")
  await tab.evaluate("trigger('lessons')")
  await tab.sees(/Test on clients\s*best: 1 of 7/)
  await tab.evaluate('localStorage.clear()')
})

await on(phone, '#v1&lesson=figure-7&step=2', "a phone shows where each of Figure 7's logs ends", async tab => {
  const ends = `[...document.querySelectorAll('.logs tr')].slice(1).map(row => {
    const last = [...row.cells].findLastIndex(cell => cell.querySelector('.box'))
    return document.querySelector('.logs tr').cells[last]?.textContent
  }).join()`
  await tab.until(`state.lesson && ${ends} === '10,9,4,11,12,7,11'`)
})

const writes = (count, value) => Array.from({ length: count }, (_, key) => `set k${key} ${value}\n`).join('')
const longPlay = `timeout 1\n${writes(40, 'a')}transfer 2\nsleep 1s\n${writes(9, 'b')}sleep 1s\nisolate 5\nset k0 <i> via 2\nsleep 1s`
for (const device of [laptop, phone]) {
  await on(device, '#v1', `at ${device.width} px, logs fold into bands, an old value stands out, and a click leads to the rest`, async tab => {
    const texts = selector => tab.evaluate(`[...document.querySelectorAll('.logs ${selector}')].map(cell => cell.textContent).join()`)
    await tab.sees(/★ LEADER/)
    await tab.evaluate(`openLink('v1', { play: ${JSON.stringify(longPlay)} })`)
    await tab.sees(/your commands were repeated/)
    await seesStored(tab, 'k0', '<i>')
    assert.match(await texts('th'), /^log,1–41,42–.*,52,/)
    assert.equal(await texts('.behind'), 'b, behind')
    for (const [selector, direction, farthest] of [['.box', -1, /t1 no-op/], ['.behind', 1, /–40 of 40 keys/]]) {
      await tab.tap(await tab.placeOf(`document.querySelector('.logs ${selector}')`))
      await tab.until('showsCells()')
      for (let count = 0; count < 8; count++) {
        if (device.isTouch) await tab.touch(...[0, 100, 200].map(way => ({ x: 200, y: 300 - direction * way })))
        else await tab.call('Input.dispatchMouseEvent', { type: 'mouseWheel', x: 200, y: 300, deltaX: 0, deltaY: direction * 200 })
      }
      await tab.sees(farthest)
      await (device.isTouch ? tab.evaluate('history.back()') : tab.tapButton('Back to the picture'))
      await tab.until('!showsCells()')
    }
  })
}

await on(phone, '#v1&futures=1+1+1+1+1', 'taps enter the logs of Figure 8 (c), and the address and the answers follow', async tab => {
  const tap = async (key, logs) => {
    await tab.tap(await tab.placeOf(`document.querySelector('[data-key="${key}"]')`))
    await tab.until(`location.hash === '#v1&futures=${logs}' && document.querySelector('.box.chosen')`)
  }
  await tab.tapButton('Show the answers')
  await tab.sees(/n1 can win now/)
  await tap('0 +', '1,1+1+1+1+1')
  await tap('Term +', '1,2+1+1+1+1')
  await tap('1 +', '1,2+1,2+1+1+1')
  await tap('2 +', '1,2+1,2+1,2+1+1')
  await tap('4 +', '1,2+1,2+1,2+1+1,2')
  await tap('Term +', '1,2+1,2+1,2+1+1,3')
  await tap('0 1', '1,2+1,2+1,2+1+1,3')
  await tab.sees(/Entry 2 of term 2, on 3 of 5 disks, is open/)
})

await on(phone, '#v1&futures=1,2,2+1,2,2+1,1,1,1', 'a repair shows nextIndex, the compared entries and those that must go', async tab => {
  await tab.sees(/These logs can exist/)
  await tab.press('t')
  await tab.until("['compared', 'different', 'pointed'].every(mark => document.querySelector(`.logs .${mark}`))")
  await tab.until("document.querySelector('.logs .same') && document.querySelectorAll('.logs .crossedOut').length === 3")
  await tab.until("!document.querySelector('.logs .marked, .logs .pointed')")
})

await on(laptop, '#v1&futures=1,3+2,3+1', "a link to logs that can't exist shows them with the reason", async tab => {
  await tab.sees(/These logs can't exist in a cluster of 3 nodes, or in a larger one: n1 and n2 share entry 2/)
})

await on(laptop, '#v1&futures=1,2+1,2+1', 'typed logs, a timeout and faults come back after a reload and by a link', async tab => {
  await tab.sees(/These logs can exist/)
  await tab.tapButton('Play freely')
  await tab.sees(/★ LEADER/)
  await tab.press(...'>speed 4', 'Enter', ...'kill 1 2', 'Enter', ...'get x', 'Enter')
  await tab.sees(/> get x\s+(unknown|no answer)/)
  await tab.press(...'revive 1', 'Enter', ...'set y 5', 'Enter')
  await tab.until("sessionStorage.getItem(ownPlay.key)?.includes('acknowledged writes: 1')")
  const link = await tab.evaluate("engine.ask('script', 'a').then(text => engine.ask('link', text))")
  await tab.reload()
  await tab.until('document.body?.innerText.includes("your commands were repeated")')
  await tab.evaluate(`location.hash = '${link}'`)
  await tab.tapButton('Start it')
  await tab.until("state.link?.includes('script=') && state.notice.includes('your commands were repeated')")
})

await on(laptop, '#v1&futures=1,2+1,2+1,2+1+1,3', 'a link opens typed logs, and stays while an entry gets lost', async tab => {
  await tab.sees(/These logs can exist/)
  for (const button of ['Futures', 'Next entry', 'Lose it']) await tab.tapButton(button)
  await tab.sees(/n5 asks for votes in term 5/)
  await tab.until(`state.link === 'v1&futures=1,2+1,2+1,2+1+1,3'`)
})

await on(laptop, '#v1&lesson=commit', "a double click on Next doesn't show the next question's answer", async tab => {
  await tab.tapButton('Next')
  await tab.sees(/Show the answer/)
  const place = await tab.placeOf("$('buttons').lastChild")
  for (const type of ['mousePressed', 'mouseReleased']) await tab.call('Input.dispatchMouseEvent', { type, ...place, button: 'left', clickCount: 2 })
  await tab.tapButton('3')
  await tab.sees(/That is right/)
})

await on(laptop, '#v1', 'typed words find a question, whose answer plays', async tab => {
  await tab.tapButton('Questions')
  await tab.until("document.activeElement === $('field')")
  await tab.call('Input.insertText', { text: 'byzantine' })
  await tab.until("document.querySelectorAll('#lessons button').length === 1")
  await tab.tapButton('What if a node lies')
  await tab.sees(/never lie/)
})

await on(laptop, '#v1', 'a keyboard alone reaches a node, its actions and the menu, and leaves the details', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press('Tab', 'Tab', 'Enter')
  await tab.until("document.activeElement.textContent === 'Kill'")
  await tab.press('Enter')
  await tab.sees(/n2 down/)
  await tab.press('b')
  await tab.until('showsCells()')
  await tab.press('Escape')
  await tab.until('!showsCells()')
  // The five nodes come first.
  await tab.press(...Array(6).fill('Tab'), 'Enter')
  await tab.until("showsCells() && !$('leavePane').hidden")
  await tab.press('Escape')
  await tab.until('!showsCells()')
  await tab.press(...Array(10).fill('Tab'))
  await tab.until("$('buttons').contains(document.activeElement)")
  await tab.evaluate("$('more').focus()")
  await tab.press('Enter')
  await tab.until("$('menu').open && $('menu').textContent.includes('Apache License')")
  await tab.press('Escape')
  await tab.until("document.activeElement === $('screen')")
})

await on(laptop, '#v1', 'text can be pasted and selected, and the colours follow the system', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press(...']]:')
  await tab.evaluate(`{
    const clipboardData = new DataTransfer()
    clipboardData.setData('text', 'set x <b>日本</b>')
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }`)
  await tab.until("$('field').value")
  await tab.press('Enter')
  await tab.sees(/answered set x "?<b>日本<.b>/)
  await tab.press('b')
  await tab.until("showsCells() && /<b>日本<.b>/.test($('letters').textContent)")
  assert.match(await tab.evaluate("getSelection().selectAllChildren($('letters')), String(getSelection())"), /<b>日本/)
  await tab.prefer('light')
  await tab.until("pen.getImageData(0, pen.canvas.height - 1, 1, 1).data.join() === '255,255,255,255' && getComputedStyle(document.documentElement).backgroundColor === 'rgb(255, 255, 255)'")
})

await on(laptop, '#v1', 'timers and messages move by themselves, but not while frozen or with reduced motion', async tab => {
  const running = "document.getAnimations().filter(animation => animation.playState === 'running').length"
  await tab.until(`document.querySelector('.message') && ${running} > 8`)
  await tab.press(' ')
  await tab.until(`$('freeze').textContent === 'Run' && !${running}`)
  await tab.prefer('reduce', 'prefers-reduced-motion')
  await tab.press(' ', '=')
  await tab.until("document.querySelector('.message:not(.dot)')")
  assert.equal(await tab.evaluate(running), 0)
})

await on(laptop, '#v1', 'Back closes the help, and returns from a lesson', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press('?')
  await tab.until('history.state?.isOpen')
  await tab.evaluate('history.back()')
  await tab.until('!showsCells()')
  await tab.press('s', 'Enter')
  await tab.until("location.hash.includes('lesson=')")
  await tab.evaluate('history.back()')
  await tab.until("state.link === 'v1'")
})

await on(laptop, '#v1', "after a reload in typed logs, Back leads to the user's cluster", async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press(...':set mine 7', 'Enter')
  await tab.until("sessionStorage.getItem(ownPlay.key)?.includes('acknowledged writes: 1')")
  await tab.press(...':futures 1,2 1 1', 'Enter')
  await tab.until("sessionStorage.getItem(ownPlay.key).includes('v1&futures')")
  await tab.reload()
  await tab.until('document.body?.innerText.includes("These logs can exist") && ownPlay.timer === null')
  await tab.evaluate('history.back()')
  await seesStored(tab, 'mine', 7)
})

await on(phone, '#v1', 'long keys look different, a lock has one holder, and the enlarged store leads to a whole value', async tab => {
  await tab.sees(/★ LEADER/)
  const lines = ['set user:1001:notification_settings {"mail": true}', 'set user:1002:notification_settings on', 'setnx lock alice']
  for (const line of lines) await tab.press(...`:${line}`, 'Enter')
  await seesStored(tab, 'lock', 'alice')
  await tab.press(...':set lock bob nx as bob', 'Enter')
  await tab.sees(/held by alice/)
  await tab.tap(await tab.placeOf("document.querySelector('.logs th.key')"))
  await tab.sees(/1001[^]*1002/)
  await tab.press('ArrowDown', 'Enter')
  await tab.sees(/user:1001:notification_settings[^]*\{"mail": true\}/)
})

await on(laptop, '#v1', 'L makes a link that repeats the commands', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press(' ', '4', 'x')
  await tab.sees(/n4 down/)
  await tab.press('L')
  await tab.call('Page.navigate', { url: await tab.until("$('share').open && $('link').value") })
  await tab.until("$('note').open && $('noteScript').textContent.includes('kill 4')")
  await tab.press('Tab', 'Tab', 'Enter')
  await tab.sees(/your commands were repeated[^]*n4 down/)
})

await on(phone, '#v1', 'fingers kill a node, cut and heal a link, and reach every key', async tab => {
  // Until then, a label of another link may lie over this one.
  await tab.until("document.querySelectorAll('.box.committed').length >= 5")
  await tab.tapButton('Freeze')
  for (const [action, pattern] of [['Cut', /between n3 and n4 was cut/], ['Heal', /was healed/]]) {
    await tab.tap(await tab.placeOf("document.querySelector('[data-link=n3-n4] line')"))
    await tab.until("!$('actions').hidden")
    await tab.tapButton(action)
    await tab.sees(pattern)
  }
  await tab.tapButton('n4')
  await tab.until("!$('actions').hidden")
  await tab.tapButton('Kill')
  await tab.sees(/n4 down/)
  await tab.tapButton('More')
  await tab.tapButton('!')
  await tab.sees(/Rules/)
  assert(await tab.evaluate('cell.size / cell.ratio') >= 14)
})

await on(phone, '#v1', "the prompt opens the phone's keyboard, and completes", async tab => {
  await tab.sees(/★ LEADER/)
  await tab.tapButton('More')
  await tab.tapButton(':')
  await tab.until("state.typed && document.activeElement === $('field')")
  await tab.call('Input.insertText', { text: 'inc' })
  await tab.until("state.typed.text === 'inc'")
  await tab.tapButton('incr')
  await tab.until("$('field').value === 'incr ' && document.activeElement === $('field')")
  await tab.call('Input.insertText', { text: 'n 17' })
  await tab.tapButton('Run')
  await tab.sees(/answered incr n 17: 17/)
})

await on(phone, '#v1&amp;lesson=commit.', 'swipes lead through a lesson from a link in a sentence, and the address follows', async tab => {
  await tab.until('state.lesson')
  await tab.press(']', ']')
  for (let text = ''; !text.includes('The end.');) {
    if (text) await tab.touch({ x: 300, y: 500 }, { x: 200, y: 500 }, { x: 100, y: 500 })
    text = await tab.until(`state.lesson !== ${JSON.stringify(text)} && state.lesson`)
    assert.doesNotMatch(text, /lesson stopped/)
  }
  await tab.until("location.hash.startsWith('#v1&lesson=commit&step=')")
})

await on(phone, linkTo('title "<img src=x>"\nwait leader\nload 10000/s\nsleep 3600s\n'),
  "somebody else's script starts at a tap, stays text, and can be stopped", async tab => {
    await tab.until("$('note').open && $('noteScript').textContent.includes('<img')")
    assert.equal(await tab.evaluate("engine.ask('spoken')"), null)
    await tab.tapButton('Start it')
    await tab.sees(/<img src=x>[^]*n\d leads term 1/)
    assert.match(await tab.evaluate("$('banner').hidden || $('banner').innerText"), /somebody else/)
    await tab.tapButton('Stop')
    await tab.until("state.link === 'v1' && $('banner').hidden")
  })

/** Tasks with their solutions: a line from the menus, or a button. */
const solutions = {
  'two-down': ['timeout 1', 'kill 4', 'kill 5', 'set x 1 via 1 &'],
  'lost-entry': ['timeout 1', 'partition 1,2 | 3,4,5', 'set x lost via 1 &', 'timeout 3', 'set x kept via 3 &', 'heal'],
  'last-copy': ['timeout 1', 'partition 4,5 | 1,2,3', 'set x 1 via 1 &', 'kill 1', 'kill 2', 'heal', 'timeout 4', 'timeout 3'],
}
for (const [task, lines] of Object.entries(solutions)) {
  await on(phone, `#v1&task=${task}`, `fingers alone solve the task ${task}, and its file passes grade`, async tab => {
    // Until the task opens, "Check" would match the button "Checks". The script arrives later, and clears a verdict.
    await tab.until("$('task').open && $('workText').value")
    await tab.tapButton('Check')
    await tab.until("$('verdict').textContent.startsWith('Not passed')")
    await tab.tapButton('Go to the nodes')
    await tab.tapButton('Kill n1')
    await tab.sees(/n1 down/)
    await tab.tapButton('Undo')
    // Undo plays the script again, and until then there are no nodes for the menus.
    await tab.sees(/n1 follower/)
    for (const line of lines) {
      await tab.tapButton('Add a line')
      await tab.tapButton(line)
      await tab.until(`$('lastLines').textContent.endsWith(${JSON.stringify(line)})`)
    }
    await tab.evaluate('window.isOld = true')
    await tab.call('Page.reload')
    await tab.until("!window.isOld && document.readyState === 'complete' && $('task').open && $('workText').value.includes('timeout 1')")
    await tab.tapButton('Check')
    await tab.until("$('verdict').textContent.startsWith('Passed')")
    await tab.evaluate('download = file => { window.saved = file }')
    await tab.tapButton('Save a file')
    const [name, input] = await tab.until('window.saved')
    assert.equal(name, `${task}.raft`)
    execFileSync(process.argv[2], ['grade', task, '-'], { input })
  })
}

await on(phone, '#v1', 'the course leads to a task, ticks its goals, and leads on when it is solved', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.evaluate('localStorage.clear(), self.isOld = true, location.reload()')
  await tab.until('!self.isOld && document.body?.innerText.includes("★ LEADER")')
  await tab.tapButton('Course')
  await tab.until("document.querySelectorAll('#lessons button').length > 9")
  await tab.evaluate("[...document.querySelectorAll('#lessons button')].find(button => button.innerText.includes('two of five')).click()")
  await tab.until("$('task').open && location.hash === '#v1&task=two-down' && $('goals').innerText.includes('n4 and n5 stay down')")
  await tab.tapButton('Go to the nodes')
  for (const line of solutions['two-down']) {
    await tab.tapButton('Add a line')
    await tab.tapButton(line)
    await tab.until(`$('lastLines').textContent.endsWith(${JSON.stringify(line)})`)
  }
  await tab.sees(/Solved!/)
  assert.equal(await tab.evaluate("document.querySelectorAll('#goals .met').length"), 4)
  assert.match(await tab.evaluate("localStorage.getItem('raft-tui lessons')"), /task two-down/)
  await tab.tapButton('Next')
  await tab.sees(/Split vote: a term without a leader/)
  await tab.evaluate("engine.send('lesson', 'task two-leaders')")
  await tab.until("$('task').open && $('taskTitle').textContent.startsWith('Two leaders') && !$('workText').value.includes('kill')")
  await tab.evaluate('localStorage.clear()')
})

await on(laptop, execFileSync(process.argv[2], ['link', 'two-down', '--variant', 'a', '--page', ''], { encoding: 'utf8' }).trim(),
  'a variant stands beside its cluster, hints come on request, and a link has the typed script', async tab => {
    await tab.until("!$('side').hidden && /x\\d\\d = 1\\d\\d/.test($('side').innerText) && !$('side').innerText.includes('Start an election')")
    await tab.evaluate("$('showHint').click(), $('showHint').click(), $('workText').focus(), $('workText').select()")
    await tab.until("$('hints').textContent.includes('Start an election')")
    await tab.call('Input.insertText', { text: 'kill 2' })
    await tab.sees(/n2 down/)
    const link = await tab.evaluate("engine.ask('workLink')")
    await tab.evaluate(`localStorage.clear(), visit(${JSON.stringify(link)})`)
    await tab.until("state.work === 'kill 2'")
  })

await on(phone, '#v1&lesson=lone-commit', 'buttons solve an exercise, whose moves then play with the rule on', async tab => {
  await tab.until("$('task').open && $('homework').hidden")
  await tab.tapButton('Go to the nodes')
  await tab.tapButton('Partition')
  await tab.tapButton('Cut the network')
  await tab.tapButton('Write')
  await tab.sees(/1 of 2 goals/)
  await tab.tapButton('Hint')
  await tab.sees(/Which nodes lack the write/)
  await tab.tapButton('Hint')
  await tab.sees(/Tap n2, then "Start an election"/)
  await tab.press('2')
  await tab.tapButton('Elect n2')
  await tab.sees(/Solved! The write was committed with one copy/)
  await tab.tapButton('Next')
  await tab.sees(/now with the rule on/)
  await tab.press('1')
  await tab.sees(/the same moves break nothing/)
  await tab.evaluate('localStorage.clear()')
})

await on(laptop, '#v1&lesson=no-winner', 'the hint button ends with the keys, and another button plays the solution', async tab => {
  await tab.tapButton('Show a hint')
  await tab.tapButton('Show a hint')
  await tab.until("$('showHint').disabled && $('hints').textContent.includes('Tap n5')")
  await tab.tapButton('Play a solution')
  await tab.sees(/A solution is playing/)
})

await on(laptop, '#v1&task=no-answer', "a tab shows another tab's script, and undo restores it after a reset and a reload", async tab => {
  await tab.sees(/0 of 3 goals/)
  await tab.evaluate("localStorage.setItem(kept.key, 'kill 2')")
  await tab.press('t')
  await tab.sees(/n2 down/)
  assert.equal(await tab.evaluate('kept.read()'), 'kill 2')
  await tab.press(...':reset', 'Enter')
  await tab.until("kept.read().includes('latency')")
  await tab.reload()
  await tab.until('document.body?.innerText.includes("0 of 3 goals")')
  await tab.press('u')
  await tab.until("kept.read().trim() === 'kill 2'")
  await tab.evaluate('localStorage.clear()')
})

await on(laptop, '', 'homework that a released version stored in the browser opens with its task', async tab => {
  await tab.sees(/★ LEADER/)
  for (const [key, script] of ['eaea8c3', '2b6967e'].flatMap(version => storedBy(version, 'homework'))) {
    await tab.evaluate(`localStorage.setItem(...${JSON.stringify([key, script])}), visit('${key.split(' ')[1]}')`)
    await tab.until(`$('workText').value === ${JSON.stringify(script)}`)
  }
})

await on(laptop, '', 'lessons that were finished in a released version are still finished', async tab => {
  await tab.sees(/★ LEADER/)
  for (const item of storedBy('2b6967e', 'progress')) await tab.evaluate(`localStorage.setItem(...${JSON.stringify(item)})`)
  await tab.evaluate('window.isOld = true')
  await tab.call('Page.navigate', { url: pageAddress })
  await tab.until('!window.isOld')
  await tab.tapButton('Learn Raft')
  await tab.sees(/2 of \d+ finished/)
  assert.deepEqual(await tab.evaluate('controls.lessons.filter(lesson => lesson.isFinished).map(lesson => lesson.name)'), ['basics', 'election'])
  await tab.evaluate('localStorage.clear()')
})

await on(phone, `#v1&script=${'IyMj'.repeat(6000)}`, 'a script that is too large is refused with the limit', async tab => {
  await tab.until("$('noteText').textContent.includes('16384')")
  await tab.tapButton('Open a cluster')
  await tab.sees(/★ LEADER/)
})

await on(phone, '#v1', 'Back closes a dialog, and an edited script stays', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press('L')
  await tab.until("$('share').open && history.state?.isOpen")
  await tab.evaluate("$('script').focus(), $('script').select()")
  await tab.call('Input.insertText', { text: 'kill 2' })
  await tab.evaluate('history.back()')
  await tab.until("!$('share').open")
  await tab.press('L')
  await tab.tapButton('Play')
  await tab.sees(/n2 down/)
})

await on(phone, '#v1', 'the letters get their size back when the keyboard has gone', async tab => {
  const resize = height => tab.call('Emulation.setDeviceMetricsOverride', { width: 390, height, deviceScaleFactor: 3, mobile: true })
  await tab.sees(/★ LEADER/)
  await tab.press('b', ':')
  await tab.until('state.typed && showsCells()')
  await resize(200)
  await tab.until('cell.size / cell.ratio < 14')
  await resize(760)
  await tab.until('cell.size / cell.ratio >= 14')
})

await on(laptop, '#v1', 'the console shows answers, and its cluster survives an answer and a reload', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press(']', ']')
  await tab.tapButton('Console')
  await tab.press(...'set mine 7', 'Enter', ...'get mine', 'Enter')
  await tab.sees(/> set mine 7\s+ok: entry \d+, term \d+, by n\d\s+> get mine/)
  await tab.press('Escape', ...':faq 4', 'Enter')
  await tab.tapButton('Your cluster')
  await tab.sees(/your cluster is back/)
  await seesStored(tab, 'mine', 7)
  await tab.until("sessionStorage.getItem(ownPlay.key)?.includes('set mine 7') && location.hash === '#v1'")
  await tab.reload()
  await seesStored(tab, 'mine', 7)
  await tab.sees(/your commands were repeated on new nodes/)
})

await on(laptop, '#v1', 'a reload finds a cluster that was saved only during an answer', async tab => {
  const holdSaving = 'clearTimeout(ownPlay.timer), ownPlay.timer = -1'
  await tab.sees(/★ LEADER/)
  await tab.evaluate(`${holdSaving}, ownPlay.freeLink = undefined`)
  await tab.press(...']]:set mine 7', 'Enter')
  await seesStored(tab, 'mine', 7)
  await tab.press(...':faq 4', 'Enter')
  await tab.until('state.isLesson')
  await tab.evaluate('ownPlay.timer = null, ownPlay.saveSoon()')
  await tab.until("sessionStorage.getItem(ownPlay.key)?.includes('set mine 7')")
  await tab.evaluate(holdSaving)
  await tab.tapButton('Your cluster')
  await tab.until("location.hash === '#v1'")
  await tab.reload()
  await seesStored(tab, 'mine', 7)
})

await on(laptop, '#v1', 'a reload ends the traffic and the chaos, and repairs its fault', async tab => {
  await tab.sees(/★ LEADER/)
  await tab.press('&', '%')
  // The stored script ends like this while a random fault stands.
  await tab.until('/load off\\n(revive|resume|heal) /.test(JSON.parse(sessionStorage.getItem(ownPlay.key))?.script)')
  await tab.reload()
  await tab.sees(/your commands were repeated on new nodes/)
  await tab.press(...':load off', 'Enter')
  await tab.sees(/there is no load/)
  await tab.press(...':undo', 'Enter')
  await tab.sees(/there is no fault that can be undone/)
})

for (const device of [laptop, phone]) {
  await on(device, '#v1', `a ${device.isTouch ? 'tap' : 'click'} on a message shows its fields, and a second one drops it`, async tab => {
    await tab.until("document.querySelectorAll('.box.committed').length >= 5")
    await tab.press(' ', '=')
    await tab.tap(await tab.placeOf("[...document.querySelectorAll('.message span')].findLast(label => label.textContent.includes('x←1'))"))
    await tab.sees(/AppendEntries[^]*prevLogIndex/)
    await tab.tapButton('Drop it')
    await tab.until("$('events').textContent.includes('with x←1 was lost')")
  })
}

await on(phone, '#v1&lesson=split-brain&step=4', 'free play has a way back to the step', async tab => {
  await tab.tapButton('Play freely')
  await tab.tapButton('Back to step 4')
  await tab.sees(/4 of \d+[^]*Play freely/)
})

await on(laptop, '#v1&lesson=election&step=12', 'a click that closes a menu answers no question, and no question is called an explanation', async tab => {
  const choice = await tab.placeOf("document.querySelector('button.choice')")
  await tab.tap(await tab.placeOf("document.querySelector('.disc')"))
  await tab.until("!$('actions').hidden")
  await tab.tap(choice)
  await tab.press('T')
  await tab.sees(/colours: light/)
  await tab.tap(await tab.placeOf("document.querySelector('button.choice')"))
  await tab.sees(/Not quite. The right answer is marked/)
})

await browser.close()
