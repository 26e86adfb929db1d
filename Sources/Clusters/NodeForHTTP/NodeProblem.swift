import RaftCore

/// A problem that the operator should know: one between a node and a peer, or one of the node itself.
package struct NodeProblem: Codable, Hashable, Sendable {
    package let peer: NodeID
    /// The cause and the remedy.
    package let text: String
    /// True if it is no problem of its own while the peer is down.
    package let isExpectedWhileDown: Bool

    package init(with peer: NodeID, _ text: String, isExpectedWhileDown: Bool = false) {
        self.peer = peer
        self.text = text
        self.isExpectedWhileDown = isExpectedWhileDown
    }

    package static func hangingDisk(of node: NodeID) -> NodeProblem {
        NodeProblem(with: node, "the disk of \(node) hangs: check its device before you stop another node")
    }

    /// The commands that make a member with a new disk a voter again.
    package static func remedy(for node: NodeID) -> String {
        "type remove \(node.rawValue) and then add \(node.rawValue) in raft-tui watch"
    }

    /// A voter that has come back empty. Its disk may still exist, and then needs no command.
    package static func newDisk(of node: NodeID, otherwise remedy: String) -> NodeProblem {
        let search = "if it lacks its volume or has the wrong --data-dir, restart it with the right one"
        return NodeProblem(with: node, "\(node) came back empty, so it has no vote: \(search); otherwise, \(remedy)")
    }

    package static func outsider(_ node: NodeID) -> NodeProblem {
        NodeProblem(
            with: node, "\(node) runs, but isn't a member: type add \(node.rawValue) in raft-tui watch, or stop it")
    }

    package static func remedyWithoutLeader(for node: NodeID) -> String {
        "once there is a leader, \(remedy(for: node)); if too few voters have their disks, see raft-tui salvage --help"
    }

    private enum CodingKeys: String, CodingKey {
        case peer, text
        case isExpectedWhileDown = "expected_while_down"
    }
}
