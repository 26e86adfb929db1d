/// The cluster's configuration has changed on this node (paper §6).
package struct Configured: Hashable, Sendable, Codable {
    /// The index of the configuration's entry; zero for the initial one or one from a snapshot.
    package var index: LogIndex
    package var members: Configuration
    /// The voters whose removal this configuration cancels; `nil` if there are none.
    package var kept: NodeSet?

    /// Used by observers of other Raft implementations.
    package init(index: LogIndex, members: Configuration) {
        self.index = index
        self.members = members
    }
}

/// A membership change was rejected.
package struct ChangeRejected: Hashable, Sendable, Codable {
    /// The nodes to add.
    package var added: NodeSet
    /// The nodes to remove.
    package var removed: NodeSet
    package var reason: Reason

    /// The reason why a membership change was rejected.
    package enum Reason: String, Hashable, Sendable, Codable {
        /// This node isn't the leader.
        case notLeader = "not-leader"
        /// No entry of the leader's own term is committed yet.
        case termNotCommitted = "term-not-committed"
        /// Another change is in progress.
        case changeOpen = "change-open"
        /// A leadership transfer is in progress.
        case transferOpen = "transfer-open"
        /// The cluster would have no voters.
        case lastVoter = "last-voter"
        /// The remaining voters would have no majority, because too many of them have lost their disks.
        case noMajority = "no-majority"
        /// The change has no effect.
        case nothingToChange = "nothing-to-change"
    }
}
