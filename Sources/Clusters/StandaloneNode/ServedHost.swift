import ClusterTime
import KeyValue
import NIOCore
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica
import RealNode

/// Gives a node's HTTP server access to the node, which is in the same process.
package struct ServedHost: ServedNode {
    package let id: NodeID
    private let host: HostReference
    private let clients: NIOLoopBound<ClientHost>
    private let hub: EventHub
    private let perform: @Sendable (String, _ awaitsEffect: Bool) async -> OrderResult
    /// Whether the node is alone in its process. Only then must it emit its own settings and faults to new subscribers.
    private let isAlone: Bool

    /// - Parameter perform: Carries out a command line.
    package init(
        id: NodeID, host: HostReference, clients: NIOLoopBound<ClientHost>, hub: EventHub, isAlone: Bool = false,
        perform: @escaping @Sendable (String, _ awaitsEffect: Bool) async -> OrderResult
    ) {
        self.id = id
        self.host = host
        self.clients = clients
        self.hub = hub
        self.perform = perform
        self.isAlone = isAlone
    }

    package func start(_ calls: [ServedCall]) {
        guard calls.contains(where: \.isLocalRead) else { return submit(calls) }
        // Check before the reads, because the store may recover right after them.
        host.execute { host in
            submit(host.replica.isStoreRecovered ? calls : calls.map { $0.duringRecovery(of: id) })
        }
    }

    private func submit(_ calls: [ServedCall]) {
        clients.eventLoop.execute { [clients, host] in
            for call in calls {
                clients.value.request(call.request, once: call.key) { [completion = call.completion] result in
                    switch result {
                    case .notLeader, .error: host.execute { completion($0.withCause(result)) }
                    default: completion(result)
                    }
                }
            }
        }
    }

    package func status() async -> ServedStatus? { try? await host.submit { $0.servedStatus }.get() }

    package func isReadingDisk() async -> Bool { (try? await host.submit { $0.replica.isReadingDisk }.get()) ?? false }

    package func faults() async -> [LastingFault] {
        guard let (present, first) = try? await host.submit({ ($0.replica.faults, $0.replica.firstFaults) }).get()
        else { return [] }
        // Both lists have the same differences in the same order. Changed settings count as faults.
        return zip(present.singleCommands(from: first), first.singleCommands(from: present)).map {
            LastingFault(command: $0.description, undo: $1.description)
        }
    }

    /// Returns the node's events, starting with its complete state. A standalone node first emits its settings and
    /// faults.
    package func eventStream() -> AsyncStream<[EventBatch]> {
        let stream = hub.listen(to: id)
        host.execute { [isAlone] host in
            if isAlone { host.change { $0.emitSettingsAndFaults() } }
            host.change { $0.emitState() }
            host.endTurn()
        }
        return stream
    }

    package func perform(line: String, awaitsEffect: Bool) async -> OrderResult { await perform(line, awaitsEffect) }

    /// Sets the node's HTTP address. While the node leads, its peers redirect clients there.
    package func setHTTPAddress(_ address: String) { host.execute { $0.httpAddress = address } }
}

extension ServedCall {
    fileprivate var isLocalRead: Bool { request.readMode == .local }

    /// Returns the call for a store that may still lack keys. A local read then fails instead of reporting them absent.
    fileprivate func duringRecovery(of node: NodeID) -> ServedCall {
        guard isLocalRead else { return self }
        return ServedCall(request, once: key) { result in
            switch result {
            case .notFound, .keys:
                completion(.error("\(node) hasn't caught up since it started: retry later, or ask another node"))
            default: completion(result)
            }
        }
    }
}

extension NodeHost {
    /// Returns the result of a failed call, with its cause if the node knows that.
    fileprivate func withCause(_ result: ClientResult) -> ClientResult {
        guard replica.isRunning else { return .error(.down(id)) }
        guard case .notLeader = result, let cause = problems.first else { return result }
        return .error(.other("\(id) reaches no leader, and nothing was changed; \(cause.text)"))
    }

    /// The node's status; `nil` while it is down.
    var servedStatus: ServedStatus? {
        guard let node = replica.memory.node, let state = replica.state else { return nil }
        let address = node.raft.leader.flatMap { httpAddress(of: $0) }
        var status = ServedStatus(
            term: replica.term, state: state, leaderAddress: address, isVoter: replica.memory.standing == .voter,
            clusterID: replica.clusterID, counters: counters)
        status.problems = problems
        if replica.memory.founding == nil { status.firstMembers = replica.knownFirstMembers }
        status.answeringVoters = answeringVoters?.sorted()
        status.diskHangSeconds = replica.diskHang(at: clock.now).map { Int($0.nanoseconds / 1_000_000_000) }
        return status
    }
}
