import RaftEvents

extension ClusterState {
    /// The nodes as a table, which helps to see why an expectation failed.
    package var table: [String] {
        let header = ["node", "role", "term", "last", "commit", "applied", "log"]
        let rows = nodes.map { node in
            [
                "\(node.id)", node.standing.rawValue, "\(node.term)", "\(node.log.last)", "\(node.commit)",
                "\(node.applied)", Condition.text(of: Array(node.log.terms.suffix(24))),
            ]
        }
        let widths = header.indices.map { column in ([header] + rows).map { $0[column].count }.max() ?? 0 }
        return ([header] + rows).map { row in
            zip(row, widths).map { text, width in text + String(repeating: " ", count: width - text.count) }
                .joined(separator: "  ")
        }
    }
}
