import ClusterControl
import Dispatch
import NIOCore
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import Script
import Testing

@testable import LiveCluster
@testable import RealNode

/// A node that gets no processor time for a while.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct StallTests {
    @Test(
        "a node that stalled handles the waiting messages before its election timer, also if it stalls again at once",
        arguments: [false, true])
    func stalled(stallsAgain: Bool) throws {
        // No other node can start an election, and no leader steps down, however slow the machine is.
        var settings = Settings()
        settings.options.checkQuorum = false
        let bench = try ClusterBench(.init(nodes: 3, settings: settings), after: "hold-timer 2 3")
        let follower = NodeID(2)
        try bench.follow { $0.leader != nil && $0.isConverged }
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        // The timer runs only from the beginning of the stall, because on a slow machine it could expire before.
        try bench.live.hosts[follower]?.execute { host in
            host.handle(.intervention(.holdTimer(false)))
            if stallsAgain { host.loop.scheduleTask(in: .milliseconds(400)) { usleep(5_000) } }
            gate.wait()
        }
        let first = bench.events.count
        func events(after index: Int) -> [Event.Kind] { bench.events[index...].map(\.kind) }
        try bench.follow { _ in
            events(after: first).contains { if case .node(follower, _, .timerFreed) = $0 { true } else { false } }
        }
        let (since, stall) = (bench.cluster.now, bench.events.count)
        // The second message shows that the leader has written the first one to the socket.
        try bench.follow { state in
            let sent = events(after: stall).count {
                if case .sent(let sent) = $0 { sent.message.to == follower } else { false }
            }
            return sent >= 2 && state.now > since + .milliseconds(600)
        }
        gate.signal()
        func isDelivery(_ kind: Event.Kind) -> Bool {
            if case .delivered(let message) = kind { message.to == follower } else { false }
        }
        try bench.follow { _ in events(after: stall).contains(where: isDelivery) }
        // After that delivery, the leader may be the one that gets no time.
        let campaigns = events(after: stall).prefix { !isDelivery($0) }.filter {
            if case .node(_, _, .raft(.roleChanged)) = $0 { true } else { false }
        }
        #expect(campaigns.isEmpty, "twice its election timeout has passed, and its leader lives")
    }
}
