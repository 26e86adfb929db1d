import RaftCore

/// The reason why a running node takes no part in the cluster, and rejects clients.
package enum Exclusion: String, Hashable, Sendable, Codable {
    /// A committed configuration has removed it.
    case removed
    /// Its log has another founding than the leader's.
    case foreign
    /// It founded a cluster of its own, and now the leader of another cluster takes it for a member.
    case alone

    /// Returns the cause and the remedy for `node`.
    package func sentence(of node: NodeID) -> String {
        switch self {
        case .removed:
            "\(node) was removed from the cluster: ask another node, or run add \(node.rawValue) in raft-tui watch"
        case .foreign:
            "\(node) has the disk of another cluster, which was founded separately: to join this one without its keys, \(Violation.diskAdvice)"
        case .alone:
            "\(node) once ran without --peers, and founded a cluster of its own: to join this one without its keys, \(Violation.diskAdvice)"
        }
    }
}
