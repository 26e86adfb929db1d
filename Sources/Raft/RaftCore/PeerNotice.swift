/// A message between two nodes that ``Raft`` doesn't see.
package enum PeerNotice: Hashable, Sendable {
    case removal(RemovalNotice)
    case rollCall(RollCall)
}

/// A standalone node's report on its disk. Nodes without a log send it to their peers again and again, and the others
/// answer. A new cluster begins only when all its first members have reported unused disks (`Founding`).
package struct RollCall: Hashable, Sendable {
    package let from: NodeID
    /// The members with which the sender's cluster has begun, or would begin.
    package let firstMembers: NodeSet
    package let disk: Disk

    package enum Disk: Hashable, Sendable {
        /// The disk has no log, and is in term 0.
        case unused(Pledge)
        /// The disk has no log, but is meant for a cluster that exists.
        case spare
        /// The disk belongs to a cluster with these voters.
        case used(voters: NodeSet)
    }

    /// A node's part in the founding of a cluster.
    package struct Pledge: Hashable, Sendable {
        /// A random number, which the node draws at each start.
        package let ticket: UInt64
        /// The ID that follows from all members' tickets; zero until the node has them.
        package let proposal: ClusterID
        /// The ID with which the disk is durably marked; zero if there is none.
        package let mark: ClusterID

        package init(ticket: UInt64, proposal: ClusterID, mark: ClusterID) {
            self.ticket = ticket
            self.proposal = proposal
            self.mark = mark
        }
    }

    package init(from: NodeID, firstMembers: NodeSet, disk: Disk) {
        self.from = from
        self.firstMembers = firstMembers
        self.disk = disk
    }
}
