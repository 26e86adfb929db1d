import Canvas
import DashboardState
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent

/// A node's state as in Figure 2 of the paper, its disk, its timer, and its followers' progress.
struct NodePage: View {
    let moment: Moment

    func lines(of id: NodeID) -> [Page.Line] {
        guard let node = clusterState[id] else { return [] }
        let figure2 = persistentLines(node) + volatileLines(node) + leaderLines(node)
        return troubleLines(node) + reportLines(node) + figure2 + storeLines(node) + [.heading("More")]
            + standingLines(node)
    }

    private func troubleLines(_ node: NodeState) -> [Page.Line] {
        [("halted", node.halted), ("failed", node.failure)].compactMap { name, reason in
            reason.map { .fact(name, $0, .fault) }
        }
    }

    private func standingLines(_ node: NodeState) -> [Page.Line] {
        let card = moment.picture.cards.first { $0.id == node.id }
        var lines =
            card.map { [Page.Line.fact("role", $0.role.words[0], $0.role.isFault ? .fault : .plain.bold)] } ?? []
        lines.append(.fact("leader", node.leader?.description ?? "unknown"))
        lines.append(.fact("members", node.members?.description ?? "as the cluster began"))
        lines.append(.fact("election timer", timerText(node)))
        if clusterState.shows(.messages) {
            lines.append(
                .fact("messages", "\(clusterState.inFlight.count) on their way in the cluster", link: .open(.messages)))
        }
        if clusterState.shows(.algorithm), !node.isWiped { lines.append(.fact("incarnation", "\(node.incarnation)")) }
        if let port = node.port { lines.append(.fact("listens on", "127.0.0.1:\(port)")) }
        return lines
    }

    private func timerText(_ node: NodeState) -> String {
        guard node.isRunning else { return "none: the node is down" }
        if node.isTimerHeld { return "held: it never expires" }
        if !clusterState.shows(.timers), node.standing != .leader {
            let silence = moment.silence(of: node).map(silenceText)
            return "can't be seen; " + (silence ?? "the leader is heard")
        }
        guard let timer = node.timer else { return "none: the node leads" }
        let left = max(0, (timer.deadline - now).nanoseconds / 1_000_000)
        return "\(left) of \(timer.timeout.nanoseconds / 1_000_000) ms left"
    }

    private func logText(_ node: NodeState) -> String {
        guard clusterState.shows(.messages) else { return "up to \(node.log.last); entries aren't read" }
        guard node.log.last != node.log.base.index else { return "empty after \(node.log.base)" }
        let source = clusterState.shows(.disks) ? "on disk up to \(node.durable)" : "as its messages say"
        return "\(node.log.base.index.next) to \(node.log.last), \(source)"
    }

    /// Returns the time since a node has heard from a leader, with its timeouts: `silent 3.1 s of 5-10 s`.
    private func silenceText(_ silence: Interval) -> String {
        let time = Picture.Fact.silent(silence).words[0]
        // The timeouts of a program that only its messages show are unknown.
        guard clusterState.shows(.settings), let timeouts = clusterState.settings?.electionTimeout else { return time }
        return "\(time) of \(timeouts.map { RateText.plain($0.seconds) }.joined(separator: "-")) s"
    }

    private func persistentLines(_ node: NodeState) -> [Page.Line] {
        var lines = [Page.Line.heading("Persistent state, on disk before the node answers (Figure 2)")]
        if node.isWiped { return lines + [.fact("disk", "wiped: no term, vote or log", Style(.red))] }
        lines.append(.fact("currentTerm", "\(node.term)", Style(Ink(node.term))))
        lines.append(.fact("votedFor", node.vote?.description ?? "none in this term"))
        lines.append(.fact("log", logText(node), link: .open(.entries)))
        if let snapshot = node.snapshot {
            lines.append(.fact("snapshot", "covers entries up to \(snapshot.index), term \(snapshot.term)"))
        }
        if let taking = node.isTakingSnapshot { lines.append(.fact("", "writing one up to \(taking.index)")) }
        if let incoming = node.incoming {
            lines.append(.fact("", "receiving the leader's: \(incoming.received) of \(incoming.size) bytes"))
        }
        if node.disk != .ok { lines.append(.fact("disk", node.disk.rawValue, .fault)) }
        return lines
    }

    private func volatileLines(_ node: NodeState) -> [Page.Line] {
        guard node.isRunning else { return [.heading("Volatile state: lost, the node is down")] }
        let votes = node.votes.map { count -> [Page.Line] in
            let tally = moment.run.shownRecent.votes(of: node, in: clusterState)
            let text = tally?.lines(isNamed: true).joined(separator: ", ") ?? "\(count.votes)"
            return [.fact(count.isPreVote ? "pre-votes" : "votes", text)]
        }
        return [
            .heading("Volatile state, in memory"), .fact("commitIndex", "\(node.commit)"),
            .fact("lastApplied", clusterState.shows(.disks) ? "\(node.applied)" : "can't be seen"),
        ] + (votes ?? [])
    }

    private func leaderLines(_ node: NodeState) -> [Page.Line] {
        guard node.isRunning, node.standing == .leader else { return [] }
        var lines = [Page.Line.heading("Leader state: nextIndex and matchIndex of each follower")]
        for peer in node.peers.values.sorted(by: { $0.peer < $1.peer }) {
            var text = "next \(peer.next), match \(peer.match)"
            if peer.isProbing { text += ", looking for the last shared entry" }
            if let transfer = peer.installing { text += ", snapshot \(transfer.received) of \(transfer.size) bytes" }
            if !peer.isCounted { text += ", no vote" }
            let lag = node.log.last.rawValue - min(node.log.last.rawValue, peer.match.rawValue)
            if lag > 0 { text += ", \(lag) behind" }
            lines.append(.fact("\(peer.peer)", text, link: .open(.node(peer.peer))))
        }
        if let lease = node.lease, let until = lease.until {
            lines.append(.fact("lease", "\(milliseconds(until: until)) left"))
        }
        if let round = node.readRound {
            lines.append(
                .fact(
                    "read round", "\(round.round.rawValue), confirmed by \(round.confirmedBy.count) of \(round.voters)")
            )
        }
        if let target = node.transferTarget { lines.append(.fact("transfers to", "\(target)")) }
        return lines
    }

    private func storeLines(_ node: NodeState) -> [Page.Line] {
        guard node.isRunning, clusterState.shows(.stores) else { return [] }
        let keys = node.store.keys(limit: NodeKeyframe.storeMax)
        let part = keys.count < node.store.count ? ", of which \(keys.count) are shown" : ""
        return [.heading("State machine: \(node.store.size)\(part)")]
            + keys.map {
                let isUnchecked = clusterState.foreignKeys.contains($0)
                return .fact(
                    Word.shown($0),
                    Word.shown(node.store[$0] ?? []) + (isUnchecked ? "  changed by another client: not checked" : ""))
            }
    }

    /// Returns what the cluster reports about the node.
    func reportLines(_ node: NodeState) -> [Page.Line] {
        guard let report = node.report else { return [] }
        let alarms = report.alarms.joined(separator: ", ")
        return [
            .fact("name", report.name), .fact("address", report.address), .fact("version", report.version),
            .fact("database", report.database),
        ] + (alarms.isEmpty ? [] : [.fact("alarms", alarms, .fault)])
    }
}
