import ClusterTime
import NIOCore
import RaftCore
import RaftEvents

// Elections that commands start.

extension PeerProxies {
    /// Completes when a member and `others` have opened their streams to each other, or after five seconds.
    func connection(of node: NodeID, with others: [NodeID], triesLeft: Int = 100) -> EventLoopFuture<Void> {
        let routes = others.flatMap { [PeerRoute(from: node, to: $0), PeerRoute(from: $0, to: node)] }
        let isConnected = routes.allSatisfy { streams[MessageStream.Key(route: $0, framing: .message)] != nil }
        guard !isConnected, triesLeft > 0 else { return loop.makeSucceededVoidFuture() }
        let proxies = NIOLoopBound(self, eventLoop: loop)
        return loop.flatScheduleTask(in: .milliseconds(50)) {
            proxies.value.connection(of: node, with: others, triesLeft: triesLeft - 1)
        }.futureResult
    }

    /// Makes a member start an election, as soon as it is connected to `others`. A member that stops before that gets no
    /// message.
    func startElection(
        of node: NodeID, with message: RaftMessage, from sender: NodeID, connectedTo others: [NodeID]
    ) -> EventLoopFuture<Void> {
        let (proxies, run) = (NIOLoopBound(self, eventLoop: loop), runCounts[node])
        return connection(of: node, with: others).map {
            guard proxies.value.runCounts[node] == run else { return }
            proxies.value.startElection(of: node, with: message, from: sender)
        }
    }

    /// Makes a member start an election, as in a leadership transfer (thesis §3.10).
    ///
    /// The message has no effect if it is lost, or if the member still has membership changes to apply, as right after
    /// its first start. It is therefore repeated every second of cluster time, until the member sends a message of a
    /// later term. If an earlier message worked, the member is in a later term, and ignores the repetition.
    ///
    /// - Parameter message: A `MsgTimeoutNow`. Its term isn't 0, because etcd accepts that in any term.
    func startElection(of node: NodeID, with message: RaftMessage, from sender: NodeID, repetitions: Int = 4) {
        inject(message, from: sender, to: node)
        elections[node]?.cancel()
        guard repetitions > 0 else { return }
        let (proxies, due) = (NIOLoopBound(self, eventLoop: loop), clock.now + .seconds(1))
        let pause = TimeAmount.milliseconds(100)
        elections[node] = loop.scheduleRepeatedTask(initialDelay: pause, delay: pause) { task in
            let own = proxies.value
            let hasStarted = own.terms[node] ?? 0 > message.term
            guard hasStarted || own.clock.now >= due else { return }
            task.cancel()
            guard !hasStarted else { return }
            own.startElection(of: node, with: message, from: sender, repetitions: repetitions - 1)
        }
    }
}
