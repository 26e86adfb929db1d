import KeyValue
import RaftCore
import RaftEvents

// The causes of log entries, of replication progress and of commits.

extension CauseSearch {
    func cause(of appended: Appended, on node: NodeID, _ term: Term) -> Int? {
        let brings: (RecordedMessage) -> Bool = { $0.term == term && $0.entryRange.contains(appended.first) }
        if let index = nearestInTurn({ isDelivery(at: $0, to: node, brings) }) { return index }
        guard isLeading(node) else { return delivery(to: node, brings) }
        for entry in appended.entries {
            switch entry.content {
            case .payload(.noop): return election(of: node)
            case .payload(.configuration(let configuration)): return cause(of: configuration, on: node)
            case .payload(.command), .text: if let call = entry.command.flatMap(call(for:)) { return call }
            }
        }
        return nil
    }

    /// Returns the client's call that led to `command`.
    private func call(for command: SessionCommand) -> Int? {
        nearest {
            guard case .called(let call) = events[$0].kind, call.request == .write(command.operation) else {
                return false
            }
            return command.isOf(call.client)
        }
    }

    /// Returns the cause of a membership change: a command, or the progress of an earlier change that isn't complete.
    private func cause(of configuration: Configuration, on leader: NodeID) -> Int? {
        let before = nearestObservation(on: leader) { if case .configured = $0 { true } else { false } }
        if let before, case .configured(let configured)? = observation(at: before, on: leader),
            configured.members.target == configuration.target, !configured.members.isSettled
        {
            return nearest(inLifeOf: leader) { index in
                switch observation(at: index, on: leader) {
                case .committed?: true
                case .progressed(let progressed)?: progressed.installing == nil && isTogether(index)
                case .transfer(let step)?: step.stage == .cancelled
                default: false
                }
            }
        }
        return nearestCommand { $0.has(.changesMembers) }
    }

    func cause(of configured: Configured, on node: NodeID) -> Int? {
        nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .appended?, .truncated?, .snapshotInstalled?: isTogether(index)
            default: isTogether(index) && isDelivery(at: index, to: node) { $0.kind == .append }
            }
        }
    }

    /// Returns the cause of a change in a follower's progress, as its leader sees it: the follower's response, entries
    /// that the leader appended and sent, or the leader's election.
    func cause(of progressed: Progressed, on node: NodeID) -> Int? {
        nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .appended?: isTogether(index)
            case .roleChanged(let change)?: change.role == .leader
            default:
                isDelivery(at: index, to: node, from: progressed.peer) { $0.isAnswerToAppend || !isTogether(index) }
            }
        }
    }

    func cause(of committed: Committed, on node: NodeID, _ term: Term) -> Int? {
        committed.stored == nil
            ? announcement(of: committed.to, to: node, term) : countingCause(on: node, reaching: committed.to)
    }

    /// Returns the arrival of the leader's message from which `node` knows that the entry at `index` is committed.
    func announcement(of index: LogIndex, to node: NodeID, _ term: Term) -> Int? {
        delivery(to: node) {
            $0.term == term && $0.isFromLeader && $0.commit ?? $0.last?.index ?? .zero >= index
        }
    }

    /// Returns the event with which `node` committed the entry at `index`.
    func commit(of index: LogIndex, on node: NodeID) -> Int? {
        nearestObservation(on: node) {
            guard case .committed(let committed) = $0 else { return false }
            return committed.from < index && index <= committed.to
        }
    }

    /// Returns the event that made the leader count the copies of the entry at `index`: a node stored the entry, or the
    /// voters changed.
    func countingCause(on node: NodeID, reaching index: LogIndex) -> Int? {
        nearestObservation(on: node) {
            switch $0 {
            case .progressed(let progressed): progressed.match >= index
            case .persisted(let persisted): persisted.index >= index
            case .configured, .compacted: true
            // If ``Rule/persistBeforeReply`` is off, the leader's own copy counts as soon as it is appended.
            case .appended(let appended): (appended.first..<appended.end).contains(index)
            default: false
            }
        }
    }

    /// Returns the cause of a disk write: the event that appended its last entry. If the write contains no new entries,
    /// returns the latest other change in it, of the term, the vote or the log.
    func cause(of persisted: Persisted, on node: NodeID) -> Int? {
        var other: Int?
        var isOver = false
        let index = nearest(inLifeOf: node) { index in
            switch nodeEvent(at: index, on: node) {
            case .raft(.appended(let appended))?:
                if (appended.first..<appended.end).contains(persisted.index), !isOver { return true }
                other = other ?? index
            case .raft(.persisted(let earlier))?: if earlier.index >= persisted.index { isOver = true }
            case .raft(.termChanged)?, .raft(.truncated)?, .raft(.compacted)?, .raft(.snapshotInstalled)?:
                other = other ?? index
            case .raft(.voteCast(let cast))?: if cast.isGranted, !cast.isPreVote { other = other ?? index }
            default: break
            }
            return isOver && other != nil
        }
        guard let index, case .appended? = observation(at: index, on: node), !isOver else { return other }
        return index
    }

    // MARK: - Reads, leases, transfers

    func cause(of step: ReadRoundStep, on node: NodeID) -> Int? {
        if let peer = step.peer { return delivery(to: node, from: peer) { $0.isAnswerToAppend } }
        if step.isConfirmed {
            return nearestObservation(on: node) { if case .appended = $0 { true } else { false } }
        }
        return nearest { index in
            switch events[index].kind {
            case .called: return isRead(at: index, on: node)
            // The reads were waiting for this commit.
            case .node(node, _, .raft(.committed)): return isTogether(index)
            default:
                return isDelivery(at: index, to: node) { $0.kind == .readIndexRequest }
            }
        }
    }

    func cause(of step: LeaseStep, on node: NodeID) -> Int? {
        guard step.until == nil else { return delivery(to: node) { $0.isAnswerToAppend } }
        // The lease was given up, disabled, or has expired.
        var extended: Int?
        let ended = nearest(inLifeOf: node) { index in
            switch events[index].kind {
            case .settings: return true
            case .node(node, _, .raft(.transfer(let transfer))): return transfer.stage != .cancelled
            case .node(node, _, .raft(.lease(let lease))):
                extended = lease.until == nil ? nil : index
                return true
            default: return false
            }
        }
        guard let extended, ended == extended else { return ended }
        return majorityCause(on: node).flatMap { $0 > extended ? $0 : nil } ?? extended
    }

    func cause(of step: TransferStep, on node: NodeID) -> Int? {
        if step.stage == .began {
            // If the leader decided this by itself, it reported the reason in the same turn.
            return nearestInTurn { observation(at: $0, on: node)?.isReasonToHandOver ?? false }
                ?? nearestCommand { $0.name == .transfer && $0.meaning.nodes.contains(.node(step.target)) }
        }
        return nearestObservation(on: node) {
            switch $0 {
            case .transfer(let earlier): earlier.target == step.target
            case .progressed(let progressed): progressed.peer == step.target && step.stage == .timeoutNowSent
            default: false
            }
        }
    }
}

extension Observation {
    /// Whether the event can make a leader transfer its leadership.
    fileprivate var isReasonToHandOver: Bool {
        switch self {
        case .diskHung, .committed: true
        default: false
        }
    }
}

extension SessionCommand {
    /// Whether a client with this name can have sent the command. Commands without a client's name may be from any
    /// client.
    func isOf(_ name: String) -> Bool { client.isEmpty || client.prefix { $0 != "~" } == name }
}
