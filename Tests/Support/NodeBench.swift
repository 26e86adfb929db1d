import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// Nodes with disks that write at once, the messages between them, and their events.
package struct NodeBench {
    package private(set) var nodes: [NodeID: Node] = [:]
    package private(set) var wire: [Message] = []
    package private(set) var replies: [RequestID: Reply] = [:]
    package private(set) var events: [Event] = []
    package private(set) var clusterState = ClusterState()
    package private(set) var disks: [NodeID: MemoryStorage] = [:]
    /// The state machines of all snapshots, by the bytes that represent them on the disks.
    private var machines: [Bytes: StateMachine] = [:]
    /// The snapshots that are being written.
    package private(set) var drafts: [NodeID: SnapshotDraft] = [:]
    /// Whether a snapshot is on disk as soon as it is requested.
    package var writesSnapshotsAtOnce = true
    /// Whether followers apply committed entries only after everything else in the step, like live nodes while
    /// observation is off.
    package var appliesLater = false
    private var nextRequest: RequestID = 1
    package var now = Instant.zero
    package let configuration: Configuration
    package let settings: Settings

    /// Starts `count` nodes, and elects `leader` if it is given.
    package init(_ count: Int, leader: NodeID? = nil, settings: Settings = Settings()) {
        configuration = Configuration(count: count)
        self.settings = settings
        record(.began(ClusterBegan(nodes: count, seed: 1, settings: settings)))
        for node in configuration.voters { start(node) }
        if let leader { elect(leader) }
    }

    package subscript(node: NodeID) -> Node {
        guard let server = nodes[node] else { preconditionFailure("\(node) is down") }
        return server
    }

    package var leader: NodeID? { nodes.values.first { $0.raft.role.name == .leader }?.raft.id }

    package mutating func start(_ node: NodeID) {
        let disk = disks[node] ?? MemoryStorage()
        disks[node] = disk
        let raft = Raft(
            id: node, configuration: configuration, settings: settings, hardState: disk.hardState, log: disk.log,
            snapshot: disk.snapshot?.metadata, seed: UInt64(node.rawValue), now: now)
        let server = Node(raft: raft, machine: disk.snapshot.map { machine(of: $0.bytes) } ?? StateMachine())
        nodes[node] = server
        let started = NodeStarted(
            incarnation: .first, vote: disk.hardState.vote, log: TermRun.runs(of: raft.log),
            base: raft.log.reportedBase,
            snapshot: raft.snapshot?.last)
        record(.node(node, disk.hardState.term, .started(started)))
    }

    package mutating func crash(_ node: NodeID) {
        guard let server = nodes.removeValue(forKey: node) else { return }
        wire.removeAll { $0.to == node }
        drafts[node] = nil
        record(.node(node, server.raft.currentTerm, .stopped(NodeStopped(how: .kill))))
    }

    package mutating func step(_ input: Input, on node: NodeID) { step(.raft(input), on: node) }

    package mutating func step(_ input: NodeInput, on node: NodeID) {
        guard var server = nodes[node] else { return }
        var effects = Effects()
        server.appliesLater = appliesLater
        server.handle(input, at: now, into: &effects)
        nodes[node] = server
        wire += effects.messages
        carryOut(effects, on: node)
        server = nodes[node] ?? server
        guard server.hasUnapplied else { return }
        effects.clear()
        server.apply(at: now, into: &effects)
        nodes[node] = server
        precondition(effects.messages.isEmpty && effects.write == nil, "what applies says nothing to others")
        carryOut(effects, on: node)
    }

    private mutating func carryOut(_ effects: Effects, on node: NodeID) {
        for event in effects.events { record(.node(node, self[node].raft.currentTerm, event)) }
        for reply in effects.replies {
            precondition(replies[reply.id] == nil, "a request is answered once")
            replies[reply.id] = reply.complete
        }
        if let draft = effects.draft { drafts[node] = draft }
        if let write = effects.write {
            disks[node]?.apply(write)
            step(.durable(write.number), on: node)
        }
        if writesSnapshotsAtOnce { finishSnapshot(on: node) }
        for task in effects.snapshotTasks {
            switch disks[node]?.perform(task) {
            case .arrived(let image)?:
                let machine = machine(of: disks[node]?.receivedBytes ?? [])
                step(.snapshotArrived(.init(image: image, machine: machine, digest: machine.digest)), on: node)
            case let result?: step(.snapshot(result), on: node)
            case nil: break
            }
        }
    }

    private func machine(of bytes: Bytes) -> StateMachine {
        guard let machine = machines[bytes] else { preconditionFailure("nobody has written this snapshot") }
        return machine
    }

    /// Finishes the snapshot that `node` is writing.
    package mutating func finishSnapshot(on node: NodeID) {
        guard let draft = drafts.removeValue(forKey: node) else { return }
        let digest = draft.machine.digest
        let bytes = withUnsafeBytes(of: digest) { Bytes($0) }
        machines[bytes] = draft.machine
        let isOlder = draft.metadata.last.index <= disks[node]?.snapshot?.metadata.last.index ?? .zero
        if !isOlder { disks[node]?.snapshot = MemoryStorage.Snapshot(metadata: draft.metadata, bytes: bytes) }
        let taken = SnapshotOutcome.taken(size: bytes.count, digest: digest)
        step(.snapshotWritten(isOlder ? .overtaken : taken), on: node)
    }

    package mutating func deliver(where matches: (Message) -> Bool = { _ in true }) {
        while !wire.isEmpty {
            let message = wire.removeFirst()
            if matches(message) { step(.message(message), on: message.to) }
        }
    }

    package mutating func dropWire() { wire = [] }

    package mutating func elect(_ node: NodeID) {
        step(.campaign, on: node)
        deliver()
    }

    package mutating func reachDeadline(of node: NodeID) {
        guard let deadline = nodes[node]?.deadline else { return }
        now = max(now, deadline)
        step(.deadline, on: node)
    }

    /// Reaches the deadline of `node`, and then delivers the messages that `matches` allows.
    package mutating func passDeadline(of node: NodeID, where matches: (Message) -> Bool = { _ in true }) {
        reachDeadline(of: node)
        deliver(where: matches)
    }

    /// Sends a request to `node`. Returns the request's number.
    package mutating func ask(_ kind: ClientRequest.Kind, on node: NodeID) -> RequestID {
        let id = drawID()
        step(.requests([ClientRequest(id: id, kind: kind)]), on: node)
        return id
    }

    package mutating func drawID() -> RequestID {
        defer { nextRequest += 1 }
        return nextRequest
    }

    /// Sends a write to the leader, delivers all messages, and returns the result.
    package mutating func perform(_ operation: Operation, as client: String = "c1", sequence: UInt64) -> ClientResult? {
        let command = SessionCommand(
            client: client, sequence: sequence, firstIncomplete: sequence, operation: operation)
        let id = ask(.write(command), on: leader ?? NodeID(1))
        deliver()
        return replies[id]?.result
    }

    private mutating func record(_ kind: Event.Kind) {
        let event = Event(at: now, sequence: UInt64(events.count), kind: kind)
        events.append(event)
        clusterState.apply(event)
    }
}

extension String {
    /// The string as a key or a value.
    package var bytes: Bytes { Bytes(utf8) }
}
