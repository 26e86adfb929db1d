import RaftCore

/// A problem between a node and one of its peers that the operator should know.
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

    private enum CodingKeys: String, CodingKey {
        case peer, text
        case isExpectedWhileDown = "expected_while_down"
    }
}
