// Headless Chromium, driven through a pipe. It opens no port, and resolves no host name.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { pathToFileURL } from 'node:url'

export const pageAddress = pathToFileURL('raft-tui.html').href
/** Long enough for the slowest machine. */
const patience = Number(process.env.PATIENCE ?? 120_000)

export function startChromium() {
  const profile = mkdtempSync(`${tmpdir()}/raft-tui-chromium-`)
  const browser = spawn('chromium', [
    '--headless=new', '--no-sandbox', '--disable-gpu', '--remote-debugging-pipe', '--disable-background-networking',
    '--disable-component-update', '--disable-sync', '--no-first-run', '--no-proxy-server', '--disable-dev-shm-usage',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', `--user-data-dir=${profile}`, 'about:blank',
  ], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] })
  const waiting = new Map(), listeners = new Map(), ended = once(browser, 'exit')
  let lastID = 0, rest = ''
  browser.stdio[4].setEncoding('utf8').on('data', data => {
    const parts = (rest + data).split('\0')
    rest = parts.pop()
    for (const message of parts.map(part => JSON.parse(part))) (waiting.get(message.id) ?? listeners.get(message.sessionId))?.(message)
  })
  const call = (method, params = {}, sessionId) => new Promise((resolve, reject) => {
    const id = ++lastID, timer = setTimeout(() => reject(new Error(`${method} has no answer`)), patience).unref()
    waiting.set(id, ({ error, result }) => {
      clearTimeout(timer)
      waiting.delete(id)
      error ? reject(new Error(`${method}: ${error.message}`)) : resolve(result)
    })
    browser.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`)
  })
  return {
    call,
    /** Opens a tab on a device with `density` pixels a point. With `isAlone`, it has cookies of its own. */
    async open(url, { width, height, isTouch = false, density = isTouch ? 2 : 1, isAlone = false }) {
      const context = isAlone ? await call('Target.createBrowserContext') : {}
      const { targetId } = await call('Target.createTarget', { url: 'about:blank', ...context })
      const { sessionId } = await call('Target.attachToTarget', { targetId, flatten: true })
      const tab = new Tab((method, params) => call(method, params, sessionId), () => call('Target.closeTarget', { targetId }), isTouch)
      listeners.set(sessionId, message => tab.note(message))
      for (const domain of ['Runtime', 'Log', 'Network', 'Page']) await tab.call(`${domain}.enable`)
      await tab.call('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: density, mobile: isTouch })
      await tab.call('Emulation.setTouchEmulationEnabled', { enabled: isTouch })
      await tab.prefer('dark')
      await tab.call('Page.navigate', { url })
      await tab.until("location.href !== 'about:blank' && document.readyState === 'complete'")
      return tab
    },
    async close() {
      call('Browser.close').catch(() => browser.kill())
      await ended
      rmSync(profile, { recursive: true, force: true, maxRetries: 20 })
    },
  }
}

class Tab {
  /** Errors in the console, and requests for anything but the page itself. */
  problems = []

  constructor(call, close, isTouch) { Object.assign(this, { call, close, isTouch }) }

  note({ method, params }) {
    const isRequest = method === 'Network.requestWillBeSent' && params.type !== 'Document' && !/^(blob|data):/.test(params.request.url)
    if (isRequest || /exceptionThrown|consoleAPICalled/.test(method) || params.entry?.level === 'error') this.problems.push(params)
  }

  prefer(value, name = 'prefers-color-scheme') { return this.call('Emulation.setEmulatedMedia', { features: [{ name, value }] }) }

  async evaluate(expression) {
    const { result, exceptionDetails } = await this.call('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true })
    if (exceptionDetails) throw new Error(exceptionDetails.exception.description)
    return result.value
  }

  /** Returns an expression's value as soon as it is true. It is tried after each of the browser's frames. */
  async until(expression) {
    for (const end = Date.now() + patience; Date.now() < end;) {
      const value = await this.evaluate(`new Promise(requestAnimationFrame).then(() => ${expression})`).catch(error => {
        if (!/context|navigated/.test(error.message)) throw error
      })
      if (value) return value
    }
    throw new Error(`waited in vain for ${expression}\n${await this.evaluate('document.body.innerText')}`)
  }

  /** Waits for text on the page, or in the label of a node. Returns the match. */
  sees(pattern) {
    const labels = "[...document.querySelectorAll('.disc')].filter(disc => disc.offsetWidth).map(disc => disc.getAttribute('aria-label'))"
    return this.until(`[document.body.innerText, ...${labels}].join('\\n').match(${pattern})`)
  }

  /** Reloads the page, and waits until the old one is gone. */
  async reload() {
    await this.evaluate('self.isOld = true, location.reload()')
    await this.until('!self.isOld')
  }

  async press(...keys) {
    for (const key of keys) {
      const text = key === 'Enter' ? '\r' : key.length === 1 ? key : undefined
      await this.call('Input.dispatchKeyEvent', { type: 'keyDown', key, text, windowsVirtualKeyCode: { Tab: 9, Enter: 13, Escape: 27 }[key] })
      await this.call('Input.dispatchKeyEvent', { type: 'keyUp', key })
    }
  }

  /** Moves a finger along points. The events go at once, or a busy machine would make a long press of a tap. */
  touch(...points) {
    const events = [...points.map((point, index) => [index ? 'touchMove' : 'touchStart', [point]]), ['touchEnd', []]]
    return Promise.all(events.map(([type, touchPoints]) => this.call('Input.dispatchTouchEvent', { type, touchPoints })))
  }

  /** Taps a point with a finger, or clicks it where the device has a mouse. */
  tap(point) {
    if (this.isTouch) return this.touch(point)
    return Promise.all(['mousePressed', 'mouseReleased'].map(type => this.call('Input.dispatchMouseEvent', { type, ...point, button: 'left', clickCount: 1 })))
  }

  /** Returns the middle of an expression's element, when it has stopped moving. */
  async placeOf(element) {
    const place = () => this.until(`[${element}].filter(Boolean).map(element => {
      element.scrollIntoViewIfNeeded()
      const { x, y, width, height } = element.getBoundingClientRect()
      return { x: x + width / 2, y: y + height / 2 }
    })[0]`)
    let before, now = await place()
    while (before?.x !== now.x || before.y !== now.y) [before, now] = [now, await place()]
    return now
  }

  /** Taps the visible button whose label or text begins so, as soon as it works. */
  async tapButton(text) {
    await this.tap(await this.placeOf(`[...(document.querySelector('dialog[open], #actions:not([hidden])') ?? document).querySelectorAll('button')]
      .find(button => button.checkVisibility({ visibilityProperty: true }) && button.ariaDisabled !== 'true' && (button.ariaLabel ?? button.textContent).startsWith(${JSON.stringify(text)}))`))
  }

  async savePicture(path) { writeFileSync(path, (await this.call('Page.captureScreenshot')).data, 'base64') }
}
