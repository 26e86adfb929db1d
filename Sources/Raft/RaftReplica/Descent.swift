import RaftCore

/// A node's knowledge of the founding from which its log descends (``Founding``), and the check of messages against it.
///
/// Until entry 1 is committed, the logs of one cluster can have different foundings, because each of its first leaders
/// may have appended an entry 1. So a message is rejected only if no node of the same cluster could have sent it.
struct Descent: Sendable {
    private(set) var founding = Founding()
    /// The founding that has yet to be written to the log.
    var unsaved: Founding?
    /// The term of entry 1, while the founding isn't bound.
    private var firstTerm: Term?

    /// The founding of the leader that has called last, while the node's own isn't bound.
    private var offered = Founding()

    init() {}

    /// Starts with the founding on a disk.
    init(_ stored: Founding, _ raft: Raft) {
        founding = stored
        firstTerm = raft.log.term(at: LogIndex(1))
        // A log without an ID doesn't record whether it is bound. Assuming so can only keep this node out.
        if stored.id == 0 { founding.isBound = raft.snapshot != nil || raft.log.lastIndex > LogIndex(1) }
    }

    /// Whether `message`, which has another founding, provably comes from another cluster.
    func isForeign(_ message: Message, _ raft: Raft) -> Bool {
        guard founding.isBound else {
            // Two clusters may call the same empty node, even in the same term.
            let isRival = offered.isBound && message.founding.isBound && message.founding != offered
            return isRival && raft.leader != nil || matchesLog(message, raft.log)
        }
        if message.founding.isBound { return true }
        switch message.body {
        // Entry 1 is committed. So every leader from this term on has it, and every candidate that can get this node's
        // vote (paper §5.4).
        case .append, .timeoutNow: return message.term >= raft.currentTerm
        case .voteRequest(let request): return request.last >= raft.log.last
        default: return false
        }
    }

    /// Whether the message has a position that `log` has too. Within a cluster, both logs have the same entry 1 then
    /// (paper §5.3).
    private func matchesLog(_ message: Message, _ log: Log) -> Bool {
        switch message.body {
        case .append(let append) where append.previous.index == .zero:
            firstTerm != nil && append.entries.first?.term == firstTerm
        case .append(let append): log.contains(append.previous)
        case .snapshot(let chunk): log.contains(chunk.metadata.last)
        default: false
        }
    }

    /// Updates a founding that isn't bound yet, after a step of `raft`.
    ///
    /// - Parameter message: The step's input, if it was a message.
    /// - Parameter draw: Returns a new founding, if this node has appended entry 1 as the leader.
    mutating func update(after message: Message?, _ raft: Raft, draw: () -> Founding) {
        let before = founding
        if let message, message.body.isFromLeader, message.from == raft.leader { offered = message.founding }
        if let message, case .snapshot = message.body, message.term == raft.currentTerm {
            // The snapshot will replace the log, and has only committed entries.
            founding = message.founding
        } else if raft.log.term(at: LogIndex(1)) != firstTerm {
            firstTerm = raft.log.term(at: LogIndex(1))
            founding = raft.role.name == .leader ? draw() : message?.founding ?? Founding()
            founding.isBound = false
        }
        if raft.commitIndex > .zero { founding.isBound = true }
        if founding != before, founding.id != 0 || before.id != 0 { unsaved = founding }
    }
}
