import RaftCore
import RaftEvents

// The checks of a message before Raft handles it, and the notices to nodes that were removed.

extension Replica {
    /// The cluster ID of the node's log.
    package var clusterID: ClusterID { idCheck.clusterID }

    /// Returns whether Raft may handle `message`.
    mutating func admit(_ message: Message, at now: Instant) -> Bool {
        if checksFirstMembers, !admitUnlessLogIsLost(message) { return false }
        let isOther = checksFirstMembers && hasOtherFirstMembers(message)
        if isOther || message.clusterID.number != idCheck.clusterID.number, let raft = node?.raft,
            isOther || idCheck.isForeign(message, raft)
        {
            ignore(message, raft)
            return false
        }
        if bootstrap != nil, !admitWhileEmpty(message, at: now) { return false }
        if strangers.contains(message.from), !message.isBootstrapped || message.clusterID.number == clusterID.number {
            strangers.remove(message.from)
            updateStanding(after: .peerReturned(message.from))
        }
        if checksFirstMembers { noteAddressee(of: message) }
        switch message.body {
        // A candidate with an empty log was a member only if it was one from the start.
        case .voteRequest(let request) where !message.isBootstrapProbe || message.incarnation == .first:
            if request.last != .zero || firstMembers.contains(message.from) { notifyIfRemoved(message.from) }
        case .append(let append) where exclusion != nil && message.term >= term:
            updateStanding(after: .ownLeader(message.clusterID, commit: append.commit))
        case .appendResponse(let response) where checksFirstMembers && message.term == term:
            guard case .accepted(let match) = response.outcome, let commit = glance?.commit else { break }
            contacts.note(message, match: match, commit: commit, at: now)
        default: break
        }
        return true
    }

    /// Ignores a message from another cluster. If that cluster's leader takes this node for a member, clients will do
    /// so too. The node then rejects them, unless it is part of a working cluster.
    private mutating func ignore(_ message: Message, _ raft: Raft) {
        // This may be a late heartbeat of the node's own leader, from before it appended entry 1.
        guard message.clusterID != ClusterID() else { return }
        if !strangers.contains(message.from) {
            strangers.insert(message.from)
            hasMetStrangers = true
            emit(.ignores(message.from))
        }
        guard message.clusterID.isBound, message.body.isFromLeader else { return }
        let (own, other) = (statedMembers, message.firstMembers)
        let outranks =
            message.clusterID.number == clusterID.number
            && (own.nodes.count, own.rawValue) < (other.nodes.count, other.rawValue)
        let isAlone = firstMembers.count == 1 && raft.configuration.members.count == 1
        guard isAlone || outranks || raft.leader == nil && raft.configuration.members.count > 1 else { return }
        let conflict: NodeStanding.Conflict = isAlone ? .alone : outranks ? .fewerFirstMembers : .leaderless
        updateStanding(after: .foreignLeader(message.from, conflict))
    }

    /// Updates the cluster ID after a step, and stamps it on the step's messages, which begin at `first`.
    mutating func stampMessages(from first: Int, after input: NodeInput) {
        if !idCheck.clusterID.isBound, let raft = node?.raft {
            var message: Message?
            if case .raft(.message(let received)) = input { message = received }
            var idCheck = idCheck
            idCheck.update(after: message, raft) { drawsClusterID ? ClusterID(random: random.next()) : ClusterID() }
            self.idCheck = idCheck
            if raft.log.last != .zero || idCheck.clusterID.isBound { bootstrap = nil }
        }
        guard first < effects.messages.count else { return }
        let members = checksFirstMembers ? statedMembers : FirstMembers()
        for index in first..<effects.messages.count {
            effects.messages[index].clusterID = idCheck.clusterID
            effects.messages[index].firstMembers = members
        }
    }

    // MARK: - Removal

    /// Notifies the members that the configuration at `index` has removed, after this leader has committed it.
    mutating func notifyRemoved(by index: LogIndex) {
        guard let raft = node?.raft else { return }
        if raft.configuration.voters.count > 1 { updateStanding(after: .clusterGrew) }
        let notice = RemovalNotice(index: index, clusterID: clusterID)
        for member in raft.configuration(at: index.previous).members where !raft.configuration.contains(member.id) {
            if member.id == id { handle(notice) } else { send(notice, to: member.id) }
        }
    }

    /// Notifies a candidate that has missed its removal.
    private mutating func notifyIfRemoved(_ candidate: NodeID) {
        guard let raft = node?.raft, raft.commitIndex > .zero, !raft.configuration.contains(candidate),
            !raft.configuration(at: raft.commitIndex).contains(candidate)
        else { return }
        send(RemovalNotice(index: raft.commitIndex, clusterID: clusterID), to: candidate)
    }

    private mutating func send(_ notice: RemovalNotice, to peer: NodeID) {
        if canReach(peer) { turn.notices.append((notice, peer)) }
    }

    /// Believes a notice, unless this node knows of later changes, one of which may have added it. Raft goes on as
    /// before, so that a wrong notice can't harm safety.
    mutating func handle(_ notice: RemovalNotice) {
        guard !isPaused, let raft = node?.raft, notice.clusterID.number == clusterID.number || raft.log.last == .zero,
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
