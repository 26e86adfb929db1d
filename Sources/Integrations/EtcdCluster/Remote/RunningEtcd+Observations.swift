import OutsideView
import RaftCore
import RaftEvents

// Creates events from the status that the members report a few times a second. Their messages and entries can't be
// observed.

extension RunningEtcd {
    /// Handles the Raft state that a member reports.
    func handle(_ status: RaftStatus, of node: NodeID, requestedAt: Instant) {
        let term = Term(status.term)
        // Members that were started without an address for clients all report localhost.
        if let other = roster.nodes[status.id], other != node {
            return markUnreachable(node, reason: "its address leads to \(other): give the addresses of all members")
        }
        if unreachable.contains(node) {
            unreachable.remove(node)
            var started = NodeStarted(
                incarnation: .first, vote: nil, log: [], base: observer.clusterState[node]?.log.end)
            started.isSeenAgain = true
            observer.emit(.node(node, term, .started(started)))
            states[node] = nil
        }
        // Emit the changes first, then the whole state.
        observer.handle(status, of: node, requestedAt: requestedAt)
        let state = state(status, of: node)
        guard states[node] != state else { return }
        states[node] = state
        observer.emit(.node(node, term, .state(state)))
    }

    private func state(_ status: RaftStatus, of node: NodeID) -> NodeKeyframe {
        let configuration = roster.configuration
        // A leader knows the end of its own log, and how much of it each follower has.
        let match = status.progress[status.id]?.match ?? observer.clusterState.leader?.peers[node]?.match.rawValue ?? 0
        let last = LogIndex(max(match, status.commit))
        if status.role == .leader, Term(status.term) > termStart.term {
            termStart = LogPosition(term: Term(status.term), index: last.previous)
        }
        let base = last >= termStart.index ? termStart : LogPosition(term: .zero, index: last)
        let runs = last > base.index ? [TermRun(term: base.term, count: base.index.distance(to: last))] : []
        let peers = status.progress.compactMap { id, progress -> Progressed? in
            guard id != status.id, let peer = roster.nodes[id] else { return nil }
            return Progressed(
                peer: peer, next: LogIndex(progress.next), match: LogIndex(progress.match),
                isProbing: progress.state != .replicate, isCounted: configuration.voters.contains(peer))
        }
        return NodeKeyframe(
            incarnation: .first, role: status.role, vote: roster.nodes[status.vote],
            leader: roster.nodes[status.lead], commit: LogIndex(status.commit), applied: LogIndex(status.applied),
            durable: last, log: runs, base: base, members: configuration, timer: nil,
            peers: peers.sorted { $0.peer < $1.peer }, store: [], storeCount: 0)
    }

    /// Marks a member as unreachable.
    func markUnreachable(_ node: NodeID, reason: String) {
        guard !unreachable.contains(node) else { return }
        unreachable.insert(node)
        let stopped = NodeStopped(how: .kill, unreachable: reason)
        observer.emit(.node(node, observer.term(of: node), .stopped(stopped)))
    }

    // MARK: - Beyond Raft

    /// Handles a member's status of its program and database.
    func handle(_ status: MaintenanceStatus, of node: NodeID) {
        guard let member = roster.members[node] else { return }
        let address = member.address.map { "\(MemberAddress($0, isSecure: roster.isSecure))" } ?? ""
        var report = NodeReport(
            name: member.name, address: address, version: status.version, size: status.databaseSize,
            used: status.usedSize, alarms: status.alarms)
        if let before = reports[node] {
            guard before.database != report.database || before.alarms != report.alarms else { return }
            report.isRoutine = before.alarms == report.alarms
        }
        reports[node] = report
        observer.emit(.node(node, observer.term(of: node), .reported(report)))
    }

    /// Updates the members.
    func handle(_ list: [EtcdMember]) {
        let before = roster
        do throws(EtcdFailure) { try roster.update(list) } catch { return refuse("\(error)") }
        guard roster.members != before.members else { return }
        observer.ids = roster.nodes
        if roster.configuration != before.configuration, let leader = observer.clusterState.leader {
            observer.emit(.configured(Configured(index: leader.commit, members: roster.configuration)), on: leader.id)
        }
        follow()
    }
}
