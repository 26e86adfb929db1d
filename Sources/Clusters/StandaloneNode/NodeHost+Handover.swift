import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport
import RealNode

extension NodeHost {
    /// The progress of a stopping leader's transfer.
    enum Handover: Sendable {
        case asked(NodeID)
        case waiting
        /// This node has taken over; `nil` if none could, or none had to.
        case ended(NodeID?)
    }

    /// Starts a transfer to the best connected voter that wasn't tried yet, unless one is under way.
    func continueHandover(after tried: NodeSet) -> Handover {
        let peers = NodeSet((endpoint?.connectedPeers ?? NodeSet()).filter(replica.canReach))
        guard let raft = replica.node?.raft, !replica.isPaused, !peers.isEmpty else { return .ended(nil) }
        guard case .leader(let leadership) = raft.role else {
            return tried.isEmpty ? .ended(nil) : raft.leader.map { .ended($0) } ?? .waiting
        }
        guard leadership.transfer == nil else { return .waiting }
        guard let target = raft.successor(among: peers.subtracting(tried)) else { return .ended(nil) }
        handle(.intervention(.transfer(to: target)))
        return .asked(target)
    }
}
