import NIOCore
import Platform

/// Options of a node's HTTP server.
package struct ServiceOptions: Sendable {
    /// The address to listen on.
    package var host: String
    /// The port to listen on; 0 for any free port.
    package var port: Int
    /// Further host names by which clients may reach the node, besides the listening address and localhost. A request
    /// with an unknown name is rejected, because a foreign web page may have sent it.
    package var names: [String] = []
    /// The advice for a client that has used an unknown name.
    package var hostAdvice = "use the node's address, or start the node with --name"
    /// The token that fault injection requires; `nil` turns fault injection off. It is sent in the clear, so it must
    /// not be the secret that authenticates the nodes' connections.
    package var token: String?
    package var limits = ServiceLimits()
    /// Logs a warning: a fixed sentence, and its variable parts by name.
    package var warn: @Sendable (_ message: String, _ details: [String: String]) -> Void = { _, _ in }
    /// Returns the number of lines that the log has dropped.
    package var droppedLogLines: @Sendable () -> Int = { 0 }
    /// Runs work that would block an event loop.
    package var workers: any TaskExecutor = globalConcurrentExecutor

    package init(host: String = "127.0.0.1", port: Int = 0) { (self.host, self.port) = (host, port) }
}

extension ServiceOptions {
    /// The options, with no more connections than the process's limit of open files allows.
    package var withinOpenFiles: ServiceOptions {
        // The default limit is meant for programs with few open files.
        let files = System.raiseOpenFilesLimit()
        let most = OpenFiles.connectionsMax(of: files)
        guard most < limits.connections else { return self }
        warn(
            "fewer HTTP connections than configured: raise the limit of open files (ulimit -n)",
            ["open-files": "\(files)", "connections": "\(most)", "configured": "\(limits.connections)"])
        var options = self
        options.limits.connections = most
        return options
    }
}

/// Limits per client and in total, so that no client can use up the resources that all need.
package struct ServiceLimits: Sendable {
    /// Maximum size of a request body in bytes, without the encoding as JSON or as a form.
    package var body = 1 << 20
    package var head = HeadLimits()
    /// Maximum size of all requests and responses that connections hold, in bytes.
    package var memory = 256 << 20
    /// The number of bytes that a connection may hold without counting towards ``memory``.
    package var allowance = 16 << 10
    /// Maximum length of a fault command in bytes.
    package var faultLine = 1_024
    /// Maximum length of an Idempotency-Key in bytes.
    package var idempotencyKey = 255
    /// Maximum number of open connections. It is lower if the process may open fewer files. Further connections wait to
    /// be accepted.
    package var connections = 2_048
    /// Minimum idle time before a connection is closed to make room for another. A client that holds memory for longer is
    /// slow.
    package var grace: Duration = .seconds(1)
    /// Maximum number of event streams.
    package var readers = 16
    /// Maximum number of events that may queue for a reader before it is disconnected.
    package var eventsBehind = 16_384
    /// Approximate maximum size of the events that may queue for a reader, in bytes.
    package var bytesBehind = 8 << 20
    /// Maximum time from the first byte of a request to its last.
    package var request: Duration = .seconds(30)
    /// Maximum time that a client may read nothing of its response.
    package var answer: Duration = .seconds(30)
    /// Maximum idle time between two requests.
    package var idle: Duration = .seconds(75)
    /// Maximum time to wait for the client to close a connection after the last response.
    package var linger: Duration = .seconds(30)
    /// Maximum time to wait for the node after the client has closed its side. The client has usually gone.
    package var abandoned: Duration = .seconds(10)
    /// Time for which a stopping server waits for the next request of a client that has just got a response. That
    /// request is refused, where a closed connection would leave the client in doubt.
    package var farewell: Duration = .milliseconds(250)
    /// Time that running requests have to finish when the server stops.
    package var ending: Duration = .seconds(1)
    /// Interval of keep-alives in an event stream.
    package var keepAlive: Duration = .seconds(15)
    /// Minimum interval between log messages of the same kind.
    package var complaint: Duration = .seconds(60)

    package init() {}
}

/// The server can't listen on its address.
package struct ListeningFailure: Error, Hashable, Sendable, CustomStringConvertible {
    /// One sentence, with the port.
    package let description: String

    package init(host: String, port: Int, _ error: any Error) {
        let reason = (error as? IOError).map { SystemError(number: $0.errnoCode).description } ?? "\(error)"
        description = "can't listen on port \(port) of \(host): \(reason.lowercased()). Choose another port"
    }
}
