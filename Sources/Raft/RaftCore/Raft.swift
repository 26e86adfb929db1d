/// Raft as a state machine without I/O: it turns inputs into messages, disk writes and client answers.
///
/// It reads no clock, and its only source of randomness is a seed. The same inputs at the same times therefore give the
/// same outputs, in a live cluster and in a simulation.
///
/// **Terminology** is the paper's: *In Search of an Understandable Consensus Algorithm (Extended Version)*, Ongaro and
/// Ousterhout, 2014 ("paper"), and *Consensus: Bridging Theory and Practice*, Ongaro, 2014 ("thesis"). Time is divided
/// into terms. A term begins with an election and has at most one leader. The leader appends clients' entries to its
/// log, replicates it, and commits an entry once a majority stores it.
///
/// **How a host uses it.** The host calls ``handle(_:at:into:)`` with each ``Input`` and carries out the ``Output``. It
/// passes ``Input/deadline`` when ``deadline`` is reached, applies ``Output/commands``, and reports each ``Write`` with
/// ``Input/durable(_:)`` once it is on disk. It can send messages at once: a message that depends on a write appears in
/// the output only after that write is durable.
///
/// **Extensions beyond the paper**: PreVote (thesis §9.6), leadership transfer (§3.10), CheckQuorum and leader
/// stickiness (§4.2.3, §6.2), ReadIndex (§6.4), leases (§6.4.1), log compaction (paper §7), changes of several members
/// at once (paper §6), pipelining and parallel disk writes by the leader (§10.2), conflict hints (paper §5.3).
///
/// **Deviation from the paper.** Responses are separate messages, not tied to a request. A follower may answer an
/// ``AppendEntries`` twice: at once for the entries that are already on disk, and again when the rest is.
public struct Raft: Sendable {
    public let id: NodeID
    /// The incarnation of this node's disk.
    public internal(set) var incarnation: Incarnation
    public internal(set) var settings: Settings
    /// The cluster's configurations: the one at the start of the log, and those in its entries.
    package internal(set) var configurations: ConfigurationHistory

    /// The latest term this node has seen (paper Figure 2, persistent).
    public internal(set) var currentTerm: Term
    /// The candidate that received this node's vote in ``currentTerm`` (paper Figure 2, persistent).
    public internal(set) var votedFor: NodeID?
    /// The log (paper Figure 2, persistent).
    public internal(set) var log: Log
    /// The highest index known to be committed (paper Figure 2, volatile).
    public internal(set) var commitIndex = LogIndex.zero
    /// The last entry and the configuration of this node's latest snapshot; `nil` if it has none.
    public internal(set) var snapshot: SnapshotMetadata?
    /// The role and the state that belongs to it.
    package internal(set) var role = Role.follower(FollowerState())
    /// The progress of the snapshot that this node is receiving from a leader. It outlives terms, so that the transfer
    /// can continue where it stopped.
    package internal(set) var incoming: IncomingSnapshot?
    /// Whether the disk may hold parts of a leader's snapshot that were received before this node started.
    var mayHaveOldParts = true
    /// Whether the host was asked to open this node's own snapshot, to send it to followers, and not yet to close it.
    var isSnapshotOpen = false
    /// The writes that are not on disk yet, and the messages that wait for them.
    package internal(set) var durability: Durability
    var timers: Timers
    /// Reads that this follower has forwarded to the leader.
    var forwarded: ForwardedReads
    /// The entries that were appended last in the current step.
    var tail = Tail()
    /// The log's entries before the last compaction. Their memory is freed in small batches.
    var discarded: [Entry] = []
    /// True if a leader checks that the new voters work before they take over (``VoterProbe``).
    package var probesNewVoters: Bool = false
    /// The broken invariant that halted this node. A halted node ignores all inputs.
    public internal(set) var violation: Violation?

    /// The time of the current step.
    var now: Instant
    var output = Output(isObserved: false)

    /// Creates a node from what its disk holds. It starts as a follower (paper §5.2).
    ///
    /// - Parameters:
    ///   - configuration: The members that the cluster started with.
    ///   - hardState: The term and vote on disk.
    ///   - log: The log on disk.
    ///   - snapshot: The snapshot on disk. Everything up to its last entry is committed.
    ///   - seed: The seed of this node's random numbers.
    public init(
        id: NodeID, incarnation: Incarnation = .first, configuration: Configuration, settings: Settings = Settings(),
        hardState: HardState = HardState(), log: Log = Log(), snapshot: SnapshotMetadata? = nil, seed: UInt64,
        now: Instant
    ) {
        self.id = id
        self.incarnation = incarnation
        configurations = ConfigurationHistory(
            base: snapshot?.configuration ?? configuration, log: log, after: snapshot?.last.index ?? .zero)
        self.settings = settings
        self.currentTerm = hardState.term
        self.votedFor = hardState.vote
        self.log = log
        self.snapshot = snapshot
        self.commitIndex = snapshot?.last.index ?? .zero
        self.durability = Durability(durableIndex: log.lastIndex)
        self.timers = Timers(started: now, generator: Generator(seed: seed))
        // A separate stream, so that drawing this number doesn't change the timeouts.
        var contexts = Generator(seed: seed, stream: 1)
        self.forwarded = ForwardedReads(firstContext: contexts.below(ForwardedReads.contextsMax))
        self.now = now
        lockVoteAfterStart()
        restartElectionTimer()
        if isOnlyVoter { timers.election = now }
    }

    /// Handles `input` at the time `now`, and adds the results to `output`.
    public mutating func handle(_ input: Input, at now: Instant, into output: inout Output) {
        swap(&self.output, &output)
        defer { swap(&self.output, &output) }
        self.now = max(self.now, now)
        guard violation == nil else { return }
        freeDiscardedEntries()
        defer { tail = Tail() }
        let committed = commitIndex
        switch input {
        case .message(let message): handle(message)
        case .deadline: runExpiredTimers()
        case .propose(let payloads): propose(payloads)
        case .read(let id): read(id)
        case .leaseRead(let id): leaseRead(id)
        case .durable(let number): handleDurableWrite(number)
        case .campaign: campaignOnRequest()
        case .transfer(let target): transferLeadership(to: target)
        case .changeMembers(let added, let removed): changeMembers(adding: added, removing: removed)
        case .timer(let moment): setElectionTimer(moment)
        case .check: if let violation = checkInvariants() { return halt(violation) }
        case .snapshotTaken(let metadata, let count): compact(to: metadata, keeping: count)
        case .snapshot(let result): handle(result)
        }
        guard violation == nil else { return }
        forwardReads()
        let finished = min(commitIndex, durableIndex)
        leaderState?.finish(upTo: finished)
        sendEntries()
        closeSnapshotIfUnused()
        continueTransfer()
        composeWrite()
        if let violation = brokenInvariant { return halt(violation) }
        if self.output.listsCommands { listCommands(after: committed) }
    }

    /// Adds the commands to the output that were committed after `index` and that no snapshot has replaced.
    private mutating func listCommands(after index: LogIndex) {
        var index = max(index, log.base.index).next
        while index <= commitIndex {
            let entry = log[index]
            if case .command(let bytes) = entry.payload {
                output.commands.append(
                    CommittedCommand(position: LogPosition(term: entry.term, index: index), bytes: bytes))
            }
            index = index.next
        }
    }

    /// The time at which the host must pass ``Input/deadline``; `nil` for a halted node.
    public var deadline: Instant? {
        guard violation == nil else { return nil }
        switch role {
        case .leader:
            let next = min(timers.heartbeat, timers.quorumCheck)
            return transferDeadline.map { min($0, next) } ?? next
        default: return timers.election
        }
    }

    /// The leader of ``currentTerm``, as far as this node knows.
    public var leader: NodeID? {
        switch role {
        case .follower(let following): following.leader
        case .leader: id
        case .candidate, .preCandidate: nil
        }
    }

    /// The last index up to which the log is known to be on this node's disk.
    public var durableIndex: LogIndex { durability.durableIndex }

    /// The election timer's deadline and timeout; `nil` for a leader.
    package var electionTimer: TimerSet? {
        if case .leader = role { return nil }
        return TimerSet(deadline: timers.election, timeout: timers.timeout)
    }

    /// Replaces the settings.
    public mutating func adopt(_ settings: Settings) {
        let isSameLease =
            settings.options.lease == self.settings.options.lease && settings.timing.lease == self.settings.timing.lease
        if !isSameLease { discardLeaseRounds() }
        self.settings = settings
        lockVoteAfterStart()
        // A timeout from the previous settings may be longer than any new one, and would delay the next election.
        if let timer = electionTimer, timer.deadline > now + settings.timing.electionTimeout.upperBound {
            restartElectionTimer()
        }
    }

    /// Whether `rule` is switched on.
    func enforces(_ rule: Rule) -> Bool { settings.rules[rule] }

    /// Emits `observation` if the host wants all observations (``Output/isObserved``).
    mutating func emit(_ observation: Observation) {
        if output.isObserved { output.observations.append(observation) }
    }

    /// Emits `observation` even if the host doesn't want all of them, because the node's operator may have to act on
    /// it.
    mutating func report(_ observation: Observation) { output.observations.append(observation) }

    /// Halts this node. Discards everything that this step has output so far, except observations.
    mutating func halt(_ violation: Violation) {
        self.violation = violation
        output.messages.removeAll(keepingCapacity: true)
        output.proposal = nil
        output.write = nil
        output.reads.removeAll(keepingCapacity: true)
        output.installed = nil
        output.snapshotTasks.removeAll(keepingCapacity: true)
        report(.halted(violation))
    }
}

// MARK: - Messages

extension Raft {
    /// Handles a message. The rules on terms come first (paper §5.1, Figure 2: "Rules for Servers").
    private mutating func handle(_ message: Message) {
        if message.term > currentTerm {
            guard handleLaterTerm(of: message) else { return }
        } else if message.term < currentTerm {
            if enforces(.refuseEarlierTerm) { return rejectEarlierTerm(message) }
            if actsOnEarlierTerm(message.body) { skip(.refuseEarlierTerm) }
        }
        switch message.body {
        case .voteRequest(let request): handleVoteRequest(request, from: message)
        case .voteResponse(let response): handleVoteResponse(response, from: message)
        case .append(let append):
            lockVote(for: append.lease)
            handleAppend(append, from: message)
            resendForwardedReads()
        case .appendResponse(let response): handleAppendResponse(response, from: message)
        case .timeoutNow: handleTimeoutNow()
        case .snapshot(let chunk) where log.lastIndex.distance(to: chunk.metadata.last.index) > NumberBound.indexRise:
            break
        case .snapshot(let chunk):
            lockVote(for: chunk.lease)
            handleSnapshot(chunk, from: message)
            resendForwardedReads()
        case .snapshotResponse(let response): handleSnapshotResponse(response, from: message)
        case .readIndexRequest(let request): handleReadIndexRequest(request, from: message)
        case .readIndexResponse(let response): handleReadIndexResponse(response, from: message)
        }
    }

    /// Adopts the later term of `message`, if a message of its kind requires that (paper §5.1). Returns whether to
    /// continue with the message.
    ///
    /// A pre-vote request changes no term, and neither does a granted pre-vote (thesis §9.6). A vote request is ignored
    /// while a leader is alive (§4.2.3) or may hold a lease (§6.4.1), with the exceptions of ``rejectionForLeader(of:)``.
    private mutating func handleLaterTerm(of message: Message) -> Bool {
        switch message.body {
        case .voteRequest(let request) where request.poll == .preVote: return true
        case .voteResponse(let response) where response.poll == .preVote && response.isGranted: return true
        case .voteRequest(let request):
            if let rejection = rejectionForLeader(of: request) {
                emitVoteCast(request, from: message, rejection)
                return false
            }
        default: break
        }
        let reachable = Term(min(message.term.rawValue, currentTerm.rawValue + NumberBound.termRise))
        adoptTerm(reachable, learnedFrom: message.from)
        // If the term was capped, drop the message: the sender's next one raises the term further.
        return reachable == message.term
    }

    /// The reason to ignore a vote request because a leader is alive or may hold a lease; `nil` if neither forbids the
    /// election. A live leader doesn't forbid a requested election, and a lease doesn't if the leader itself requested
    /// it.
    private func rejectionForLeader(of request: VoteRequest) -> VoteCast.Rejection? {
        if !request.ignoresLeader, settings.options.checkQuorum, isLeaderAlive { return .leaderAlive }
        return request.isLeadershipTransfer ? nil : rejectionForLease
    }

    /// Whether a message of an earlier term has an effect while ``Rule/refuseEarlierTerm`` is off. Votes have checks of
    /// their own.
    private func actsOnEarlierTerm(_ body: Message.Body) -> Bool {
        switch body {
        case .append, .snapshot, .timeoutNow: true
        case .appendResponse, .snapshotResponse, .readIndexRequest: role.name == .leader
        case .voteRequest, .voteResponse, .readIndexResponse: false
        }
    }

    /// Rejects a request of an earlier term. The response carries the current term, so that the sender steps down.
    /// Responses of an earlier term are ignored (paper §5.1).
    private mutating func rejectEarlierTerm(_ message: Message) {
        switch message.body {
        case .voteRequest(let request):
            emitVoteCast(request, from: message, .earlierTerm)
            sendWhenDurable(.voteResponse(VoteResponse(poll: request.poll, isGranted: false)), to: message.from)
        case .append(let append):
            reject(append, from: message.from, isEarlierTerm: true)
        case .readIndexRequest(let request):
            sendWhenDurable(
                .readIndexResponse(ReadIndexResponse(context: request.context, index: nil)), to: message.from)
        case .snapshot(let chunk): rejectEarlierTerm(chunk, from: message.from)
        case .voteResponse, .appendResponse, .timeoutNow, .snapshotResponse,
            .readIndexResponse:
            break
        }
    }

    /// Adopts the later `term` and becomes a follower that has not voted in it (paper §5.1).
    private mutating func adoptTerm(_ term: Term, learnedFrom peer: NodeID) {
        changeTerm(to: term, learnedFrom: peer)
        if enforces(.stepDownOnLaterTerm) {
            becomeFollower(leader: nil, .laterTerm, peer: peer)
        } else if role.name != .follower || leader != nil {
            skip(.stepDownOnLaterTerm)
        }
    }

    /// Sends `body` without waiting for the disk.
    mutating func send(_ body: Message.Body, to peer: NodeID, addressee: Incarnation = .unknown, term: Term? = nil) {
        output.messages.append(message(body, to: peer, addressee: addressee, term: term))
    }

    /// Returns a message of this node. Without `term`, it has the current one.
    func message(_ body: Message.Body, to peer: NodeID, addressee: Incarnation, term: Term?) -> Message {
        var message = Message(from: id, incarnation: incarnation, to: peer, term: term ?? currentTerm, body: body)
        message.addressee = addressee
        return message
    }
}

// MARK: - Deadlines

extension Raft {
    /// Runs the timers that have expired.
    private mutating func runExpiredTimers() {
        if case .leader = role {
            if timers.quorumCheck <= now { checkQuorum() }
            if let deadline = transferDeadline, deadline <= now { cancelTransfer() }
            if case .leader = role, timers.heartbeat <= now { sendHeartbeats(skipsBusy: true) }
        } else if timers.election <= now {
            electionTimeoutElapsed()
        }
    }
}

/// The node's timers, the other times that it has to remember, and the generator of its random timeouts. They are
/// separate from the protocol state, because nodes that differ only in them count as equal (``ProtocolState``).
struct Timers: Sendable {
    /// When the election timer of a node that isn't the leader expires.
    var election = Instant.zero
    /// The random timeout that was drawn last.
    var timeout = Interval.zero
    /// When this node last received a message from the leader of this term.
    var lastLeaderContact: Instant?
    /// When a leader sends the next heartbeats.
    var heartbeat = Instant.zero
    /// When a leader next checks that a majority has answered it.
    var quorumCheck = Instant.zero
    /// When a leader cancels a leadership transfer that is still in progress.
    var transfer = Instant.zero
    /// When this node started.
    var started: Instant
    /// The end of this node's vote lock: until then, it grants no votes, because a leader's lease relies on that. The
    /// lock outlives terms and roles.
    var voteLockEnd = Instant.zero
    /// The end of the vote lock after this node's start, which replaces an earlier lock that the node may have
    /// forgotten.
    var startLockEnd = Instant.zero
    var disk = DiskPace()
    /// The source of random timeouts.
    var generator: Generator
}
