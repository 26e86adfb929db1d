import DequeModule

// Persistence before promises (paper Figure 2: "updated on stable storage before responding to RPCs").
//
// This module itself holds back messages until the disk has what they promise. No host can therefore send one too
// early.

/// The changes of the current step, the writes that are not on disk yet, and the messages that wait for them.
///
/// Writes are atomic and reach the disk in order, so the number of the last durable write describes the disk
/// completely. If an entry is replaced and later appended again, it is durable only with the write that appended it
/// again.
package struct Durability: Hashable, Sendable {
    /// Whether the term or vote changed in this step.
    var isHardStateChanged = false
    /// The lowest index that changed in this step; `nil` if the log didn't change.
    var firstChanged: LogIndex?
    /// The snapshot that replaced the log in this step.
    var installed: SnapshotImage?
    /// Whether ``Log/base`` changed in this step.
    var isBaseChanged = false
    /// The number of the last write that was started.
    private(set) var lastWrite: WriteNumber = 0
    /// The number of the last write that is on disk.
    private(set) var durableWrite: WriteNumber = 0
    /// The number of the last write that contains a term and vote.
    private(set) var hardStateWrite: WriteNumber = 0
    /// The last index up to which the current log is on disk.
    private(set) var durableIndex: LogIndex
    /// The pending writes, oldest first. Each has the last index of the current log that will be on disk after it.
    private var pending = Deque<Pending>()
    /// The messages that wait for a write, in the order of the writes.
    private var held = Deque<Held>()

    private struct Pending: Hashable, Sendable {
        var number: WriteNumber
        var last: LogIndex
    }

    private struct Held: Hashable, Sendable {
        var after: WriteNumber
        var message: Message
    }

    init(durableIndex: LogIndex) { self.durableIndex = durableIndex }

    /// Records that the log changed from `index` on. What the disk and the pending writes contain from there on is no
    /// longer part of the log.
    mutating func change(from index: LogIndex) {
        firstChanged = min(firstChanged ?? index, index)
        durableIndex = min(durableIndex, index.previous)
        for write in pending.indices { pending[write].last = min(pending[write].last, index.previous) }
    }

    /// Records that a snapshot has replaced the whole log. What the disk and the pending writes contain of the old log
    /// no longer counts.
    mutating func install(_ snapshot: SnapshotImage) {
        change(from: LogIndex(1))
        firstChanged = nil
        installed = snapshot
        isBaseChanged = true
    }

    /// Records that a snapshot on disk includes the entries up to `index`, so that they are durable.
    mutating func cover(upTo index: LogIndex) { durableIndex = max(durableIndex, index) }

    var isWriting: Bool { !pending.isEmpty }

    /// The write that must be durable before the current term and vote may be used in a message; `nil` if they are on
    /// disk.
    var awaitedWrite: WriteNumber? {
        if isHardStateChanged { return lastWrite + 1 }
        return hardStateWrite > durableWrite ? hardStateWrite : nil
    }

    /// Holds `message` until write `number` is on disk. If a slow disk holds back too many messages, the oldest is
    /// dropped, because Raft tolerates lost messages.
    mutating func hold(_ message: Message, until number: WriteNumber) {
        if held.count >= Durability.heldMax { held.removeFirst() }
        held.append(Held(after: number, message: message))
    }

    /// The largest number of messages that wait for the disk.
    static let heldMax = 1_024

    /// Removes and returns the next message whose write is on disk.
    mutating func released() -> Message? {
        guard let oldest = held.first, oldest.after <= durableWrite else { return nil }
        held.removeFirst()
        return oldest.message
    }

    /// Assigns a number to the write of this step. `last` is the last index of the log at the end of the step.
    mutating func startWrite(last: LogIndex) -> WriteNumber {
        lastWrite += 1
        if isHardStateChanged { hardStateWrite = lastWrite }
        pending.append(Pending(number: lastWrite, last: last))
        isHardStateChanged = false
        firstChanged = nil
        installed = nil
        isBaseChanged = false
        return lastWrite
    }

    /// The same state with writes numbered from the last durable one, so that nodes that differ only in their past
    /// compare as equal. Duplicates of held messages are removed, because any message may arrive twice.
    package var relative: Durability {
        var relative = self
        relative.lastWrite -= durableWrite
        relative.hardStateWrite -= min(hardStateWrite, durableWrite)
        relative.durableWrite = 0
        for index in pending.indices { relative.pending[index].number -= durableWrite }
        relative.held = []
        for held in held where !relative.held.contains(where: { $0.message == held.message }) {
            relative.held.append(Held(after: held.after - durableWrite, message: held.message))
        }
        return relative
    }

    /// The same state with other messages in the places of those that wait.
    package func replacingMessages(_ replacement: (Message) -> Message) -> Durability {
        var replaced = self
        for index in held.indices { replaced.held[index].message = replacement(held[index].message) }
        return replaced
    }

    /// Records that every write up to `number` is on disk.
    mutating func complete(_ number: WriteNumber) {
        durableWrite = max(durableWrite, min(number, lastWrite))
        while let oldest = pending.first, oldest.number <= durableWrite {
            durableIndex = max(durableIndex, oldest.last)
            pending.removeFirst()
        }
    }
}

extension Raft {
    /// Sends `body` once the current term and vote are on disk.
    mutating func sendWhenDurable(
        _ body: Message.Body, to peer: NodeID, addressee: Incarnation = .unknown, term: Term? = nil
    ) {
        guard enforces(.persistBeforeReply), let write = durability.awaitedWrite else {
            if durability.awaitedWrite != nil { skip(.persistBeforeReply) }
            return send(body, to: peer, addressee: addressee, term: term)
        }
        durability.hold(message(body, to: peer, addressee: addressee, term: term), until: write)
    }

    /// Whether messages must wait until the current term and vote are on disk.
    var isHardStatePending: Bool { enforces(.persistBeforeReply) && durability.awaitedWrite != nil }

    /// Handles the completion of every write up to `number`: sends the messages that waited for it, and commits or
    /// acknowledges entries.
    mutating func handleDurableWrite(_ number: WriteNumber) {
        let awaited = durability.awaitedWrite
        durability.complete(number)
        timers.disk.finish(at: now, isIdle: !durability.isWriting)
        emit(.persisted(Persisted(write: number, index: durableIndex)))
        while let message = durability.released() { output.messages.append(message) }
        if let awaited, awaited <= number { handleDurableHardState() }
        switch role {
        case .leader:
            maybeCommit()
            // The followers may have committed the probe before it reached this disk.
            if probesNewVoters { continueMembershipChange() }
        case .follower: acknowledgeDurable()
        case .candidate, .preCandidate: break
        }
    }

    /// Handles a durable term and vote. A candidate counts its own vote. A voter restarts its election timer, so that a
    /// slow disk doesn't shorten the time that the candidate has to win.
    private mutating func handleDurableHardState() {
        switch role {
        case .candidate: countOwnVote()
        case .follower(let following) where following.leader == nil && votedFor != nil: restartElectionTimer()
        case .follower, .preCandidate, .leader: break
        }
    }

    /// Collects the changes of this step into one write.
    mutating func composeWrite() {
        let isLogChanged = durability.firstChanged != nil || durability.isBaseChanged
        guard durability.isHardStateChanged || isLogChanged else { return }
        let hardState = durability.isHardStateChanged ? HardState(term: currentTerm, vote: votedFor) : nil
        let (snapshot, base) = (durability.installed, durability.isBaseChanged ? log.base : nil)
        let first = max(durability.firstChanged ?? log.lastIndex.next, log.firstIndex)
        let number = durability.startWrite(last: log.lastIndex)
        timers.disk.start(at: now)
        output.write = Write(
            number: number, hardState: hardState, snapshot: snapshot, base: base, first: first,
            entries: tail.all(from: first, upTo: log.lastIndex) ?? log.entries(from: first))
    }
}
