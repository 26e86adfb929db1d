/// The nodes that are known to have had a log on disk, each with the latest incarnation that had one.
///
/// A node that finds itself here while its disk is empty has lost that log (thesis §3.8). ``Raft`` itself ignores this
/// list. The module `RaftReplica` stamps it on messages, and checks it.
package struct KnownLogs: Hashable, Sendable {
    /// In ascending order of the nodes' numbers.
    package private(set) var owners: [Configuration.Member] = []

    package init(_ owners: [Configuration.Member] = []) {
        for owner in owners { insert(owner) }
    }

    /// The latest incarnation in which `node` has had a log; `nil` if none is known.
    package func incarnation(of node: NodeID) -> Incarnation? { owners.first { $0.id == node }?.incarnation }

    /// Adds a node's disk, unless it or a later one is known. Returns true if the list has changed.
    @discardableResult
    package mutating func insert(_ owner: Configuration.Member) -> Bool {
        if let known = incarnation(of: owner.id), known >= owner.incarnation { return false }
        owners.removeAll { $0.id == owner.id }
        owners.insert(owner, at: owners.firstIndex { $0.id > owner.id } ?? owners.count)
        return true
    }

    /// The list as a message carries it.
    package struct Stamp: Hashable, Sendable {
        package let logs: KnownLogs
        /// The voters according to the sender's log. They decide which advice an empty node gives.
        package let voters: NodeSet

        package init(_ logs: KnownLogs, voters: NodeSet) {
            self.logs = logs
            self.voters = voters
        }
    }
}
