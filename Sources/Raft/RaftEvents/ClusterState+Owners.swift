import KeyValue
import RaftCore

// The user's part of a cluster's faults and data.

extension ClusterState {
    /// The faults as they will be when chaos has repaired its own.
    package var userFaults: Faults { Faults(self).without(chaosFault) }

    /// True if the nodes may have values of the user.
    package var hasUserData: Bool { hasWrites && !hasOnlyTraffic }

    /// True if the traffic has written, and no other client is known to have.
    package var hasOnlyTraffic: Bool { !hasUserWrites && (hadDisks ? hasOnlyTrafficKeys : hasTrafficWrites) }

    /// True if any node has a key, or a log with a client's write. Leaders append at most one empty entry in each term,
    /// so a longer log has other entries.
    private var hasWrites: Bool {
        nodes.contains { $0.store.count > 0 || $0.snapshot != nil || $0.log.last.rawValue > $0.term.rawValue }
    }

    /// No event says who has written what was on the disks, but a store does, once it has caught up after its start.
    private var hasOnlyTrafficKeys: Bool {
        guard let newest = nodes.max(by: { $0.applied < $1.applied }) else { return false }
        let isKnown = newest.store.isWhole && newest.applied > newest.snapshot?.index ?? .zero
        return isKnown && !newest.store.isEmpty && newest.store.someKeys.allSatisfy { Owner(ofKey: $0) == .traffic }
    }
}
