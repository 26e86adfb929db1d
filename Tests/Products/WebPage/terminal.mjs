// Reads the screen of a tmux session between two frames of the dashboard. tmux ignores the marks around a frame, and would
// return a half-drawn screen.
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'

/** The start of both marks, as a control client prints it. `h` begins a frame, and `l` ends it. */
const mark = '\\033[?2026'

/**
 * Returns a function that reads the screen. A control client gets the pane's output and the answers to its commands in
 * the order in which tmux has handled them, so it knows whether a capture was inside a frame.
 * @param {string} socket
 * @returns {Promise<() => Promise<string>>}
 */
export async function followScreen(socket) {
  const client = spawn('tmux', ['-u', '-L', socket, '-C', 'attach', '-f', 'ignore-size'], { stdio: ['pipe', 'pipe', 'ignore'] })
  const waiting = []
  let isInFrame = false, rest = '', answer
  createInterface({ input: client.stdout }).on('line', line => {
    if (answer && line === `%end ${answer.name}`) {
      waiting.shift().resolve(answer)
      answer = undefined
    } else if (answer) {
      answer.text += `${line}\n`
    } else if (line.startsWith('%begin ')) {
      answer = { name: line.slice('%begin '.length), text: '', isInFrame }
    } else if (line.startsWith('%output ')) {
      // A mark can be split between two pieces of output.
      const output = rest + line.slice('%output %0 '.length)
      const [begin, end] = ['h', 'l'].map(letter => output.lastIndexOf(mark + letter))
      if (begin !== end) isInFrame = begin > end
      rest = output.slice(-mark.length)
    }
  })
  const fail = () => waiting.splice(0).forEach(({ reject }) => reject(new Error('tmux has ended')))
  client.on('close', fail)
  client.stdin.on('error', fail)
  const nextAnswer = () => new Promise((resolve, reject) => waiting.push({ resolve, reject }))
  await nextAnswer()
  return async () => {
    for (const end = Date.now() + 120_000; Date.now() < end; await setTimeout(5)) {
      if (!client.stdin.writable) throw new Error('tmux has ended')
      client.stdin.write('capture-pane -p\n')
      const capture = await nextAnswer()
      if (!capture.isInFrame) return capture.text
    }
    throw new Error('a frame never ends')
  }
}
