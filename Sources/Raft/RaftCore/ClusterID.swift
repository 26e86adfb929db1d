/// The ID of the cluster to which a log belongs.
///
/// Raft assumes that two entries with the same index and term are equal (paper §5.3). That holds only within one
/// cluster: a cluster that is set up again counts from term 1, too. So the first members agree on an ID before their
/// first election. A node that joins later copies the ID together with entry 1, and binds it once that entry is committed.
///
/// ``Raft`` itself ignores it. The module `RaftReplica` stamps it on messages, and checks it.
package struct ClusterID: Hashable, Sendable {
    /// ``number``, shifted left by one bit, and ``isBound`` in the lowest bit.
    package private(set) var rawValue: UInt64

    package init(rawValue: UInt64 = 0) { self.rawValue = rawValue }

    /// Creates a bound ID from a random number. It is never zero.
    package init(random: UInt64) { rawValue = max(2, random) | 1 }

    /// Zero for a blank disk, and for a cluster without an ID, such as one whose nodes share a process.
    package var number: UInt64 { rawValue >> 1 }

    /// True once the disk's ID can't be replaced by a leader's.
    package var isBound: Bool {
        get { rawValue & 1 == 1 }
        set { rawValue = rawValue & ~1 | (newValue ? 1 : 0) }
    }
}
