import RaftCore
import RaftReplica

// Deliberate defects. Most of them undo one of the nodes' safeguards from outside, by changing a write or a message.

extension World {
    /// A defect that no safety rule covers. Tests use it to check that the audit finds it.
    package enum Sabotage: String, Hashable, Sendable, CaseIterable {
        /// Syncs succeed without any effect.
        case lyingSync = "lying-sync"
        /// Votes are never written.
        case forgottenVote = "forgotten-vote"
        /// Leaders draw no cluster ID.
        case noClusterID = "no-founding"
        /// Logs are written in the format that can have sectors of zeros.
        case unmarkedSectors = "unmarked-sectors"
        /// A damaged disk is replaced with an earlier copy.
        case restoredCopy = "restored-copy"
        /// Removal notices are lost.
        case lostNotices = "lost-notices"
        /// Nodes neither state nor check their first members.
        case noFirstMembers = "no-first-members"
        /// The salvage of a cluster's only member changes nothing.
        case keptClusterID = "kept-founding"
        /// `--replaces` has no effect on a disk from which the node has started before.
        case ignoredReplaces = "ignored-replaces"
        /// A node doesn't store that it has lost its disk.
        case forgottenHalt = "forgotten-halt"
        /// An empty node doesn't check whether it has had a log.
        case unnoticedEmptyDisk = "unnoticed-empty-disk"
        /// An empty node checks whether it has had a log only before it votes.
        case onlyVotesGuarded = "only-votes-guarded"
        /// A node doesn't store which nodes have had a log.
        case forgottenLogs = "forgotten-logs"
        /// The log of a node that was removed, or left behind by a salvage, is forgotten.
        case forgottenFormerVoters = "forgotten-former-voters"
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
        /// A node is silent while it reads its disk.
        case silentStart = "silent-start"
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
        if let stamp = message.knownLogs, !passes(stamp, of: message) { message.knownLogs = nil }
        guard sabotage.contains(.ignoredOldDisk), let known = progress(of: message.from, at: message.to) else {
            return true
        }
        return message.incarnation >= known.incarnation
    }

    /// Whether the receiver of `message` gets to see its stamp.
    private func passes(_ stamp: KnownLogs.Stamp, of message: Message) -> Bool {
        guard servers[index(of: message.to)].replica.memory.node?.raft.log.last == .zero else { return true }
        if sabotage.contains(.forgottenFormerVoters) { return stamp.voters.contains(message.to) }
        if case .voteRequest = message.body { return !sabotage.contains(.unnoticedEmptyDisk) }
        return sabotage.isDisjoint(with: [.unnoticedEmptyDisk, .onlyVotesGuarded])
    }

    private func progress(of peer: NodeID, at leader: NodeID) -> Progress? {
        guard case .leader(let leadership)? = servers[index(of: leader)].replica.memory.node?.raft.role else {
            return nil
        }
        return leadership.peers.first { $0.peer == peer }
    }
}
