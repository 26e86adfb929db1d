import ClusterTime
import HTTP
import NIOCore
import NIOHTTP1
import NIOPosix
import RaftCore
import RaftEvents

/// The proxies in front of the members' peer ports. All Raft messages between members pass through them, each on the
/// link of its direction. There, faults and commands can delay, drop, hold or double it.
///
/// The proxies use one event loop, and are used on it.
final class PeerProxies {
    let loop: any EventLoop
    /// The members' IDs, and the headers with which they identify themselves.
    var names = MemberNames()
    private(set) var clock: ClusterClock
    var links: Switchboard<WireMessage>
    /// The connections with the data of the snapshots that wait on links, by the numbers of the snapshots' messages.
    var snapshots: [UInt64: PeerConnection] = [:]
    /// The latest term in which each member has sent a message, since its process started.
    var terms: [NodeID: UInt64] = [:]
    /// The timers that repeat the orders to start an election, by the member that is to start it.
    var elections: [NodeID: RepeatedTask] = [:]
    /// How often each member's connections were dropped, because it had stopped.
    private(set) var runCounts: [NodeID: Int] = [:]
    /// The events since the last ``endTurn()``.
    var reports: [ProxyReport] = []

    private let report: @Sendable ([ProxyReport]) -> Void
    private var ports: [NodeID: Ports] = [:]
    private var connections: [ObjectIdentifier: PeerConnection] = [:]
    private(set) var streams: [MessageStream.Key: MessageStream] = [:]
    private var heartbeats: RepeatedTask?
    private var alarm: (due: Instant, task: Scheduled<Void>)?

    private struct Ports {
        /// The proxy's listener.
        var listener: any Channel
        /// The port on which the member itself listens.
        var member: Int
    }

    static let host = "127.0.0.1"
    /// The largest message that the proxies accept as the body of a request, in bytes.
    static let messageBytesMax = 64 << 20
    /// The time between two heartbeats on each stream. Members close a stream that is silent for five seconds.
    private static let heartbeatInterval = TimeAmount.milliseconds(1_600)
    /// The unread bytes of a stream beyond which further messages are lost. Messages pass again below the lower number.
    private static let unreadBytes = ChannelOptions.Types.WriteBufferWaterMark(low: 8 << 20, high: 16 << 20)

    /// Called on `loop`, like everything here.
    ///
    /// - Parameters:
    ///   - seed: The seed of lost messages and latencies.
    ///   - report: Called on `loop` with all events since the last call.
    init(loop: any EventLoop, clock: ClusterClock, seed: UInt64, report: @escaping @Sendable ([ProxyReport]) -> Void) {
        (self.loop, self.clock, self.report) = (loop, clock, report)
        links = Switchboard(latency: .zero ... .zero, seed: seed)
        let proxies = NIOLoopBound(self, eventLoop: loop)
        heartbeats = loop.scheduleRepeatedTask(
            initialDelay: PeerProxies.heartbeatInterval, delay: PeerProxies.heartbeatInterval
        ) { _ in proxies.value.writeHeartbeats() }
    }

    // MARK: - Ports

    /// Opens the proxy of a member, if it isn't open.
    ///
    /// - Parameters:
    ///   - port: The port that the member advertises to its peers.
    ///   - memberPort: The port on which the member itself listens for them.
    /// - Returns: Fails with a ``ListeningFailure`` if the port is in use.
    func open(_ node: NodeID, port: Int, forwardsTo memberPort: Int) -> EventLoopFuture<Void> {
        guard ports[node] == nil else { return loop.makeSucceededVoidFuture() }
        let proxies = NIOLoopBound(self, eventLoop: loop)
        return ServerBootstrap(group: loop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelOption(.writeBufferWaterMark, value: PeerProxies.unreadBytes)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    // Requests aren't pipelined. NIO's help with that would stop reading while a stream is open.
                    try channel.pipeline.syncOperations.configureHTTPServerPipeline(
                        withPipeliningAssistance: false, withErrorHandling: false)
                    try channel.pipeline.syncOperations.addHandler(PeerConnection(to: node, through: proxies.value))
                }
            }
            .bind(host: PeerProxies.host, port: port)
            .flatMapErrorThrowing { throw ListeningFailure(host: PeerProxies.host, port: port, $0) }
            .map {
                proxies.value.ports[node] = Ports(listener: $0, member: memberPort)
                proxies.value.names.ports[port] = node
            }
    }

    /// Closes the proxy of a member, and its connections. Done when the port is free.
    func close(_ node: NodeID) -> EventLoopFuture<Void> {
        dropConnections(of: node)
        guard let listener = ports.removeValue(forKey: node)?.listener else { return loop.makeSucceededVoidFuture() }
        names.ports = names.ports.filter { $0.value != node }
        return listener.close()
    }

    /// Closes all proxies, and sends no more heartbeats.
    func close() -> EventLoopFuture<Void> {
        heartbeats?.cancel()
        return EventLoopFuture.andAllComplete(ports.keys.map(close), on: loop)
    }

    /// Closes all connections from and to a member, because its process ends. Messages that wait on its links are lost.
    func dropConnections(of node: NodeID) {
        runCounts[node, default: 0] += 1
        elections.removeValue(forKey: node)?.cancel()
        terms[node] = nil
        for connection in connections.values where connection.member == node || connection.dialer == node {
            connection.close()
        }
        for (message, route) in links.clear(where: { $0.from == node || $0.to == node }) {
            noteLost(message, route.from == node ? .senderStopped : .unreachable)
        }
        endTurn()
    }

    /// A member's id; `nil` until the member has dialed another.
    func memberID(of node: NodeID) -> UInt64? { names.ids[node] }

    // MARK: - Connections

    func add(_ connection: PeerConnection) { connections[ObjectIdentifier(connection)] = connection }

    func remove(_ connection: PeerConnection, _ stream: MessageStream?) {
        connections[ObjectIdentifier(connection)] = nil
        snapshots = snapshots.filter { $0.value !== connection }
        if let stream, streams[stream.key] === stream { streams[stream.key] = nil }
        endTurn()
    }

    /// Registers a stream whose receiver is ready to read.
    func open(_ stream: MessageStream) { streams[stream.key] = stream }

    /// The stream for a message, chosen as etcd does; `nil` while the receiver has opened none.
    func stream(for message: WireMessage) -> MessageStream? {
        let route = PeerRoute(from: message.from, to: message.to)
        let isAppend = message.message.type == .append
        let appends = isAppend ? streams[MessageStream.Key(route: route, framing: .append)] : nil
        return appends ?? streams[MessageStream.Key(route: route, framing: .message)]
    }

    /// Connects to the member that `connection` was opened to; `nil` if the member's proxy is closed.
    func relay(for connection: PeerConnection) -> Relay? {
        ports[connection.member].map { Relay(to: $0.member, for: connection, on: loop) }
    }

    /// The port on which a member itself listens for its peers.
    func memberPort(of node: NodeID) -> Int? { ports[node]?.member }

    private func writeHeartbeats() {
        for stream in streams.values { stream.writeHeartbeat() }
        endTurn()
    }

    // MARK: - Turns

    /// Sends what was written to the streams since the last call, reports the events, and schedules the next delivery.
    func endTurn() {
        for stream in streams.values { stream.flush() }
        setAlarm()
        guard !reports.isEmpty else { return }
        let happened = reports
        reports.removeAll(keepingCapacity: true)
        report(happened)
    }

    /// Changes the clock's rate. A frozen clock delivers nothing.
    func setClock(_ clock: ClusterClock) {
        self.clock = clock
        deliverDueMessages()
    }

    private func setAlarm() {
        let due = clock.isFrozen ? nil : links.deadline
        guard due != alarm?.due else { return }
        alarm?.task.cancel()
        alarm = nil
        guard let due, let delay = clock.realDelay(until: due) else { return }
        let proxies = NIOLoopBound(self, eventLoop: loop)
        alarm = (due, loop.scheduleTask(in: .nanoseconds(delay)) { proxies.value.deliverDueMessages() })
    }

    func deliverDueMessages() {
        alarm?.task.cancel()
        alarm = nil
        let now = clock.now
        while !clock.isFrozen, let next = links.next(by: now) { deliver(next.message) }
        endTurn()
    }
}

/// The direction of a link.
typealias PeerRoute = ClusterState.LinkID
