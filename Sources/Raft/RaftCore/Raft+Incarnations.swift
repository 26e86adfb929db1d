// Several disks under one node's ID (thesis §3.8).
//
// Each disk has an incarnation, and the configuration counts one incarnation of each voter. A node may run on another disk
// for a while, for example because its volume isn't mounted, and then return to the counted one. Messages of both may
// arrive in any order.
//
// The leader replicates its log to the disk that has answered last, and starts from scratch whenever that changes. It keeps
// only the counted disk's ``Promise``. Its messages always address the counted disk, and state what that one has
// acknowledged. So an outdated copy of that disk halts at the first message, and any other disk learns that it has no vote.

/// The progress of a voter's counted disk. The leader keeps it while another disk answers under the same ID.
struct Promise: Hashable, Sendable {
    let incarnation: Incarnation
    let acknowledged: LogIndex
    /// As in ``Progress/ignoredUntil``.
    let ignoredUntil: LogIndex?
}

extension Progress {
    /// The disk that the leader's messages address: a voter's counted one, or a learner's present one.
    var addressee: Incarnation { promise?.incarnation ?? incarnation }

    /// The last entry that ``addressee`` has acknowledged to this leader.
    var acknowledged: LogIndex {
        guard let promise else { return match }
        return promise.incarnation == incarnation ? max(promise.acknowledged, match) : promise.acknowledged
    }

    /// ``promise``, with all that the counted disk has answered since.
    fileprivate var latestPromise: Promise {
        if let promise, promise.incarnation != incarnation { return promise }
        return Promise(incarnation: incarnation, acknowledged: acknowledged, ignoredUntil: ignoredUntil)
    }
}

// MARK: - Which disk counts

extension Raft {
    /// Whether the votes and acknowledgements of `node` count with this incarnation. A node that has lost its disk is a
    /// new node.
    func isCounted(_ node: NodeID, _ incarnation: Incarnation) -> Bool {
        isCounted(node, incarnation, in: configuration)
    }

    /// Whether the follower's acknowledgements count.
    package func isCounted(_ progress: Progress) -> Bool {
        progress.ignoredUntil == nil && isCounted(progress.peer, progress.incarnation)
    }

    func isCounted(_ node: NodeID, _ incarnation: Incarnation, in configuration: Configuration) -> Bool {
        !enforces(.rememberIdentity) || configuration.incarnation(of: node) == incarnation
    }

    /// Whether `message` is meant for another disk of this node.
    func isForOtherDisk(_ message: Message) -> Bool {
        message.addressee != .unknown && message.addressee != incarnation && enforces(.rememberIdentity)
    }

    /// Continues as a follower with a new incarnation, because the old one may have had a log.
    package mutating func replaceIncarnation(by new: Incarnation) {
        precondition(new >= incarnation, "\(id) can't return from incarnation \(incarnation) to \(new)")
        incarnation = new
        role = .follower(FollowerState())
    }
}

// MARK: - The leader's side

extension Raft {
    /// Makes the progress at `index` of ``LeaderState/peers`` that of the disk that has sent `response`.
    mutating func followDisk(of response: Message, at index: Int) {
        guard let known = progress(at: index), known.incarnation != response.incarnation else { return }
        var fresh = Progress(peer: known.peer, incarnation: response.incarnation, next: log.lastIndex.next)
        if configuration.electorate.contains(known.peer) {
            let promise = known.latestPromise
            fresh.promise = promise
            if promise.incarnation == response.incarnation { fresh.ignoredUntil = promise.ignoredUntil }
        }
        leaderState?.peers[index] = fresh
        emitProgress(at: index)
    }

    /// Handles the report of a follower that has lost its disk. Its acknowledgements no longer count until the disk is
    /// back (``Progress/ignoredUntil``).
    mutating func handleLostDisk(at index: Int, last: LogIndex) {
        guard let progress = progress(at: index), progress.ignoredUntil == nil else { return }
        let next = log.lastIndex.next
        leaderState?.peers[index].ignoredUntil = next
        report(.diskLost(DiskLost(peer: progress.peer, acknowledged: progress.acknowledged, last: last)))
        emitProgress(at: index)
        // In an idle cluster, the right disk would have no entry with which to prove that it is back.
        if settings.options.noop { append([Entry(term: currentTerm, payload: .noop)]) }
    }
}

// MARK: - The follower's side

extension Raft {
    /// Halts if this node's log lacks entries that its disk has acknowledged to the sender of `message`, and informs the
    /// sender. The disk was replaced without the node's knowledge, and its votes are lost with the entries. Returns
    /// whether the node has halted.
    mutating func haltIfDiskIsLost(acknowledged: LogIndex, by message: Message) -> Bool {
        guard acknowledged > log.lastIndex, keepsAcknowledgedEntries else { return false }
        // Without an addressee, a disk that takes itself for the counted one must assume the worst.
        let isMeant = message.addressee == .unknown ? isCounted(id, incarnation) : message.addressee == incarnation
        guard isMeant else { return false }
        let last = log.lastIndex
        halt(.diskLost(acknowledged: acknowledged, last: last))
        send(.appendResponse(AppendResponse(outcome: .lost(last: last), round: .zero)), to: message.from)
        return true
    }

    /// Halts a node that has just started, because an earlier run has found that its disk was lost.
    package mutating func haltAgain(acknowledged: LogIndex, last: LogIndex) {
        violation = .diskLost(acknowledged: acknowledged, last: last)
    }

    /// Whether only a lost disk can explain missing entries. If one of these rules is off, a node may lose acknowledged
    /// entries with its disk intact.
    private var keepsAcknowledgedEntries: Bool {
        [.rememberIdentity, .persistBeforeReply, .truncateOnlyOnConflict, .keepMatchingSuffix].allSatisfy(enforces)
    }
}
