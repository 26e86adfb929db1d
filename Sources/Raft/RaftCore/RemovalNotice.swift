/// A message outside Raft: its receiver is not a member any more. A leader sends no entries to a node that it has
/// removed (thesis §4.2.3), so that the node can't learn this from its log.
package struct RemovalNotice: Hashable, Sendable {
    /// A committed index at which the configuration lacks the receiver.
    package var index: LogIndex
    /// The sender's cluster ID.
    package var clusterID: ClusterID

    package init(index: LogIndex, clusterID: ClusterID) {
        self.index = index
        self.clusterID = clusterID
    }
}
