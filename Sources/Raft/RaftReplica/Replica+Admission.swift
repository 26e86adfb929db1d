import RaftCore
import RaftEvents

// The checks of a message before Raft handles it, and the notices to nodes that were removed.

extension Replica {
    /// The cluster ID of the node's log.
    package var clusterID: ClusterID { memory.idCheck.clusterID }

    /// Returns whether Raft may handle `message`.
    mutating func admit(_ message: Message, at now: Instant) -> Bool {
        if isBlank {
            meetCluster(in: message, at: now)
            return false
        }
        let isOther = isStandalone && hasOtherFirstMembers(message)
        if isOther || message.clusterID.number != memory.idCheck.clusterID.number, let raft = memory.node?.raft,
            isOther || memory.idCheck.isForeign(message, raft)
        {
            ignore(message, raft)
            return false
        }
        if memory.founding != nil, !admitsAsFounder(message) { return false }
        if !message.isFromCluster || message.clusterID.number == clusterID.number { forgetStranger(message.from) }
        if isStandalone {
            memory.emptyPeers.remove(message.from)
            adoptFirstMembers(of: message)
            noteAddressee(of: message)
        }
        switch message.body {
        // A candidate with an empty log was a member only if it was one from the start.
        case .voteRequest(let request):
            if request.last != .zero || firstMembers.contains(message.from) { notifyIfRemoved(message.from) }
        case .append(let append) where exclusion != nil && message.term >= term:
            updateStanding(after: .ownLeader(message.clusterID, commit: append.commit))
        case .appendResponse(let response) where isStandalone && message.term == term:
            guard case .accepted(let match) = response.outcome, let commit = memory.glance?.commit else { break }
            memory.contacts.note(message, match: match, commit: commit, at: now)
        default: break
        }
        return true
    }

    /// Ignores a message from another cluster. If that cluster's leader takes this node for a member, clients will do
    /// so too. The node then rejects them, unless it is part of a working cluster.
    private mutating func ignore(_ message: Message, _ raft: Raft) {
        // An empty node belongs to no cluster yet.
        guard message.clusterID != ClusterID() else { return }
        if !memory.strangers.contains(message.from) {
            memory.strangers.insert(message.from)
            memory.hasMetStrangers = true
            emit(.ignores(message.from))
        }
        // A node without a log has no keys that it could serve for the wrong cluster.
        guard message.clusterID.isBound, message.body.isFromLeader, raft.log.last != .zero else { return }
        let (own, other) = (statedMembers, message.firstMembers)
        let outranks =
            message.clusterID.number == clusterID.number
            && (own.nodes.count, own.rawValue) < (other.nodes.count, other.rawValue)
        let isAlone = firstMembers.count == 1 && raft.configuration.members.count == 1
        guard isAlone || outranks || raft.leader == nil && raft.configuration.members.count > 1 else { return }
        let conflict: NodeStanding.Conflict = isAlone ? .alone : outranks ? .fewerFirstMembers : .leaderless
        updateStanding(after: .foreignLeader(message.from, conflict))
    }

    /// Notes that a peer doesn't belong to another cluster.
    mutating func forgetStranger(_ peer: NodeID) {
        guard memory.strangers.contains(peer) else { return }
        memory.strangers.remove(peer)
        updateStanding(after: .peerReturned(peer))
    }

    /// Updates the cluster ID after a step, and stamps it on the step's messages, which begin at `first`.
    mutating func stampMessages(from first: Int, after input: NodeInput) {
        if !memory.idCheck.clusterID.isBound, let raft = memory.node?.raft {
            var message: Message?
            if case .raft(.message(let received)) = input { message = received }
            memory.idCheck.update(after: message, raft)
        }
        guard first < effects.messages.count else { return }
        let members = isStandalone ? statedMembers : FirstMembers()
        for index in first..<effects.messages.count {
            effects.messages[index].clusterID = memory.idCheck.clusterID
            effects.messages[index].firstMembers = members
        }
    }

    // MARK: - Removal

    /// Notifies the members that the configuration at `index` has removed, after this leader has committed it.
    mutating func notifyRemoved(by index: LogIndex) {
        guard let raft = memory.node?.raft else { return }
        if raft.configuration.voters.count > 1 { updateStanding(after: .clusterGrew) }
        let notice = RemovalNotice(index: index, clusterID: clusterID)
        for member in raft.configuration(at: index.previous).members where !raft.configuration.contains(member.id) {
            if member.id == id { handle(notice) } else { send(.removal(notice), to: member.id) }
        }
    }

    /// Notifies a candidate that has missed its removal.
    mutating func notifyIfRemoved(_ candidate: NodeID) {
        guard let raft = memory.node?.raft, raft.commitIndex > .zero, !raft.configuration.contains(candidate),
            !raft.configuration(at: raft.commitIndex).contains(candidate)
        else { return }
        send(.removal(RemovalNotice(index: raft.commitIndex, clusterID: clusterID)), to: candidate)
    }

    mutating func send(_ notice: PeerNotice, to peer: NodeID) {
        if canReach(peer) { turn.notices.append((notice, peer)) }
    }

    /// Believes a notice, unless this node knows of later changes, one of which may have added it. Raft goes on as
    /// before, so that a wrong notice can't harm safety.
    mutating func handle(_ notice: RemovalNotice) {
        guard !memory.isPaused, let raft = memory.node?.raft,
            notice.clusterID.number == clusterID.number || raft.log.last == .zero,
            notice.index >= raft.configurations.latestIndex,
            notice.index >= raft.commitIndex || !raft.configuration.contains(id)
        else { return }
        updateStanding(after: .removal(notice))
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
