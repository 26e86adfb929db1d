/// The ID of the cluster to which a log belongs.
///
/// Raft assumes that two entries with the same index and term are equal (paper §5.3). That holds only within one
/// cluster: a cluster that is set up again counts from term 1, too. So the leader that appends entry 1 draws an ID,
/// which is copied and replaced together with that entry. Once the entry is committed, the ID can't change any more.
///
/// ``Raft`` itself ignores it. The module `RaftReplica` stamps it on messages, and checks it.
package struct ClusterID: Hashable, Sendable {
    /// ``number``, shifted left by one bit, and ``isBound`` in the lowest bit.
    package private(set) var rawValue: UInt64

    package init(rawValue: UInt64 = 0) { self.rawValue = rawValue }

    /// Creates an unbound ID from a random number. It is never zero.
    package init(random: UInt64) { rawValue = max(2, random & ~1) }

    /// Zero for an empty log, and for one whose first leader drew no ID.
    package var number: UInt64 { rawValue >> 1 }

    /// True once the node knows that entry 1 is committed.
    package var isBound: Bool {
        get { rawValue & 1 == 1 }
        set { rawValue = rawValue & ~1 | (newValue ? 1 : 0) }
    }
}
