import OutsideView
import RaftCore
import RaftEvents

// The members' processes, and the status that members report.

extension Observer {
    /// Handles the start of a member's process with the data in its directory.
    ///
    /// - Parameter isJoining: Whether the member joins a running cluster, and learns its term from there. The members of
    ///   a new cluster begin in term 1.
    mutating func start(_ node: NodeID, port: Int, isJoining: Bool = false) {
        var notes = members[node, default: MemberNotes()]
        let kept = clusterState[node]?.log ?? LogState()
        // Use the longer log: the one that was read before the start, or the one that was known already.
        let log = kept.last > notes.disk.log.last ? kept : notes.disk.log
        let term = max(notes.disk.term, self.term(of: node), isJoining ? .zero : Term(1))
        let started = NodeStarted(
            incarnation: notes.incarnation, vote: ids[notes.disk.vote] ?? clusterState[node]?.vote, log: log.runs,
            base: log.base, members: configurations.isEmpty ? nil : configuration, port: port)
        notes.disk = DiskContent()
        members[node] = notes
        self.notes[node] = MessageNotes(startedAt: now)
        emit(.node(node, term, .started(started)))
        emitEntries(log, of: node)
        commit(min(notes.storedCommit, log.last), node)
    }

    /// Emits the entries of a log again, because events include their contents only when they are appended.
    private mutating func emitEntries(_ log: LogState, of node: NodeID) {
        guard clusterState[node]?.log.entry(at: log.last) == nil, log.last > .zero else { return }
        var first = log.last
        while log.entry(at: first.previous) != nil { first = first.previous }
        let known = (first.rawValue...log.last.rawValue).compactMap { log.entry(at: LogIndex($0)) }
        guard !known.isEmpty else { return }
        emit(.appended(Appended(first: first, entries: known)), on: node)
        emit(.persisted(Persisted(write: WriteNumber(log.last.rawValue), index: log.last)), on: node)
    }

    /// Handles the end of a member's process after a command.
    ///
    /// - Parameter hasLeft: `true` if the member ended because it was removed.
    mutating func stop(_ node: NodeID, _ how: CrashKind, hasLeft: Bool? = nil) {
        emit(.node(node, term(of: node), .stopped(NodeStopped(how: how, hasLeft: hasLeft))))
        guard how == .wipe else { return }
        let life = members[node]?.incarnation ?? .first
        members[node] = MemberNotes()
        notes[node] = nil
        members[node]?.incarnation = Incarnation(life.rawValue + 1)
    }

    /// Handles the undoing of a wipe. No process has run since the wipe, so the incarnation that began with it doesn't
    /// count.
    mutating func restoreDisk(of node: NodeID) {
        let life = members[node]?.incarnation.rawValue ?? 1
        members[node]?.incarnation = Incarnation(max(life, 2) - 1)
        emit(.node(node, term(of: node), .unwiped))
    }

    /// Handles the status that a member reports. Observations since the request are newer and have priority.
    mutating func handle(_ status: RaftStatus, of node: NodeID, requestedAt: Instant) {
        ids[status.id] = node
        guard let known = clusterState[node], known.isRunning, Term(status.term) >= known.term,
            notes[node]?.changedAt ?? .zero < requestedAt
        else { return }
        enter(Term(status.term), node)
        let role = status.role
        // etcd writes 0 for no leader.
        let leader = status.lead == 0 ? nil : ids[status.lead]
        if role == .follower, let leader {
            if clusterState[node]?.role != role || clusterState[node]?.leader != leader {
                become(role, node, because: .leaderDiscovered, peer: leader)
            }
        } else if let former = clusterState[node]?.role, former != role {
            become(role, node, because: reason(for: status, after: former))
        }
        commit(LogIndex(status.commit), node)
        if LogIndex(status.applied) > clusterState[node]?.applied ?? .zero {
            emit(.node(node, term(of: node), .applied(Applied(index: LogIndex(status.applied)))))
        }
        for (id, progress) in status.progress.sorted(by: { $0.key < $1.key }) {
            guard let peer = ids[id], peer != node else { continue }
            self.progress(
                of: peer, match: LogIndex(progress.match), next: LogIndex(progress.next),
                isProbing: progress.state == .probe, on: node)
        }
    }

    /// Returns why a member has changed its role without a change of its term, according to etcd's rules.
    private func reason(for status: RaftStatus, after former: RoleName) -> RoleChange.Reason {
        switch (former, status.role) {
        // A member requests pre-votes only when its election timer expires.
        case (_, .precandidate): .electionTimeout
        // A member that ran before this program may have restarted unnoticed.
        case (_, .follower) where status.lead != 0 || clusterState.began?.running != nil: .unseen
        case (.leader, .follower): .majorityLost
        case (.candidate, .follower), (.precandidate, .follower): .electionLost
        default: .unseen
        }
    }
}
