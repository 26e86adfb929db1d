// The phones' Raft as a program, with timers five times as fast: raft-tui exam 'node Tests/Products/WebPage/phone-node.mjs'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'

const RaftNode = Function(`${readFileSync(new URL('../../../Sources/Integrations/Phones/node.js', import.meta.url))}; return RaftNode`)()
const file = `${process.env.RAFT_DATA}/disk`, disk = existsSync(file) ? JSON.parse(readFileSync(file)) : { entries: [] }
const node = new RaftNode(disk)

function handle(message) {
  node.receive(message)
  const { hardState, keep, entries, messages } = node.takeChanges()
  if (hardState !== disk.hardState || entries.length) {
    writeFileSync(`${file}.new`, JSON.stringify(Object.assign(disk, { hardState, entries: [...disk.entries.slice(0, keep), ...entries] })))
    renameSync(`${file}.new`, file)
  }
  for (const text of messages) console.log(JSON.stringify({ src: node.memory.id, ...JSON.parse(text) }))
}

createInterface(process.stdin).on('line', line => handle(JSON.parse(line)))
setInterval(() => node.memory.id && handle({ body: { type: 'tick', milliseconds: 100 } }), 20)
