import RaftCore
import RaftEvents
import RaftReplica

// Deliberate defects. Most of them undo one of the nodes' safeguards from outside, by changing a write or a message.

extension World {
    /// A defect that no safety rule covers. Tests use it to check that the audit finds it.
    package enum Sabotage: String, Hashable, Sendable, CaseIterable {
        /// Syncs succeed without any effect.
        case lyingSync = "lying-sync"
        /// Votes are never written.
        case forgottenVote = "forgotten-vote"
        /// Nodes don't compare their cluster IDs.
        case noClusterID = "no-founding"
        /// Logs are written in the format that can have sectors of zeros.
        case unmarkedSectors = "unmarked-sectors"
        /// A damaged disk is replaced with an earlier copy.
        case restoredCopy = "restored-copy"
        /// Removal notices are lost.
        case lostNotices = "lost-notices"
        /// The salvage of a cluster's only member changes nothing.
        case keptClusterID = "kept-founding"
        /// A node doesn't store that it has lost its disk.
        case forgottenHalt = "forgotten-halt"
        /// Empty nodes found a cluster without the first members that don't answer.
        case unawaitedFounders = "unawaited-founders"
        /// An empty disk counts as a first member's, although it has no mark.
        case countedEmptyDisk = "counted-empty-disk"
        /// A leader ignores a follower's disk once a later one has answered.
        case ignoredOldDisk = "ignored-old-disk"
        /// A leader holds the acknowledgements of a follower's latest disk against any of its disks.
        case borrowedAcknowledgement = "borrowed-acknowledgement"
        /// A leader forgets what a voter's disk has acknowledged as soon as another disk answers.
        case forgottenPromise = "forgotten-promise"
        /// A leader's messages don't name the disk that they address.
        case unaddressedEntries = "unaddressed-entries"
        /// A vote doesn't name the disk that has asked for it.
        case unaddressedVotes = "unaddressed-votes"
        /// A leader promotes learners without checking that the new voters work.
        case unprobedVoters = "unprobed-voters"
    }

    func sabotaged(_ write: Write) -> Write {
        guard sabotage.contains(.forgottenVote) else { return write }
        var write = write
        write.hardState?.vote = nil
        return write
    }

    /// Returns a message as it leaves its sender.
    func sabotaged(_ message: Message) -> Message {
        var message = message
        if case .voteResponse = message.body, sabotage.contains(.unaddressedVotes) { message.addressee = .unknown }
        guard case .append(var append) = message.body, let progress = progress(of: message.to, at: message.from) else {
            return message
        }
        if sabotage.contains(.forgottenPromise) {
            append.acknowledged = progress.incarnation == message.addressee ? progress.match : .zero
        }
        if sabotage.contains(.borrowedAcknowledgement) { append.acknowledged = progress.match }
        if sabotage.contains(.unaddressedEntries) { message.addressee = .unknown }
        message.body = .append(append)
        return message
    }

    /// Changes a message as it arrives. Returns false if its receiver ignores it.
    func sabotageArrival(of message: inout Message) -> Bool {
        let own = servers[index(of: message.to)].replica.clusterID
        if sabotage.contains(.noClusterID), own.isBound { message.clusterID = own }
        guard sabotage.contains(.ignoredOldDisk), let known = progress(of: message.from, at: message.to) else {
            return true
        }
        return message.incarnation >= known.incarnation
    }

    /// Returns false if a notice is lost. A roll call may be answered in the name of an absent peer.
    mutating func passesSabotage(_ notice: PeerNotice, to peer: NodeID) -> Bool {
        guard case .rollCall(let call) = notice else { return !sabotage.contains(.lostNotices) }
        let isAbsent =
            !servers[index(of: peer)].replica.isRunning || cuts[ClusterState.LinkID(from: call.from, to: peer)]
        guard sabotage.contains(.unawaitedFounders), isAbsent, case .unused(let own) = call.disk else { return true }
        let consent = RollCall.Pledge(ticket: 0, proposal: own.proposal, mark: own.mark)
        let answer = RollCall(from: peer, firstMembers: call.firstMembers, disk: .unused(consent))
        schedule(.notice(.rollCall(answer), server: index(of: call.from)), after: .zero)
        return false
    }

    /// The mark that an empty disk gets without a founding; `nil` if it gets none.
    var stolenMark: ClusterID? {
        sabotage.contains(.countedEmptyDisk) ? servers.map { $0.replica.clusterID }.first { $0.isBound } : nil
    }

    private func progress(of peer: NodeID, at leader: NodeID) -> Progress? {
        guard case .leader(let leadership)? = servers[index(of: leader)].replica.memory.node?.raft.role else {
            return nil
        }
        return leadership.peers.first { $0.peer == peer }
    }
}
