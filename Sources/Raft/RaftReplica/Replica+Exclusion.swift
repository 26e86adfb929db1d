import RaftCore
import RaftEvents

// Nodes that take no part in the cluster: those with the disk of another cluster, and those that were removed.

extension Replica {
    /// The founding of the node's log.
    package var founding: Founding { descent.founding }

    /// Returns whether Raft may handle `message`.
    mutating func admit(_ message: Message, at now: Instant) -> Bool {
        let isOther = checksFirstMembers && hasOtherFirstMembers(message)
        if isOther || message.founding.id != descent.founding.id, let raft = node?.raft,
            isOther || descent.isForeign(message, raft)
        {
            ignore(message, raft)
            return false
        }
        if inquiry != nil, !admitWhileEmpty(message, at: now) { return false }
        if strangers.contains(message.from), !message.hasBeginning || message.founding.id == founding.id {
            strangers.remove(message.from)
            if excluder?.node == message.from { exclude(nil) }
        }
        switch message.body {
        // A candidate with an empty log was a member only if it was one from the start.
        case .voteRequest(let request) where !message.isInquiry || message.incarnation == .first:
            if request.last != .zero || firstMembers.contains(message.from) { notifyIfRemoved(message.from) }
        case .append(let append): if exclusion != nil { readmit(byLeaderOf: message, commit: append.commit) }
        default: break
        }
        return true
    }

    /// Ignores a message from another cluster. If that cluster's leader takes this node for a member, clients will do
    /// so too. The node then rejects them, unless it is part of a working cluster.
    private mutating func ignore(_ message: Message, _ raft: Raft) {
        // This may be a late heartbeat of the node's own leader, from before it appended entry 1.
        guard message.founding != Founding() else { return }
        if !strangers.contains(message.from) {
            strangers.insert(message.from)
            hasMetStrangers = true
            emit(.ignores(message.from))
        }
        guard message.founding.isBound, message.body.isFromLeader else { return }
        // Nodes of 0.1.0 can share a log although their first members differ. Both lists may have a majority, so the
        // shorter one yields.
        let (own, other) = (statedMembers, message.firstMembers)
        let outranks =
            message.founding.id == founding.id && (own.nodes.count, own.rawValue) < (other.nodes.count, other.rawValue)
        let isAlone = firstMembers.count == 1 && raft.configuration.members.count == 1
        guard isAlone || outranks || raft.leader == nil && raft.configuration.members.count > 1 else { return }
        exclude(isAlone ? .alone : .foreign)
        excluder = (message.from, outranks)
    }

    private mutating func exclude(_ reason: Exclusion?) {
        guard reason != exclusion else { return }
        (exclusion, excluder) = (reason, nil)
        emit(.excluded(reason))
    }

    /// Ends the exclusion, unless the leader sent `message` before the node's removal.
    private mutating func readmit(byLeaderOf message: Message, commit: LogIndex) {
        if message.term >= term, commit >= removalIndex, excluder?.outranks != true { exclude(nil) }
    }

    /// Updates the founding after a step, and stamps it on the step's messages, which begin at `first`.
    mutating func stampMessages(from first: Int, after input: NodeInput) {
        if !descent.founding.isBound, let raft = node?.raft {
            var message: Message?
            if case .raft(.message(let received)) = input { message = received }
            var descent = descent
            descent.update(after: message, raft) { drawsFounding ? Founding(random: random.next()) : Founding() }
            self.descent = descent
            if raft.log.last != .zero || descent.founding.isBound { inquiry = nil }
        }
        let members = checksFirstMembers ? statedMembers : FirstMembers()
        for index in first..<effects.messages.count {
            effects.messages[index].founding = descent.founding
            effects.messages[index].firstMembers = members
        }
    }

    /// Ends the exclusion of a node that has become a leader, because its own cluster has elected it.
    mutating func noteElection() { if exclusion == .foreign, excluder?.outranks != true { exclude(nil) } }

    // MARK: - Removal

    /// Notifies the members that the configuration at `index` has removed, after this leader has committed it.
    mutating func notifyRemoved(by index: LogIndex) {
        guard let raft = node?.raft else { return }
        if exclusion == .alone, raft.configuration.voters.count > 1 { exclude(nil) }
        let notice = RemovalNotice(index: index, founding: founding)
        for member in raft.configuration(at: index.previous).members where !raft.configuration.contains(member.id) {
            if member.id == id { handle(notice) } else { send(notice, to: member.id) }
        }
    }

    /// Notifies a candidate that has missed its removal.
    private mutating func notifyIfRemoved(_ candidate: NodeID) {
        guard let raft = node?.raft, raft.commitIndex > .zero, !raft.configuration.contains(candidate),
            !raft.configuration(at: raft.commitIndex).contains(candidate)
        else { return }
        send(RemovalNotice(index: raft.commitIndex, founding: founding), to: candidate)
    }

    private mutating func send(_ notice: RemovalNotice, to peer: NodeID) {
        if canReach(peer) { turn.notices.append((notice, peer)) }
    }

    /// Believes a notice, unless this node knows of later changes, one of which may have added it. Raft goes on as
    /// before, so that a wrong notice can't harm safety.
    mutating func handle(_ notice: RemovalNotice) {
        guard !isPaused, let raft = node?.raft, notice.founding.id == founding.id || raft.log.last == .zero,
            notice.index >= raft.configurations.latestIndex,
            notice.index >= raft.commitIndex || !raft.configuration.contains(id)
        else { return }
        removalIndex = max(removalIndex, notice.index)
        exclude(.removed)
    }
}

extension Message.Body {
    var isFromLeader: Bool {
        switch self {
        case .append, .snapshot: true
        default: false
        }
    }
}
