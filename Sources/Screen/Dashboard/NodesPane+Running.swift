import Canvas
import RaftCore
import RaftEvents

// The nodes pane for a running etcd cluster that is only polled: how far followers are behind, and the databases'
// sizes.

extension Model {
    /// Returns a follower's state: `hears n2`, `3 behind` or `no leader`.
    func following(_ node: NodeState) -> String {
        guard let leader = clusterState.leader, node.leader != nil else { return "no leader" }
        let lag = clusterState.lag(of: node, behind: leader)
        return lag > 0 ? "\(lag) behind" : "hears \(leader.id)"
    }

    /// The alarms of all nodes, without duplicates.
    var alarms: [String] { Set(clusterState.nodes.flatMap { $0.report?.alarms ?? [] }).sorted() }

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

    /// Returns what the cluster reports about the node.
    func reportLines(_ node: NodeState) -> [Page.Line] {
        guard let report = node.report else { return [] }
        let alarms = report.alarms.joined(separator: ", ")
        return [
            .fact("name", report.name), .fact("address", report.address), .fact("version", report.version),
            .fact("database", report.database),
        ] + (alarms.isEmpty ? [] : [.fact("alarms", alarms, Style(.red, isBold: true))])
    }
}

extension ClusterState {
    /// Returns the number of the leader's entries that a follower lacks, as far as the leader knows.
    fileprivate func lag(of node: NodeState, behind leader: NodeState) -> UInt64 {
        let (last, match) = leader.peers[node.id].map { (leader.log.last, $0.match) } ?? (leader.commit, node.commit)
        return last.rawValue - min(last.rawValue, match.rawValue)
    }
}
