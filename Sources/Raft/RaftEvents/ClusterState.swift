import KeyValue
import RaftCore

/// The state of a cluster at a moment, computed from its events up to then. The screen shows it, and the conditions of
/// scripts test it. To look back in time, apply fewer events. Large parts are persistent collections, so that copies
/// share memory.
package struct ClusterState: Sendable {
    package private(set) var now = Instant.zero
    package private(set) var sequence: UInt64 = 0
    /// The first event of the cluster; `nil` before it.
    package private(set) var began: ClusterBegan?
    /// The screen asks ``shows(_:)`` instead, so that it works for a new kind.
    package private(set) var kind: ClusterKind = .own
    /// The nodes in ascending order of their numbers.
    package private(set) var nodes: [NodeState] = []
    /// The links whose state was reported. All others have no faults.
    package private(set) var links: [LinkID: LinkState] = [:]
    /// The messages in flight, by number.
    package private(set) var inFlight = Flights()
    /// Seconds of cluster time in a second of real time.
    package private(set) var rate = 1.0
    /// The nodes' settings; `nil` before the cluster starts.
    package private(set) var settings: SettingsChanged?
    /// The steady load of client writes; `nil` while no load runs.
    package private(set) var load: Load?
    /// The part of the faults that isn't the user's. A trace doesn't record it.
    package private(set) var chaosFault: ChaosFault = ChaosFault()
    /// True once the traffic has sent a write.
    package private(set) var hasTrafficWrites: Bool = false
    /// True once any other client has.
    package private(set) var hasUserWrites: Bool = false
    /// True if a disk wasn't empty at the start.
    package private(set) var hadDisks: Bool = false
    private var startCount = 0
    /// The values that this program's clients have written or read last, instead of the stores of a user's program;
    /// `nil` for other clusters.
    package private(set) var clientStore: StoreState?
    /// The calls without a result, oldest first.
    package private(set) var openCalls: [ClientCall] = []
    /// The latest result of a client that isn't part of a load.
    package private(set) var lastReturn: ClientReturn?
    /// The request that ``lastReturn`` answers; `nil` if its call wasn't seen.
    package private(set) var lastAnswered: Request?
    /// The number of writes whose success was returned to a client.
    package private(set) var acknowledgedWrites = 0
    package private(set) var droppedEvents = 0
    /// The keys that clients outside this program changed; at most ``foreignKeysMax`` of them.
    package private(set) var foreignKeys: Set<Bytes> = []

    /// The last term of a cluster that has had the option `noop` off since its start. The empty entries up to it aren't a
    /// new leader's no-ops: a user has typed them.
    package private(set) var lastBareTerm: Term = .zero
    private var hasHadNoops = false

    /// One direction of a link.
    package struct LinkID: Codable, Hashable, Sendable {
        package var from: NodeID
        package var to: NodeID

        package init(from: NodeID, to: NodeID) {
            self.from = from
            self.to = to
        }
    }

    package struct InFlight: Hashable, Sendable {
        package var sent: MessageSent
        package var at: Instant
    }

    /// The number of messages in flight at which all of them are removed to limit memory.
    private static let inFlightMax = 4_096
    private static let foreignKeysMax = 1_000

    package init() {}

    /// Returns true if the cluster's events show all of these facts.
    package func shows(_ facts: Visibility) -> Bool { kind.visibility.contains(facts) }

    /// True if the nodes are known to keep all rules of Raft.
    package var keepsAllRules: Bool { shows(.settings) && settings?.rulesOff.isEmpty != false }

    package subscript(node: NodeID) -> NodeState? { nodes.first { $0.id == node } }

    /// The running node that leads in the latest term with a leader; `nil` if at least half of the running nodes are in
    /// a later term. Fewer don't count, because an isolated node can start later terms alone.
    package var leader: NodeState? {
        // Indices, because copies of the nodes are expensive, and a frame asks this many times.
        let running = nodes.indices.filter { nodes[$0].isRunning }
        let leading = running.filter { nodes[$0].role == .leader }
        guard let latest = leading.max(by: { nodes[$0].term < nodes[$1].term }) else { return nil }
        return running.count { nodes[$0].term > nodes[latest].term } * 2 < running.count ? nodes[latest] : nil
    }

    /// Returns the present state of the link from one node to another.
    package func link(from: NodeID, to: NodeID) -> LinkState {
        links[LinkID(from: from, to: to)] ?? LinkState(from: from, to: to)
    }

    /// Returns the node that a command means; `nil` for the leader while there is none.
    package func node(_ reference: NodeReference) -> NodeID? {
        if case .node(let node) = reference { node } else { leader?.id }
    }

    /// Whether a node or a link has a fault, or a timer is held. Stopped nodes don't count, because they may be down for
    /// other reasons.
    package var hasFaults: Bool {
        let faults = Faults(nodes: nodes.map { $0.faults }, links: Array(links.values))
        return faults != faults.restored()
    }

    /// Updates the state with the next event.
    package mutating func apply(_ event: Event) {
        now = max(now, event.at)
        sequence = event.sequence
        chaosFault.apply(event.kind)
        switch event.kind {
        case .began(let began): begin(began)
        case .node(let node, let term, let event):
            if !hasHadNoops, term > lastBareTerm {
                hasHadNoops = !shows(.algorithm) || settings?.options.contains("noop") != false
                if !hasHadNoops { lastBareTerm = term }
            }
            if case .started(let started) = event { note(started) }
            if event.isOutOfSight { forgetFlights(of: node) }
            let moment = !shows(.timers) && event.restartsElectionTimer ? now : nil
            let visibility = kind.visibility
            change(node) {
                $0.apply(event, term: term, visibility)
                if !visibility.contains(.stores) { $0.store = .unknown }
                if let moment { $0.silentSince = moment }
            }
        case .sent(let sent): add(sent, at: event.at)
        case .delivered(let delivered):
            if !shows(.timers) { noteLeader(delivered) }
            inFlight[delivered.number] = nil
        case .lost(let lost): inFlight[lost.number] = nil
        case .link(let state): links[LinkID(from: state.from, to: state.to)] = state
        case .clock(let rate): self.rate = rate
        case .settings(let changed): settings = changed
        case .load(let load): self.load = load
        case .called(let call): open(call)
        case .returned(let answer): close(answer)
        case .foreignWrite(let write):
            hasUserWrites = true
            if foreignKeys.count < ClusterState.foreignKeysMax { foreignKeys.insert(write.key) }
        case .attempted, .stepped, .command, .violation, .printed: break
        case .dropped(let count, _):
            // The arrival of the messages in flight may be among the dropped events.
            droppedEvents += count
            inFlight = Flights()
        }
    }

    /// Records that a leader's message restarted the receiver's election timer, because another program's nodes don't
    /// report that.
    private mutating func noteLeader(_ delivered: MessageDelivered) {
        guard let message = inFlight[delivered.number]?.sent.message, message.isFromLeader else { return }
        let moment = now
        change(delivered.to) { if message.term >= $0.term { $0.silentSince = moment } }
    }

    /// Removes a node's messages in flight, because their arrival can't be observed any more.
    private mutating func forgetFlights(of node: NodeID) {
        for flight in inFlight.all where flight.sent.message.from == node || flight.sent.message.to == node {
            inFlight[flight.sent.number] = nil
        }
    }

    private mutating func begin(_ began: ClusterBegan) {
        let moment = (now, sequence)
        self = ClusterState()
        (now, sequence) = moment
        self.began = began
        kind = ClusterKind(began)
        if kind == .program { clientStore = StoreState() }
        settings = began.settings
        lastBareTerm = began.lastBareTerm ?? .zero
        nodes = began.members.sorted().map { NodeState(id: $0, isStarting: shows(.start)) }
    }

    private mutating func change(_ node: NodeID, _ body: (inout NodeState) -> Void) {
        if let index = nodes.firstIndex(where: { $0.id == node }) {
            body(&nodes[index])
        } else {
            var new = NodeState(id: node)
            body(&new)
            nodes.insert(new, at: nodes.firstIndex { $0.id > node } ?? nodes.endIndex)
        }
    }

    private mutating func add(_ sent: MessageSent, at moment: Instant) {
        if inFlight.count >= ClusterState.inFlightMax { inFlight = Flights() }
        inFlight[sent.number] = InFlight(sent: sent, at: moment)
    }

    /// Notes what a client knows of a key.
    private mutating func noteValue(of request: Request, _ result: ClientResult) {
        switch (request, result) {
        case (.get(let key, _), .value(let value)): clientStore?[key] = value
        case (.get(let key, _), .notFound): clientStore?[key] = nil
        case (.write(.set(let key, let value)), .ok), (.write(.compareAndSet(let key, _, let value)), .ok):
            clientStore?[key] = value
        default: break
        }
    }

    private mutating func note(_ started: NodeStarted) {
        startCount += 1
        let isFirst = startCount <= began?.nodes ?? 0
        if isFirst, !started.log.isEmpty || started.snapshot != nil || started.vote != nil { hadDisks = true }
    }

    private mutating func open(_ call: ClientCall) {
        openCalls.append(call)
        guard !call.request.isRead else { return }
        if call.owner == .user { hasUserWrites = true } else { hasTrafficWrites = true }
    }

    private mutating func close(_ answer: ClientReturn) {
        let index = openCalls.firstIndex { $0.client == answer.client && $0.call == answer.call }
        if answer.owner == .user {
            lastReturn = answer
            lastAnswered = index.map { openCalls[$0].request }
        }
        guard let index else { return }
        let call = openCalls.remove(at: index)
        if answer.result.isOK, !call.request.isRead { acknowledgedWrites += 1 }
        if clientStore != nil { noteValue(of: call.request, answer.result) }
    }
}

extension NodeEvent {
    /// Whether the event restarts the node's election timer.
    fileprivate var restartsElectionTimer: Bool {
        switch self {
        case .started, .raft(.termChanged), .raft(.roleChanged): true
        case .raft(.voteCast(let cast)): cast.isGranted && !cast.isPreVote
        default: false
        }
    }
}

extension ClusterState {
    /// The highest number of a node or a member. Node processes may have gaps in their numbers.
    package var highestNodeNumber: Int {
        let members = leader?.members?.members.map { $0.id } ?? []
        return Int((nodes.map { $0.id } + members).max()?.rawValue ?? 0)
    }
}
