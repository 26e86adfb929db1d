import HTTP
import NodeForHTTP

/// A node's HTTP server, for curl, browsers and Prometheus. ``Route`` lists the paths, and the `Routes+….swift` files
/// handle them.
package struct KeyValueService: Sendable {
    private let node: any ServedNode
    private let options: ServiceOptions

    package init(node: any ServedNode, options: ServiceOptions = ServiceOptions()) {
        self.node = node
        self.options = options
    }

    /// Serves until the task is cancelled or shut down gracefully. It then stops listening, gives running requests time
    /// to finish (``ServiceLimits/ending``), and closes every connection. May be called again after it has returned.
    ///
    /// - Parameter onListening: Called with the port once the server listens.
    /// - Throws: ``ListeningFailure`` if the address can't be used.
    package func run(onListening: @escaping @Sendable (Int) async -> Void = { _ in }) async throws {
        let options = options.withinOpenFiles
        try await GuardedServer(HTTPHandler(node: node, options: options), options: options).run(
            onListening: onListening)
    }
}
