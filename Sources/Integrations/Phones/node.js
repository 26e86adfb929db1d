// A Raft node for a phone: Figure 2 of the paper, with a key-value store. It has no clock and no network of its own.
// Time arrives as input, in order with the messages, so a phone that hears nothing starts no election.

class RaftNode {
  /** Milliseconds. They leave room for a round trip of 300 ms in a crowded network. */
  static heartbeat = 300
  static timeout = 1500
  /** The limits of `PhoneMessages.swift` and `PhoneSeat.swift`. */
  static entriesMax = 5000
  static batchMax = 20
  static requestBytesMax = 200

  /** The messages that wait until the state is on the lecturer's computer. */
  outbox = []
  store = new Map()
  #applied = 0
  /** The number of entries that the lecturer's computer has. */
  #saved

  /** Continues from what `takeChanges` has returned. Without `memory`, the node has crashed, or is new. */
  constructor({hardState, memory, entries}) {
    this.hardState = hardState ? JSON.parse(hardState) : {term: 0, vote: null}
    this.log = entries.map(entry => JSON.parse(entry))
    this.#saved = this.log.length
    this.memory = memory ? JSON.parse(memory) : {role: 'follower', leader: null, commit: 0, sent: 0, clients: {}}
    this.#apply()
  }

  takeChanges() {
    const keep = this.#saved, messages = this.outbox.splice(0).map(message => JSON.stringify(message))
    this.#saved = this.log.length
    const entries = this.log.slice(keep).map(entry => JSON.stringify(entry))
    return {hardState: JSON.stringify(this.hardState), memory: JSON.stringify(this.memory), keep, entries, messages}
  }

  receive({src, body}) {
    const {memory} = this
    if (body.type === 'init') {
      Object.assign(memory, {id: body.node_id, peers: body.node_ids.filter(id => id !== body.node_id)})
      return this.#restartTimer()
    }
    if (body.type === 'tick') return this.#tick(body.milliseconds)
    // After a pause, a healthy leader gets a whole timeout to be heard.
    if (body.type === 'wake') return memory.role === 'leader' || this.#restartTimer()
    if (body.type === 'timeout') return memory.role === 'leader' || this.#campaign()
    if (['read', 'write', 'cas'].includes(body.type)) return this.#request(src, body)
    if (body.term > this.hardState.term) {
      this.hardState = {term: body.term, vote: null}
      this.#follow(null)
    }
    if (body.type === 'request_vote') this.#reply(src, body, {vote_granted: this.#vote(src, body)})
    else if (body.type === 'append_entries') this.#reply(src, body, this.#append(src, body))
    else if (body.term < this.hardState.term) return
    else if (body.type === 'request_vote_ok' && body.vote_granted) this.#count(src)
    else if (body.type === 'append_entries_ok' && memory.role === 'leader') this.#advance(src, body)
  }

  #termAt(index) { return this.log[index - 1]?.term ?? 0 }

  #isMajority(count) { return 2 * count > this.memory.peers.length + 1 }

  #send(dest, body) { this.outbox.push({dest, body: {...body, msg_id: ++this.memory.sent, term: this.hardState.term}}) }

  #reply(dest, request, body) {
    this.outbox.push({dest, body: {type: `${request.type}_ok`, in_reply_to: request.msg_id, term: this.hardState.term, ...body}})
  }

  #restartTimer() { this.memory.timer = RaftNode.timeout * (1 + Math.random()) }

  #tick(milliseconds) {
    if ((this.memory.timer -= milliseconds) > 0) return
    this.memory.role === 'leader' ? this.#broadcast() : this.#campaign()
  }

  // Elections (§5.2, §5.4.1)

  #follow(leader) {
    const {memory} = this
    if (memory.role === 'leader') this.#restartTimer()
    Object.assign(memory, {role: 'follower', leader})
    // A read has no effect, so its client can ask another node. A write may still be committed.
    for (const [index, client] of Object.entries(memory.clients)) {
      if (!client.isRead) continue
      this.#refuse(client.name, client.id, 11, 'not the leader')
      delete memory.clients[index]
    }
  }

  #campaign() {
    const {memory, log} = this
    this.hardState = {term: this.hardState.term + 1, vote: memory.id}
    Object.assign(memory, {role: 'candidate', leader: null, votes: []})
    this.#restartTimer()
    for (const peer of memory.peers) {
      this.#send(peer, {type: 'request_vote', last_log_index: log.length, last_log_term: this.#termAt(log.length)})
    }
    this.#count(memory.id)
  }

  #vote(candidate, {term, last_log_term, last_log_index}) {
    const last = this.#termAt(this.log.length)
    const isUpToDate = last_log_term > last || last_log_term === last && last_log_index >= this.log.length
    if (term < this.hardState.term || (this.hardState.vote ?? candidate) !== candidate || !isUpToDate) return false
    this.hardState.vote = candidate
    this.#restartTimer()
    return true
  }

  #count(voter) {
    const {memory, log} = this
    if (memory.role !== 'candidate' || memory.votes.includes(voter) || !this.#isMajority(memory.votes.push(voter))) return
    const each = value => Object.fromEntries(memory.peers.map(peer => [peer, value]))
    Object.assign(memory, {role: 'leader', leader: memory.id, next: each(log.length + 1), match: each(0)})
    // An entry of its own term commits all before it (§8).
    if (log.length < RaftNode.entriesMax) log.push({term: this.hardState.term})
    this.#broadcast()
  }

  // Replication (§5.3)

  #broadcast() {
    this.memory.timer = RaftNode.heartbeat
    for (const peer of this.memory.peers) this.#replicate(peer)
  }

  #replicate(peer) {
    const before = this.memory.next[peer] - 1, entries = this.log.slice(before, before + RaftNode.batchMax)
    this.memory.next[peer] += entries.length
    this.#send(peer, {
      type: 'append_entries', prev_log_index: before, prev_log_term: this.#termAt(before), entries, leader_commit: this.memory.commit
    })
  }

  #append(leader, {term, prev_log_index: before, prev_log_term, entries, leader_commit}) {
    const {memory, log} = this
    if (term < this.hardState.term) return {success: false, match_index: 0}
    this.#follow(leader)
    this.#restartTimer()
    if (before > log.length) return {success: false, match_index: log.length}
    // All committed entries match, so the leader needn't go back further.
    if (this.#termAt(before) !== prev_log_term) return {success: false, match_index: Math.min(memory.commit, before)}
    entries.forEach((entry, offset) => {
      const place = before + offset
      if (log[place]?.term === entry.term) return
      log.splice(place, Infinity, entry)
      this.#saved = Math.min(this.#saved, place)
    })
    memory.commit = Math.max(memory.commit, Math.min(leader_commit, before + entries.length))
    this.#apply()
    return {success: true, match_index: before + entries.length}
  }

  #advance(peer, {success, match_index}) {
    const {memory, log} = this, {next, match} = memory
    if (!success) {
      // A peer can have lost its disk.
      next[peer] = Math.min(next[peer], match_index + 1)
      return this.#replicate(peer)
    }
    match[peer] = Math.max(match[peer], Math.min(match_index, log.length))
    next[peer] = Math.max(next[peer], match[peer] + 1)
    // Only an entry of the leader's own term is committed by counting its copies (§5.4.2).
    for (let index = log.length; index > memory.commit && this.#termAt(index) === this.hardState.term; index--) {
      if (this.#isMajority(1 + memory.peers.filter(other => match[other] >= index).length)) memory.commit = index
    }
    this.#apply()
    if (next[peer] <= log.length) this.#replicate(peer)
  }

  // Clients. A read goes through the log, too, and so is linearizable.

  #refuse(dest, in_reply_to, code, text) { this.outbox.push({dest, body: {type: 'error', in_reply_to, code, text}}) }

  #request(name, {msg_id: id, ...op}) {
    const {memory, log} = this
    if (memory.role !== 'leader') return this.#refuse(name, id, 11, 'not the leader')
    if (log.length >= RaftNode.entriesMax) return this.#refuse(name, id, 10, 'the log is full: reset the cluster')
    if (new Blob([JSON.stringify(op)]).size > RaftNode.requestBytesMax) return this.#refuse(name, id, 12, 'too long for a phone')
    memory.clients[log.push({term: this.hardState.term, op})] = {name, id, term: this.hardState.term, isRead: op.type === 'read'}
    this.#broadcast()
  }

  #apply() {
    const {memory, store} = this
    while (this.#applied < Math.min(memory.commit, this.log.length)) {
      const {term, op} = this.log[this.#applied++], client = memory.clients[this.#applied], old = store.get(op?.key)
      const code = op?.type === 'write' ? 0 : old === undefined ? 20 : op.type === 'cas' && old !== op.from ? 22 : 0
      if (op && op.type !== 'read' && !code) store.set(op.key, op.type === 'cas' ? op.to : op.value)
      // Terms in a log never fall, so no entry of an earlier term can be committed from here on.
      for (const [index, other] of Object.entries(memory.clients)) {
        if (other.term === term || other.term > term && other !== client) continue
        this.#refuse(other.name, other.id, 11, 'another leader has replaced the entry')
        delete memory.clients[index]
      }
      if (client?.term !== term) continue
      delete memory.clients[this.#applied]
      if (code) this.#refuse(client.name, client.id, code, code === 20 ? 'no such key' : 'another value')
      else this.outbox.push({dest: client.name, body: {type: `${op.type}_ok`, in_reply_to: client.id, ...client.isRead && {value: old}}})
    }
  }
}
