import Essentials
import HTTP
import HTTPAPI
import LiveCluster
import Platform
import RaftCore
import RaftEvents
import StandaloneNode

/// The HTTP servers of the dashboard's nodes, one port each. A node that stops closes its port, as if its process had
/// ended. A node that starts again reopens it.
@MainActor
package final class HTTPServers {
    package struct Options {
        /// The port of the first node. The other nodes have the next ones.
        let firstPort: Int
        /// Whether other machines can connect.
        let isShared: Bool

        package init(firstPort: Int, isShared: Bool) { (self.firstPort, self.isShared) = (firstPort, isShared) }
    }

    /// The state of a node's HTTP port.
    private enum Use {
        case closed
        case serving(ServedHost)
        /// The node is set aside. A write to the nodes on the screen would vanish with them.
        case refusing
    }

    /// The open files of a server's event loops, the ports of nine nodes, and a few connections.
    package nonisolated static let filesMin: Int = 16 + 2 * ProcessInfo.processInfo.activeProcessorCount

    private let options: Options
    private var cluster: LiveCluster?
    private var changes: [NodeID: AsyncStream<Use>.Continuation] = [:]
    /// Why a port can't be opened.
    private let errors = Inbox<String>()

    /// The servers of the nodes in `cluster`. Each opens its port when its node starts.
    init(_ options: Options, of cluster: LiveCluster?) {
        self.options = options
        adopt(cluster)
    }

    private func port(of node: NodeID) -> Int { options.firstPort + Int(node.rawValue) - 1 }

    /// A descriptor that becomes readable when a port can't be opened.
    var descriptor: Int32 { errors.descriptor }

    /// Returns the errors since the last call, one sentence each.
    func takeErrors() -> [String] { errors.take() }

    /// Closes all ports. From now on, serves the nodes of `cluster` that run or start.
    func adopt(_ cluster: LiveCluster?, running: [NodeID] = []) {
        for port in changes.values { port.yield(.closed) }
        self.cluster = cluster
        // Set each address before the node starts, so that the nodes can announce them to each other.
        let host = options.host
        for node in cluster?.members ?? [] {
            cluster?.servedNode(of: node)?.setHTTPAddress("\(host):\(port(of: node))")
        }
        running.forEach(serve)
    }

    /// Answers all requests with 503 until the next ``adopt(_:running:)``.
    func refuseRequests() {
        guard cluster != nil else { return }
        cluster = nil
        for port in changes.values { port.yield(.refusing) }
    }

    private func serve(_ node: NodeID) {
        if let served = cluster?.servedNode(of: node) { portChanges(of: node).yield(.serving(served)) }
    }

    /// Opens and closes ports as nodes start and stop.
    func handle(_ events: [Event]) {
        guard cluster != nil else { return }
        for case .node(let node, _, let event) in events.map(\.kind) {
            switch event {
            case .started: serve(node)
            case .stopped, .failed: changes[node]?.yield(.closed)
            default: break
            }
        }
    }

    func close() {
        for port in changes.values {
            port.yield(.closed)
            port.finish()
        }
    }

    private func portChanges(of node: NodeID) -> AsyncStream<Use>.Continuation {
        if let known = changes[node] { return known }
        let (stream, continuation) = AsyncStream.makeStream(of: Use.self)
        changes[node] = continuation
        let service = ServiceOptions(besideDashboard: port(of: node), isShared: options.isShared)
        let host = options.host
        Task.detached { [errors] in await HTTPServers.run(stream, of: node, service, at: host, errors) }
        return continuation
    }

    /// Opens and closes the port of one node, in the order of `changes`.
    private nonisolated static func run(
        _ changes: AsyncStream<Use>, of id: NodeID, _ options: ServiceOptions, at host: String, _ errors: Inbox<String>
    ) async {
        var serving: Task<Void, Never>?
        for await use in changes {
            serving?.cancel()
            await serving?.value
            serving = Task {
                do {
                    switch use {
                    case .closed: break
                    case .serving(let node):
                        try await KeyValueService(node: node, options: options).run {
                            node.setHTTPAddress("\(host):\($0)")
                        }
                    case .refusing: try await AbsentService(because: absence, options: options).run()
                    }
                } catch {
                    errors.put("\(id) \(error)")
                }
            }
        }
    }

    private nonisolated static let absence =
        "the dashboard shows a lesson or a what-if, and this cluster waits: retry when the user has returned to it with q q"
}

extension HTTPServers.Options {
    /// The host in the nodes' HTTP addresses, to which nodes redirect clients. All permitted clients can reach it.
    var host: String { isShared ? HTTPServers.addresses.first ?? "127.0.0.1" : "127.0.0.1" }

    /// Returns a sentence for the user: how to use the HTTP API, and from which machines.
    func sentence(nodes: Int) -> String {
        let ports = nodes > 1 ? "\(firstPort) to \(firstPort + nodes - 1)" : "\(firstPort)"
        guard isShared else { return "HTTP API for this machine: curl 127.0.0.1:\(firstPort)/status" }
        // The command comes first, because the end of the line may not fit on the screen.
        let others = HTTPServers.addresses.dropFirst().map { ", and at \($0)" }.joined()
        return
            "curl \(host):\(firstPort)/status: anyone on the network can read and write all keys, on ports \(ports)\(others)"
    }
}

extension ServiceOptions {
    /// The options of a server that runs while the dashboard is open.
    ///
    /// - Parameter isShared: Whether other machines can connect.
    init(besideDashboard port: Int, isShared: Bool) {
        let hasOnlyIPv6 = isShared && HTTPServers.addresses.areIPv6
        self.init(host: !isShared ? "127.0.0.1" : hasOnlyIPv6 ? "::" : "0.0.0.0", port: port)
        names = isShared ? HTTPServers.machineNames : []
        hostAdvice = "use the address of the dashboard's computer in digits, or localhost through an SSH tunnel"
        // A killed node must not complete its responses, so its connections close almost at once.
        limits.ending = .milliseconds(20)
    }
}

extension HTTPServers {
    /// The host names under which other machines may reach this one.
    nonisolated static var machineNames: [String] {
        let name = ProcessInfo.processInfo.hostName
        return [name, name + ".local"]
    }

    /// This machine's addresses for others in the network, as hosts in URLs.
    nonisolated static var addresses: [String] { LocalAddresses.now.all.map(\.asURLHost) }
}
