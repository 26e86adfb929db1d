import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

/// The contents of a disk that was just opened.
package struct OpenedDisk: Sendable {
    package var identity: Identity
    package var recovered: Recovered
    /// The state machine from the disk's snapshot.
    package var machine: StateMachine

    package init(identity: Identity, recovered: Recovered, machine: StateMachine) {
        self.identity = identity
        self.recovered = recovered
        self.machine = machine
    }
}

// Start, stop and pause of the node.

extension Replica {
    private mutating func begin(_ operation: DiskOperation) {
        diskOperation = operation
        turn.diskOperation = operation
    }

    /// Ends the operation on the whole disk, and carries out the interventions that waited for it.
    mutating func finishDiskOperation(_ failure: String?, at now: Instant) {
        if let failure {
            emit(.failed(reason: failure))
            // The start belongs to an undo, and would leave a standalone node with an empty disk.
            if isStandalone, case .restore = diskOperation { orders.removeAll { $0 == .start } }
        } else if case .restore = diskOperation {
            diskTerm = wipedTerm
            isWiped = false
            // Otherwise a disk that is still empty would count as one that is meant for an existing cluster.
            if isStandalone, let restored = diskIdentity { identity.incarnation = restored.incarnation }
            emit(.unwiped)
        } else if case .salvage = diskOperation {
            emit(.salvaged)
        }
        diskOperation = nil
        while diskOperation == nil, !orders.isEmpty { carryOut(orders.removeFirst(), at: now) }
    }

    /// Starts a new run from the contents of the disk.
    mutating func begin(_ opened: OpenedDisk, port: Int?, at now: Instant) {
        let (found, recovered) = (prepareFounding(from: opened, at: now), opened.recovered)
        identity.incarnation = max(identity.incarnation, found.incarnation)
        var raft = Raft(
            id: id, incarnation: found.incarnation, configuration: found.configuration, settings: settings,
            hardState: recovered.hardState, log: recovered.log, snapshot: recovered.snapshot?.metadata,
            seed: random.next(), now: now)
        if let loss = found.loss { raft.haltAgain(acknowledged: loss.acknowledged, last: loss.last) }
        raft.probesNewVoters = probesNewVoters
        runCount += 1
        isWiped = false
        var node = Node(raft: raft, machine: opened.machine)
        node.appliesLater = appliesLater
        // In one process, a wiped disk gets a new incarnation at once. A standalone node can't know whether it is new.
        let isNew = recovered.hasNoEntries && found.incarnation == .first
        node.recovery.isComplete = isNew && !isStandalone
        (memory.glance, memory.node) = (node.glance(), node)
        memory.idCheck = ClusterIDCheck(recovered.clusterID, raft)
        knownLogs = found.knownLogs
        emitStart(repairs: recovered.repairs.map { $0.sentence }, port: port)
        updateStanding(after: raft.violation == nil ? .vote : .halt)
        if let violation = raft.violation { emit(.raft(.halted(violation))) }
        // The store's contents come from the snapshot, and are in no earlier event of this run.
        if raft.snapshot != nil { emitState() }
        if isObserved, let timer = raft.electionTimer { emit(.raft(.timerSet(timer))) }
    }

    mutating func emitStart(repairs: [String], port: Int?) {
        guard let raft = memory.node?.raft else { return }
        var started = NodeStarted(
            incarnation: raft.incarnation, vote: raft.votedFor, log: TermRun.runs(of: raft.log),
            base: raft.log.reportedBase, snapshot: raft.snapshot?.last, members: raft.configuration,
            repairs: repairs, port: port)
        if isObserved { started.entries = raft.log.reportedEntries }
        emit(.started(started))
    }

    /// True once the store has all that was committed before the node started.
    package var isStoreRecovered: Bool { memory.glance?.isStoreRecovered ?? false }

    /// The node's complete state; `nil` while it is down.
    package var state: NodeKeyframe? {
        var state = memory.node?.state
        state?.excluded = exclusion
        return state
    }

    /// Emits the node's complete state, from which a new reader of events can start.
    package mutating func emitState() { if isObserved, let state { emit(.state(state)) } }

    /// Ends this run with a crash of this kind. Only the disk survives, unless it is wiped. Waiting requests get an
    /// unknown outcome.
    mutating func end(_ how: CrashKind) {
        clearLinks()
        if !hasFailed { emit(.stopped(NodeStopped(how: how))) }
        // The next disk is a new one. The new incarnation lets the other nodes distinguish it from the old one.
        if how == .wipe || isInMemory { identity.incarnation = identity.incarnation.next }
        diskTerm = term
        if how == .wipe { (wipedTerm, diskTerm) = (diskTerm, .zero) }
        isWiped = how == .wipe
        dropTurn()
        for pending in memory.waiting.all {
            turn.replies.append((Reply(id: pending.id, result: .unknown), pending.from))
        }
        memory = Memory()
        begin(.close(how))
    }

    /// Resets the node for a new cluster.
    package mutating func begin(anew identity: Identity) {
        self.identity = identity
        links.forget()
        isWiped = false
        (isTimerHeld, disk, diskOperation, orders) = (false, .ok, nil, [])
    }
}

// Interventions in the node.

extension Replica {
    mutating func carryOut(_ intervention: Intervention, at now: Instant) {
        switch intervention {
        case .start: if !isRunning { begin(.open(identity)) }
        case .stop(let how): if isRunning || how == .wipe { end(how) }
        case .unwipe: begin(.restore)
        case .salvage: if !isRunning { begin(.salvage(random: random.next())) }
        case .pause:
            guard isRunning, !memory.isPaused else { return }
            memory.isPaused = true
            emit(.paused)
        case .resume: resume()
        case .holdTimer(let isHeld):
            isTimerHeld = isHeld
            emit(isHeld ? .timerHeld : .timerFreed)
        case .disk(let condition):
            disk = condition
            emit(.disk(condition))
        case .link(let peer, let change): changeLink(to: peer, change, at: now)
        case .messages(let action, let peer, let messages): handleMessages(to: peer, action, messages)
        case .campaign: if mayCampaign { handle(.raft(.campaign), at: now) }
        case .snapshot: handle(.takeSnapshot, at: now)
        case .appendNoops(let count): handle(.raft(.propose(Array(repeating: .noop, count: count))), at: now)
        case .changeMembers(let added, let removed):
            handle(.raft(.changeMembers(adding: added, removing: removed)), at: now)
        case .transfer(let target): handle(.raft(.transfer(to: target)), at: now)
        case .startTimer(let delay): handle(.raft(.timer(now + delay)), at: now)
        case .setTimer(let moment): handle(.raft(.timer(moment)), at: now)
        }
    }

    /// Continues after a pause. Input that arrived during the pause is handled before timers that expired in it.
    private mutating func resume() {
        guard memory.isPaused else { return }
        memory.isPaused = false
        emit(.resumed)
        // If the pause began within a turn that waits for the viewer, that turn still waits.
        if !holdsTurns { continueTurn() }
    }
}
