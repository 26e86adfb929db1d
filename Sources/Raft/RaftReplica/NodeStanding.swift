import RaftCore
import RaftEvents
import RaftStorage

/// A running node's place in its cluster, as far as the node knows.
///
/// A restart begins as a voter or a non-voter. Only the halt after a lost disk is durable (`Identity.loss`), because no
/// later leader could find that out again.
package enum NodeStanding: Hashable, Sendable {
    case voter
    /// A learner, a node that waits to be added, or a member whose disk doesn't count (thesis §4.2.1, §3.8).
    case nonVoter
    case removed(RemovalNotice)
    /// The leader of another cluster takes this node for a member. Its clients would, too, so the node rejects them.
    case excluded(by: NodeID, Conflict)
    case halted

    /// The relation between an excluded node's own cluster and the other one.
    package enum Conflict: Hashable, Sendable {
        /// The node's own cluster has no leader.
        case leaderless
        /// The node is its cluster's only member.
        case alone
        /// Disks of 0.1.0 can share a log although their first members differ. Both lists may have a majority, so the
        /// shorter one yields even if it has a leader.
        case fewerFirstMembers
    }

    /// Something that may change a standing.
    enum Change {
        /// The node has gained or lost its vote.
        case vote
        case halt
        case removal(RemovalNotice)
        case foreignLeader(NodeID, Conflict)
        /// This peer no longer belongs to another cluster.
        case peerReturned(NodeID)
        /// A current leader of the node's own cluster has sent an `AppendEntries`.
        case ownLeader(ClusterID, commit: LogIndex)
        case electionWon(ClusterID)
        /// The node has committed a configuration with other voters.
        case clusterGrew
    }

    /// Returns the next standing. `hasVote` is true if the node is a voter as far as it knows.
    func after(_ change: Change, hasVote: Bool) -> NodeStanding {
        let member: NodeStanding = hasVote ? .voter : .nonVoter
        switch (self, change) {
        case (.halted, _), (_, .halt): return .halted
        case (.voter, .vote), (.nonVoter, .vote): return member

        case (.removed(let known), .removal(let notice)) where known.clusterID == notice.clusterID:
            return known.index > notice.index ? self : .removed(notice)
        case (_, .removal(let notice)): return .removed(notice)
        // The leader may have sent its message before the removal. An empty node may have joined another cluster since.
        case (.removed(let notice), .ownLeader(let cluster, let commit)):
            return commit >= notice.index || cluster.number != notice.clusterID.number ? member : self
        case (.removed(let notice), .electionWon(let cluster)):
            return cluster.number != notice.clusterID.number ? member : self
        // A removal outlasts the other cluster, whose end would otherwise make the node a member again.
        case (.removed, .foreignLeader): return self

        case (_, .foreignLeader(let leader, let conflict)): return .excluded(by: leader, conflict)
        case (.excluded(let leader, _), .peerReturned(let peer)): return peer == leader ? member : self
        case (.excluded(_, .leaderless), .ownLeader), (.excluded(_, .leaderless), .electionWon): return member
        case (.excluded(_, .alone), .ownLeader), (.excluded(_, .alone), .clusterGrew): return member

        case (.removed, .vote), (.removed, .peerReturned), (.removed, .clusterGrew), (.excluded, .vote): return self
        case (.excluded(_, .fewerFirstMembers), .ownLeader), (.excluded(_, .fewerFirstMembers), .electionWon),
            (.excluded(_, .fewerFirstMembers), .clusterGrew), (.excluded(_, .leaderless), .clusterGrew),
            (.excluded(_, .alone), .electionWon):
            return self
        case (.voter, .peerReturned), (.voter, .ownLeader), (.voter, .electionWon), (.voter, .clusterGrew),
            (.nonVoter, .peerReturned), (.nonVoter, .ownLeader), (.nonVoter, .electionWon), (.nonVoter, .clusterGrew):
            return self
        }
    }

    /// The reason why the node takes no part in the cluster, as events name it.
    package var exclusion: Exclusion? {
        switch self {
        case .voter, .nonVoter, .halted: nil
        case .removed: .removed
        case .excluded(_, let conflict): conflict == .alone ? .alone : .foreign
        }
    }
}

extension Replica {
    package var exclusion: Exclusion? { memory.standing.exclusion }

    mutating func updateStanding(after change: NodeStanding.Change) {
        let before = exclusion
        let hasVote = memory.glance?.isVoter == true && memory.addressedDisk == nil && !isBlank
        memory.standing = memory.standing.after(change, hasVote: hasVote)
        if exclusion != before { emit(.excluded(exclusion)) }
    }

    /// Updates the standing after a step of Raft.
    mutating func updateStanding(from before: Node.Glance, to after: Node.Glance) {
        if after.term != before.term { memory.founding = nil }
        if after.isVoter != before.isVoter { updateStanding(after: .vote) }
        if after.isLeader, !before.isLeader {
            memory.contacts = FollowerContacts()
            memory.addressedDisk = nil
            updateStanding(after: .vote)
            updateStanding(after: .electionWon(clusterID))
        }
        guard after.isHalted, !before.isHalted else { return }
        updateStanding(after: .halt)
        memory.founding = nil
        if isStandalone, case .diskLost(let acknowledged, let last) = memory.node?.raft.violation {
            diskIdentity?.loss = Identity.Loss(acknowledged: acknowledged, last: last)
            memory.isIdentityUnsaved = true
        }
    }
}
