// The thread that runs the program. It sleeps while nothing changes, and while the page is hidden.

/** The least time between two frames, in milliseconds. */
const frameTime = 50
/** A wake-up that is later than this comes after the device has slept. That time doesn't count. */
const latenessMax = 250
let program, timer, isHidden = false, lastTurn = 0, plannedPause = 0, lastInput = 0

function catchUp() {
  const now = performance.now(), passed = isHidden ? 0 : Math.min(now - lastTurn, plannedPause + latenessMax)
  lastTurn = now
  // The way to a step or to a script's end takes no real time.
  while (!isHidden && program.ask('isRushing') && performance.now() < now + frameTime) {
    if (program.pass(frameTime, frameTime) === Infinity) break
  }
  return program.pass(passed, 0.7 * frameTime)
}

function turn() {
  clearTimeout(timer)
  if (isHidden) return
  const delay = catchUp(), frame = program.ask('frame')
  if (frame) postMessage({ frame, lastInput })
  const pause = Math.min(delay, frame?.pause ?? Infinity)
  plannedPause = Math.min(Math.max(pause, frameTime), 1e9)
  if (pause < Infinity) timer = setTimeout(turn, Math.ceil(lastTurn + plannedPause - performance.now()))
}

async function handle({ id, head, text, isInput }) {
  if (head === 'load') {
    const unpacked = new Response(decodeProgram(text)).body.pipeThrough(new DecompressionStream('gzip'))
    program = await loadProgram(await new Response(unpacked).arrayBuffer(), bytes => crypto.getRandomValues(bytes))
    return
  }
  if (!isInput) return postMessage({ id, answer: program.ask(head, text) })
  // A busy cluster must not delay each letter of a fast typist.
  if (plannedPause > frameTime || isHidden || text === 'Enter') catchUp()
  if (head === 'hidden') isHidden = text
  else program.ask(head, text)
  lastInput = id
  clearTimeout(timer)
  timer = setTimeout(turn)
}

let queue = Promise.resolve()
onmessage = ({ data }) => { queue = queue.then(() => handle(data)).catch(error => postMessage({ failure: String(error) })) }
