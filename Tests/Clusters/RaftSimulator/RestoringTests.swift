import ClusterControl
import Effort
import Lessons
import RaftCore
import RaftEvents
import Script
import ScriptPlayer
import Testing

@testable import RaftSimulator

/// The state of a cluster after a lesson has ended or was left early.
struct RestoringTests {
    /// A cluster, and the state derived from its events.
    private struct Watched {
        let cluster: SimulatedCluster
        var clusterState: ClusterState

        mutating func perform(_ command: Command) throws { _ = try cluster.perform(command, given: clusterState) }

        /// Advances the time until `isSo` returns true. Returns false if that takes longer than `timeout`.
        mutating func wait(within timeout: Interval = .seconds(20), until isSo: (ClusterState) -> Bool) -> Bool {
            let end = cluster.now + timeout
            return cluster.run { events in
                for event in events { clusterState.apply(event) }
                if isSo(clusterState) { return .finished(true) }
                return cluster.now < end ? .waiting(until: end) : .finished(false)
            }
        }

        /// Restores the cluster, and starts the nodes that are down.
        mutating func restore() throws {
            cluster.holdsTurns = false
            cluster.restore(given: clusterState)
            if cluster.isFrozen { try perform(.thaw) }
            // After a reset the nodes are still starting.
            let cluster = cluster
            _ = wait { _ in cluster.isSettled }
            let down = clusterState.nodes.filter { !$0.isRunning }.map { NodeReference.node($0.id) }
            if !down.isEmpty { try perform(.nodes(.revive, down)) }
        }
    }

    @Test("a disk that is repaired while its node starts takes writes again")
    func repairDuringStart() throws {
        var watched = Watched(cluster: SimulatedCluster(.init(nodes: 3, seed: 1)), clusterState: ClusterState())
        func perform(_ lines: String...) throws {
            for line in lines {
                guard case .command(let command) = try Statement.Kind(parsing: line, nodes: nil) else { continue }
                try watched.perform(command)
            }
        }
        watched.cluster.start()
        #expect(watched.wait { $0.leader != nil && $0.isConverged })
        try perform("kill 3", "disk 3 fail")
        #expect(watched.wait { $0[NodeID(3)]?.disk == .fail })
        try perform("revive 3", "disk 3 ok", "set x 1 &")
        #expect(watched.wait { $0.nodes.allSatisfy { $0.isRunning && !$0.store.isEmpty } })
    }

    @Test(
        "the restored cluster elects a new leader after every step of a lesson, and after its end",
        arguments: Effort.sample(of: Lesson.all))
    func elects(lesson: Lesson) throws {
        let script = try lesson.script()
        let cluster = SimulatedCluster(
            .init(nodes: script.nodes ?? 5, seed: 3, latency: .milliseconds(10) ... .milliseconds(30)))
        var player = Player(script, pacing: PlayerPacing(pace: nil))
        var steps = 0
        while true {
            player.handle(cluster.takeEvents())
            let step = player.advance(on: cluster)
            if case .waiting(let moment) = step, player.slide == nil || player.work != nil {
                cluster.waitForEvents(until: moment)
                continue
            }
            steps += 1
            if cluster.hasStarted {
                var watched = Watched(cluster: cluster.copy(), clusterState: player.clusterState)
                try watched.restore()
                #expect(watched.wait { $0.leader != nil }, "\(lesson), step \(steps)")
                // A single server has no successor.
                if watched.clusterState.nodes.count == 1 { player.next(); continue }
                let leader = try #require(watched.clusterState.leader?.id)
                try watched.perform(.nodes(.kill, [.leader]))
                let isElected = watched.wait(within: .seconds(5)) { $0.leader.map { $0.id != leader } ?? false }
                #expect(isElected, "\(lesson), step \(steps): \(watched.clusterState.table)")
            }
            if case .finished = step { return }
            player.next()
        }
    }
}
