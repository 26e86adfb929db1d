import DequeModule

// The leader's side of log replication (paper §5.3).

extension Raft {
    /// Appends clients' entries if this node is a leader that accepts them. ``Output/proposal`` has the result.
    mutating func propose(_ payloads: [Payload]) {
        guard case .leader(let leadership) = role else {
            output.proposal = .rejected(leader: leader)
            return
        }
        guard leadership.transfer == nil else {
            // Leadership transfer in progress: reject proposals until it ends (thesis §3.10).
            output.proposal = .rejected(leader: nil)
            return
        }
        guard leadership.unfinishedBytes < settings.limits.unfinishedBytesMax else {
            output.proposal = .overloaded
            return
        }
        output.proposal = .appended(first: LogPosition(term: currentTerm, index: log.lastIndex.next))
        append(payloads.map { Entry(term: currentTerm, payload: $0) })
    }

    /// Appends `entries` to the leader's own log. They are sent to the followers at the end of the step.
    mutating func append(_ entries: [Entry]) {
        guard !entries.isEmpty else { return }
        let first = log.lastIndex.next
        log.append(contentsOf: entries[...])
        tail = Tail(first: first, entries: entries)
        durability.change(from: first)
        if output.isObserved { emit(.appended(Appended(first: first, entries: entries))) }
        let (last, weight) = (log.lastIndex, entries.reduce(0) { $0 + $1.payload.weight })
        leaderState?.unfinished.append(Progress.Flight(last: last, bytes: weight))
        leaderState?.unfinishedBytes += weight
        applyConfigurations(in: entries, from: first)
        if !enforces(.persistBeforeReply) { maybeCommit() }
    }

    /// Sends a heartbeat to every follower (paper §5.2). It refers to the last entry sent, so that a follower that
    /// missed an entry rejects it.
    ///
    /// - Parameter skipsBusy: True to leave out the followers that have just got a request after a rejection. Heartbeats
    ///   are for idle periods (paper, Figure 2), and would only repeat that request.
    mutating func sendHeartbeats(skipsBusy: Bool = false) {
        timers.heartbeat = now + settings.timing.heartbeat
        beginRoundIfNeeded()
        guard case .leader(let leadership) = role else { return }
        for (index, progress) in leadership.peers.enumerated() {
            if progress.hasSteppedBack {
                leaderState?.peers[index].hasSteppedBack = false
                if skipsBusy, progress.isProbing, leadership.reads.pending.isEmpty { continue }
            }
            if needsSnapshot(progress), let transfer = progress.installing,
                transfer.last == leadership.image?.metadata.last
            {
                requestSnapshotProgress(transfer, at: index)
            } else {
                sendAppend(to: progress, [], round: leadership.reads.round)
            }
        }
    }

    /// Sends missing entries or snapshot parts to every follower, within the limits on unanswered messages
    /// (``Limits``).
    mutating func sendEntries() {
        guard case .leader(let leadership) = role else { return }
        var batch: (first: LogIndex, entries: [Entry])?
        for index in leadership.peers.indices {
            if needsSnapshot(leadership.peers[index]) {
                sendSnapshot(at: index)
                continue
            }
            var isNew = false
            while let progress = progress(at: index), mayReceive(progress) {
                // Followers at the same index share one copy of the entries.
                if batch?.first != progress.next {
                    batch = (progress.next, nextEntries(for: progress))
                }
                guard let entries = batch?.entries else { break }
                sendAppend(to: progress, entries, round: leadership.reads.round)
                leaderState?.peers[index].recordSent(entries)
                isNew = true
            }
            if isNew { emitProgress(at: index) }
        }
    }

    /// The follower's next entries, as many as fit into one message.
    private func nextEntries(for progress: Progress) -> [Entry] {
        let limits = settings.limits
        if let entries = tail.entries(from: progress.next, within: limits) { return entries }
        return log.entries(
            from: progress.next, maxCount: limits.entriesPerAppendMax, maxWeight: limits.bytesPerAppendMax)
    }

    /// Whether the follower lacks entries and the limits allow another message in flight.
    private func mayReceive(_ progress: Progress) -> Bool {
        guard progress.next <= log.lastIndex else { return false }
        if progress.isProbing { return !progress.isProbeSent }
        return progress.inflight.count < settings.limits.inflightMessagesMax
            && progress.inflightBytes < settings.limits.inflightBytesMax
    }

    /// Sends `entries`, which start at the follower's next index. If the entry before them is compacted, `entries` is
    /// empty and the message is only a heartbeat.
    private mutating func sendAppend(to progress: Progress, _ entries: [Entry], round: ReadRound) {
        let index = max(progress.next.previous, log.base.index)
        guard let term = log.term(at: index) else {
            return halt(
                .invariant(
                    "the next entry for \(progress.peer) is \(progress.next), but the log ends at \(log.lastIndex)"))
        }
        let previous = LogPosition(term: term, index: index)
        let append = AppendEntries(
            previous: previous, entries: entries, commit: commitIndex, round: round, lease: requestedLease,
            acknowledged: progress.acknowledged)
        send(.append(append), to: progress.peer, addressee: progress.addressee)
    }

    /// Handles the response to an ``AppendEntries``: updates the follower's progress (paper §5.3).
    mutating func handleAppendResponse(_ response: AppendResponse, from message: Message) {
        guard case .leader(let leadership) = role, let index = leadership.index(of: message.from) else { return }
        followDisk(of: message, at: index)
        if case .lost(let last) = response.outcome { return handleLostDisk(at: index, last: last) }
        if isCounted(message.from, message.incarnation) { leaderState?.recentlyActive.insert(message.from) }
        switch response.outcome {
        case .lost: break
        case .accepted(let match): accept(match, at: index)
        case .rejected(let previous, let hint): retreat(at: index, from: previous, hint)
        }
        // Look up the index again, because the response may have led to a change of members.
        guard violation == nil, let index = leaderState?.index(of: message.from) else { return }
        confirmRounds(upTo: response.round, at: index)
    }

    /// Handles an acknowledgement: the follower has everything up to `match` on disk.
    private mutating func accept(_ match: LogIndex, at index: Int) {
        guard match <= log.lastIndex else {
            return halt(
                .invariant("a follower acknowledged entry \(match), but the leader's log ends at \(log.lastIndex)"))
        }
        guard var progress = progress(at: index) else { return }
        let wasProbing = progress.isProbing
        // The answer to a heartbeat shows where the logs agree. The entries after that are still to be sent.
        let keepsNext = settings.options.backsUpByOne && wasProbing && match < min(progress.next, log.lastIndex)
        let isNews = progress.maybeAdvance(to: match)
        if let lost = progress.ignoredUntil, match >= lost { progress.ignoredUntil = nil }
        // A response that doesn't advance ``Progress/match`` is late, unless it answers the last probe. Ignore a late
        // one: it would trigger new messages, whose responses would trigger more.
        if isNews || match >= progress.next.previous {
            progress.isProbing = keepsNext
            progress.isProbeSent = false
        }
        // Keep `installing` until the follower has reached this leader's latest snapshot: it prevents the compaction of
        // entries that the follower still lacks. Without them, the follower would need another snapshot.
        if match >= max(log.base.index, snapshot?.last.index ?? .zero) { progress.installing = nil }
        leaderState?.peers[index] = progress
        if isNews || wasProbing != progress.isProbing { emitProgress(at: index) }
        if isNews {
            maybeCommit()
            continueMembershipChange()
        }
    }

    /// Handles a rejection: the follower lacks the entry at `previous`, so the leader probes at an earlier index. With
    /// the follower's hint, this takes one message per term instead of one per entry (paper §5.3), unless
    /// ``Options/backsUpByOne`` is set.
    ///
    /// A rejection at or below ``Progress/match``, or of an earlier probe, is late and changes nothing.
    private mutating func retreat(at index: Int, from previous: LogIndex, _ hint: LogPosition) {
        guard var progress = progress(at: index), previous > progress.match, previous < progress.next else { return }
        guard !progress.isProbing || previous == progress.next.previous else { return }
        let latest = min(hint.index, previous.previous)
        let hinted = log.lastIndex(upTo: latest, withTermAtMost: hint.term)
        let isNear = hinted >= log.base.index && hinted.distance(to: previous) <= Options.singleStepsMax
        progress.hasSteppedBack = settings.options.backsUpByOne && isNear
        progress.probe(from: progress.hasSteppedBack ? previous : hinted.next)
        leaderState?.peers[index] = progress
        emitProgress(at: index)
    }

    /// Steps down if no majority has answered for an election timeout, so that clients don't wait for a leader that
    /// can't commit (thesis §6.2). Otherwise, transfers leadership if this leader's disk hangs. Both need
    /// ``Options/checkQuorum``.
    mutating func checkQuorum() {
        guard case .leader(let leadership) = role else { return }
        timers.quorumCheck = now + settings.timing.electionTimeout.lowerBound
        if settings.options.checkQuorum, !isMajority(leadership.recentlyActive.with(id)) {
            return becomeFollower(leader: nil, .majorityLost, peer: nil)
        }
        leaderState?.recentlyActive = NodeSet()
        if settings.options.checkQuorum { transferIfDiskHangs(recentlyActive: leadership.recentlyActive) }
    }
}

// MARK: - The leader's own state

extension Raft {
    /// The leader's state, mutable in place; `nil` if this node isn't the leader. Moving it out of ``role`` first
    /// avoids copying its arrays.
    var leaderState: LeaderState? {
        get { if case .leader(let leadership) = role { leadership } else { nil } }
        _modify {
            var taken: LeaderState?
            if case .leader(let leadership) = role {
                taken = leadership
                role = .follower(FollowerState())
            }
            defer { if let taken { role = .leader(taken) } }
            yield &taken
        }
    }

    /// The progress of the follower at this index of ``LeaderState/peers``; `nil` if this node isn't the leader.
    func progress(at index: Int) -> Progress? {
        if case .leader(let leadership) = role { leadership.peers[index] } else { nil }
    }

    mutating func emitProgress(at index: Int) {
        guard output.isObserved, let progress = progress(at: index) else { return }
        emit(
            .progressed(
                Progressed(
                    peer: progress.peer, next: progress.next, match: progress.match, isProbing: progress.isProbing,
                    isCounted: isCounted(progress), installing: progress.installing)))
    }
}

extension Progress {
    /// Records that `entries` were sent. While probing, the next message waits for the response to this one.
    fileprivate mutating func recordSent(_ entries: [Entry]) {
        guard !isProbing else {
            isProbeSent = true
            return
        }
        next = next.advanced(by: entries.count)
        let bytes = entries.reduce(0) { $0 + $1.payload.weight }
        inflight.append(Flight(last: next.previous, bytes: bytes))
        inflightBytes += bytes
    }
}
