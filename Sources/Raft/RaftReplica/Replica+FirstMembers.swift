import RaftCore
import RaftStorage

// The first members of standalone nodes: an empty node proposes them or adopts a leader's, and any other one keeps
// those on its disk.

extension Replica {
    /// The initial members, according to the disk.
    var firstMembers: NodeSet { diskIdentity?.configuration.voters ?? NodeSet() }

    /// The first members as this node states them to its peers. A snapshot may hide changes of members, so a node that
    /// has one can't claim that there were none.
    var statedMembers: FirstMembers {
        let known = knownFirstMembers
        return FirstMembers(known.nodes, areInForce: known.areInForce && memory.node?.raft.snapshot == nil)
    }

    /// The first members, and whether they are still the members.
    package var knownFirstMembers: FirstMembers {
        guard isStandalone, let own = diskIdentity, own.incarnation == .first || own.isAdopted else {
            return FirstMembers()
        }
        let isUnchanged =
            memory.node?.raft.configurations.latestIndex == .zero
            && memory.node?.raft.configuration == own.configuration
        return FirstMembers(own.configuration.voters, areInForce: isUnchanged)
    }

    /// Returns true if the first members prove that a message comes from another cluster.
    func hasOtherFirstMembers(_ message: Message) -> Bool {
        guard message.firstMembers.nodes != firstMembers else { return false }
        let own = statedMembers
        guard !isUnattached, own.contradicts(message.firstMembers) else { return false }
        // A disk of 0.1.0 has kept its own guess from before it was added. That is harmless after the change that added it.
        if message.clusterID.number == clusterID.number {
            return own.areInForce && message.firstMembers.areInForce && message.isFromCluster
        }
        return message.isFromCluster
    }

    /// True while the node has no log, and its disk belongs to no cluster.
    private var isUnattached: Bool { memory.glance?.isEmpty == true && !clusterID.isBound }

    /// Replaces the guess of a node that joins with the first members of its leader.
    mutating func adoptFirstMembers(of message: Message) {
        guard isUnattached, message.body.isFromLeader, message.term >= term else { return }
        let members = message.firstMembers.nodes
        // If this node began the cluster alone, it has lost that disk, and mustn't be a majority while it catches up.
        guard !members.without(id).isEmpty, members != statedMembers.nodes, var own = diskIdentity else { return }
        own.configuration = Configuration(members.map { Configuration.Member(id: $0) })
        own.isAdopted = true
        (diskIdentity, memory.isIdentityUnsaved) = (own, true)
        memory.node?.replaceFirstMembers(by: own.configuration)
        emitState()
    }
}

extension Message {
    /// False if the sender is empty, so that its first members are only a guess.
    var isFromCluster: Bool { clusterID != ClusterID() || body.isFromLeader }
}
