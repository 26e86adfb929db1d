import Basics
import ClusterControl
import ClusterTime
import HTTP
import HTTPAPI
import NIOCore
import NIOPosix
import Platform
import RaftCore
import RaftEvents

/// A cluster whose nodes are separate processes. Merges their event streams into one, and sends them commands over
/// HTTP.
///
/// Used from one thread. After `init`, that thread never waits for the network.
package final class WatchedCluster: RunningCluster {
    let group: MultiThreadedEventLoopGroup
    let client: HTTPClient
    let inbox = NewsInbox()
    let addresses: [NodeAddress]
    /// The secret that fault commands need; `nil` if faults aren't allowed.
    let token: String?
    private var readers: [NIOLoopBound<NodeReader>] = []
    var sources: [Source]
    var row = EventMerger()
    var converter: EventConverter
    /// The number of the last call that this program has made. No process of a node uses such numbers.
    var lastCall = UInt64(NodeID.range.upperBound + 1) << 48
    private let timeOfDayClock: ClusterClock
    /// Converts commands to orders for the nodes. Knows the state that earlier commands and events have led to.
    var planner: CommandPlanner
    /// Whether a command has failed since the planner's state was last corrected.
    var hasFailedOrders = false
    var ownCalls = OwnCalls()
    /// The idempotency key of each client's last write.
    var writeNames: [String: String] = [:]
    /// A random part of the idempotency keys that makes them unique to this run.
    let run = String(UInt64.random(in: .min ... .max), radix: 36)
    /// The last command sent to each node. The next one waits for its answer, so that the node receives its commands in
    /// order.
    var tails: [NodeID: EventLoopFuture<Void>] = [:]
    /// The commands that some nodes haven't answered yet, by number.
    var commands: [Int: SentCommand] = [:]
    var lastCommand = 0
    private var refusals: [CommandError] = []
    private var settings: SettingsChanged?
    private var hasBegun = false
    /// The nodes whose whole state was among the events.
    private var described = NodeSet()
    private var isClosed = false

    package private(set) var members: [NodeID]

    /// The largest number of nodes that can be watched.
    package static let nodesMax = CommandPlanner.nodesMax
    /// How long the first events wait for the nodes' settings. After that, the defaults are shown.
    private static let beginningMax = Interval.seconds(1)

    /// Connects to the nodes at these addresses. Blocks until each has answered or timed out.
    ///
    /// - Throws: ``CommandError`` if no node answers, or if the cluster has more members than addresses.
    package convenience init(_ addresses: [NodeAddress], token: String?) throws(CommandError) {
        try self.init(addresses, found: Survey.ask(addresses), token: token)
    }

    /// Connects to nodes whose status is already known.
    package init(_ addresses: [NodeAddress], found findings: [Survey.Finding], token: String?) throws(CommandError) {
        members = try WatchedCluster.members(in: findings, at: addresses)
        // Decoding event streams takes much time: each node has its own thread.
        group = MultiThreadedEventLoopGroup(numberOfThreads: max(1, addresses.count))
        client = HTTPClient(loop: group.next())
        (self.addresses, self.token) = (addresses, token)
        sources = WatchedCluster.names(in: findings, of: members).map { Source($0) }
        timeOfDayClock = .timeOfDay
        converter = EventConverter(start: timeOfDayClock.now)
        planner = CommandPlanner(nodes: members, settings: Settings(), speed: 1, latency: .zero ... .zero)
        for (source, address) in addresses.enumerated() { read(source, at: address) }
    }

    private func read(_ source: Int, at address: NodeAddress) {
        let (client, inbox) = (HTTPClient(loop: group.next()), inbox)
        let reader = try? client.loop.submit {
            let reader = NodeReader(source, at: address, client: client, inbox: inbox)
            reader.connect()
            return NIOLoopBound(reader, eventLoop: client.loop)
        }.wait()
        if let reader { readers.append(reader) }
    }

    // MARK: - Members

    private static func members(
        in findings: [Survey.Finding], at addresses: [NodeAddress]
    ) throws(CommandError) -> [NodeID] {
        let statuses = findings.compactMap(\.status)
        guard let latest = NodeStatus.leader(of: statuses) ?? statuses.max(by: { $0.term < $1.term }) else {
            let places = addresses.map(\.authority).joined(separator: ", ")
            throw CommandError(
                "no node answers at \(places): start the nodes with raft-tui node, or check their addresses")
        }
        let answering = Set(statuses.map(\.node))
        var members = answering.union(latest.members).sorted()
        // A learner that never started has no address, and the user may have come to remove it.
        let absentLearners = Set(latest.learners ?? []).subtracting(answering)
        if members.count > addresses.count { members.removeAll(where: absentLearners.contains) }
        guard members.count <= addresses.count else {
            let named = members.map(\.description).joined(separator: ", ")
            throw CommandError(
                "watch got \(addresses.count.of("address", "addresses")), but the cluster has \(members.count) members (\(named)): list the address of each"
            )
        }
        return members
    }

    /// The node at each address; `nil` if it is unknown. If one member and one address are left over, they belong
    /// together.
    private static func names(in findings: [Survey.Finding], of members: [NodeID]) -> [NodeID?] {
        var names = findings.map(\.status?.node)
        let missing = members.filter { !names.contains($0) }
        let nameless = names.indices.filter { names[$0] == nil }
        if missing.count == 1, nameless.count == 1 { names[nameless[0]] = missing[0] }
        return names
    }

    /// The address of a node; `nil` while it is unknown.
    func address(of node: NodeID) -> NodeAddress? {
        sources.firstIndex { $0.node == node }.map { addresses[$0] }
    }

    var timeOfDay: Instant { timeOfDayClock.now }

    // MARK: - The cluster

    /// The clock on the screen, which is behind that of the nodes by `EventMerger.holdBack`.
    package var clock: ClusterClock {
        ClusterClock(rate: 1, from: converter.screenTime(timeOfDay - EventMerger.holdBack))
    }

    /// Always true: the nodes run in other processes.
    package var hasStarted: Bool { true }

    /// Does nothing: the nodes have started already.
    package func start() {}

    /// Always throws an error: running nodes have their own disks.
    package func prepare(_ boot: Boot) throws(CommandError) {
        throw .alreadyStarted
    }

    /// Always false: node processes don't wait for the viewer.
    package var holdsTurns: Bool {
        get { false }
        set {}
    }

    /// Does nothing: no node waits.
    package func releaseTurns() {}

    package var eventDescriptor: Int32? { inbox.descriptor }

    package var delay: Int64? {
        let due =
            hasBegun
            ? row.due ?? (timeOfDay < patienceEnd ? patienceEnd : nil) : converter.start + WatchedCluster.beginningMax
        return due.map { max(0, ($0 - timeOfDay).nanoseconds) }
    }

    /// Whether the nodes' states are known, all commands and calls have ended, and their events were taken.
    package var isSettled: Bool {
        hasBegun && knowsNodes && commands.isEmpty && !ownCalls.areOpen && !row.hasOwn
    }

    /// True once the events have the state of each node that answers. A node that a command has stopped sends none, so
    /// the wait is limited.
    private var knowsNodes: Bool {
        sources.allSatisfy(\.isTried)
            && (described.count >= sources.count(where: \.isReached) || timeOfDay >= patienceEnd)
    }

    private var patienceEnd: Instant { converter.start + .seconds(2) }

    package func takeEvents() -> [Event] {
        for news in inbox.take() {
            switch news {
            case .stream(let source, let news): handle(news, from: source)
            case .call(let number, let result): end(number, result)
            case .order(let number, let refusal): end(number, refusal)
            }
        }
        var events: [Event] = []
        if !hasBegun {
            let isPatient = timeOfDay < converter.start + WatchedCluster.beginningMax
            guard settings != nil || !isPatient else { return [] }
            hasBegun = true
            let beginning = ClusterBegan(running: members, settings: settings ?? SettingsChanged(Settings()))
            events.append(converter.event(.began(beginning), at: converter.start))
            planner.note(events[0].kind)
        }
        for (kind, moment, lag, isOwn) in row.release(at: timeOfDay) {
            if !isOwn, ownCalls.isOwn(kind, at: moment + lag) { continue }
            let event = converter.event(kind, at: moment, lag: lag)
            planner.note(event.kind)
            if case .node(let node, _, .state) = kind { described.insert(node) }
            events.append(event)
        }
        return events
    }

    private func handle(_ news: StreamNews, from source: Int) {
        let now = timeOfDay
        for (kind, moment) in sources[source].handle(news, at: now) {
            if case .settings(let reported) = kind {
                // Every node reports the same settings.
                guard reported != settings else { continue }
                settings = reported
                if !hasBegun { continue }
            }
            row.add(kind, at: moment, from: source, arrival: now)
        }
    }

    /// Adds an event of this program, such as a command or a call.
    func emit(_ kind: Event.Kind, at moment: Instant) {
        row.add(kind, at: moment, from: nil, arrival: timeOfDay)
    }

    /// Reports that a command has failed after it was accepted.
    func refuse(_ sentence: String) {
        hasFailedOrders = true
        refusals.append(CommandError(sentence))
    }

    package func takeRefusals() -> [CommandError] {
        defer { refusals = [] }
        return refusals
    }

    /// Closes the connections. The nodes keep running.
    package func close() {
        guard !isClosed else { return }
        isClosed = true
        for reader in readers { reader.eventLoop.execute { reader.value.stop() } }
        try? group.syncShutdownGracefully()
    }

    deinit { close() }
}
