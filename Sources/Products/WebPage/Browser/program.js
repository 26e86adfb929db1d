// The program in WebAssembly, with its clock. The worker runs it, and so do the tests in node.

/** Returns the bytes of a text in base 64. */
function decodeProgram(text) {
  const letters = atob(text)
  return new Uint8Array(letters.length).map((_, at) => letters.charCodeAt(at))
}

async function loadProgram(bytes, fillRandomly) {
  let clock = 0
  const memory = (at, count) => new Uint8Array(exports.memory.buffer, at, count)
  const page = { now: () => clock, random: (at, count) => fillRandomly(memory(at, count)) }
  const { exports } = (await WebAssembly.instantiate(bytes, { page })).instance
  exports._initialize()
  const encoder = new TextEncoder(), decoder = new TextDecoder()
  return {
    get bytesInUse() { return exports.memory.buffer.byteLength },

    /** Returns the answer to a request, as `Requests.swift` lists them. */
    ask(head, text = '') {
      const request = encoder.encode(`${head}\n${text}`)
      memory(exports.room(request.length), request.length).set(request)
      const count = exports.answer(request.length)
      return JSON.parse(decoder.decode(memory(exports.room(0), count)))
    },

    /**
     * Lets milliseconds pass, and returns those until more is due. The clock stops at each moment at which something is
     * due, so that a lesson sees the same on every device. A device that needs more than `budget` loses the rest: its
     * cluster runs more slowly, and its keys still work.
     */
    pass(time, budget = Infinity) {
      const end = clock + time, deadline = performance.now() + budget
      for (;;) {
        const delay = exports.advance()
        if (clock >= end || performance.now() > deadline) return delay
        // Work without a delay, such as opening a disk, may still need a little time to pass.
        clock = Math.min(end, clock + (delay ? Math.max(1, delay) : .05))
      }
    },
  }
}
