import RaftCore

// How a standalone node learns from its peers that the cluster counts another of its disks.
//
// The log of an old disk ends before the change of members that replaced it. It says that the node is a voter until it has
// caught up, which takes long for a large store, and needs a leader. This knowledge only informs the operator. Raft doesn't
// depend on it, because the peers ignore the votes of such a disk.

extension Replica {
    /// The incarnation that the cluster counts for this node instead of the present one; `nil` if none is known.
    package var otherCountedDisk: Incarnation? {
        guard let raft = memory.node?.raft else { return nil }
        if let addressed = memory.addressedDisk { return addressed }
        guard raft.configuration.voters.contains(id), !raft.isVoter else { return nil }
        return raft.configuration.incarnation(of: id)
    }

    /// Notes the disk that a message addresses, if its sender knows the voters better than this node does.
    mutating func noteAddressee(of message: Message) {
        let isOther = message.addressee != .unknown && message.addressee != memory.glance?.incarnation
        let addressed = isOther && settings.rules[.rememberIdentity] ? message.addressee : nil
        guard addressed != memory.addressedDisk, isBetterInformed(message) else { return }
        memory.addressedDisk = addressed
        updateStanding(after: .vote)
    }

    private func isBetterInformed(_ message: Message) -> Bool {
        guard case .voteRequest(let request) = message.body else {
            return message.body.isFromLeader && message.term >= term
        }
        return message.addressee != .unknown && request.last > memory.node?.raft.log.last ?? .zero
    }
}
