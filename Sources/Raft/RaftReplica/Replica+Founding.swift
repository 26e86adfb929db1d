import RaftCore
import RaftStorage

// A standalone node without a log either founds a cluster with all its peers (``Founding``), or follows a leader.
//
// To follow a leader, an unmarked disk first stores a new incarnation. No configuration has that one, so the node counts in no
// majority until it is added. Raft sees no message before that.

extension Replica {
    /// Returns the identity for a run from this disk, and begins the founding if the disk has seen no election.
    mutating func prepareFounding(from opened: OpenedDisk, at now: Instant) -> Identity {
        var found = opened.identity
        let isMarked = opened.recovered.clusterID.isBound
        let isInTermZero = opened.recovered.hardState.term == .zero
        if isStandalone, opened.recovered.hasNoEntries, found.loss == nil, !isMarked || isInTermZero {
            if !isMarked { (found.configuration, found.isAdopted) = (identity.configuration, false) }
            let isUnused = isInTermZero && found.incarnation == .first
            // `--replaces` and a wipe both ask for a later incarnation.
            let isReplacement = !isMarked && identity.incarnation != .first
            let mayFound = isUnused && !isReplacement
            memory.founding = Founding(
                id, among: found.configuration.voters, ticket: mayFound ? random.next() : nil, settings.timing, at: now)
        }
        diskIdentity = found
        memory.isIdentityUnsaved = found != opened.identity
        return found
    }

    /// True while the disk has neither a log nor a founder's mark, and follows no leader.
    package var isBlank: Bool { memory.founding != nil && !clusterID.isBound }

    /// The founder's mark once it is durable, and otherwise zero.
    private var mark: ClusterID { clusterID.isBound && isIdentitySaved ? clusterID : ClusterID() }

    /// False while the first election must wait.
    var mayCampaign: Bool { memory.founding?.isComplete(with: mark) ?? true }

    // MARK: - Roll calls

    /// Sends the roll call if it is due, and then handles Raft's own deadline if that is due.
    mutating func handleDeadline(at now: Instant) {
        guard let founding = memory.founding else { return handle(.raft(.deadline), at: now) }
        if founding.deadline <= now { callRoll(at: now) }
        guard let deadline = memory.glance?.deadline, deadline <= now else { return }
        if mayCampaign { return handle(.raft(.deadline), at: now) }
        // A single node has no rival, and waits only for its mark.
        let timing = settings.timing
        let wait = founding.peers.isEmpty ? timing.heartbeat : random.interval(in: timing.electionTimeout)
        handle(.raft(.timer(now + wait)), at: now)
    }

    private mutating func callRoll(at now: Instant) {
        guard var founding = memory.founding else { return }
        if let agreed = founding.agreedID, agreed != clusterID {
            memory.idCheck.mark(with: agreed)
            updateStanding(after: .vote)
        }
        let call = founding.call(markedWith: mark, at: now)
        memory.founding = founding
        for peer in founding.peers { send(.rollCall(call), to: peer) }
    }

    /// Notes a peer's roll call, or answers it if this node is in a cluster.
    mutating func handle(_ call: RollCall, at now: Instant) {
        guard isStandalone, !memory.isPaused, let raft = memory.node?.raft else { return }
        memory.founding?.note(call, at: now)
        if case .used = call.disk { return }
        forgetStranger(call.from)
        guard memory.founding == nil else { return }
        if case .unused(let pledge) = call.disk, pledge.mark == clusterID {
            notifyIfRemoved(call.from)
        } else {
            memory.emptyPeers.insert(call.from)
        }
        let answer = RollCall(from: id, firstMembers: firstMembers, disk: .used(voters: raft.configuration.electorate))
        send(.rollCall(answer), to: call.from)
    }

    // MARK: - Messages

    /// Notes a message to a blank disk. If it comes from a leader, the node prepares to follow.
    mutating func meetCluster(in message: Message, at now: Instant) {
        // A node of 0.8.0 answers no roll call.
        if message.clusterID.isBound, let voters = message.knownLogs?.voters {
            let call = RollCall(
                from: message.from, firstMembers: message.firstMembers.nodes, disk: .used(voters: voters))
            memory.founding?.note(call, at: now)
        }
        guard message.body.isFromLeader, memory.founding?.nextIncarnation == nil else { return }
        // The leader may have missed earlier disks of this node, and the clock may be wrong. Each covers for the other.
        let listed = message.knownLogs?.logs.incarnation(of: id) ?? .first
        let incarnation = max(listed.next, spareIncarnation, identity.incarnation)
        memory.founding?.join(as: incarnation)
        diskIdentity?.incarnation = incarnation
        memory.isIdentityUnsaved = true
    }

    /// Continues with the new incarnation, if there is one and it is on disk.
    mutating func finishJoining() {
        guard let incarnation = memory.founding?.nextIncarnation, isIdentitySaved else { return }
        memory.founding = nil
        identity.incarnation = incarnation
        memory.node?.replaceIncarnation(by: incarnation)
        memory.glance = memory.node?.glance()
        emitStart(repairs: [], port: nil)
        updateStanding(after: .vote)
    }

    /// Returns whether a marked disk that has seen no election may handle `message`.
    func admitsAsFounder(_ message: Message) -> Bool {
        guard message.clusterID == mark else { return false }
        // A node may have restarted since the pre-vote began, and the founders may have agreed on another ID.
        return if case .voteResponse = message.body { mayCampaign } else { true }
    }
}
