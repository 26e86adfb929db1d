import DequeModule

// Linearizable reads without a log entry: ReadIndex (paper §8, thesis §6.4).

extension Raft {
    /// Handles a client's read. The leader notes the commit index, asks a majority to confirm that it still leads, and
    /// releases the read to the state machine, which answers once it has applied that index. A follower forwards the
    /// read to its leader.
    mutating func read(_ id: ReadID) {
        guard case .leader(let leadership) = role else { return forward(id) }
        let waiting = leadership.reads.pending.count + leadership.reads.early.count
        guard waiting < settings.limits.pendingReadsMax else { return output.reads.append(.overloaded(id)) }
        read(.client(id))
    }

    /// Handles a read at this leader, from its own client or from a follower. The read waits until the leader has
    /// committed an entry of its own term.
    mutating func read(_ reader: PendingReads.Reader) {
        if hasCommittedOwnTerm || !enforces(.readIndexNeedsOwnTermCommit) {
            if !hasCommittedOwnTerm { skip(.readIndexNeedsOwnTermCommit) }
            start([reader])
        } else {
            leaderState?.reads.early.append(reader)
        }
    }

    /// Starts the reads that arrived before an entry of the leader's own term was committed.
    mutating func startEarlyReads() {
        guard let early = leaderState?.reads.early, !early.isEmpty, hasCommittedOwnTerm else { return }
        leaderState?.reads.early = []
        start(early)
    }

    /// Whether an entry of the leader's own term is committed. Only then does the leader know all entries that were
    /// committed before its election (paper §8).
    var hasCommittedOwnTerm: Bool { log.term(at: commitIndex) == currentTerm }

    /// Makes `readers` wait until a majority confirms the next round. Reads that arrive while a round is open share the
    /// one after it.
    private mutating func start(_ readers: [PendingReads.Reader]) {
        guard enforces(.readIndexNeedsMajority), !isOnlyVoter else {
            if !isOnlyVoter { skip(.readIndexNeedsMajority) }
            for reader in readers { answer(reader, index: commitIndex) }
            return
        }
        guard let reads = leaderState?.reads else { return }
        for reader in readers {
            let read = PendingReads.Pending(reader: reader, index: commitIndex, round: reads.round.next)
            leaderState?.reads.pending.append(read)
        }
        if !reads.isRoundOpen { sendHeartbeats() }
    }

    /// Begins a round if reads or the lease need one. The caller then sends the messages that carry it.
    mutating func beginRoundIfNeeded() {
        guard let reads = leaderState?.reads else { return }
        let isForLease = requestedLease > .zero
        if !isForLease { emitLeaseEnd() }
        guard reads.needsRound || isForLease else { return }
        let round = reads.round.next
        leaderState?.reads.round = round
        if isForLease { recordLeaseRound(round) }
        if reads.needsRound { emitRound(round, reads: reads.pending.count, from: nil) }
    }

    /// Records that the follower at `index` of ``LeaderState/peers`` has answered `round`, and answers the reads
    /// that a majority has now confirmed. Late and duplicate answers are harmless, because rounds only increase and end
    /// with the term.
    mutating func confirmRounds(upTo round: ReadRound, at index: Int) {
        guard let peers = leaderState?.peers, let begun = leaderState?.reads.round,
            round > peers[index].round, round <= begun
        else { return }
        leaderState?.peers[index].round = round
        extendLease()
        guard let oldest = leaderState?.reads.pending.first else { return }
        let peer = peers[index].peer
        if !answerConfirmedReads(from: peer), round >= oldest.round,
            let reads = leaderState?.reads, reads.isRoundOpen
        {
            emitRound(oldest.round, reads: reads.pending.count, from: peer)
        }
    }

    /// Answers the reads whose round a majority has confirmed. `peer` is the follower whose answer confirmed it, or
    /// `nil` after a change of voters. Returns whether any reads were answered.
    @discardableResult
    mutating func answerConfirmedReads(from peer: NodeID?) -> Bool {
        guard let leadership = leaderState, leadership.reads.isRoundOpen else { return false }
        var confirmed: ReadRound?
        var released = 0
        while let oldest = leaderState?.reads.pending.first,
            isMajority(confirming(oldest.round, leadership))
        {
            leaderState?.reads.pending.removeFirst()
            answer(oldest.reader, index: oldest.index)
            confirmed = oldest.round
            released += 1
        }
        guard let confirmed else { return false }
        emitRound(confirmed, reads: released, from: peer)
        if leaderState?.reads.needsRound == true { sendHeartbeats() }
        return true
    }

    /// The nodes that have answered `round` or a later one, including the leader. Nodes that don't count towards a
    /// majority are left out.
    func confirming(_ round: ReadRound, _ leadership: LeaderState) -> NodeSet {
        var nodes = isCounted(id, incarnation) ? NodeSet([id]) : NodeSet()
        for progress in leadership.peers where progress.round >= round && isCounted(progress) {
            nodes.insert(progress.peer)
        }
        return nodes
    }

    /// Emits the progress of a round.
    private mutating func emitRound(_ round: ReadRound, reads: Int, from peer: NodeID?) {
        guard output.isObserved, case .leader(let leadership) = role else { return }
        let voters = configuration.electorate
        let nodes = voters.intersection(confirming(round, leadership))
        emit(
            .readRound(
                ReadRoundStep(
                    round: round, isConfirmed: isMajority(nodes), reads: reads, peer: peer,
                    confirmedBy: Array(nodes), voters: voters.count)))
    }

    /// Answers a confirmed read: to this node's client, or to the follower that forwarded it.
    private mutating func answer(_ reader: PendingReads.Reader, index: LogIndex) {
        switch reader {
        case .client(let id): output.reads.append(.ready(id, index: index))
        case .follower(let peer, let context):
            sendWhenDurable(.readIndexResponse(ReadIndexResponse(context: context, index: index)), to: peer)
        }
    }

    /// Rejects a read that this node can't confirm.
    mutating func reject(_ reader: PendingReads.Reader, leader: NodeID?) {
        switch reader {
        case .client(let id): output.reads.append(.rejected(id, leader: leader))
        case .follower(let peer, let context):
            sendWhenDurable(.readIndexResponse(ReadIndexResponse(context: context, index: nil)), to: peer)
        }
    }

    /// Rejects all waiting reads of a leader that steps down.
    mutating func rejectReads(of leadership: LeaderState, leader: NodeID?) {
        for reader in leadership.reads.early { reject(reader, leader: leader) }
        for read in leadership.reads.pending { reject(read.reader, leader: leader) }
    }
}
