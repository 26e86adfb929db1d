import KeyValue
import NIOCore
import NodeForHTTP
import RaftCore
import RealNode
import StandaloneNode

// HTTP access to the nodes. Each node's HTTP server has its own clients, which know only that node.

extension LiveCluster {
    /// Returns the interface for the HTTP server of `node`; `nil` if there is no such node.
    package func servedNode(of node: NodeID) -> ServedHost? {
        if let known = servedNodes[node] { return known.node }
        guard let host = hosts[node] else { return nil }
        events.expectHTTPCalls()
        let loop = host.eventLoop
        let (events, clock, numbers, suffix) = (events, clock, callNumbers, ClientHost.randomSuffix)
        let clients = try? loop.submit {
            let clients = ClientHost(
                loop: loop, events: events, clock: clock, callNumbers: numbers, sessionSuffix: suffix,
                callTimeout: Client.callTimeout, onlyNode: host)
            return NIOLoopBound(clients, eventLoop: loop)
        }.wait()
        guard let clients else { return nil }
        let served = ServedHost(id: node, host: host, clients: clients, hub: hub) { _, _ in
            .failed("this node runs in a dashboard: type the command at its prompt")
        }
        servedNodes[node] = (served, clients)
        return served
    }

    /// The dashboard's clients, and those of the HTTP servers.
    var allClients: [NIOLoopBound<ClientHost>] { [clients] + servedNodes.values.map(\.clients) }
}
