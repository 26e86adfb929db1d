import RaftCore
import RaftEvents

extension ClusterState {
    /// The columns that the details add to the nodes' rows, the most important first.
    var detailColumns: [NodeColumn] {
        func column(_ title: String, isKnown: Bool = true, _ value: (NodeState) -> String?) -> NodeColumn {
            NodeColumn(title, nodes.map { isKnown && !$0.isUnseen ? value($0) ?? "–" : "?" })
        }
        // A node keeps its applied index only in memory.
        let applied = column("applied", isKnown: shows(.disks)) { $0.isRunning ? "\($0.applied)" : nil }
        guard shows(.messages) else {
            let size = column("size") { node in
                guard node.isRunning, let report = node.report else { return nil }
                return (report.alarms + [ByteCount.text(of: report.size)]).joined(separator: " ")
            }
            return [applied, size]
        }
        let peers = leader?.peers ?? [:]
        return [
            applied,
            column("disk", isKnown: shows(.disks)) { "\($0.durable)" },
            column("vote") { $0.vote?.description },
            column("next") { peers[$0.id].map { "\($0.next)" } },
            column("match") { peers[$0.id].map { "\($0.match)" } },
        ]
    }
}
