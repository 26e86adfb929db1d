// The program of raft-tui.html in node, with a clock that the caller moves.
import { randomFillSync } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const source = readFileSync('Sources/Products/WebPage/Browser/program.js', 'utf8')
const { decodeProgram, loadProgram } = Function(`${source}; return { decodeProgram, loadProgram }`)()
const parts = [...readFileSync('raft-tui.html', 'utf8').matchAll(/<script type="application\/octet-stream">([^<]*)/g)]
const bytes = gunzipSync(decodeProgram(parts.map(part => part[1]).join('')))

export const newProgram = () => loadProgram(bytes, randomFillSync)

export async function openDashboard(link, size = '30 100') {
  const program = await newProgram(), refusal = program.ask(`open ${size}`, link)
  if (refusal) throw new Error(refusal.error)
  let rows = null
  const scene = {}, controls = {}
  return {
    program, scene, controls,
    /** Draws a frame. Returns the text of the terminal's cells, or the scene as JSON. */
    look() {
      const frame = program.ask('frame')
      if (frame) rows = !frame.cells ? null : frame.cells.whole ? [] : rows
      for (const [row, ...runs] of frame?.cells?.rows ?? []) rows[row] = runs.flatMap(run => run[3]).join('')
      Object.assign(scene, frame?.scene)
      Object.assign(controls, frame?.controls)
      this.state = frame?.state ?? this.state
      const screen = rows?.join('\n') ?? JSON.stringify(scene)
      // Embedded Swift prints this for a value without a description.
      if ((screen + JSON.stringify(controls)).includes('(cannot')) throw new Error(`a value has no description:\n${screen}`)
      return screen
    },
    press(...keys) { for (const key of keys) program.ask('key', key) },
    command(line) {
      program.ask('close')
      this.press(':', ...line, 'Enter')
    },
  }
}
