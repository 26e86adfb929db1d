// Compares the page's WebAssembly with the native program, and uses its dashboard without a browser.
//
// usage: node Tests/Products/WebPage/program.mjs BINARY
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { newProgram, openDashboard } from './dashboard.mjs'
import { test } from './test.mjs'

const native = (...words) => spawnSync(process.argv[2], words, { encoding: 'utf8' }).stdout
const scriptsIn = folder => readdirSync(folder).filter(name => /^[^.]+\.raft$/.test(name)).map(name => `${folder}/${name}`)
const scripts = scriptsIn('Tests/Clusters/Script/Scripts'), lessons = scriptsIn('Sources/Teaching/Lessons/Scripts')

await test('the file stays under 5 MB', () => assert(statSync('raft-tui.html').size < 5e6))

const program = await newProgram()
for (const file of [...scripts, ...lessons]) {
  await test(`${file} prints what the native program prints`, () => {
    for (const seed of process.env.THOROUGH ? ['1', '2'] : ['1']) {
      const lines = program.ask(`run ${seed}`, readFileSync(file, 'utf8'))
      const expected = native('run', '--simulated', '--seed', seed, file)
      assert.equal(`${lines.error ?? lines.join('\n')}\n`, expected)
    }
  })
}

// One answer is a script of its own, and one is some steps of a lesson.
for (const name of [...lessons.map(file => file.match(/([\w-]+)\.raft/)[1]), 'faq-9', 'faq-14']) {
  await test(`Page Down leads from the link of ${name} to its end`, async () => {
    const dashboard = await openDashboard(native('link', name).trim().split('#')[1], '40 44')
    for (let turns = 0; ; turns++) {
      dashboard.program.pass(1000)
      const screen = dashboard.look()
      if (screen.includes('The end.')) break
      assert(turns < 2000 && !screen.includes('lesson stopped'), screen)
      if (dashboard.state.lesson) dashboard.press('Page Down')
    }
  })
}

await test('a frozen cluster needs neither frames nor wake-ups', async () => {
  const dashboard = await openDashboard('v1')
  assert(dashboard.program.pass(1000) < Infinity)
  dashboard.press('Space')
  dashboard.program.pass(0)
  assert.match(dashboard.look(), /LEADER/)
  assert(dashboard.scene.motion.timers.every(timer => !timer.time))
  assert.equal(dashboard.program.pass(1000), Infinity)
  assert.equal(dashboard.program.ask('frame'), null)
})

await test("a link's script can't save, record or copy", () => {
  for (const line of ['save a.raft', 'screenshot a.svg', 'summary a.html', 'record a', 'quit']) {
    assert(program.ask('inspect', `v1&script=${Buffer.from(line).toString('base64url')}`).error, line)
  }
})

await test('a lesson shows a rejected command, and takes no text for one', async () => {
  for (const [line, isRefused] of [['revive 1', true], ['source "a → refused: b"', false]]) {
    const dashboard = await openDashboard(`v1&script=${Buffer.from(`${line}\nwait leader`).toString('base64url')}`)
    dashboard.program.pass(1000)
    dashboard.look()
    assert.equal(dashboard.state.notice.includes('refused'), isRefused, line)
  }
})

await test('a write has the automatic pace, with its client and its subtitle', async () => {
  const dashboard = await openDashboard('v1'), { program, scene } = dashboard
  program.pass(5000)
  dashboard.press('=')
  program.pass(2900)
  dashboard.look()
  assert.equal(scene.network.clients[0].look, 'waiting')
  const screens = Array.from({ length: 5 }, () => (program.pass(450), dashboard.look()))
  assert.equal(scene.network.clients[0].look, 'answered')
  assert(screens.some(screen => screen.includes('had x←1: a majority, so committed.')))
})

await test("every way into free play has the paper's Raft", async () => {
  for (const [link, keys] of [['v1', ''], ['v1', '#3'], ['v1&seed=3', ''], ['v1&lesson=basics', 'qq'], ['v1&lesson=copies', 'qq']]) {
    const dashboard = await openDashboard(link)
    for (const key of keys + 'o') {
      dashboard.program.pass(1000)
      dashboard.press(key)
    }
    assert.match(dashboard.look(), /prevote +off[^]*checkquorum +off[^]*stay-candidate +on/, link + keys)
    assert.match(dashboard.look(), /back-by-one +on/, link + keys)
  }
})

await test('a task offers its own write, also after a node has refused it', async () => {
  const dashboard = await openDashboard('v1&task=two-down')
  dashboard.press('@', 't')
  assert(dashboard.program.ask('actions').some(button => button.effect === 'write x←1 here'))
})

await test('a command that is typed slowly in a task leaves its script as it was', async () => {
  const dashboard = await openDashboard('v1&task=two-down'), { program } = dashboard
  dashboard.press('t')
  const script = program.ask('script')
  for (const letter of 'put') {
    program.ask('typed', letter)
    program.pass(600)
  }
  assert.equal(program.ask('script'), script)
})

await test('a command that is typed slowly in the past keeps the later writes', async () => {
  const dashboard = await openDashboard('v1'), { program } = dashboard
  for (const line of ['speed 1', 'set late 1']) {
    dashboard.command(line)
    program.pass(2000)
  }
  dashboard.command('back 12')
  for (const letter of 'inc') {
    program.ask('typed', letter)
    program.pass(600)
  }
  const isStored = () => /"keys":\[\{"name":"late"/.test(dashboard.look()) && dashboard.scene.logs.rows.some(row => row.store.values[0].text === '1')
  assert(!isStored())
  dashboard.press('Esc', 'End')
  assert(isStored())
})

await test('the last steps of the lesson basics are prepared at full speed', async () => {
  const { program } = await openDashboard('v1&lesson=basics&step=18')
  assert(program.ask('isRushing'))
  program.pass(2000)
  assert(!program.ask('isRushing'))
})

// `Int` has 32 bits in the page, so the numbers lie around its limits.
const numbers = ['0', '-1', '2147483647', '2147483648', '4294967296', '9223372036854775807']
const commands = scripts.flatMap(file => readFileSync(file, 'utf8').split('\n')).filter(line => /^(?!load|step|wait|sleep)[a-z]/.test(line))
const keys = [...'12345xXPwztciH []ea!oMsnpArq+/bTyY:u?dDVChL=@|#>', 'Enter', 'Esc', 'Tab', 'Up', 'Down', 'Left', 'Right', 'Home', 'End']
for (let seed = 1; seed <= Number(process.env.SEEDS ?? 4); seed++) {
  await test(`random keys, taps, sizes and commands of seed ${seed} end nothing`, async () => {
    let number = seed
    const below = end => (number = number * 48271 % 2147483647) % end, any = list => list[below(list.length)]
    const dashboard = await openDashboard(`v1&seed=${seed}`), { program } = dashboard
    for (let turn = 0; turn < 1000; turn++) {
      const kind = below(20)
      if (kind < 11) dashboard.press(any(keys))
      else if (kind < 14) dashboard.command(any(commands).replace(/\d+/g, old => below(6) ? old : any(numbers)))
      else if (kind < 16) program.ask(`${any(['tap', 'tap', 'wheel'])} ${below(42) - 1} ${below(60) - 1} ${any([-1, 1])}`)
      else if (kind < 18) program.ask(`${any(['node', 'choice', 'moment', 'event', 'actions'])} ${below(any([7, 200]))} ${any(['', 1, 6])}`)
      else program.ask(any([`size ${10 + below(40)} ${38 + below(80)}`, 'spoken', 'keys', 'script']))
      program.pass(below(200))
      assert(dashboard.look())
    }
  })
}
