import KeyValue
import RaftCore
import RaftEvents

// The causes of events in another program's cluster, like etcd's. Its nodes are observed from outside: by their
// messages, their disks and their responses. A cause is returned only if these prove it. An event that merely might be
// the cause isn't returned.

extension CauseSearch {
    func foreignCause(of event: NodeEvent, on node: NodeID, _ term: Term) -> Int? {
        switch event {
        case .raft(let observation): return foreignCause(of: observation, on: node, term)
        // The process exited by itself. The only known cause is a command that removed the member.
        case .failed:
            return nearest(inLifeOf: node) {
                command(at: $0).map { $0.name == .remove && $0.meaning.nodes.contains(.node(node)) } ?? false
            }
        case .applied(let applied):
            return commit(of: applied.index, on: node) ?? commitCause(of: applied.index, on: node, term)
        default: return cause(of: event, on: node, term)
        }
    }

    private func foreignCause(of observation: Observation, on node: NodeID, _ term: Term) -> Int? {
        switch observation {
        case .termChanged(let change):
            guard let peer = change.peer else { return campaignCause(on: node) }
            return delivery(to: node, from: peer) { $0.opens(change.to) }
        case .roleChanged(let change): return foreignCause(of: change, on: node, term)
        case .voteCast(let cast):
            return delivery(to: node, from: cast.candidate) {
                $0.kind == .voteRequest && $0.isPreVote == cast.isPreVote
                    && ($0.term == cast.forTerm || !cast.isGranted)
            }
        case .voteCounted(let counted) where counted.voter == node:
            return nearestObservation(on: node) { if case .roleChanged = $0 { true } else { false } }
        case .appended(let appended):
            guard let entry = appended.entries.first else { return nil }
            return cause(of: entry, at: appended.first, on: node)
        case .truncated(let truncated):
            return delivery(to: node) { $0.entry(at: truncated.first).map { $0.term == truncated.wanted } ?? false }
        case .progressed(let progressed): return foreignCause(of: progressed, on: node)
        case .committed(let committed): return commitCause(of: committed.to, on: node, term)
        case .configured(let configured): return commit(of: configured.index, on: node)
        default: return cause(of: observation, on: node, term)
        }
    }

    // MARK: - Elections

    private func foreignCause(of change: RoleChange, on node: NodeID, _ term: Term) -> Int? {
        switch (change.role, change.reason) {
        case (.precandidate, _), (.candidate, .electionTimeout): return foreignSilence(on: node)
        case (.candidate, .requested): return orderToCampaign(on: node)
        case (.candidate, .unseen): return nil
        case (.leader, _):
            return nearest(inLifeOf: node) {
                guard case .node(node, term, .raft(.voteCounted(let counted))) = events[$0].kind else { return false }
                return !counted.isPreVote && counted.isGranted && counted.votes >= counted.needed
            }
        case (.follower, .laterTerm): return delivery(to: node, from: change.peer) { $0.opens(term) }
        // A leader without a majority steps down by itself (CheckQuorum).
        case (.follower, .unseen): return isLeading(node) ? lossOfMajority(on: node) : nil
        default: return cause(of: change, on: node, term)
        }
    }

    /// Returns the cause of the new term of an election. Events report the term before the node's new role.
    private func campaignCause(on node: NodeID) -> Int? {
        let preVote = nearestObservation(on: node) {
            switch $0 {
            case .voteCounted(let counted): counted.isPreVote && counted.isGranted
            case .roleChanged: true
            default: false
            }
        }
        if let preVote, case .voteCounted? = observation(at: preVote, on: node) { return preVote }
        return orderToCampaign(on: node) ?? foreignSilence(on: node)
    }

    /// Returns the arrival of the message that asked `node` to start an election; `nil` if none arrived since the
    /// node's last change of role.
    private func orderToCampaign(on node: NodeID) -> Int? {
        let index = nearest(inLifeOf: node) { index in
            if case .roleChanged? = observation(at: index, on: node) { return true }
            return isDelivery(at: index, to: node) { $0.kind == .timeoutNow }
        }
        return index.flatMap { isOf(node, $0) ? nil : $0 }
    }

    /// Returns the event because of which `node` received no leader's message: the one that silenced its leader. If it
    /// had no leader, returns the event after which it waited for one: its start, a later term, or its own failed
    /// election.
    private func foreignSilence(on node: NodeID) -> Int? {
        let since = nearest(inLifeOf: node) { index in
            switch nodeEvent(at: index, on: node) {
            case .started?, .raft(.roleChanged)?: true
            case .raft(.termChanged(let change))?: change.peer != nil
            default: false
            }
        }
        guard let since, case .roleChanged(let change)? = observation(at: since, on: node) else { return since }
        switch (change.role, change.reason) {
        case (.leader, _): return lossOfMajority(on: node)
        case (.follower, .leaderDiscovered): return change.peer.flatMap { silence(of: $0, on: node, since: since) }
        default: return since
        }
    }

    // MARK: - Entries

    /// Returns the cause of an entry in a node's log: the leader's message or, on the leader, a client's call or the
    /// election.
    private func cause(of entry: ObservedEntry, at logIndex: LogIndex, on node: NodeID) -> Int? {
        // Right after the start of a node, events report the entries on its disk.
        let before = nearest { nodeEvent(at: $0, on: node) != nil }
        if let before, case .started? = nodeEvent(at: before, on: node) { return before }
        // The first entries of a new cluster are its members. Each node writes them by itself.
        if entry.term == Term(1), entry.changesMembers { return nearest { isStart(of: node, at: $0) } }
        return delivery(to: node) { $0.kind == .append && $0.entry(at: logIndex)?.term == entry.term }
            ?? proposal(of: entry, at: logIndex, on: node)
    }

    /// Returns the event that made a leader append an entry.
    func proposal(of entry: ObservedEntry, at logIndex: LogIndex, on leader: NodeID) -> Int? {
        guard !entry.isLeadersOwn else { return election(of: leader, in: entry.term) }
        var isFound = false
        let index = nearest(inLifeOf: leader) { index in
            switch events[index].kind {
            case .called(let call): isFound = (call.via == nil || call.via == leader) && entry.isWrite(of: call.request)
            // A remark announces that a member without its data is removed and added again.
            case .command(let done): isFound = entry.changesMembers && done.command?.has(.changesMembers) != false
            case .node(leader, _, .started): isFound = entry.isName(of: leader)
            case .delivered:
                isFound = isDelivery(at: index, to: leader) {
                    $0.kind == .proposal && $0.entries?.contains { $0.content == entry.content } == true
                }
            // The leader had another entry with the same content by then, to which earlier events belong.
            case .sent(let sent) where sent.message.from == leader && sent.message.kind == .append:
                return sent.message.previous.map {
                    entry.hasTwin(in: sent.message.entries ?? [], from: $0.index.next, at: logIndex)
                } ?? false
            case .node(leader, _, .raft(.appended(let appended))):
                return entry.hasTwin(in: appended.entries, from: appended.first, at: logIndex)
            default: break
            }
            return isFound
        }
        return isFound ? index : nil
    }

    // MARK: - Commits

    /// Returns the cause of a commit: on a leader, the acknowledgement that completed the majority; on a follower, the
    /// leader's message.
    private func commitCause(of logIndex: LogIndex, on node: NodeID, _ term: Term) -> Int? {
        guard isLeading(node) else { return announcement(of: logIndex, to: node, term) }
        // For each follower, the first acknowledgement that includes the entry. The search goes backwards, so that
        // earlier ones replace later ones.
        var reached: [NodeID: Int] = [:]
        var settled: Set<NodeID> = []
        _ = nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .progressed(let progressed)? where progressed.isCounted && !settled.contains(progressed.peer):
                if progressed.match >= logIndex {
                    reached[progressed.peer] = index
                } else {
                    settled.insert(progressed.peer)
                }
                return false
            case .roleChanged?: return true
            default: return false
            }
        }
        let needed = (configuration(of: node)?.majority ?? 1) - 1
        let indices = reached.values.sorted()
        return needed > 0 && indices.count >= needed ? indices[needed - 1] : nil
    }

    /// Returns the members according to the node's log; `nil` if they are unknown.
    private func configuration(of node: NodeID) -> Configuration? {
        var members: Configuration?
        _ = nearest { index in
            switch events[index].kind {
            case .node(node, _, .raft(.configured(let configured))): members = configured.members
            case .node(node, _, .started(let started)): members = started.members
            case .began(let began): members = Configuration(count: began.nodes)
            default: break
            }
            return members != nil
        }
        return members
    }

    private func foreignCause(of progressed: Progressed, on leader: NodeID) -> Int? {
        let index = nearest(inLifeOf: leader) { index in
            if case .progressed(let earlier)? = observation(at: index, on: leader), earlier.peer == progressed.peer {
                return earlier.match == progressed.match
            }
            return isDelivery(at: index, to: leader, from: progressed.peer) {
                $0.kind == .appendResponse && ($0.match == progressed.match || $0.isRejection && progressed.isProbing)
            }
        }
        return index.flatMap { isOf(leader, $0) ? nil : $0 }
    }
}

extension RecordedMessage {
    /// Whether the message makes its receiver enter `term`. Pre-vote requests and granted pre-votes only propose a
    /// term.
    fileprivate func opens(_ term: Term) -> Bool { self.term == term && (isPreVote != true || isGranted == false) }

    /// Returns the entry at `index`; `nil` if the message doesn't contain it.
    func entry(at index: LogIndex) -> ObservedEntry? {
        guard let entries, entryRange.contains(index) else { return nil }
        return entries[entryRange.lowerBound.distance(to: index)]
    }
}

extension ObservedEntry {
    /// Whether `entries`, which start at index `first`, contain this entry's content at another index than `index`.
    fileprivate func hasTwin(in entries: [ObservedEntry], from first: LogIndex, at index: LogIndex) -> Bool {
        entries.enumerated().contains { $1.content == content && first.advanced(by: $0) != index }
    }
}
