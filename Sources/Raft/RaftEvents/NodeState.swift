import KeyValue
import RaftCore

/// The known state of one node. For a stopped node, it is what its disk contains.
package struct NodeState: Hashable, Sendable {
    package let id: NodeID
    /// Whether its process runs. Paused and halted nodes count as running.
    package private(set) var isRunning = false
    /// True from the start of the cluster until the node runs, fails or is killed.
    package private(set) var isStarting: Bool
    /// Whether the node ended because it was removed from its cluster.
    package private(set) var hasLeft = false
    /// True while its process answers, but sends this viewer no events.
    package private(set) var isUnseen = false
    package private(set) var faults: NodeFaults
    /// Its state before its disk was wiped, until it starts with another disk. An array, because a struct can't contain
    /// itself.
    private var beforeWipe: [NodeState] = []
    /// The violated invariant that halted it, in a sentence.
    package private(set) var halted: String?
    /// The reason why it takes no part in the cluster; `nil` if it does, as far as it knows.
    package private(set) var exclusion: Exclusion?
    /// The reason that it can't start or that its disk failed, in a sentence.
    package private(set) var failure: String?
    /// The incarnation of its disk.
    package private(set) var incarnation = Incarnation.first
    /// The port it listens on, on 127.0.0.1.
    package private(set) var port: Int?
    package private(set) var term: Term
    package private(set) var role = RoleName.follower
    /// The candidate that it voted for in this term.
    package private(set) var vote: NodeID?
    /// The leader of this term; `nil` if the node doesn't know it.
    package private(set) var leader: NodeID?
    /// The votes that it has received in its election.
    package private(set) var votes: VoteCounted?
    package private(set) var log = LogState()
    package private(set) var commit = LogIndex.zero
    /// The last applied entry.
    package private(set) var applied = LogIndex.zero
    /// The last entry on disk.
    package private(set) var durable = LogIndex.zero
    /// The first of the entries that are removed from the log, but still on disk.
    private var replacedFrom: LogIndex?
    /// True between the removal of an entry in the middle of the log and the arrival of its replacement.
    private var keepsTail = false
    /// The last entry covered by the snapshot on its disk; `nil` if there is no snapshot.
    package private(set) var snapshot: LogPosition?
    /// The members according to its log; `nil` if they are unknown.
    package private(set) var members: Configuration?
    /// The index of the log entry that contains ``members``.
    package private(set) var membersIndex = LogIndex.zero
    /// The progress of the snapshot that it is receiving from a leader.
    package private(set) var incoming: SnapshotReceived?
    /// The last entry covered by the snapshot that it is writing.
    package private(set) var isTakingSnapshot: LogPosition?
    /// Its election timer; `nil` for a leader, and if it is unknown.
    package private(set) var timer: TimerSet?
    /// The time of the last event that restarted its election timer; `nil` for this program's own nodes, whose
    /// ``timer`` is known.
    package internal(set) var silentSince: Instant?
    /// The node to which it is transferring leadership.
    package private(set) var transferTarget: NodeID?
    /// Its lease as leader, which may have expired; `nil` if it has no lease.
    package private(set) var lease: LeaseStep?
    /// The leader's unfinished round of read confirmation (thesis §6.4).
    package private(set) var readRound: ReadRoundStep?
    /// The replication progress of each follower; empty unless the node leads.
    package private(set) var peers: [NodeID: Progressed] = [:]
    /// The known part of its store.
    package internal(set) var store = StoreState()
    /// Its own report on what isn't part of Raft; `nil` for this program's own nodes.
    package private(set) var report: NodeReport?

    /// A node without known state.
    init(id: NodeID, term: Term = .zero, isStarting: Bool = false) {
        self.id = id
        self.term = term
        self.isStarting = isStarting
        faults = NodeFaults(id, isDown: !isStarting)
    }

    package var isPaused: Bool { faults.isPaused }
    package var isTimerHeld: Bool { faults.isTimerHeld }
    package var disk: DiskCondition { faults.disk }

    /// The node's state in one word, as shown on the screen and used in conditions.
    package var standing: StateWord {
        if !isRunning { return isStarting ? .starting : .down }
        if halted != nil { return .halted }
        return role == .follower && members?.learners.contains(id) == true ? .learner : StateWord(role)
    }

    /// Whether its disk was wiped and it hasn't started since. It has no term, vote or log.
    package var isWiped: Bool { !beforeWipe.isEmpty }

    /// True if the disk may have other entries than the log up to ``durable``, also after a power cut.
    package var isDiskUncertain: Bool {
        durable < max(replacedFrom ?? .zero, isRunning ? log.base.index : log.last)
    }

    /// True if the disk may still have entries that the node has removed from its log.
    package var isRemovalUnsynced: Bool { !isWiped && durable < replacedFrom ?? .zero }

    /// The term of the last entry that it knows to be committed; `nil` if that is unknown.
    package var commitTerm: Term? { commit == log.base.index ? log.base.term : log.term(at: commit) }

    /// Whether its log says that it isn't a member: it was not added yet, or was removed.
    package var isOutside: Bool { members.map { !$0.contains(id) } ?? false }

    /// Whether its disk was replaced after it became a member. Its earlier votes are lost, so it can't vote until it is
    /// removed and added again (thesis §4.1).
    package var hasForgottenVotes: Bool { members?.incarnation(of: id).map { $0 != incarnation } ?? false }

    mutating func apply(_ event: NodeEvent, term: Term, _ visibility: Visibility) {
        // The store of another program is observed apart from its log.
        let knowsAlgorithm = visibility.contains(.algorithm)
        self.term = term
        faults.apply(event)
        defer { if isUnseen { store = .unknown } }
        if knowsAlgorithm, changesStoreUnseen(event) { store = .unknown }
        switch event {
        case .raft(let observation):
            apply(observation)
            if knowsAlgorithm { addNewPeers(after: observation) }
        case .started(let started):
            start(started)
            if knowsAlgorithm, snapshot != nil { store = .unknown }
        case .stopped(let stopped): stop(stopped)
        case .unwiped: restoreDisk()
        case .failed(let reason):
            failure = reason
            // Entries that weren't on disk are lost with its memory.
            if isRunning { log.truncate(from: durable.next) }
            (isRunning, isStarting) = (false, false)
        case .excluded(let reason): exclusion = reason
        case .paused, .resumed, .timerHeld, .timerFreed, .disk, .hungUp, .ignores, .salvaged: break
        case .reported(let report): self.report = report
        case .applied(let applied): apply(applied)
        case .snapshot(let step): apply(step)
        case .state(let state): adopt(state)
        }
    }

    /// Whether an event shows that the store has changed without events. The next full state has its content.
    private func changesStoreUnseen(_ event: NodeEvent) -> Bool {
        switch event {
        case .applied(let next): next.index > applied.next
        case .raft(.snapshotInstalled): true
        default: false
        }
    }

    private mutating func start(_ started: NodeStarted) {
        let before = self
        self = NodeState(id: id, term: term)
        keepSurroundings(of: before)
        isRunning = true
        incarnation = started.incarnation
        port = started.port
        vote = started.vote
        log = LogState(runs: started.log, after: started.base ?? .zero, knowing: before.log)
        if let entries = started.entries { log.learn(last: entries) }
        durable = log.last
        snapshot = started.snapshot
        members = started.members
        // A snapshot covers only committed entries, and the state machine contains them (paper §7).
        if let snapshot { (commit, applied) = (snapshot.index, snapshot.index) }
    }

    /// Copies what a restart doesn't reset: its faults, which already follow the event, and its last report.
    private mutating func keepSurroundings(of before: NodeState) {
        (faults, report) = (before.faults, before.report)
    }

    private mutating func stop(_ stopped: NodeStopped) {
        let before = self
        self = NodeState(id: id, term: term)
        keepSurroundings(of: before)
        (incarnation, vote, log, durable, port) = (
            before.incarnation, before.vote, before.log, before.durable, before.port
        )
        (snapshot, members, replacedFrom) = (before.snapshot, before.members, before.replacedFrom)
        (hasLeft, isUnseen) = (stopped.hasLeft == true, stopped.isUnseen == true)
        switch stopped.how {
        case .kill: break
        case .power: log.truncate(from: durable.next)
        case .wipe:
            beforeWipe = [self]
            log = LogState()
            (self.term, vote, durable, snapshot, members) = (.zero, nil, .zero, nil, nil)
        }
    }

    /// Restores the state from before the disk was wiped.
    private mutating func restoreDisk() {
        guard let before = beforeWipe.first else { return }
        let now = self
        self = before
        keepSurroundings(of: now)
    }

    private mutating func apply(_ observation: Observation) {
        switch observation {
        case .termChanged: (vote, leader, votes) = (nil, nil, nil)
        case .roleChanged(let change): changeRole(change)
        case .voteCast(let cast): if cast.isGranted, !cast.isPreVote { vote = cast.candidate }
        case .voteCounted(let counted): votes = counted
        case .timerSet(let timer): self.timer = timer
        case .appended(let appended) where keepsTail && appended.entries.count == 1:
            keepsTail = false
            log.replace(at: appended.first, with: appended.entries[0])
        case .appended(let appended):
            keepsTail = false
            log.append(appended.entries, from: appended.first)
        case .truncated(let truncated):
            if truncated.first <= durable { replacedFrom = truncated.first }
            keepsTail = truncated.first == truncated.last && truncated.last < log.last && truncated.wanted != nil
            if !keepsTail { log.truncate(from: truncated.first) }
            durable = min(durable, truncated.first.previous)
        case .progressed(let progressed): peers[progressed.peer] = progressed
        case .committed(let committed): commit = committed.to
        case .persisted(let persisted): durable = persisted.index
        case .halted(let violation): halted = violation.description
        case .transfer(let step): transferTarget = step.stage == .cancelled ? nil : step.target
        case .configured(let configured):
            (members, membersIndex) = (configured.members, configured.index)
            peers = peers.filter { configured.members.contains($0.key) }
        case .compacted(let compacted):
            snapshot = compacted.snapshot
            log.forget(upTo: compacted.base)
        case .snapshotReceived(let received): incoming = received
        case .snapshotInstalled(let installed): install(installed)
        case .lease(let step): lease = step.until == nil ? nil : step
        case .readRound(let step): readRound = step.isConfirmed ? nil : step
        case .appendRejected, .heldBack, .changeRejected, .diskHung, .diskLost, .skipped: break
        }
    }

    /// A leader's nextIndex for a new follower is the index after its own last entry (paper, Figure 2). No event reports
    /// the progress before it changes.
    private mutating func addNewPeers(after observation: Observation) {
        switch observation {
        case .roleChanged where role == .leader, .configured where role == .leader:
            for member in members?.members ?? [] where member.id != id && peers[member.id] == nil {
                peers[member.id] = Progressed(
                    peer: member.id, next: log.last.next, match: .zero, isProbing: true, isCounted: true)
            }
        default: break
        }
    }

    private mutating func install(_ installed: SnapshotInstalled) {
        log = LogState(runs: [], after: installed.last, knowing: LogState())
        (commit, applied, durable, snapshot) = (installed.last.index, installed.last.index, .zero, installed.last)
        incoming = nil
    }

    private mutating func apply(_ step: SnapshotStep) {
        isTakingSnapshot = step.stage == .began ? step.last : nil
    }

    private mutating func changeRole(_ change: RoleChange) {
        role = change.role
        votes = nil
        transferTarget = nil
        (lease, readRound) = (nil, nil)
        peers = [:]
        switch change.role {
        case .follower: leader = change.reason == .leaderDiscovered ? change.peer : nil
        case .precandidate: leader = nil
        case .candidate: (leader, vote) = (nil, id)
        case .leader:
            leader = id
            timer = nil
        }
    }

    private mutating func apply(_ applied: Applied) {
        self.applied = applied.index
        guard let key = applied.key else { return }
        store[key] = applied.value
        if let count = applied.storeCount { store.setCount(count) }
    }

    private mutating func adopt(_ state: NodeKeyframe) {
        store.adopt(state, isCurrent: applied == state.applied)
        halted = state.halted
        exclusion = state.excluded
        (isRunning, isStarting) = (true, false)
        (incarnation, role, vote, leader) = (state.incarnation, state.role, state.vote, state.leader)
        (commit, applied, durable, timer) = (state.commit, state.applied, state.durable, state.timer)
        log = LogState(runs: state.log, after: state.base ?? .zero, knowing: log)
        snapshot = state.snapshot
        members = state.members ?? members
        peers = [:]
        for peer in state.peers { peers[peer.peer] = peer }
        // The events that confirmed the round may have been dropped.
        readRound = nil
        if role != .leader { lease = nil }
    }
}

/// The state of a node in one word.
package enum StateWord: String, Hashable, Sendable, Codable, CaseIterable {
    case follower
    /// It asks for pre-votes (thesis §9.6).
    case precandidate
    /// It asks for votes.
    case candidate
    case leader
    /// It receives the log, but has no vote yet.
    case learner
    /// It hasn't run since its cluster started.
    case starting
    /// Its process doesn't run.
    case down
    /// A violated invariant stopped it.
    case halted

    /// The state of a node that runs, votes and has this role.
    package init(_ role: RoleName) {
        self =
            switch role {
            case .follower: .follower
            case .precandidate: .precandidate
            case .candidate: .candidate
            case .leader: .leader
            }
    }
}
