import Canvas
import Moment
import RaftCore
import RaftEvents

// Nodes that run another program, such as etcd. Their election timers aren't visible. The last column shows a
// follower's leader instead, or the time since it last heard from one, with its election timeout.

extension NodesPane {
    /// Returns the node's leader, or the time since the node last heard from one.
    func silenceText(of node: NodeState, width: Int) -> StyledText {
        guard let silence = moment.silence(of: node) else { return [(following(node), .faint)] }
        let texts = silenceTexts(silence)
        let isDue = silence >= clusterState.settings?.electionTimeout.first ?? silence
        return [(texts.first { $0.count <= width } ?? texts.last ?? "", isDue ? Style(.orange) : .plain)]
    }

    /// Returns the time in words, the longest text first: `silent 3.1 s of 5-10 s`.
    func silenceTexts(_ silence: Interval) -> [String] {
        let tenths = silence.nanoseconds / 100_000_000
        let time = "\(tenths / 10).\(tenths % 10)"
        // The timeouts of a program that only its messages show are unknown.
        guard !clusterState.isDerived else { return ["silent \(time) s", "\(time) s"] }
        let range = (clusterState.settings?.electionTimeout ?? []).map { RateText.plain($0.seconds) }.joined(
            separator: "-")
        return ["silent \(time) s of \(range) s", "\(time) of \(range) s", "\(time)/\(range)s", "\(time) s"]
    }

    /// Returns a follower's state: `hears n2`, `3 behind` or `no leader`.
    func following(_ node: NodeState) -> String {
        guard let leader = clusterState.leader, node.leader != nil else { return "no leader" }
        let lag = clusterState.lag(of: node, behind: leader)
        return lag > 0 ? "\(lag) behind" : "hears \(leader.id)"
    }

    /// The size of each node's database, and the node's alarms.
    var databasesText: StyledText {
        [("databases ", .faint)]
            + clusterState.nodes.filter { $0.isRunning }.flatMap { node -> StyledText in
                guard let report = node.report else { return [] }
                let text = ([ByteCount.text(of: report.size)] + report.alarms).joined(separator: " ")
                let style = report.alarms.isEmpty ? Style.plain : Style(.red, isBold: true)
                return [("\(node.id) ", .faint), (text, style), ("  ", .plain)]
            }
    }
}

extension ClusterState {
    /// Returns the number of the leader's entries that a follower lacks, as far as the leader knows.
    fileprivate func lag(of node: NodeState, behind leader: NodeState) -> UInt64 {
        let (last, match) = leader.peers[node.id].map { (leader.log.last, $0.match) } ?? (leader.commit, node.commit)
        return last.rawValue - min(last.rawValue, match.rawValue)
    }
}
