import RaftCore
import Testing

/// Nodes with simulated disks, the messages between them, and a clock that is moved by hand.
struct TestCluster {
    /// The synced content of a node's disk.
    typealias Disk = MemoryStorage

    private(set) var servers: [NodeID: Raft] = [:]
    private(set) var wire: [Message] = []
    var disks: [NodeID: Disk] = [:]
    /// Writes that aren't on disk yet.
    private(set) var unsynced: [NodeID: [Write]] = [:]
    /// Whether a write is on disk at once, within the step that issues it.
    var syncsAtOnce = true
    var now = Instant.zero
    private(set) var reads: [ReadAnswer] = []
    private(set) var proposal: Proposal?
    /// The commands that each node has applied since its start.
    private(set) var applied: [NodeID: [CommittedCommand]] = [:]
    /// The nodes that have asked to open their snapshots.
    var wantsSnapshot: [NodeID] = []
    /// The nodes whose snapshots are open.
    private(set) var openSnapshots: Set<NodeID> = []
    /// Whether parts of snapshots are stored at once.
    var storesParts = true
    /// Whether parts of snapshots are read at once.
    var readsParts = true
    private var waiting: [(NodeID, SnapshotTask)] = []
    private(set) var observations: [NodeID: [Observation]] = [:]
    let configuration: Configuration
    var settings: Settings

    /// Starts `count` nodes, and elects `leader` if it is given.
    init(_ count: Int, leader: NodeID? = nil, settings: Settings = Settings(), disks: [NodeID: Disk] = [:]) {
        configuration = Configuration(count: count)
        self.settings = settings
        self.disks = disks
        for node in configuration.voters { start(node) }
        if let leader { elect(leader) }
    }

    /// Starts `node` from the synced content of its disk. A node that isn't a member yet knows the initial members.
    mutating func start(_ node: NodeID, incarnation: Incarnation = .first, seed: UInt64? = nil) {
        let disk = disks[node] ?? Disk()
        disks[node] = disk
        unsynced[node] = []
        applied[node] = []
        servers[node] = Raft(
            id: node, incarnation: incarnation, configuration: configuration, settings: settings,
            hardState: disk.hardState, log: disk.log, snapshot: disk.snapshot?.metadata,
            seed: seed ?? UInt64(node.rawValue),
            now: now)
    }

    /// Crashes `node`. Its unsynced writes and the messages to it are lost.
    mutating func crash(_ node: NodeID) {
        servers[node] = nil
        unsynced[node] = []
        wire.removeAll { $0.to == node }
    }

    /// Crashes `node` and starts it from the synced content of its disk.
    mutating func restart(_ node: NodeID) {
        crash(node)
        start(node)
    }

    /// Crashes `node` and removes its disk.
    mutating func wipe(_ node: NodeID) {
        crash(node)
        disks[node] = nil
    }

    /// Crashes `node` and starts it as its next incarnation, with an empty disk.
    mutating func replaceDisk(of node: NodeID) {
        wipe(node)
        start(node, incarnation: Incarnation.first.next)
    }

    /// A node that must be up.
    subscript(node: NodeID) -> Raft {
        guard let server = servers[node] else { preconditionFailure("\(node) is down") }
        return server
    }

    /// Runs one step on `node` and checks the invariants.
    mutating func step(_ input: Input, on node: NodeID) {
        guard var server = servers[node] else { return }
        var output = Output(isObserved: true, listsCommands: true)
        server.handle(input, at: now, into: &output)
        servers[node] = server
        if server.violation == nil, settings.rules == .all {
            #expect(server.checkInvariants() == nil)
        }
        wire += output.messages
        reads += output.reads
        proposal = output.proposal ?? proposal
        applied[node, default: []] += output.commands
        observations[node, default: []] += output.observations
        for task in output.snapshotTasks { perform(task, on: node) }
        if let write = output.write {
            unsynced[node, default: []].append(write)
            if syncsAtOnce { sync(node) }
        }
    }

    /// Performs a snapshot task of `node`, or puts it off while ``storesParts`` or ``readsParts`` is off.
    private mutating func perform(_ task: SnapshotTask, on node: NodeID) {
        switch task {
        case .open:
            openSnapshots.insert(node)
            return wantsSnapshot.append(node)
        case .close: openSnapshots.remove(node)
        case .store where !storesParts, .discard where !storesParts, .read where !readsParts:
            return waiting.append((node, task))
        case .read, .store, .discard: break
        }
        if let result = disks[node]?.perform(task) { step(.snapshot(result), on: node) }
    }

    /// Performs the tasks that were put off while ``storesParts`` or ``readsParts`` was off.
    mutating func performWaitingTasks() {
        let tasks = waiting
        waiting = []
        for (node, task) in tasks { perform(task, on: node) }
    }

    /// The number of snapshot tasks that were put off.
    var waitingTasks: Int { waiting.count }

    /// Syncs the next `count` writes of `node`; all of them by default.
    mutating func sync(_ node: NodeID, count: Int = .max) {
        let done = Array((unsynced[node] ?? []).prefix(count))
        unsynced[node]?.removeFirst(done.count)
        guard let last = done.last else { return }
        for write in done { disks[node]?.apply(write) }
        step(.durable(last.number), on: node)
    }

    /// Delivers the messages that `matches` allows, and all that follow from them. The others are dropped.
    mutating func deliver(where matches: (Message) -> Bool = { _ in true }) {
        while !wire.isEmpty {
            let message = wire.removeFirst()
            if matches(message) { step(.message(message), on: message.to) }
        }
    }

    /// Delivers the messages that `matches` allows, but none that follow from them. The others stay on the wire.
    mutating func deliverOnce(where matches: (Message) -> Bool = { _ in true }) {
        let due = wire.filter(matches)
        wire.removeAll(where: matches)
        for message in due { step(.message(message), on: message.to) }
    }

    /// Removes and returns the messages on the wire.
    mutating func takeWire() -> [Message] {
        defer { wire = [] }
        return wire
    }

    mutating func dropWire() { wire = [] }

    /// Puts messages back onto the wire.
    mutating func restoreWire(_ messages: [Message]) { wire = messages + wire }

    /// Delivers a forged message.
    mutating func inject(
        _ body: Message.Body, from: NodeID, to: NodeID, term: Term, incarnation: Incarnation = .first
    ) {
        step(.message(Message(from: from, incarnation: incarnation, to: to, term: term, body: body)), on: to)
    }

    /// Starts an election on `node` and delivers all messages.
    mutating func elect(_ node: NodeID) {
        step(.campaign, on: node)
        deliver()
    }

    /// Advances the clock to the deadline of `node` and runs its timers.
    mutating func reachDeadline(of node: NodeID) {
        guard let deadline = servers[node]?.deadline else { return }
        now = max(now, deadline)
        step(.deadline, on: node)
    }

    /// Reaches the deadline of `node`, and then delivers the messages that `matches` allows.
    mutating func passDeadline(of node: NodeID, where matches: (Message) -> Bool = { _ in true }) {
        reachDeadline(of: node)
        deliver(where: matches)
    }

    mutating func advance(_ length: Interval) { now = now + length }

    /// Changes the settings of `nodes`; of all nodes by default.
    mutating func adopt(on nodes: [NodeID]? = nil, _ change: (inout Settings) -> Void) {
        change(&settings)
        for node in nodes ?? Array(servers.keys) { servers[node]?.adopt(settings) }
    }

    mutating func clearReads() { reads = [] }

    mutating func clearObservations() { observations = [:] }

    /// Takes a snapshot of the committed entries on `node`. The state machine is the array of the commands' bytes.
    mutating func takeSnapshot(on node: NodeID, keeping count: Int = 0) {
        let raft = self[node]
        guard let term = raft.log.term(at: raft.commitIndex) else { return }
        let metadata = SnapshotMetadata(
            last: LogPosition(term: term, index: raft.commitIndex),
            configuration: raft.configuration(at: raft.commitIndex))
        var bytes = disks[node]?.snapshot?.bytes ?? []
        for index in LogIndex(UInt64(bytes.count) + 1)..<raft.commitIndex.next {
            if case .command(let command) = raft.log[index].payload { bytes += command } else { bytes.append(0) }
        }
        disks[node]?.snapshot = MemoryStorage.Snapshot(metadata: metadata, bytes: bytes)
        step(.snapshotTaken(metadata, keeping: count), on: node)
    }

    /// Opens the snapshot of `node`, which has asked for it.
    mutating func loadSnapshot(on node: NodeID) {
        wantsSnapshot.removeAll { $0 == node }
        if let result = disks[node]?.perform(.open) { step(.snapshot(result), on: node) }
    }

    /// Proposes a command on `node`.
    mutating func propose(_ bytes: [UInt8] = [1], on node: NodeID) {
        step(.propose([.command(bytes)]), on: node)
    }

    /// Proposes a command on `node`, and delivers all messages.
    mutating func replicate(_ bytes: [UInt8] = [1], on node: NodeID) {
        propose(bytes, on: node)
        deliver()
    }
}

// MARK: - Members

extension TestCluster {
    /// A cluster of `count` nodes. n1 leads, and its first entry is committed on all of them.
    static func led(_ count: Int, settings: Settings = Settings(), disks: [NodeID: Disk] = [:]) -> TestCluster {
        var bench = TestCluster(count, leader: n1, settings: settings, disks: disks)
        bench.settle()
        return bench
    }

    /// Requests a membership change on `node`.
    mutating func change(adding added: NodeSet = [], removing removed: NodeSet = [], on node: NodeID = n1) {
        step(.changeMembers(adding: added, removing: removed), on: node)
    }

    /// Requests a membership change on `node`, which leads, and lets the cluster settle.
    mutating func settleChange(adding added: NodeSet = [], removing removed: NodeSet = [], on node: NodeID = n1) {
        change(adding: added, removing: removed, on: node)
        settle(node)
    }

    /// Starts a new node, and requests on n1 that it becomes a member.
    mutating func join(_ node: NodeID) {
        start(node)
        change(adding: [node])
    }

    /// Delivers all messages and a few heartbeats of `leader`.
    mutating func settle(_ leader: NodeID = n1) {
        for _ in 1...4 {
            deliver()
            if self[leader].role.name == .leader { reachDeadline(of: leader) }
        }
        deliver()
    }

    /// The reasons with which n1 has rejected changes.
    var refusals: [ChangeRejected.Reason] { refusals(of: n1) }

    /// The reasons with which `node` has rejected changes.
    func refusals(of node: NodeID) -> [ChangeRejected.Reason] {
        (observations[node] ?? []).compactMap {
            if case .changeRejected(let rejected) = $0 { rejected.reason } else { nil }
        }
    }
}

let n1 = NodeID(1)
let n2 = NodeID(2)
let n3 = NodeID(3)
let n4 = NodeID(4)
let n5 = NodeID(5)

extension Raft {
    /// The terms of the log's entries.
    var terms: [UInt64] {
        log.firstIndex > log.lastIndex
            ? [] : (log.firstIndex.rawValue...lastIndex).map { log[LogIndex($0)].term.rawValue }
    }

    var lastIndex: UInt64 { log.lastIndex.rawValue }

    /// The configurations in the log, as text.
    var changes: [String] {
        log.entries(from: log.firstIndex).compactMap {
            if case .configuration(let configuration) = $0.payload { configuration.description } else { nil }
        }
    }

    var ballot: Ballot? {
        switch role {
        case .candidate(let ballot), .preCandidate(let ballot): ballot
        case .follower, .leader: nil
        }
    }

    func progress(of peer: NodeID) -> Progress? {
        guard case .leader(let leadership) = role else { return nil }
        return leadership.peers.first { $0.peer == peer }
    }
}

extension Entry {
    /// Whether the entry ends a membership change: there are no learners, and one set of voters decides.
    var endsChange: Bool {
        if case .configuration(let configuration) = payload { configuration.isSettled } else { false }
    }
}

extension TestCluster.Disk {
    /// A disk that holds entries of these terms.
    init(term: UInt64, vote: NodeID? = nil, terms: [UInt64]) {
        let entries = terms.map { Entry(term: Term($0), payload: .command([UInt8(truncatingIfNeeded: $0)])) }
        self.init(hardState: HardState(term: Term(term), vote: vote), log: Log(entries))
    }
}

extension MemoryStorage {
    var entries: [Entry] { log.entries(from: log.firstIndex) }
}

extension Settings {
    /// The default settings with some changes.
    init(_ change: (inout Settings) -> Void) {
        self.init()
        change(&self)
    }
}

extension Message.Body {
    static func requestVote(last: LogPosition = .zero, ignoresLeader: Bool = false) -> Message.Body {
        .voteRequest(VoteRequest(poll: .vote, last: last, ignoresLeader: ignoresLeader))
    }

    /// An append message with the first entries of a log; by default a heartbeat.
    static func appendEntries(_ entries: [Entry] = []) -> Message.Body {
        .append(AppendEntries(previous: .zero, entries: entries, commit: .zero, round: .zero))
    }
}

extension Message {
    var isVoteRequest: Bool { if case .voteRequest = body { true } else { false } }
    var voteResponse: VoteResponse? { if case .voteResponse(let response) = body { response } else { nil } }
    var append: AppendEntries? { if case .append(let append) = body { append } else { nil } }
    var chunk: SnapshotChunk? { if case .snapshot(let chunk) = body { chunk } else { nil } }
    var snapshotResponse: SnapshotResponse? {
        if case .snapshotResponse(let response) = body { response } else { nil }
    }
    var response: AppendResponse? { if case .appendResponse(let response) = body { response } else { nil } }
}
