// A leader's check that the new voters work, just before they take over.
//
// A change may wait long for its learners, and other nodes may fail meanwhile. It takes effect before it is committed
// (thesis §4.1), so without a working majority of the new voters, the cluster would stop, and no later change could undo
// that. Answers to heartbeats prove little, because a node whose disk hangs sends them, too. So the leader appends an
// empty entry, the probe, and waits until a majority of the new voters has stored it. If that took long, the first
// acknowledgements may be outdated, and another probe follows.

struct VoterProbe: Hashable, Sendable {
    let index: LogIndex
    let start: Instant
    let timeout: Interval
}

extension Raft {
    /// The members for which this leader's change of members waits.
    package var membersAwaitedByChange: NodeSet {
        let lagging = NodeSet(configuration.learners.filter { !hasCaughtUp($0) })
        guard lagging.isEmpty, let probe = leaderState?.voterProbe else { return lagging }
        return configuration.target.subtracting(newVoters(storing: probe.index))
    }

    /// Returns true if the new voters may take over now. Otherwise starts a probe, unless one is under way.
    mutating func confirmNewVoters() -> Bool {
        guard probesNewVoters else { return true }
        let present = configuration
        var timeout = settings.timing.heartbeat
        if let probe = leaderState?.voterProbe {
            guard newVoters(storing: probe.index).count >= Configuration.majority(of: present.target) else {
                return false
            }
            if now - probe.start <= probe.timeout { return true }
            // Slow disks and networks must pass in the end.
            timeout = probe.timeout * 2
        }
        let probe = VoterProbe(index: log.lastIndex.next, start: now, timeout: timeout)
        leaderState?.voterProbe = probe
        append([Entry(term: currentTerm, payload: .noop)])
        return false
    }

    private func newVoters(storing index: LogIndex) -> NodeSet {
        guard case .leader(let leadership) = role else { return [] }
        let followers = leadership.peers.filter { progress in
            let willCount = isCounted(progress) || configuration.learners.contains(progress.peer)
            return willCount && progress.match >= index
        }
        var nodes = NodeSet(followers.map { $0.peer })
        if durableIndex >= index { nodes.insert(id) }
        return nodes.intersection(configuration.target)
    }
}
