import NIOCore
import NIOHTTP1
import NIOPosix
import Platform

/// The limits and checks of an HTTP server, and its open connections.
package struct ServerGuards: Sendable {
    package let limits: ServiceLimits
    package let hosts: HostCheck
    package let clientErrors: ClientErrorLog
    let connections: Connections
    let memory: MemoryBudget
    let dates = DateLine()

    package var connectionCount: Int { connections.count }

    package init(_ options: ServiceOptions) {
        limits = options.limits
        hosts = HostCheck(host: options.host, names: options.names, advice: options.hostAdvice)
        clientErrors = ClientErrorLog(interval: options.limits.complaint, warn: options.warn)
        connections = Connections(grace: options.limits.grace)
        memory = MemoryBudget(options.limits)
    }
}

/// Responds to the requests of an HTTP server.
package protocol Responder: Sendable {
    var guards: ServerGuards { get }

    /// Returns the size of the largest body that a request with this head may have.
    func bodyMax(of head: HTTPRequestHead) -> Int

    /// Begins to answer a request, on its connection's event loop.
    func handle(_ exchange: Exchange)

    /// Ends all event streams. Called when the listener has closed.
    func endStreams()
}

/// An HTTP server that enforces ``ServiceLimits``.
package struct GuardedServer: Sendable {
    /// The event loops of all servers. They leave half of the cores to the nodes and their disks. With fewer loops, each
    /// turn also handles more requests.
    package static let loops: MultiThreadedEventLoopGroup = .init(numberOfThreads: max(1, NIOCore.System.coreCount / 2))

    private let responder: any Responder
    private let options: ServiceOptions

    /// A server at the address in `options`.
    package init(_ responder: any Responder, options: ServiceOptions) {
        self.responder = responder
        self.options = options
    }

    /// Serves until the task is cancelled.
    ///
    /// - Parameter onListening: Called with the port once the server listens.
    /// - Throws: ``ListeningFailure`` if the address can't be used.
    package func run(onListening: @escaping @Sendable (Int) async -> Void = { _ in }) async throws {
        let loop = GuardedServer.loops.next()
        // The server must still respond when the threads that all tasks share are busy.
        try await withTaskExecutorPreference(LoopExecutor(loop)) {
            let listener: any Channel
            do {
                listener = try await bootstrap.bind(host: options.host, port: options.port).get()
            } catch {
                throw ListeningFailure(host: options.host, port: options.port, error)
            }
            try await withTaskCancellationHandler {
                await onListening(listener.localAddress?.port ?? options.port)
                try await listener.closeFuture.get()
            } onCancel: {
                listener.close(promise: nil)
            }
            // End event streams at once, and other requests after their time.
            let connections = responder.guards.connections
            responder.endStreams()
            let limits = options.limits
            let alarms = [
                loop.scheduleTask(in: TimeAmount(limits.ending)) { connections.abandonRequests() },
                loop.scheduleTask(in: TimeAmount(limits.ending + limits.farewell)) { connections.closeAll() },
            ]
            defer { for alarm in alarms { alarm.cancel() } }
            try await connections.end()
        }
    }

    private var bootstrap: ServerBootstrap {
        let (responder, guards) = (responder, responder.guards)
        return ServerBootstrap(group: GuardedServer.loops)
            .serverChannelOption(.backlog, value: 1_024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(ConnectionLimit(guards: guards))
                }
            }
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            // SwiftNIO keeps one receive buffer, of up to 64 KiB, for each read of a turn.
            .childChannelOption(.maxMessagesPerRead, value: 1)
            .childChannelInitializer { channel in
                let idleness = guards.connections.add(channel)
                // Serve the connection even if these options can't be set.
                channel.setOption(.tcpOption(.tcp_nodelay), value: 1).whenComplete { _ in }
                // A full send buffer can have megabytes, which would hide a slow reader's progress for minutes.
                channel.setOption(.tcpOption(.init(rawValue: TCP_NOTSENT_LOWAT)), value: 64 << 10).whenComplete { _ in }
                return channel.eventLoop.makeCompletedFuture {
                    try Connection.serve(channel, of: channel.parent, with: responder, idleness: idleness)
                }
            }
    }
}
