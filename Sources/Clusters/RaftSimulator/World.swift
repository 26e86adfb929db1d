import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// A simulated world: nodes with their disks and clocks, the network between them, and clients. The seed and the
/// commands, if there are any, determine everything.
///
/// It is a value, so a copy continues independently. Time jumps from one ``ScheduledStep`` to the next.
package struct World: Sendable {
    package internal(set) var now = Instant.zero
    /// Checks Raft's properties.
    package internal(set) var audit = Audit()
    /// The events since the last ``takeEvents()``; empty unless ``keepsEvents`` is true.
    package internal(set) var events: [Event] = []
    /// The seed of all random numbers.
    package let seed: UInt64
    /// The random faults, the delays and the initial settings.
    package let profile: FaultProfile
    /// The nodes' present settings.
    var settings: Settings
    /// Deliberate defects.
    package let sabotage: Set<Sabotage>
    /// Why a node couldn't read its disk; `nil` if all could. Without ``sabotage`` this is a defect, because the disk
    /// only had faults that real disks have.
    package internal(set) var startFailure: String?
    /// The number of steps of all nodes.
    package internal(set) var steps = 0

    var servers: [SimulatedServer]
    /// Whether each node behaves as in a process of its own.
    private let isStandalone: Bool
    /// False while the nodes may form several clusters, which the audit would take for one.
    var isAudited = true
    /// False if the reader of the events audits them.
    var auditsItself = true
    /// A node with the disk of another cluster. Its events are not part of this cluster's history.
    var stranger: NodeID?
    /// The probability that a message arrives again, so late that its sender or its receiver may have another disk.
    var stragglers = 0.0
    static let stragglerDelays = Interval.zero...Interval.seconds(1)
    /// The number of nodes at the start.
    let firstCount: Int
    var clients: [SimulatedClient] = []
    /// The present load, and when its next write is scheduled.
    var load: LoadSchedule?
    var loadWake: Instant?
    var random: Generator
    /// The source of the durations of snapshot tasks, and of opening and closing disks.
    var fileRandom: Generator
    /// Decides on read modes, writes with an idempotency key, long values, and clients that know only one node.
    var clientRandom: Generator
    var cuts: LinkTable<Bool>
    /// Whether the world is controlled by commands: there are no random calls, faults or restarts.
    let isControlled: Bool
    /// How long clients that are controlled by commands wait before a call's result is unknown.
    var callTimeout = Client.callTimeout
    /// The suffix of those clients' session names.
    var sessionSuffix = ""
    var isFrozen = false
    /// The number of ordered steps that have not started; `nil` if none was ordered, or all have taken effect.
    var stepsLeft: Int?
    /// Whether nodes pause after every turn (all input that arrived together), before its output leaves the node.
    var holdsTurns = false
    /// The number of disks that are being opened or closed.
    var disksInHand = 0
    let keepsEvents: Bool
    /// Whether the random faults are over (``endFaults()``).
    var areFaultsOver = false
    /// The nodes whose disks were wiped. They have lost their votes, so they must stay a minority.
    var wiped: Set<Int> = []
    var queue = Schedule()
    private var nextSequence: UInt64 = 1
    /// The number of the last event.
    var lastSequence: UInt64 { nextSequence - 1 }
    var nextRequest: RequestID = 1
    var nextCall: UInt64 = 1
    /// When the last message on each link arrives.
    var lastDue: LinkTable<Instant>
    private var actions = Replica.Actions()

    /// Creates the world of `seed`. Its nodes and clients start by themselves, unless `isControlled` is true.
    ///
    /// - Parameter previous: A world whose time and event numbers this one continues, with standalone nodes and the same
    ///   cluster name.
    package init(
        seed: UInt64, nodes: Int, profile: FaultProfile, sabotage: Set<Sabotage> = [], keepsEvents: Bool = false,
        isControlled: Bool = false, after previous: World? = nil
    ) {
        isStandalone = previous != nil
        if let previous {
            now = previous.now
            steps = previous.steps
            events = previous.events
            nextSequence = previous.nextSequence
        }
        self.seed = seed
        self.profile = profile
        self.sabotage = sabotage
        self.keepsEvents = keepsEvents
        self.isControlled = isControlled
        settings = profile.settings
        firstCount = nodes
        cuts = LinkTable(nodes: World.nodesMax, false)
        lastDue = LinkTable(nodes: World.nodesMax, .zero)
        random = Generator(seed: seed, stream: 2)
        fileRandom = Generator(seed: seed, stream: 6)
        clientRandom = Generator(seed: seed, stream: 7)
        let members = profile.startsSmaller ? max(1, nodes - 1) : nodes
        let cluster = previous?.servers[0].replica.identity.cluster ?? seed
        servers = []
        servers = World.identities(count: members, outsiders: nodes - members + profile.outsiders, cluster: cluster)
            .map { SimulatedServer(replica: replica($0), disk: newDisk(of: $0.node)) }
        emit(.began(ClusterBegan(nodes: nodes, seed: seed, settings: profile.settings)))
        if !isControlled { startByItself() }
    }

    /// The largest number of nodes. A profile may add some that aren't members at first.
    static let nodesMax = CommandPlanner.nodesMax + FaultProfile.outsidersMax

    static func identities(count: Int, outsiders: Int = 0, cluster: UInt64) -> [Identity] {
        let configuration = Configuration(count: count)
        return (1...count + outsiders).map {
            Identity(cluster: cluster, node: NodeID($0), incarnation: .first, configuration: configuration)
        }
    }

    func replica(_ identity: Identity) -> Replica {
        var replica = Replica(identity: identity, settings: settings, seed: seed)
        replica.appliesLater = profile.appliesLater
        replica.isStandalone = isStandalone
        replica.probesNewVoters = isStandalone && !sabotage.contains(.unprobedVoters)
        return replica
    }

    func newDisk(of node: NodeID) -> SimulatedDisk {
        var disk = SimulatedDisk(path: "\(node)")
        disk.isLying = sabotage.contains(.lyingSync)
        return disk
    }

    private mutating func startByItself() {
        for index in servers.indices {
            if profile.drift > 0 { changeClock(of: index) }
            carryOut(.start, on: index)
        }
        clients = (1...max(1, profile.clients)).map { SimulatedClient(name: "c\($0)", isAutomatic: true) }
        for index in clients.indices {
            if profile.loyalClients > 0, clientRandom.chance(profile.loyalClients) {
                clients[index].server = servers[index % firstCount].id
            }
            schedule(.client(index), after: random.interval(in: profile.thought))
        }
        if !profile.faults.isEmpty { schedule(.fault, after: random.interval(in: profile.faultPause)) }
    }

    // MARK: - Simulation

    /// When the next scheduled step is due; `nil` if there is none.
    package var next: Instant? { queue.next }

    /// Simulates the next scheduled step.
    package mutating func step() {
        guard let (moment, step) = queue.removeNext() else { return }
        now = max(now, moment)
        simulate(step)
    }

    mutating func simulate(_ step: ScheduledStep) {
        switch step {
        case .delivery(let message, let number): deliver(message, number: number)
        case .notice(let notice, let server): handle(.notice(notice), on: server)
        case .read(let server, let run): finishReading(server, run: run)
        case .wake(let server, let run): wake(server, run: run)
        case .synced(let server, let run): synced(server, run: run)
        case .snapshotWritten(let server, let run): snapshotWritten(server, run: run)
        case .snapshotTask(let server, let run): performSnapshotTask(server, run: run)
        case .request(let request, let server, let client): receive(request, at: server, from: client)
        case .requests(let server): handleRequests(server)
        case .forwarded(let request, let server, let requester, let clusterID):
            handle(.forwarded(request, from: requester, clusterID), on: server)
        case .leaderReply(let reply, let server, let run):
            if servers[server].replica.runCount == run { handle(.leaderReply(reply), on: server) }
        case .reply(let reply, let client): receive(reply, at: client)
        case .client(let index): wakeClient(index)
        case .load: continueLoad()
        case .elected(let server): changeOneMember(through: server)
        case .fault: causeRandomFault()
        case .repair(let server, let run): repair(server, run: run)
        case .handled(let server, let diskOperation): finish(diskOperation, of: server)
        case .restart(let server): carryOut(.start, on: server)
        }
    }

    mutating func schedule(_ step: ScheduledStep, after delay: Interval) { schedule(step, at: now + delay) }

    mutating func schedule(_ step: ScheduledStep, at moment: Instant) { queue.insert(step, at: moment) }

    // MARK: - Events

    mutating func emit(_ kind: Event.Kind) {
        guard isAudited else { return }
        if auditsItself { audit.check(kind, sequence: nextSequence) }
        if keepsEvents { events.append(Event(at: now, sequence: nextSequence, kind: kind)) }
        nextSequence += 1
    }

    /// Drops the events so far, and continues those of another cluster.
    mutating func continueEvents(after sequence: UInt64) {
        events = []
        nextSequence = sequence + 1
        auditsItself = false
    }

    /// Emits an event that the audit doesn't need, if events are kept.
    mutating func emitIfKept(_ kind: @autoclosure () -> Event.Kind) {
        if keepsEvents { emit(kind()) }
    }

    // MARK: - Nodes

    /// Passes an input to a node, and ends the node's turn.
    mutating func handle(_ input: Replica.Input, on index: Int) {
        step(input, on: index)
        endTurn(of: index)
    }

    /// Adds an input to a node's present turn.
    mutating func step(_ input: Replica.Input, on index: Int) {
        let time = time(on: index)
        servers[index].replica.step(input, at: time)
        steps += 1
        if steps.isMultiple(of: World.stepsPerCheck) { servers[index].replica.step(.check, at: time) }
    }

    /// Returns the time on a node's clock.
    func time(on index: Int) -> Instant { servers[index].clock.time(at: now) }

    /// The number of steps between two checks of a node's invariants. It is large enough that these take hardly any
    /// time.
    private static let stepsPerCheck = 64

    /// Ends a node's turn and carries out the resulting actions.
    mutating func endTurn(of index: Int) {
        let time = time(on: index)
        var next: SimulatedServer.Outlook
        repeat {
            servers[index].replica.endTurn(at: time, into: &actions)
            carryOut(actions, of: index)
            next = servers[index].outlook()
        } while next.needsAnotherTurn
        scheduleWake(index, by: next.deadline)
    }

    private mutating func carryOut(_ actions: Replica.Actions, of index: Int) {
        for event in actions.events where servers[index].id != stranger {
            emit(event)
            guard profile.changesOnElection, case .node(_, _, .raft(.roleChanged(let change))) = event else { continue }
            if change.role == .leader { schedule(.elected(server: index), after: .zero) }
        }
        for (message, number) in actions.messages {
            send(sabotage.isEmpty ? message : sabotaged(message), number: number)
        }
        for (notice, peer) in actions.notices { send(notice, from: servers[index].id, to: peer) }
        if actions.hasWrites {
            write(actions.writes, clusterID: actions.clusterID, identity: actions.identity, of: index)
        }
        if let draft = actions.draft { write(draft, of: index) }
        if let task = actions.task { begin(task, of: index) }
        if let diskOperation = actions.diskOperation { handle(diskOperation, of: index) }
        for forwarded in actions.forwarded { send(forwarded, from: index) }
        for (reply, requester) in actions.replies { send(reply, to: requester, from: index) }
    }

    private mutating func scheduleWake(_ index: Int, by deadline: Instant?) {
        guard let deadline else { return }
        let moment = max(now, deadline)
        // An earlier wake-up is enough, because it schedules the next one.
        if let wake = servers[index].wake, wake <= moment { return }
        servers[index].wake = moment
        schedule(.wake(server: index, run: servers[index].replica.runCount), at: moment)
    }

    /// Reschedules a node's wake-up.
    mutating func rescheduleWake(_ index: Int) {
        servers[index].wake = nil
        scheduleWake(index, by: servers[index].outlook().deadline)
    }

    private mutating func wake(_ index: Int, run: UInt64) {
        guard servers[index].replica.runCount == run, let wake = servers[index].wake, wake <= now else { return }
        servers[index].wake = nil
        let deadline = servers[index].outlook().deadline
        if let deadline, deadline <= now { handle(.time, on: index) } else { scheduleWake(index, by: deadline) }
    }

    // MARK: - Network

    /// Sends a message, unless the network loses it.
    mutating func send(_ message: Message, number: UInt64) {
        let pair = ClusterState.LinkID(from: message.from, to: message.to)
        if cuts[pair] { return emitLost(number, message, .cut) }
        if !areFaultsOver, random.chance(profile.loss) { return emitLost(number, message, .chance) }
        var due = now + random.interval(in: profile.latency)
        if !profile.reorders {
            due = max(due, lastDue[pair])
            lastDue[pair] = due
        }
        schedule(.delivery(message, number: number), at: due)
        if !areFaultsOver, random.chance(profile.duplication) {
            schedule(.delivery(message, number: number), after: random.interval(in: profile.latency))
        }
        if stragglers > 0, random.chance(stragglers) {
            schedule(.delivery(message, number: number), after: random.interval(in: World.stragglerDelays))
        }
    }

    /// Sends a notice. Notices keep their order, except for stragglers.
    mutating func send(_ notice: PeerNotice, from: NodeID, to: NodeID) {
        guard sabotage.isEmpty || passesSabotage(notice, to: to), !cuts[ClusterState.LinkID(from: from, to: to)] else {
            return
        }
        let arrival = ScheduledStep.notice(notice, server: index(of: to))
        schedule(arrival, after: profile.latency.upperBound)
        if stragglers > 0, random.chance(stragglers) {
            schedule(arrival, after: random.interval(in: World.stragglerDelays))
        }
    }

    private mutating func deliver(_ message: Message, number: UInt64) {
        let index = index(of: message.to)
        if cuts[ClusterState.LinkID(from: message.from, to: message.to)] { return emitLost(number, message, .cut) }
        guard servers[index].replica.isRunning else { return emitLost(number, message, .unreachable) }
        var message = message
        if !sabotage.isEmpty, !sabotageArrival(of: &message) { return emitLost(number, message, .chance) }
        step(.message(message, number: number), on: index)
        guard profile.reading > .zero else { return endTurn(of: index) }
        guard !servers[index].isReading else { return }
        servers[index].isReading = true
        schedule(.read(server: index, run: servers[index].replica.runCount), after: profile.reading)
    }

    /// Ends a node's turn after it has read all messages that arrived together.
    private mutating func finishReading(_ index: Int, run: UInt64) {
        guard servers[index].replica.isAlive(in: run) else { return }
        servers[index].isReading = false
        endTurn(of: index)
    }

    mutating func emitLost(_ number: UInt64, _ message: Message, _ reason: MessageLost.Reason) {
        emitIfKept(.lost(MessageLost(number: number, from: message.from, to: message.to, reason: reason)))
    }

    // MARK: - Disks

    mutating func write(_ writes: [Write], clusterID: ClusterID?, identity: Identity?, of index: Int) {
        do throws(StorageError) {
            let writes = writes.map(sabotaged)
            if var identity, var disk = servers[index].files?.log.disk {
                if sabotage.contains(.forgottenHalt) { identity.loss = nil }
                try identity.write(to: &disk)
                servers[index].files?.log.disk = disk
            }
            try servers[index].files?.log.append(writes, clusterID: clusterID)
            let time = random.interval(in: profile.sync) + servers[index].extraSyncTime
            schedule(.synced(server: index, run: servers[index].replica.runCount), after: time)
        } catch {
            failDisk(of: index, error)
        }
    }

    private mutating func synced(_ index: Int, run: UInt64) {
        guard servers[index].replica.isAlive(in: run) else { return }
        do throws(StorageError) {
            try servers[index].files?.log.sync()
            step(.written, on: index)
        } catch {
            failDisk(of: index, error)
        }
        endTurn(of: index)
    }
}
