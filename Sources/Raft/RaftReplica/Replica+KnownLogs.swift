import RaftCore
import RaftStorage

// The list of the disks that have had a log (`KnownLogs`).
//
// Each standalone node lists itself once it has entries on disk, stamps its list on every message, and adds the lists of its
// peers to its own. The list is stored with the identity, and outlasts a removal and a salvage.
//
// A blank disk takes an incarnation above the listed one. An empty node of 0.8.0 has only this list to notice that it has lost its
// log, so a rolling upgrade depends on it.

extension Replica {
    /// Remembers the logs that a peer of the same cluster knows of.
    mutating func learnLogs(from message: Message) {
        guard let glance = memory.glance, !glance.isEmpty, message.clusterID.number == clusterID.number else { return }
        guard let stamp = message.knownLogs else { return }
        for owner in stamp.logs.owners { remember(owner) }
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
