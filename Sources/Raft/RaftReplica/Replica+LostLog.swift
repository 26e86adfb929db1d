import RaftCore
import RaftStorage

// How a standalone node notices that its disk was emptied (thesis §3.8).
//
// Each node lists itself once it has entries on disk, stamps its list (`KnownLogs`) on every message, and adds the lists
// of its peers to its own. So followers learn of each other through their leader. The list is stored with the identity.
//
// An empty node checks the stamp before Raft sees the message. If the stamp lists the node, it drops all messages until a
// new incarnation is on its disk. No configuration has that incarnation, so the node counts in no majority until it is
// removed and added again. Because the answer comes with the request, the node can't vote for a peer that knows of its
// old log, or take an entry from such a peer, with its old incarnation.
//
// The list outlasts a removal and a salvage. A node that is added again catches up through old entries, whose
// configurations still make its old incarnation a voter.

/// A running node's state for noticing lost logs.
struct LostLogCheck: Sendable {
    /// The incarnation that the node will use once it is on disk.
    var pendingIncarnation: Incarnation?
    var witnesses = NodeSet()
}

extension Replica {
    /// Whether the disk records that `peer` has had a log.
    package func knowsLog(of peer: NodeID) -> Bool {
        isIdentitySaved && knownLogs.incarnation(of: peer) != nil
    }

    /// The peers that know of a log of this node and list it as a voter, although it is empty or has no vote.
    package var witnessesOfLoss: NodeSet { memory.lostLogCheck.witnesses }

    /// Returns false if the node must drop `message`, because its present incarnation has lost its log.
    mutating func admitUnlessLogIsLost(_ message: Message) -> Bool {
        guard memory.lostLogCheck.pendingIncarnation == nil else { return false }
        guard let glance = memory.glance, !glance.isHalted else { return true }
        // A leader knows the voters better than other peers do.
        memory.lostLogCheck.witnesses = message.body.isFromLeader ? [] : witnessesOfLoss.without(message.from)
        guard glance.isEmpty || !glance.isVoter else { return true }
        guard let stamp = message.knownLogs, let lost = stamp.logs.incarnation(of: id) else { return true }
        if stamp.voters.contains(id) { memory.lostLogCheck.witnesses.insert(message.from) }
        guard glance.isEmpty, lost >= glance.incarnation else { return true }
        // This peer may have missed later incarnations, and the clock may be wrong. Each covers for the other.
        let incarnation = max(lost.next, spareIncarnation)
        memory.lostLogCheck.pendingIncarnation = incarnation
        diskIdentity?.incarnation = incarnation
        memory.isIdentityUnsaved = true
        return false
    }

    /// Continues with the new incarnation, if there is one and it is on disk.
    mutating func finishChangeOfIncarnation() {
        guard let incarnation = memory.lostLogCheck.pendingIncarnation, isIdentitySaved else { return }
        memory.lostLogCheck.pendingIncarnation = nil
        identity.incarnation = max(identity.incarnation, incarnation)
        memory.node?.replaceIncarnation(by: incarnation)
        memory.addressedDisk = nil
        memory.glance = memory.node?.glance()
        emitStart(repairs: [], port: nil)
        updateStanding(after: .vote)
    }

    /// Remembers the logs that a peer of the same cluster knows of.
    mutating func learnLogs(from message: Message) {
        guard let glance = memory.glance, !glance.isEmpty, message.clusterID.number == clusterID.number else { return }
        if let stamp = message.knownLogs {
            for owner in stamp.logs.owners { remember(owner) }
        } else if message.body.provesLog {
            // The peer is of an earlier version. It may lose its disk in the very restart that upgrades it.
            remember(Configuration.Member(id: message.from, incarnation: message.incarnation))
        }
    }

    private mutating func remember(_ owner: Configuration.Member) {
        guard knownLogs.insert(owner) else { return }
        let known = knownLogs
        diskIdentity?.knownLogs = known
        memory.isIdentityUnsaved = true
    }

    /// Stamps the messages that leave with this turn. An earlier stamp could become outdated on a held link.
    mutating func stampKnownLogs() {
        guard let glance = memory.glance, !turn.messages.isEmpty else { return }
        if glance.hasEntriesOnDisk {
            knownLogs.insert(Configuration.Member(id: id, incarnation: glance.incarnation))
        }
        let stamp = KnownLogs.Stamp(knownLogs, voters: glance.electorate)
        for index in turn.messages.indices { turn.messages[index].message.knownLogs = stamp }
    }
}

extension Message.Body {
    /// True if the sender has acknowledged or committed an entry.
    fileprivate var provesLog: Bool {
        switch self {
        case .append(let append): append.commit > .zero
        case .appendResponse(let response):
            if case .accepted(let match) = response.outcome { match > .zero } else { false }
        default: false
        }
    }
}
