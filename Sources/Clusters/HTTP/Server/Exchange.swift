import NIOCore

/// A request that waits for its response. Use it only on the event loop of its ``channel``.
package struct Exchange: Sendable {
    package let request: WebRequest
    package let channel: any Channel
    private let connection: NIOLoopBound<Connection>

    init(_ request: WebRequest, on channel: any Channel, connection: Connection) {
        self.request = request
        self.channel = channel
        self.connection = NIOLoopBound(connection, eventLoop: channel.eventLoop)
    }

    package func respond(_ response: Response) { connection.value.send(response) }

    /// Closes the connection without a response.
    package func fail() { channel.close(promise: nil) }

    /// Runs `work` in a task, and passes its result to `completion` on the event loop. A task costs more than a whole
    /// write to the store, so frequent requests do without one.
    package func run<Value: Sendable>(
        _ work: @escaping @Sendable () async throws -> Value,
        completion: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        let promise = channel.eventLoop.makePromise(of: Value.self)
        promise.futureResult.whenComplete(completion)
        Task(executorPreference: LoopExecutor(channel.eventLoop)) {
            do { promise.succeed(try await work()) } catch { promise.fail(error) }
        }
    }
}
