/// A node's statement of the members with which its cluster began.
///
/// No entry of the log has them, so Raft itself can't notice that two nodes count their majorities among different
/// members. The module `RaftReplica` stamps them on messages, and checks them.
package struct FirstMembers: Hashable, Sendable {
    /// The bits of ``nodes``, and ``areInForce`` in the lowest bit, which no node has.
    package let rawValue: UInt64

    package init(rawValue: UInt64 = 0) { self.rawValue = rawValue }

    package init(_ nodes: NodeSet, areInForce: Bool) { rawValue = nodes.bits | (areInForce ? 1 : 0) }

    /// Empty if the node doesn't know them.
    package var nodes: NodeSet { NodeSet(bits: rawValue & ~1) }

    /// True while the node's log has no change of members.
    package var areInForce: Bool { rawValue & 1 == 1 }

    /// Returns true if both statements are known and name different nodes.
    package func contradicts(_ other: FirstMembers) -> Bool {
        nodes != other.nodes && !nodes.isEmpty && !other.nodes.isEmpty
    }
}
