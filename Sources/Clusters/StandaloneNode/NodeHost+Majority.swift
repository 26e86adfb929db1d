import ClusterTime
import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport
import RealNode

// A standalone leader keeps its cluster available when a member is removed, and when its own process stops.

extension NodeHost {
    /// The progress of a stopping leader's transfer.
    enum Handover: Sendable {
        case asked(NodeID)
        case waiting
        /// This node has taken over; `nil` if none could, or none had to.
        case ended(NodeID?)
    }

    /// The voters that keep up with this leader and are still connected, the latest answer first; `nil` unless it leads.
    var answeringVoters: [NodeID]? {
        replica.answeringVoters(at: clock.now)?.filter { $0 == id || endpoint?.connectedPeers.contains($0) == true }
    }

    /// Returns the reason why the cluster would stop after this change; `nil` if it wouldn't. A change takes effect before
    /// it is committed (thesis §4.1), so no later one could undo it.
    func refusalOfChange(adding added: NodeSet, removing removed: NodeSet) -> String? {
        guard let present = replica.memory.node?.raft.configuration, let answeringVoters,
            !removed.intersection(present.voters).isEmpty
        else { return nil }
        let target = present.target(adding: added, removing: removed)
        // New members aren't silent, because the voters change only once they have caught up.
        let silent = target.intersection(present.voters).subtracting(NodeSet(answeringVoters))
        guard target.subtracting(silent).count < Configuration.majority(of: target) else { return nil }
        return "without \(removed) the cluster would stop, because \(silent) can't store entries now: "
            + "repair or remove \(silent) first"
    }

    /// Starts a transfer to the voter that has answered last and wasn't tried yet, unless one is under way.
    func continueHandover(after tried: NodeSet) -> Handover {
        let peers = NodeSet((endpoint?.connectedPeers ?? NodeSet()).filter(replica.canReach))
        guard let raft = replica.memory.node?.raft, !replica.memory.isPaused, !peers.isEmpty else { return .ended(nil) }
        guard case .leader(let leadership) = raft.role else {
            return tried.isEmpty ? .ended(nil) : raft.leader.map { .ended($0) } ?? .waiting
        }
        guard leadership.transfer == nil else { return .waiting }
        guard let target = answeringVoters?.first(where: { $0 != id && !tried.contains($0) }) else {
            return .ended(nil)
        }
        handle(.intervention(.transfer(to: target)))
        return .asked(target)
    }
}
