import RaftCore
import RaftEvents

// The consistency check of AppendEntries in the table of logs (paper §5.3).

extension Picture {
    /// A leader's search for the place up to which a follower's log agrees with its own.
    package struct Repair: Hashable, Sendable {
        package let leader: NodeID
        /// The leader's nextIndex and matchIndex for the follower (paper, Figure 2).
        package let next: LogIndex
        package let match: LogIndex
        /// The entry that the leader's request compares; `nil` if it has no previous entry.
        package let check: Check?
        /// The entries that the follower will remove when the request that is on its way arrives.
        package let crossedOut: Range<LogIndex>
        /// The last entry on which both logs agree.
        let agreed: LogIndex
    }

    package struct Check: Hashable, Sendable {
        package let index: LogIndex
        /// One of ``Mark/same``, ``Mark/different`` and ``Mark/missing``.
        package let outcome: Mark
    }

    /// The part of a cell in a repair.
    package enum Mark: String, Sendable {
        /// The leader's entry that a request compares.
        case compared
        /// The follower has the same entry, one of another term, or none.
        case same, different, missing
        case crossedOut
    }
}

extension Picture.Logs {
    /// Returns the mark of a row's cell; `nil` if no repair concerns it.
    package func mark(at index: LogIndex, in row: Picture.Row) -> Picture.Mark? {
        if let repair = row.repair {
            if repair.crossedOut.contains(index) { return .crossedOut }
            if let check = repair.check, check.index == index { return check.outcome }
        }
        return rows.contains { $0.repair?.leader == row.node && $0.repair?.check?.index == index } ? .compared : nil
    }
}

extension Picture.Repair {
    /// The indices that must be in sight.
    var focus: [LogIndex] { [check?.index, next, crossedOut.isEmpty ? nil : crossedOut.lowerBound].compactMap { $0 } }
}

extension ClusterView {
    /// Returns `nil` unless a leader reaches the node, and their logs differ. Other programs don't reveal nextIndex.
    func repair(of node: NodeState) -> Picture.Repair? {
        guard state.shows(.decisions), node.role != .leader,
            let leader = state.leaders.first(where: { state.reaches(node, from: $0) }),
            let progress = leader.peers[node.id], progress.installing == nil,
            node.log.last > leader.log.last || needsRepair(node, by: leader)
        else { return nil }
        let delivery = state.requests(from: leader, to: node.id).first { node.log.wouldChange(by: $0) }
        // While the user steps, the latest message has the label. Otherwise, repeated questions have none.
        let compared = comparisons(between: leader, and: node)
        let previous =
            (context.isStepping ? compared.last : nil) ?? delivery?.previous?.index
            ?? (progress.isProbing ? nil : compared.first) ?? progress.next.previous
        // The outcome would answer a lesson's question.
        let isSecret = context.keepsSecrets || context.hidesComparisons
        return Picture.Repair(
            leader: leader.id, next: progress.next, match: progress.match,
            check: isSecret ? nil : check(at: previous, of: node, by: leader),
            crossedOut: delivery.flatMap { isSecret ? nil : state.entriesRemoved(by: $0, on: node) } ?? .zero ..< .zero,
            agreed: node.log.firstConflict(with: leader.log)?.previous ?? min(node.log.last, leader.log.last))
    }

    /// Returns the index that each request or refusal between two nodes is about, the oldest message first.
    private func comparisons(between leader: NodeState, and node: NodeState) -> [LogIndex] {
        state.inFlight.all.sorted { ($0.at, $0.sent.number) < ($1.at, $1.sent.number) }.compactMap { flight in
            if let original = flight.sent.original, original.to != node.id, original.from != node.id { return nil }
            let message = flight.sent.message
            guard message.term == leader.term else { return nil }
            return message.to == node.id ? message.previous?.index : message.from == node.id ? message.rejected : nil
        }
    }

    private func check(at index: LogIndex, of node: NodeState, by leader: NodeState) -> Picture.Check? {
        guard let wanted = leader.log.term(at: index), index > node.log.base.index else { return nil }
        let outcome: Picture.Mark = node.log.term(at: index).map { $0 == wanted ? .same : .different } ?? .missing
        return Picture.Check(index: index, outcome: outcome)
    }

    /// Whether a leader reaches a follower that has entries to be replaced, or lacks more than the newest entries, which
    /// are on their way for the first time.
    func needsRepair(_ node: NodeState, by leader: NodeState) -> Bool {
        guard state.reaches(node, from: leader), let progress = leader.peers[node.id] else { return false }
        if node.log.firstConflict(with: leader.log) != nil { return true }
        guard node.log.last < leader.log.last else { return false }
        let lacking = node.log.last.next
        guard !progress.isProbing else {
            return lacking < progress.next || lacking <= leader.commit || progress.match > .zero
                || leader.log.term(at: lacking) != leader.term
        }
        guard lacking >= leader.commit, leader.log.term(at: lacking) == leader.term else { return true }
        // Under a load, the events of messages may be missing.
        guard state.load == nil, state.shows(.decisions) else { return false }
        return lacking < progress.next
            && !state.requests(from: leader, to: node.id).contains(where: node.log.wouldChange)
    }
}

extension ClusterState {
    /// Returns a leader's AppendEntries that are on their way to a follower.
    func requests(from leader: NodeState, to follower: NodeID) -> [RecordedMessage] {
        inFlight.all.compactMap { flight in
            if let original = flight.sent.original, original.to != follower { return nil }
            let message = flight.sent.message
            let isRequest = message.kind == .append && message.from == leader.id && message.term == leader.term
            return isRequest && message.to == follower ? message : nil
        }
    }

    /// Returns the entries that a request makes a follower remove; `nil` if none conflicts with the request's.
    func entriesRemoved(by request: RecordedMessage, on node: NodeState) -> Range<LogIndex>? {
        guard let entries = request.entries else { return nil }
        let first = request.entryRange.lowerBound
        let conflicts = entries.indices.filter { offset in
            node.log.term(at: first.advanced(by: offset)).map { $0 != entries[offset].term } ?? false
        }.map { first.advanced(by: $0) }
        // A node halts instead of removing a committed entry.
        guard let lowest = conflicts.first, let highest = conflicts.last, lowest > node.commit else { return nil }
        let keepsTail = settings?.rulesOff.contains(Rule.truncateWholeTail.name) == true
        return lowest..<(keepsTail ? highest : node.log.last).next
    }
}

extension LogState {
    /// Whether a request passes the consistency check.
    func accepts(_ request: RecordedMessage) -> Bool {
        request.previous.map { $0.index <= base.index || term(at: $0.index) == $0.term } ?? false
    }

    /// Whether a request passes the consistency check, and has an entry that this log lacks.
    func wouldChange(by request: RecordedMessage) -> Bool {
        guard accepts(request), let entry = request.entries?.last else { return false }
        let index = request.entryRange.upperBound.previous
        return index > base.index && term(at: index) != entry.term
    }

    /// Returns the first index at which both logs have entries, of different terms. By Log Matching, all later ones
    /// differ too (paper §5.3).
    func firstConflict(with other: LogState) -> LogIndex? {
        var low = max(base.index, other.base.index).rawValue + 1
        var high = min(last, other.last).rawValue
        guard low <= high, term(at: LogIndex(high)) != other.term(at: LogIndex(high)) else { return nil }
        while low < high {
            let middle = low + (high - low) / 2
            if term(at: LogIndex(middle)) == other.term(at: LogIndex(middle)) {
                low = middle + 1
            } else {
                high = middle
            }
        }
        return LogIndex(low)
    }
}
