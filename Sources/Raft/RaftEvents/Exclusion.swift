import RaftCore

/// The reason why a running node takes no part in the cluster, and rejects clients.
package enum Exclusion: String, Hashable, Sendable, Codable {
    /// A committed configuration has removed it.
    case removed
    /// Its log has another cluster ID than the leader's.
    case foreign
    /// It founded a cluster of its own, and now the leader of another cluster takes it for a member.
    case alone

    /// Returns the cause and the remedy for `node`.
    package func sentence(of node: NodeID) -> String {
        switch self {
        case .removed:
            "\(node) was removed from the cluster: ask another node, or run add \(node.rawValue) in raft-tui watch"
        case .foreign:
            "\(node) has the disk of another cluster, which was founded separately. \(Exclusion.remedy(for: node))"
        case .alone:
            "\(node) once ran without --peers or was salvaged, and is a cluster of its own. \(Exclusion.remedy(for: node))"
        }
    }

    /// The other cluster may be an empty one, which nodes without their disks have founded while this node was down.
    package static let lastCopy: String =
        "may have the only copy of its keys: if its peers lack their volumes, restart them with the volumes, "
        + "or else see raft-tui salvage --help"

    /// A node can't tell a cluster that has stopped from one that is cut off, so only the operator can end this.
    private static func remedy(for node: NodeID) -> String {
        "It \(lastCopy). If its peers have stopped for good, restart \(node). To join them without the keys, "
            + Violation.diskAdvice
    }
}
