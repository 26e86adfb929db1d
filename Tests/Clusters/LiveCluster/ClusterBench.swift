import ClusterControl
import LiveCluster
import Platform
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Testing

/// A live or simulated cluster of three nodes, and the state derived from its events.
final class ClusterBench {
    enum Kind: CaseIterable {
        case live
        case simulated
    }

    let cluster: any Cluster
    private(set) var clusterState = ClusterState()
    /// All events so far.
    private(set) var events: [Event] = []

    private struct TimedOut: Error, CustomStringConvertible {
        let description: String
    }

    init(_ kind: Kind, latency: ClosedRange<Interval> = .zero ... .zero) throws {
        switch kind {
        case .live: cluster = try LiveCluster(.init(nodes: 3, latency: latency))
        case .simulated: cluster = SimulatedCluster(.init(nodes: 3, latency: latency))
        }
        cluster.start()
    }

    /// Starts a live cluster with these options, after a command if one is given.
    init(_ options: LiveCluster.Options, after line: String? = nil) throws {
        cluster = try LiveCluster(options)
        if let line { try begin(line) }
        cluster.start()
    }

    /// Starts a live cluster.
    init(_ live: LiveCluster) {
        cluster = live
        live.start()
    }

    /// The cluster of a live bench.
    var live: LiveCluster { get throws { try #require(cluster as? LiveCluster) } }

    deinit { close() }

    /// Stops the nodes, which otherwise happens when the bench is no longer used.
    func close() { (cluster as? LiveCluster)?.close() }

    /// Reads events until the cluster is settled and `isDone` returns true, and returns them. Fails after two minutes.
    @discardableResult
    func follow(until isDone: (ClusterState) -> Bool = { _ in true }) throws -> [Event] {
        let (first, end) = (events.count, ContinuousClock.now + .seconds(120))
        while true {
            let new = cluster.takeEvents()
            events += new
            for event in new { clusterState.apply(event) }
            if cluster.isSettled, isDone(clusterState) { return Array(events[first...]) }
            guard ContinuousClock.now < end else {
                let nodes = clusterState.nodes.map { "\($0.id) \($0.standing.rawValue) \($0.failure ?? "")" }
                throw TimedOut(
                    description: "settled: \(cluster.isSettled), \(nodes), after \(events.suffix(5).map(\.kind))")
            }
            if let live = cluster as? LiveCluster {
                // Unlike `waitForEvents`, this releases no watched nodes, and ends although the clock is frozen.
                RealTime.wait(forReadable: [live.eventDescriptor ?? -1], nanoseconds: 1_000_000_000)
            } else {
                cluster.waitForEvents(until: nil)
            }
        }
    }

    /// Runs a command, and returns the events until the cluster is settled.
    @discardableResult
    func perform(_ line: String) throws -> [Event] {
        try begin(line)
        return try follow()
    }

    func begin(_ line: String) throws {
        guard case .command(let command)? = try Statement.Kind(parsing: line, nodes: nil) else {
            throw CommandError("'\(line)' is not a command")
        }
        try cluster.perform(command, given: clusterState)
    }

    /// Freezes the clock while one node leads and the others follow.
    func freezeWithLeader() throws {
        while true {
            try follow { ($0.leader?.commit ?? .zero) > .zero && $0.isConverged }
            try perform("freeze")
            // The first step finishes what was under way between sockets and disks.
            try perform("step")
            // On a busy machine the clock may have stopped during another election.
            let (leader, nodes) = (clusterState.leader, clusterState.nodes)
            let isCalm = nodes.allSatisfy { $0.term == leader?.term && ($0.id == leader?.id || $0.role == .follower) }
            if leader != nil, isCalm { return }
            try perform("thaw")
        }
    }
}
