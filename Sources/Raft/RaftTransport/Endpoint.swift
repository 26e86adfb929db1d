import DequeModule
import NIOCore
import NIOPosix
import RaftCore

/// The receiver of an endpoint's messages and requests. Every call comes on the endpoint's event loop.
package protocol EndpointDelegate: AnyObject {
    /// A message arrived. `number` identifies it in events.
    func endpoint(_ endpoint: Endpoint, received message: Message, number: UInt64)
    /// A notice arrived.
    func endpoint(_ endpoint: Endpoint, received notice: PeerNotice)
    /// All input that has arrived so far was delivered.
    func endpointFinishedReading(_ endpoint: Endpoint)
    /// A peer forwards a client's request. The answer goes to ``Endpoint/answer(_:with:)``.
    func endpoint(_ endpoint: Endpoint, asked request: [UInt8], from origin: Endpoint.RequestOrigin)
    /// A connection was closed for a reason worth a line in the log.
    func endpoint(_ endpoint: Endpoint, closedConnectionBecause reason: String)
}

/// One node's side of the network: its listener, and its connections to and from each peer. Confined to its event loop.
package final class Endpoint {
    /// The event loop on which everything here runs.
    package let loop: any EventLoop
    package let cluster: UInt64
    package let node: NodeID
    /// The incarnation of this node's disk: a number that increases when the disk is replaced.
    package private(set) var incarnation: Incarnation
    /// The nodes that may connect: all of the cluster, even if their addresses are still unknown.
    package var members: Set<NodeID>
    /// The secret that both ends of a connection must know; `nil` if connections need no proof.
    let secret: Secret?
    /// This node's HTTP address as `host:port`; empty if it has none.
    package var httpAddress: String
    /// The HTTP addresses of the peers that have sent one.
    package private(set) var httpAddresses: [NodeID: String] = [:]
    /// The runs in which each peer has called, the latest last.
    private var runs: [NodeID: [UInt64]] = [:]
    private static let runsMax = 8
    /// A random number that identifies this run of the node.
    let number = UInt64.random(in: .min ... .max)
    weak var delegate: (any EndpointDelegate)?
    private var listener: (any Channel)?
    /// When this endpoint began to listen; `nil` before that.
    package private(set) var listeningSince: NIODeadline?
    private var outbound: [NodeID: OutboundConnection] = [:]
    /// The connections that members have opened, one for each member.
    private var inbound: [NodeID: InboundConnection] = [:]
    /// The number of the last connection. It begins at random, so that an answer from an earlier run goes nowhere.
    private var lastConnection = Int.random(in: 0 ..< .max / 2)
    /// The connections that have not proved yet that a member opened them, the oldest first.
    private var unproven: Deque<InboundConnection> = []
    /// Whether the node handles incoming messages. While it is paused, they wait in the sockets and in ``inbound``.
    package private(set) var isReading = true
    private var isClosed = false

    /// The maximum number of connections in ``unproven``.
    static let unprovenMax = 256
    /// The maximum number of connections that the system holds until they are accepted.
    private static let backlog: Int32 = 1_024

    /// Creates an endpoint that does nothing yet.
    package init(
        loop: any EventLoop, cluster: UInt64, node: NodeID, incarnation: Incarnation, members: Set<NodeID>,
        secret: Secret? = nil, httpAddress: String = "", delegate: any EndpointDelegate
    ) {
        self.loop = loop
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
        self.members = members
        self.secret = secret
        self.httpAddress = httpAddress
        self.delegate = delegate
    }

    /// Listens on `address`, or on any free port if its port is zero. Returns the port.
    package func listen(on address: Address) -> EventLoopFuture<Int> {
        let box = NIOLoopBound(self, eventLoop: loop)
        return loop.submit { try address.socketAddress() }.flatMap { box.value.listen(on: $0) }
    }

    private func listen(on address: SocketAddress) -> EventLoopFuture<Int> {
        let box = NIOLoopBound(self, eventLoop: loop)
        listeningSince = .now()
        return ServerBootstrap(group: loop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.backlog, value: Endpoint.backlog)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    guard let connection = box.value.accept(channel) else { return }
                    try channel.pipeline.syncOperations.addHandlers(SilenceWatch(), connection)
                }
            }
            .bind(to: address)
            .flatMapThrowing { channel in
                box.value.listener = channel
                return channel.localAddress?.port ?? address.port ?? 0
            }
    }

    /// Sets the address of a peer, and connects to it. Completes when that attempt has ended, or at once for a
    /// host name, whose lookup may take long.
    ///
    /// - Parameter since: When the peer began to listen, if it has just started.
    @discardableResult
    package func setPeer(_ peer: NodeID, at address: Address, since: NIODeadline? = nil) -> EventLoopFuture<Void> {
        loop.preconditionInEventLoop()
        if let connection = outbound[peer] {
            connection.move(to: address, since: since)
        } else {
            outbound[peer] = OutboundConnection(to: peer, at: address, endpoint: self)
        }
        outbound[peer]?.connectSoon()
        return (address.isName ? nil : outbound[peer]?.attempt) ?? loop.makeSucceededVoidFuture()
    }

    /// Continues with a new incarnation. Only the hello states it, so all connections to peers are opened again.
    package func replaceIncarnation(by new: Incarnation) {
        incarnation = new
        for connection in outbound.values {
            connection.disconnect()
            connection.connectSoon()
        }
    }

    /// The peers that have accepted this node's present connection.
    package var connectedPeers: NodeSet { NodeSet(outbound.filter(\.value.isEstablished).keys) }

    /// The connected peers that answer no roll call, because they run an earlier version.
    package var olderPeers: NodeSet { connectedPeers.subtracting(NodeSet(outbound.filter(\.value.hasRollCalls).keys)) }

    package var problems: [NodeID: ConnectionProblem] { outbound.compactMapValues(\.problem) }

    /// Tries again to connect to all peers, also to those for which there is no message.
    package func reconnect() { for connection in outbound.values { connection.connect() } }

    /// The result of sending a message.
    package enum Sending: Sendable {
        /// The message leaves with the next ``flush()`` at the latest.
        case sent
        /// There is no usable connection: the receiver is down, or hasn't accepted the connection yet.
        case unreachable
        /// The connection has no room for more messages now.
        case full
    }

    /// Sends a message to its receiver.
    ///
    /// - Parameter wantsHandled: Whether the receiver must confirm that it has handled the message.
    package func send(_ message: Message, number: UInt64, wantsHandled: Bool) -> Sending {
        guard let connection = outbound[message.to] else { return .unreachable }
        return connection.send(message, number: number, wantsHandled: wantsHandled)
    }

    /// Sends a notice with the next ``flush()``, if there is a connection.
    package func send(_ notice: PeerNotice, to peer: NodeID) { outbound[peer]?.send(notice) }

    /// Why a request has no answer.
    package enum AskingFailure: Error, Sendable {
        /// It was not sent, because there is no connection or no room on it.
        case unreachable
        /// The connection broke before the answer came, or the request timed out. Whether it was handled is unknown.
        case broken
        /// It was not sent, because it is larger than ``Endpoint/payloadMax``.
        case oversized
    }

    /// The maximum size of a forwarded request or its answer, in bytes.
    package static let payloadMax = Frame.payloadMax

    /// Forwards a client's request to a peer. `answer` is called once.
    ///
    /// - Parameter end: When the client's call ends. After that, the next request to the same peer ends this one with
    ///   ``AskingFailure/broken``.
    package func ask(
        _ request: [UInt8], of peer: NodeID, at now: Instant, until end: Instant,
        answer: @escaping (Result<[UInt8], AskingFailure>) -> Void
    ) {
        guard request.count <= Endpoint.payloadMax else { return answer(.failure(.oversized)) }
        guard let connection = outbound[peer] else { return answer(.failure(.unreachable)) }
        connection.giveUpAsking(endedBy: now)
        connection.ask(request, until: end, answer: answer)
    }

    /// The origin of a forwarded request: its number on a connection from a peer.
    package struct RequestOrigin: Sendable {
        package let peer: NodeID
        /// The number of the connection.
        package let connection: Int
        package let number: UInt64

        package init(peer: NodeID, connection: Int, number: UInt64) {
            (self.peer, self.connection, self.number) = (peer, connection, number)
        }
    }

    /// Sends the answer to a forwarded request, at most ``payloadMax`` bytes. Does nothing if the connection is closed.
    package func answer(_ origin: RequestOrigin, with bytes: [UInt8]) {
        guard let connection = inbound[origin.peer], connection.number == origin.connection else { return }
        connection.reply(origin.number, bytes)
    }

    /// Sends all messages that were passed to ``send(_:number:wantsHandled:)`` since the last call.
    package func flush() {
        for connection in outbound.values { connection.flush() }
    }

    /// Returns the peers that have not yet confirmed that they handled all messages of this node. Asks them to confirm,
    /// unless that was done already.
    package func awaitedPeers() -> [NodeID] {
        let awaited = outbound.filter { $0.value.isAwaitingHandled }
        for connection in awaited.values { connection.fence() }
        return Array(awaited.keys)
    }

    /// Stops reading messages. They stay in the sockets, or in their connections if they were already read.
    package func pause() {
        isReading = false
        for connection in inbound.values { connection.setReading(false) }
    }

    /// Continues to read messages, starting with those that have waited in their connections.
    package func resume() {
        isReading = true
        for connection in inbound.values { connection.setReading(true) }
    }

    /// Closes the listener and all connections for good. Completes when the port is free.
    package func close() -> EventLoopFuture<Void> {
        isClosed = true
        for connection in outbound.values { connection.close() }
        for connection in inbound.values { connection.close() }
        for connection in unproven { connection.close() }
        outbound = [:]
        inbound = [:]
        unproven = []
        guard let listener else { return loop.makeSucceededVoidFuture() }
        self.listener = nil
        return listener.close().flatMapError { [loop] _ in loop.makeSucceededVoidFuture() }
    }

    /// Stores the HTTP address that a peer has sent.
    func learn(_ httpAddress: String, of peer: NodeID) { httpAddresses[peer] = httpAddress.isEmpty ? nil : httpAddress }

    // MARK: - Connections

    /// Accepts an unproven connection. If there are too many of them, the oldest is closed. A member proves at once
    /// that it knows the secret, so that other callers can't crowd it out.
    private func accept(_ channel: any Channel) -> InboundConnection? {
        guard !isClosed else {
            channel.close(promise: nil)
            return nil
        }
        if unproven.count >= Endpoint.unprovenMax { unproven.popFirst()?.close() }
        lastConnection += 1
        let connection = InboundConnection(channel: channel, endpoint: self, number: lastConnection)
        unproven.append(connection)
        return connection
    }

    func forget(_ connection: InboundConnection) {
        unproven.removeAll { $0 === connection }
        if let peer = connection.peer, inbound[peer] === connection { inbound[peer] = nil }
    }

    /// Returns the reason to reject a hello; `nil` if it is accepted.
    func refusal(of hello: Hello) -> String? {
        if hello.cluster != cluster {
            return
                "\(node) belongs to another cluster: start all nodes with the same --cluster, and move away the directory of each node whose --cluster you change"
        }
        if hello.to != node { return "this is \(node), not \(hello.to): check the addresses in --peers" }
        if hello.from == node { return "this is \(node), too: give each node its own --id" }
        if secret == nil, !hello.nonce.isEmpty {
            return "\(node) has no secret: start all nodes with the same --secret-file"
        }
        if secret != nil, hello.nonce.isEmpty {
            return "\(hello.from) has no secret: start all nodes with the same --secret-file"
        }
        if hello.latestVersion < Frame.earliestVersion { return Endpoint.refusal(ofOutdated: hello.from) }
        return members.contains(hello.from) ? nil : Endpoint.refusal(ofUnlisted: hello.from)
    }

    package static func refusal(ofOutdated node: NodeID) -> String {
        "\(node) runs a version before 0.7.0: first upgrade all nodes to 0.8.0, or stop all nodes and upgrade them together"
    }

    /// Callers recognize this text.
    static func refusal(ofUnlisted node: NodeID) -> String { "\(node) is not a member of this cluster" }

    /// Whether the caller has opened another connection after the one that began with `hello`, and this node has
    /// accepted it already.
    func hasLater(than hello: Hello) -> Bool { inbound[hello.from]?.isLater(than: hello) ?? false }

    /// Reports two processes that run as the same node, as with a copied disk. Then an earlier run of the node connects
    /// again after a later one. Together they can vote twice.
    private func noteRun(of hello: Hello) {
        var runs = runs[hello.from, default: []]
        defer { self.runs[hello.from] = runs.suffix(Endpoint.runsMax) }
        guard runs.last != hello.life else { return }
        if runs.contains(hello.life) {
            let place = hello.httpAddress.isEmpty ? "" : ", one of them at \(hello.httpAddress)"
            let reason = "two processes run as \(hello.from)\(place): stop the one with the copied disk"
            delegate?.endpoint(self, closedConnectionBecause: reason)
        }
        runs.removeAll { $0 == hello.life }
        runs.append(hello.life)
    }

    /// Registers an accepted connection from a peer. The peer must be up, so this node connects to its listener, too.
    func greeted(by hello: Hello, on connection: InboundConnection) {
        let peer = hello.from
        noteRun(of: hello)
        if !hello.httpAddress.isEmpty { learn(hello.httpAddress, of: peer) }
        unproven.removeAll { $0 === connection }
        inbound.updateValue(connection, forKey: peer)?.close()
        outbound[peer]?.connectSoon()
    }
}
