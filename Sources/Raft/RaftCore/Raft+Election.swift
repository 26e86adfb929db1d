// Elections (paper §5.2, §5.4.1; PreVote: thesis §9.6).

// MARK: - Roles and terms

extension Raft {
    /// Starts or adopts a later term, in which this node hasn't voted yet.
    mutating func changeTerm(to term: Term, learnedFrom peer: NodeID?) {
        emit(.termChanged(TermChange(from: currentTerm, to: term, peer: peer)))
        currentTerm = term
        votedFor = nil
        timers.lastLeaderContact = nil
        durability.isHardStateChanged = true
    }

    /// Becomes a follower in the current term. `leader` is `nil` if this node doesn't know the term's leader yet. A
    /// vote that the node has cast in this term stays valid.
    mutating func becomeFollower(leader: NodeID?, _ reason: RoleChange.Reason, peer: NodeID?) {
        let previous = role.name
        if case .leader(let leadership) = role { rejectReads(of: leadership, leader: leader) }
        role = .follower(FollowerState(leader: leader))
        if previous == .leader { restartElectionTimer() }
        if previous != .follower { emit(.roleChanged(RoleChange(role: .follower, reason: reason, peer: peer))) }
    }

    /// Asks all voters whether they would vote for this node in the next term (thesis §9.6).
    private mutating func becomePreCandidate() {
        var ballot = Ballot(granted: isVoter ? [id] : [])
        switch role {
        case .candidate(let own): ballot.votes = own.granted
        case .preCandidate(let own): ballot.votes = own.votes
        case .follower, .leader: break
        }
        role = .preCandidate(ballot)
        restartElectionTimer()
        emit(.roleChanged(RoleChange(role: .precandidate, reason: .electionTimeout)))
        guard !isElected else { return becomeCandidate(.preVoteWon) }
        let request = VoteRequest(poll: .preVote, last: log.last, ignoresLeader: false)
        for voter in otherVoters {
            send(.voteRequest(request), to: voter.id, addressee: voter.incarnation, term: currentTerm.next)
        }
    }

    /// Starts a term, votes for itself and requests votes (paper §5.2).
    ///
    /// The requests are sent, and the candidate's own vote counts, only when term and vote are on disk. Because writes
    /// reach the disk in order, the log that the requests refer to is on disk by then, too.
    private mutating func becomeCandidate(
        _ reason: RoleChange.Reason, ignoresLeader: Bool = false, isLeadershipTransfer: Bool = false
    ) {
        changeTerm(to: currentTerm.next, learnedFrom: nil)
        votedFor = id
        role = .candidate(Ballot())
        restartElectionTimer()
        emit(.roleChanged(RoleChange(role: .candidate, reason: reason)))
        let request = VoteRequest(
            poll: .vote, last: log.last, ignoresLeader: ignoresLeader, isLeadershipTransfer: isLeadershipTransfer)
        for voter in otherVoters { sendWhenDurable(.voteRequest(request), to: voter.id, addressee: voter.incarnation) }
        if !enforces(.persistBeforeReply) { countOwnVote() }
    }

    private var otherVoters: [Configuration.Member] {
        let voters = configuration.electorate.without(id)
        return configuration.members.filter { voters.contains($0.id) }
    }

    /// Becomes leader. Appends an empty entry of the term (paper §8), or, if ``Options/noop`` is off, sends heartbeats
    /// at once (§5.2).
    private mutating func becomeLeader(electedBy voters: NodeSet) {
        reportSkips { $0.hasVotes(voters) }
        role = .leader(LeaderState(peers: []))
        discardIncoming()
        updatePeers()
        timers.heartbeat = now + settings.timing.heartbeat
        timers.quorumCheck = now + settings.timing.electionTimeout.lowerBound
        let needed = votesNeeded
        emit(.roleChanged(RoleChange(role: .leader, reason: .electionWon, votes: voters.count, needed: needed)))
        if settings.options.noop {
            append([Entry(term: currentTerm, payload: .noop)])
        } else {
            sendHeartbeats()
        }
    }
}

// MARK: - Candidates

extension Raft {
    /// Handles an expired election timer: starts an election if this node may (paper §5.2).
    mutating func electionTimeoutElapsed() {
        // Don't start an election while the term or vote is being written: it would have to wait for that write anyway,
        // and the vote may elect another candidate.
        guard mayCampaign, !isHardStatePending else {
            forgetLeader()
            return restartElectionTimer()
        }
        if let end = voteLockedUntil { return setElectionTimer(end) }
        if settings.options.preVote {
            becomePreCandidate()
        } else {
            becomeCandidate(.electionTimeout)
        }
    }

    /// A node that can't start an election forgets its silent leader when the timer expires, so that clients are no
    /// longer redirected to it.
    mutating func forgetLeader() {
        guard case .follower(var following) = role else { return }
        following.leader = nil
        role = .follower(following)
    }

    /// Starts an election on the leader's request (leadership transfer, thesis §3.10). Vote locks don't apply to it,
    /// because the leader has given up its lease.
    mutating func handleTimeoutNow() {
        guard mayCampaign else { return }
        if case .leader = role { return }
        becomeCandidate(.requested, ignoresLeader: true, isLeadershipTransfer: true)
    }

    /// Starts an election on the user's request. If this node's vote is locked for a leader's lease, only sets the
    /// election timer to the end of the lock.
    mutating func campaignOnRequest() {
        guard mayCampaign else { return }
        if case .leader = role { return }
        guard let end = voteLockedUntil else { return becomeCandidate(.requested, ignoresLeader: true) }
        let request = VoteRequest(poll: .vote, last: log.last, ignoresLeader: true)
        let question = Message(
            from: id, incarnation: incarnation, to: id, term: currentTerm.next, body: .voteRequest(request))
        if let rejection = rejectionForLease { emitVoteCast(request, from: question, rejection) }
        setElectionTimer(end)
    }

    /// Counts the candidate's own vote, now that it is on disk. The timer restarts, so that a slow disk doesn't shorten
    /// the time that the other voters have to answer.
    mutating func countOwnVote() {
        guard case .candidate(var ballot) = role, !ballot.granted.contains(id) else { return }
        restartElectionTimer()
        guard isVoter else { return }
        ballot.granted.insert(id)
        role = .candidate(ballot)
        emitVoteCounted(of: VoteResponse(poll: .vote, isGranted: true), by: id, ballot)
        if isElected { becomeLeader(electedBy: ballot.granted) }
    }

    /// Counts a vote or pre-vote (paper §5.2; thesis §9.6).
    mutating func handleVoteResponse(_ response: VoteResponse, from message: Message) {
        guard configuration.electorate.contains(message.from), isCounted(message.from, message.incarnation) else {
            return
        }
        // The voter has compared its log with that of the disk that asked, which may be longer than this one's.
        guard !isForOtherDisk(message) else { return }
        switch (role, response.poll) {
        case (.preCandidate(var ballot), .preVote):
            // A granted pre-vote carries the term that this node would start, and a rejected one the voter's own term.
            // With any other term, the answer is late.
            guard message.term == (response.isGranted ? currentTerm.next : currentTerm) else { return }
            ballot.count(response, from: message.from)
            role = .preCandidate(ballot)
            emitVoteCounted(of: response, by: message.from, ballot)
            if isElected { becomeCandidate(.preVoteWon) } else { stepDownIfLost(ballot) }
        case (.preCandidate(var ballot), .vote):
            // This node was a candidate, and asks for pre-votes again because its election timed out. Late votes still
            // count, because it has started no other term since.
            guard message.term == currentTerm, response.isGranted, ballot.votes.contains(id) else { return }
            ballot.votes.insert(message.from)
            role = .preCandidate(ballot)
            if hasVotes(ballot.votes) { becomeLeader(electedBy: ballot.votes) }
        case (.candidate(var ballot), .vote):
            guard message.term == currentTerm else { return }
            ballot.count(response, from: message.from)
            role = .candidate(ballot)
            emitVoteCounted(of: response, by: message.from, ballot)
            if isElected {
                becomeLeader(electedBy: ballot.granted)
            } else if !settings.options.staysCandidate {
                stepDownIfLost(ballot)
            }
        default: break
        }
    }

    /// Becomes a follower if so many voters have rejected the request that a majority is impossible. The election timer
    /// keeps running, and starts the next election.
    private mutating func stepDownIfLost(_ ballot: Ballot) {
        let open = configuration.electorate.subtracting(ballot.rejected)
        guard !hasVotes(open) else { return }
        becomeFollower(leader: nil, .electionLost, peer: nil)
    }

    /// Whether this node has won the vote or pre-vote.
    private var isElected: Bool {
        switch role {
        case .candidate(let ballot), .preCandidate(let ballot):
            hasVotes(ballot.granted)
        case .follower, .leader: false
        }
    }

    /// The number of votes that a candidate needs, for events: a majority of the voters (paper §5.2), or half of them
    /// if ``Rule/majorityElects`` is off. In a joint configuration, only the new voters are considered.
    private var votesNeeded: Int {
        enforces(.majorityElects) ? configuration.majority : Raft.half(of: configuration.voters)
    }

    /// Whether the votes of `nodes` elect a leader.
    private func hasVotes(_ nodes: NodeSet) -> Bool {
        decidingConfiguration.isQuorum(
            nodes, enforces(.majorityElects) ? Configuration.majority(of:) : Raft.half(of:))
    }

    /// Half of `voters`, at least one. That is enough for an election if ``Rule/majorityElects`` is off, and for a
    /// commit if ``Rule/majorityCommits`` is off.
    static func half(of voters: NodeSet) -> Int { max(1, voters.count / 2) }
}

extension Ballot {
    /// Adds a voter's answer. Only the first answer of each voter counts.
    fileprivate mutating func count(_ response: VoteResponse, from voter: NodeID) {
        guard !granted.contains(voter), !rejected.contains(voter) else { return }
        if response.isGranted { granted.insert(voter) } else { rejected.insert(voter) }
    }
}

// MARK: - Voting

extension Raft {
    /// Grants or rejects a vote or pre-vote (paper §5.2, §5.4.1, Figure 2; thesis §9.6).
    mutating func handleVoteRequest(_ request: VoteRequest, from message: Message) {
        let rejection = rejection(of: request, from: message)
        let isGranted = rejection == nil
        if isGranted { reportSkips(vote: votedFor) { $0.rejection(of: request, from: message) == nil } }
        if request.poll == .vote, isGranted { vote(for: message.from) }
        emitVoteCast(request, from: message, rejection)
        let response = Message.Body.voteResponse(VoteResponse(poll: request.poll, isGranted: isGranted))
        // A granted pre-vote carries the term of the request. Every other response carries this node's term.
        let term = request.poll == .preVote && isGranted ? message.term : currentTerm
        sendWhenDurable(response, to: message.from, addressee: message.incarnation, term: term)
    }

    /// Votes for `candidate` in the current term. Restarts the election timer, so that the candidate has time to win.
    private mutating func vote(for candidate: NodeID) {
        if votedFor != candidate {
            votedFor = candidate
            durability.isHardStateChanged = true
        }
        if case .follower = role {} else { becomeFollower(leader: nil, .votedForAnother, peer: candidate) }
        restartElectionTimer()
    }

    /// The reason to reject a vote request; `nil` to grant it.
    private func rejection(of request: VoteRequest, from message: Message) -> VoteCast.Rejection? {
        if hasLostDisk { return .notAVoter }
        if isFromReplacedDisk(request, message) { return .notAMember }
        switch request.poll {
        case .preVote:
            if isLeaderAlive { return .leaderAlive }
            if let rejection = rejectionForLease { return rejection }
            if message.term <= currentTerm, enforces(.refuseEarlierTerm) { return .earlierTerm }
        case .vote:
            if message.term < currentTerm, enforces(.refuseEarlierTerm) { return .earlierTerm }
            if case .leader = role { return .alreadyVoted }
            if let votedFor, votedFor != message.from, enforces(.voteOncePerTerm) { return .alreadyVoted }
            if votedFor != message.from, !request.isLeadershipTransfer, let rejection = rejectionForLease {
                return rejection
            }
        }
        if !request.last.isAtLeastAsUpToDate(as: log.last), enforces(.electionRestriction) { return .newerLog }
        return nil
    }

    /// Whether the candidate runs on a disk that a later one has replaced. If its log is more up-to-date than this one, it
    /// may have been added again. That is believed only if its request names an addressee.
    private func isFromReplacedDisk(_ request: VoteRequest, _ message: Message) -> Bool {
        guard enforces(.rememberIdentity), let known = configuration.incarnation(of: message.from) else { return false }
        let mayBeAddedAgain = request.last > log.last && message.addressee != .unknown
        return message.incarnation < known && !mayBeAddedAgain
    }

    /// Whether this node is the leader, or has received a message from the current one within the shortest election
    /// timeout (thesis §4.2.3).
    var isLeaderAlive: Bool {
        if case .leader = role { return true }
        guard leader != nil, let contact = timers.lastLeaderContact else { return false }
        return now < contact + settings.timing.electionTimeout.lowerBound
    }

    /// Whether this node is a voter, with the incarnation that the configuration names.
    public var isVoter: Bool { isVoter(in: configuration) }

    private func isVoter(in configuration: Configuration) -> Bool {
        configuration.electorate.contains(id) && isCounted(id, incarnation, in: configuration)
    }

    /// Whether this node may start elections: if it is a voter, or if its latest configuration has removed it, but it
    /// doesn't know yet that the removal is committed. Until then, it may be the only node with the entries that a leader
    /// needs. Its own vote doesn't count after the removal (thesis §4.2.2).
    ///
    /// A later configuration proves that the removal is committed, and may have another disk of this node. A vote names no
    /// disk, so both disks could win the same term.
    private var mayCampaign: Bool {
        let latest = configurations.latestIndex
        return isVoter || latest > commitIndex && isVoter(in: configuration(at: latest.previous))
    }

    /// Whether this node is a voter whose disk was replaced. It must not vote then, because it has forgotten its
    /// earlier votes. A node that is missing in its latest configuration does vote, because it may have been added by a
    /// later configuration that it hasn't received yet.
    private var hasLostDisk: Bool {
        enforces(.rememberIdentity) && configuration.electorate.contains(id) && !isCounted(id, incarnation)
    }

    /// Whether this node is the only voter.
    var isOnlyVoter: Bool { isVoter && configuration.electorate.count == 1 }

    /// Starts the election timer with a new random timeout, so that nodes seldom time out together (paper §5.2).
    mutating func restartElectionTimer() {
        timers.timeout = timers.generator.interval(in: electionTimeouts)
        timers.election = now + timers.timeout
        emit(.timerSet(TimerSet(deadline: timers.election, timeout: timers.timeout)))
    }

    /// Makes the election timer expire at `moment`, for example to make two nodes start elections together. The next
    /// restart of the timer draws a random timeout again.
    mutating func setElectionTimer(_ moment: Instant) {
        if case .leader = role { return }
        timers.election = max(now, moment)
        emit(.timerSet(TimerSet(deadline: timers.election, timeout: max(timers.timeout, moment - now))))
    }
}

// MARK: - Observations

extension Raft {
    /// Emits the answer to a vote request; `rejection` is `nil` if the vote was granted.
    mutating func emitVoteCast(_ request: VoteRequest, from message: Message, _ rejection: VoteCast.Rejection?) {
        emit(
            .voteCast(
                VoteCast(
                    candidate: message.from, forTerm: message.term, isPreVote: request.poll == .preVote,
                    isGranted: rejection == nil, reason: rejection, votedFor: votedFor, leader: leader, own: log.last,
                    last: request.last)))
    }

    private mutating func emitVoteCounted(of response: VoteResponse, by voter: NodeID, _ ballot: Ballot) {
        emit(
            .voteCounted(
                VoteCounted(
                    voter: voter, isPreVote: response.poll == .preVote, isGranted: response.isGranted,
                    votes: ballot.granted.count, needed: votesNeeded)))
    }
}
