// Measures raft-tui.html in headless Chromium. With `memory`, it measures the memory of the page's program every six minutes of
// an hour on the page's clock instead, which takes a quarter of an hour.
//
// usage: node Tests/Benchmarks/page.mjs [memory]
import { setTimeout as pause } from 'node:timers/promises'
import { pageAddress, startChromium } from '../Products/WebPage/chromium.mjs'
import { openDashboard } from '../Products/WebPage/dashboard.mjs'

const browser = startChromium(), seconds = 5
const processorTime = async () =>
  (await browser.call('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { type, cpuTime }) => sum + (['renderer', 'GPU'].includes(type) ? cpuTime : 0), 0)

/** Counts the frames that the compositor draws. Tracing costs time, so it has seconds of its own. */
async function framesPerSecond(tab) {
  let frames = 0
  const ended = new Promise(resolve => {
    tab.note = ({ method, params }) => {
      if (method === 'Tracing.dataCollected') frames += params.value.filter(({ name }) => name === 'Display::DrawAndSwap').length
      if (method === 'Tracing.tracingComplete') resolve()
    }
  })
  await tab.call('Tracing.start', { categories: 'viz' })
  await pause(seconds * 1000)
  await tab.call('Tracing.end')
  await ended
  return Math.round(frames / seconds)
}

async function measureDrawing() {
  for (const device of [{ width: 1280, height: 800 }, { width: 390, height: 760, isTouch: true, density: 3 }]) {
    const tab = await browser.open(`${pageAddress}#v1`, device)
    const start = await tab.until("document.querySelector('.disc') && performance.now()")
    console.log(`${device.width}x${device.height}: first picture after ${Math.round(start)} ms`)
    for (const name of ['live at 1/10', 'frozen']) {
      await pause(3000)
      const time = await processorTime()
      await pause(seconds * 1000)
      const share = (await processorTime() - time) / seconds, rate = await framesPerSecond(tab)
      console.log(`  ${name}: ${rate} frames a second, ${(share * 100).toFixed(1)} % of a core`)
      await tab.press(' ')
    }
    await tab.close()
  }
}

async function measureMemory() {
  for (const setup of [[], ['speed 1'], ['speed 1', 'load 100/s']]) {
    const dashboard = await openDashboard('v1')
    dashboard.program.pass(1000)
    for (const line of setup) dashboard.command(line)
    const sizes = []
    for (let turn = 0; turn < 360; turn++) {
      dashboard.command([`set x ${turn}`, 'kill leader', 'undo'][turn % 3])
      dashboard.program.pass(10_000)
      dashboard.look()
      if (turn % 36 === 35) sizes.push(Math.round(dashboard.program.bytesInUse / 1e6))
    }
    console.log(`${['an hour with a command every 10 s', ...setup].join(', ')}: ${sizes.join(' ')} MB`)
  }
}

await (process.argv[2] === 'memory' ? measureMemory() : measureDrawing())
await browser.close()
