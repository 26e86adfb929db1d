// A dashboard in tmux with its audience's page, and phones in headless Chromium.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { setTimeout } from 'node:timers/promises'
import { followScreen } from './terminal.mjs'
import { whenInterrupted } from './test.mjs'

export const phone = { width: 390, height: 760, isTouch: true, isAlone: true }

export async function openRoom(command, [columns, rows] = [100, 36]) {
  const socket = `raft-tui-room-${process.pid}-${Date.now()}`
  const tmux = (...words) => execFileSync('tmux', ['-u', '-L', socket, '-f', '/dev/null', ...words], { encoding: 'utf8' })
  tmux('new-session', '-d', '-x', `${columns}`, '-y', `${rows}`, 'cat')
  const cancel = whenInterrupted(() => tmux('kill-server'))
  // The program starts only now, so that the mark of its first frame is seen.
  const screen = await followScreen(socket)
  tmux('respawn-pane', '-k', 'env', 'LC_ALL=C.UTF-8', 'XDG_STATE_HOME=/dev/null', ...command)
  const room = {
    screen,
    press: (...keys) => tmux('send-keys', ...keys),
    command(line) {
      tmux('send-keys', '-l', `:${line}`)
      room.press('Enter')
    },
    /** Waits for a pattern on the screen, or until a function returns something. Returns the match. */
    async sees(pattern) {
      for (const end = Date.now() + 120_000; ; await setTimeout(30)) {
        const shown = await screen(), match = pattern.exec ? shown.match(pattern) : pattern(shown)
        if (match) return match
        assert(Date.now() < end, `waited in vain for ${pattern}\n${shown}`)
      }
    },
    close() {
      cancel()
      tmux('kill-server')
    },
  }
  if (command.some(word => ['--audience', '--phones'].includes(word))) {
    room.address = `http://127.0.0.1:${(await room.sees(/:(808\d\/\w{6})/))[1]}/`
  }
  return room
}

/** Locks a phone as its system does: the page gets no more time. Chromium leaves a thawed page hidden, unless it has the focus. */
export async function setLocked(tab, isLocked) {
  if (isLocked) await tab.call('Emulation.setFocusEmulationEnabled', { enabled: false })
  await tab.call('Page.setWebLifecycleState', { state: isLocked ? 'frozen' : 'active' })
  if (!isLocked) await tab.call('Emulation.setFocusEmulationEnabled', { enabled: true })
}

/** Hides a page, or shows it. Its timers go on. */
export const setHidden = (tab, isHidden) => tab.evaluate(
  `Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true }), document.dispatchEvent(new Event('visibilitychange'))`)
