// Membership changes (paper §6, thesis §4).
//
// A new member starts as a learner: it receives the log, but doesn't count towards a majority (thesis §4.2.1). Once all
// learners have caught up, the voters change. Adding or removing a single voter takes one step, because any majority
// before it overlaps with any majority after it (§4.1). A larger change goes through a joint configuration, in which
// both majorities are needed (paper §6), and leaves it automatically. The log records a change in progress, so that a
// new leader can continue it.

extension Raft {
    /// The latest configuration in the log, committed or not (thesis §4.1).
    public var configuration: Configuration { configurations.latest }

    /// The configuration as of the entry at `index`.
    public func configuration(at index: LogIndex) -> Configuration { configurations.configuration(at: index) }

    /// The configuration whose majorities elect leaders and commit entries. If ``Rule/jointNeedsBothMajorities`` is
    /// off, the new voters of a joint configuration decide alone.
    var decidingConfiguration: Configuration {
        let configuration = configuration
        guard configuration.isJoint, !enforces(.jointNeedsBothMajorities) else { return configuration }
        return Configuration(configuration.members, voters: configuration.voters)
    }

    /// Whether `nodes` includes a majority of the voters; in a joint configuration, of both the old and the new voters.
    func isMajority(_ nodes: NodeSet) -> Bool { decidingConfiguration.isMajority(nodes) }

    /// Replaces the members that the cluster began with. A node with an empty log has acknowledged nothing to any of them.
    package mutating func replaceFirstMembers(by first: Configuration) {
        precondition(log.last == .zero && role.name != .leader, "\(id) already relies on its first members")
        configurations = ConfigurationHistory(base: first, log: log, after: .zero)
    }

    // MARK: - Changes

    /// Starts a change that adds the members `added` and removes the members `removed`. If it can't start now, emits
    /// the reason.
    mutating func changeMembers(adding added: NodeSet, removing removed: NodeSet) {
        if let rejection = rejectionOfChange(adding: added, removing: removed) {
            return emit(.changeRejected(ChangeRejected(added: added, removed: removed, reason: rejection)))
        }
        reportSkips { $0.rejectionOfChange(adding: added, removing: removed) == nil }
        let present = configuration
        let target = present.target(adding: added, removing: removed)
        // Learners are removed at once, because they don't vote.
        var members = present.members.filter { present.electorate.union(target).contains($0.id) }
        let new = added.subtracting(NodeSet(members.lazy.map { $0.id }))
        members += new.map { Configuration.Member(id: $0, incarnation: .unknown) }
        let next = Configuration(members, voters: present.voters, target: target)
        append(next.isSettled || !next.learners.isEmpty ? next : step(from: next))
    }

    /// The reason why this node can't start this change now; `nil` if it can.
    package func rejectionOfChange(adding added: NodeSet, removing removed: NodeSet) -> ChangeRejected.Reason? {
        guard case .leader(let leadership) = role else { return .notLeader }
        if leadership.transfer != nil { return .transferOpen }
        if !hasCommittedOwnTerm, enforces(.configurationAfterOwnCommit) { return .termNotCommitted }
        let target = configuration.target(adding: added, removing: removed)
        if target.isEmpty { return .lastVoter }
        let left = target.subtracting(votersWithLostDisks(leadership))
        if left.count < Configuration.majority(of: target) { return .noMajority }
        let onlyRemovesLearners = configuration.onlyRemovesLearners(adding: added, removing: removed)
        let isOpen = configurations.latestIndex > commitIndex || !configuration.isSettled && !onlyRemovesLearners
        if isOpen, enforces(.oneChangeAtATime) { return .changeOpen }
        return target == configuration.target ? .nothingToChange : nil
    }

    /// The voters whose disks are known to be lost or replaced. They don't count towards a majority (thesis §4.1).
    private func votersWithLostDisks(_ leadership: LeaderState) -> NodeSet {
        let lost = leadership.peers.filter {
            configuration.voters.contains($0.peer) && !isCounted($0)
        }
        return NodeSet(lost.map { $0.peer })
    }

    /// The next configuration on the way to ``Configuration/target``: the final one if only one voter changes, and a
    /// joint one if several do.
    private func step(from configuration: Configuration) -> Configuration {
        let (old, new) = (configuration.voters, configuration.target)
        let members = configuration.members.map { member in
            // A learner becomes a voter with the incarnation in which it has caught up.
            guard !old.contains(member.id) else { return member }
            let present = member.id == id ? incarnation : progress(of: member.id)?.incarnation
            return Configuration.Member(id: member.id, incarnation: present ?? member.incarnation)
        }
        let isOneVoter = old.subtracting(new).union(new.subtracting(old)).count == 1
        guard isOneVoter else { return Configuration(members, voters: new, outgoing: old) }
        return Configuration(members.filter { new.contains($0.id) }, voters: new)
    }

    /// Continues a change in progress once its latest configuration is committed. A leader that is no longer a member
    /// transfers leadership and steps down (thesis §4.2.2, §3.10).
    mutating func continueMembershipChange() {
        guard case .leader(let leadership) = role, configurations.latestIndex <= commitIndex, hasCommittedOwnTerm,
            leadership.transfer == nil
        else { return }
        let present = configuration
        if present.isJoint {
            append(Configuration(present.members.filter { present.voters.contains($0.id) }, voters: present.voters))
        } else if !present.isSettled {
            let learning = present.target.subtracting(present.voters)
            guard learning.allSatisfy(hasCaughtUp), confirmNewVoters() else { return }
            // Their answers as learners didn't count, and the next check of the quorum may come before their next ones.
            leaderState?.recentlyActive = leadership.recentlyActive.union(learning)
            append(step(from: present))
        } else if !present.voters.contains(id) {
            transferAfterRemoval()
        }
    }

    /// Whether a learner has all entries up to the latest configuration's, and lacks at most ``Limits/learnerLagMax``
    /// entries of the whole log.
    func hasCaughtUp(_ learner: NodeID) -> Bool {
        // The leader has every entry. It is among the learners if its own removal is reverted.
        if learner == id { return true }
        guard let progress = progress(of: learner), progress.ignoredUntil == nil else { return false }
        guard !progress.isProbing, progress.installing == nil else { return false }
        let lag = progress.match.distance(to: log.lastIndex)
        // If a snapshot includes the configuration's entry, its index is unknown. Use the snapshot's last index
        // instead.
        let latest = max(configurations.latestIndex, snapshot?.last.index ?? .zero)
        return progress.match >= latest && lag <= settings.limits.learnerLagMax
    }

    private func progress(of peer: NodeID) -> Progress? {
        guard case .leader(let leadership) = role else { return nil }
        return leadership.index(of: peer).map { leadership.peers[$0] }
    }

    private mutating func append(_ configuration: Configuration) {
        leaderState?.voterProbe = nil
        append([Entry(term: currentTerm, payload: .configuration(configuration))])
        // The answers to a round of read confirmation that have already arrived may be a majority of the new voters.
        // They aren't sent again.
        answerConfirmedReads(from: nil)
    }

    // MARK: - The log's configurations

    /// Applies the configurations in `entries`, which were appended from index `first` on. The latest one takes effect
    /// at once.
    mutating func applyConfigurations(in entries: some Collection<Entry>, from first: LogIndex) {
        var index = first
        for entry in entries {
            if case .configuration(let configuration) = entry.payload {
                let before = configurations.latest
                configurations.append(configuration, at: index)
                let kept = before.leavingVoters.intersection(configuration.target)
                var configured = observedConfiguration()
                configured.kept = kept.isEmpty ? nil : kept
                emit(.configured(configured))
            }
            index = index.next
        }
        updatePeers()
    }

    /// Returns to the configuration before `first`, because the entries from there on were removed.
    mutating func revertConfigurations(from first: LogIndex) {
        guard configurations.latestIndex >= first else { return }
        configurations.truncate(from: first)
        emit(.configured(observedConfiguration()))
    }

    func observedConfiguration() -> Configured { Configured(index: configurations.latestIndex, members: configuration) }

    /// Updates the leader's list of followers to the current members.
    mutating func updatePeers() {
        guard case .leader(let leadership) = role else { return }
        let others = configuration.members.filter { $0.id != id }
        guard leadership.peers.map({ $0.peer }) != others.map({ $0.id }) else { return }
        let next = log.lastIndex.next
        leaderState?.peers = others.map { member in
            if let known = leadership.index(of: member.id) { return leadership.peers[known] }
            return Progress(peer: member.id, incarnation: member.incarnation, next: next)
        }
    }
}
