import RaftCore

/// The ``ClusterID`` of a node's log, and the check of messages against it.
///
/// A founder's ID is bound from the start. An ID that isn't bound belongs to entry 1, and is replaced together with that entry.
/// A message is rejected only if no node of the same cluster could have sent it.
struct ClusterIDCheck: Sendable {
    private(set) var clusterID = ClusterID()
    /// The cluster ID that has yet to be written to the log.
    var unsaved: ClusterID?
    /// The term of entry 1, while the cluster ID isn't bound.
    private var firstTerm: Term?

    /// The cluster ID of the leader that has called last, while the node's own isn't bound.
    private var offered = ClusterID()

    init() {}

    /// Starts with the cluster ID on a disk.
    init(_ stored: ClusterID, _ raft: Raft) {
        clusterID = stored
        firstTerm = raft.log.term(at: LogIndex(1))
        // A log without an ID doesn't record whether it is bound. Assuming so can only keep this node out.
        if stored.number == 0 { clusterID.isBound = raft.snapshot != nil || raft.log.lastIndex > LogIndex(1) }
    }

    /// Marks an empty disk as a founder of the cluster with this ID.
    mutating func mark(with founded: ClusterID) {
        clusterID = founded
        unsaved = founded
    }

    /// Whether `message`, which has another cluster ID, provably comes from another cluster.
    func isForeign(_ message: Message, _ raft: Raft) -> Bool {
        guard clusterID.isBound else {
            // Two clusters may call the same empty node, even in the same term.
            let isRival = offered.isBound && message.clusterID.isBound && message.clusterID != offered
            return isRival && raft.leader != nil || matchesLog(message, raft.log)
        }
        if message.clusterID.isBound { return true }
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

    /// Updates a cluster ID that isn't bound yet, after a step of `raft`.
    ///
    /// - Parameter message: The step's input, if it was a message.
    mutating func update(after message: Message?, _ raft: Raft) {
        let before = clusterID
        if let message, message.body.isFromLeader, message.from == raft.leader { offered = message.clusterID }
        if let message, case .snapshot = message.body, message.term == raft.currentTerm {
            // The snapshot will replace the log, and has only committed entries.
            clusterID = message.clusterID
        } else if raft.log.term(at: LogIndex(1)) != firstTerm {
            firstTerm = raft.log.term(at: LogIndex(1))
            clusterID = message?.clusterID ?? ClusterID()
            clusterID.isBound = false
        }
        if raft.commitIndex > .zero { clusterID.isBound = true }
        if clusterID != before, clusterID.number != 0 || before.number != 0 { unsaved = clusterID }
    }
}
