import HTTP
import NIOHTTP1

/// An HTTP server that answers every request with 503 while its node is unavailable.
package struct AbsentService: Responder {
    package let guards: ServerGuards
    private let options: ServiceOptions
    private let reason: String

    package init(because reason: String, options: ServiceOptions) {
        guards = ServerGuards(options)
        self.options = options
        self.reason = reason
    }

    /// Serves until the task is cancelled.
    ///
    /// - Throws: ``ListeningFailure`` if the address can't be used.
    package func run() async throws { try await GuardedServer(self, options: options).run() }

    package func bodyMax(of head: HTTPRequestHead) -> Int { guards.limits.body }
    package func handle(_ exchange: Exchange) { exchange.respond(HTTPError.unavailable(reason).response) }
    package func endStreams() {}
}
