import Essentials
import HostLookup
import NIOCore
import NIOHTTP1
import NIOPosix
import Platform

/// Sends requests over plain HTTP/1.1. Nothing here blocks: results arrive on an event loop.
package struct HTTPClient: Sendable {
    /// The event loop of all connections.
    package let loop: any EventLoop
    /// The idle connections for later requests; `nil` if each request has its own connection.
    private let idle: NIOLoopBoundBox<[NodeAddress: [HTTPConnection]]>?

    /// - Parameter reusesConnections: Whether connections stay open for later requests, because opening one costs more
    ///   than a request.
    package init(loop: any EventLoop, reusesConnections: Bool = false) {
        self.loop = loop
        idle = reusesConnections ? .makeBoxSendingValue([:], eventLoop: loop) : nil
    }

    /// The maximum size of a response body in bytes. A page of keys with long values is the largest.
    static let bodyMax = 64 << 20
    /// The maximum number of idle connections to an address. Further ones are closed after their response.
    private static let idleMax = 16
    /// The time limit for connecting.
    static let connecting = TimeAmount.seconds(2)

    /// Sends a request to a node, and returns the response.
    ///
    /// - Parameter timeout: The time limit for the whole exchange.
    /// - Returns: The response; fails with an ``HTTPClientError``.
    package func ask(
        _ request: HTTPRequest, of address: NodeAddress, within timeout: TimeAmount = .seconds(2)
    ) -> EventLoopFuture<HTTPResponse> {
        // Idle connections can be used only on their event loop.
        guard idle == nil || loop.inEventLoop else {
            return loop.flatSubmit { ask(request, of: address, within: timeout) }
        }
        let promise = loop.makePromise(of: HTTPResponse.self)
        if let connection = idle?.value[address]?.popLast() {
            connection.send(request, promise)
        } else {
            var request = request
            if idle == nil { request.headers["Connection"] = "close" }
            connect(to: address) { [request] in HTTPConnection(of: self, to: address, first: request, promise) }
                .whenFailure { promise.fail(HTTPClientError.unreachable(HTTPClientError.reason(of: $0))) }
        }
        let alarm = loop.scheduleTask(in: timeout) { promise.fail(HTTPClientError.silent) }
        promise.futureResult.whenComplete { _ in alarm.cancel() }
        return promise.futureResult
    }

    /// Keeps a connection for a later request. Returns false if it isn't needed.
    func keep(_ connection: HTTPConnection, to address: NodeAddress) -> Bool {
        guard let idle, idle.value[address, default: []].count < HTTPClient.idleMax else { return false }
        idle.value[address, default: []].append(connection)
        return true
    }

    func forget(_ connection: HTTPConnection, to address: NodeAddress) {
        idle?.value[address]?.removeAll { $0 === connection }
    }

    /// Opens an HTTP connection with the given handler.
    package func connect<Handler: ChannelInboundHandler>(
        to address: NodeAddress, _ handler: @escaping @Sendable () -> Handler
    ) -> EventLoopFuture<any Channel> {
        ClientBootstrap(group: loop)
            .connectTimeout(HTTPClient.connecting)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHTTPClientHandlers()
                    try channel.pipeline.syncOperations.addHandler(handler())
                }
            }
            .connect(to: address, on: loop)
    }
}

extension ClientBootstrap {
    package func connect(to address: NodeAddress, on loop: any EventLoop) -> EventLoopFuture<any Channel> {
        connect(resolving: address.host, port: address.port, on: loop)
    }
}
