import NIOCore
import Synchronization

/// The open connections of an HTTP server. At the limit, idle ones are closed to make room for new ones.
final class Connections: Sendable {
    private struct Entry {
        let channel: any Channel
        let idleness: Idleness
    }

    private let open = Mutex<[ObjectIdentifier: Entry]>([:])
    private let hasEnded = Atomic(false)
    private let isFull = Atomic(false)
    private let willRetry = Atomic(false)
    /// Minimum idle time before a connection is closed to make room for another.
    private let grace: TimeAmount

    init(grace: Duration) { self.grace = TimeAmount(grace) }

    var count: Int { open.withLock { $0.count } }

    /// True once the server stops.
    var isEnding: Bool { hasEnded.load(ordering: .sequentiallyConsistent) }

    /// Adds a connection, and removes it when it closes. Returns its idle state.
    func add(_ channel: any Channel) -> Idleness {
        let id = ObjectIdentifier(channel)
        let idleness = Idleness()
        open.withLock { $0[id] = Entry(channel: channel, idleness: idleness) }
        channel.closeFuture.whenComplete { _ in self.open.withLock { $0[id] = nil } }
        if isEnding { channel.close(promise: nil) }
        return idleness
    }

    /// Sets whether the connection limit is reached.
    func setFull(_ isFull: Bool) { self.isFull.store(isFull, ordering: .relaxed) }

    /// At the connection limit, closes the connection that has been idle longest, so that idle clients can't lock out
    /// new ones.
    func makeRoom() {
        // Until the retry, no connection has been idle long enough. So a response doesn't cost a search.
        guard isFull.load(ordering: .relaxed), !willRetry.load(ordering: .relaxed) else { return }
        let longest = open.withLock { open in
            open.values.compactMap { one in one.idleness.since.map { (since: $0, connection: one) } }
                .min { $0.since < $1.since }
        }
        // If all connections are busy, the next one that becomes idle calls this method again.
        guard let (since, connection) = longest else { return }
        guard since + grace <= .now() else { return retry(at: since + grace, on: connection.channel.eventLoop) }
        guard connection.idleness.end(since) else { return makeRoom() }
        connection.channel.close(promise: nil)
    }

    private func retry(at time: NIODeadline, on loop: any EventLoop) {
        guard !willRetry.exchange(true, ordering: .relaxed) else { return }
        loop.scheduleTask(deadline: time) {
            self.willRetry.store(false, ordering: .relaxed)
            self.makeRoom()
        }
    }

    /// Rejects new connections, and asks the open ones to close after their next response. Returns when all are closed.
    func end() async throws {
        hasEnded.store(true, ordering: .sequentiallyConsistent)
        let channels = open.withLock { $0.values.map(\.channel) }
        for channel in channels { channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
        for channel in channels { try await channel.closeFuture.get() }
    }

    /// Answers each open request with an error, and closes the other connections.
    func abandonRequests() {
        for connection in open.withLock({ Array($0.values) }) {
            connection.channel.pipeline.fireUserInboundEventTriggered(Connection.ServerHasEnded())
        }
    }

    func closeAll() {
        for connection in open.withLock({ Array($0.values) }) { connection.channel.close(promise: nil) }
    }
}

/// The idle state of a connection: busy, idle since some time, or ended because it was idle.
final class Idleness: Sendable {
    private static let busy: UInt64 = 0
    private static let ended = UInt64.max
    private let time = Atomic(NIODeadline.now().uptimeNanoseconds)

    /// Start of the idle time; `nil` if the connection is busy or ended.
    var since: NIODeadline? {
        let time = time.load(ordering: .acquiring)
        return time == Idleness.busy || time == Idleness.ended ? nil : .uptimeNanoseconds(time)
    }

    /// Marks the connection busy for a new request. Returns false if the connection was just ended to make room.
    func wake() -> Bool { change(to: Idleness.busy) }

    /// Marks the connection idle.
    func rest() { _ = change(to: NIODeadline.now().uptimeNanoseconds) }

    private func change(to new: UInt64) -> Bool {
        var known = time.load(ordering: .acquiring)
        while known != Idleness.ended {
            let (isDone, found) = time.weakCompareExchange(
                expected: known, desired: new, ordering: .acquiringAndReleasing)
            if isDone { return true }
            known = found
        }
        return false
    }

    /// Marks the connection as ended if it has been idle without a break since `since`. Returns whether it has. The
    /// caller then closes the connection.
    func end(_ since: NIODeadline) -> Bool {
        time.compareExchange(
            expected: since.uptimeNanoseconds, desired: Idleness.ended, ordering: .acquiringAndReleasing
        ).exchanged
    }
}

/// Limits the number of connections. At the limit, an idle connection is closed. If none is idle, new ones wait to be
/// accepted. It is confined to the listener's event loop.
final class ConnectionLimit: ChannelDuplexHandler {
    typealias InboundIn = any Channel
    typealias OutboundIn = Never

    /// The event for a request whose client has reset the connection. It needs memory until its `end`, so it keeps the
    /// connection's place.
    struct Orphan: Sendable {
        let end: EventLoopFuture<Void>
    }

    private let guards: ServerGuards
    private var count = 0
    /// Whether the listener accepts further connections as soon as others have closed.
    private var isReadPending = false

    init(guards: ServerGuards) { self.guards = guards }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        occupyPlace(until: unwrapInboundIn(data).closeFuture, context)
        if count == guards.limits.connections { guards.clientErrors.note(.tooManyConnections) }
        context.fireChannelRead(data)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard let orphan = event as? Orphan else { return context.fireUserInboundEventTriggered(event) }
        occupyPlace(until: orphan.end, context)
    }

    private func occupyPlace(until end: EventLoopFuture<Void>, _ context: ChannelHandlerContext) {
        count += 1
        makeRoom()
        end.hop(to: context.eventLoop).assumeIsolated().whenComplete { _ in
            self.count -= 1
            self.makeRoom()
            if self.isReadPending { self.read(context: context) }
        }
    }

    func read(context: ChannelHandlerContext) {
        isReadPending = count >= guards.limits.connections
        if !isReadPending { context.read() }
    }

    /// Notes a connection that can't be accepted, because the process has too many open files. The server continues.
    func errorCaught(context: ChannelHandlerContext, error: any Error) { guards.clientErrors.note(.tooManyConnections) }

    private func makeRoom() {
        guards.connections.setFull(count >= guards.limits.connections)
        guards.connections.makeRoom()
    }
}

/// Runs tasks on an event loop, so that a connection's task needs no thread switch between two waits.
final class LoopExecutor: TaskExecutor {
    private let loop: any EventLoop

    init(_ loop: any EventLoop) { self.loop = loop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
