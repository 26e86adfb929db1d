import Canvas
import ClusterControl
import Dashboard
import DashboardState
import KeyValue
import LiveCluster
import RaftCore
import RaftEvents

// Measures how long it takes to start a what-if on real nodes: `what-if-benchmark`.

/// Returns the times from the key to the first frame of a what-if, at moments all over the timeline.
///
/// - Parameter count: The number of events that five real nodes have had before, under load.
func whatIfTimes(afterEvents count: UInt64) throws -> [Duration] {
    var options = LiveCluster.Options(nodes: 5)
    options.pastBytes = PastLimit.nodeBytes
    let cluster = try LiveCluster(options)
    defer { cluster.close() }
    var model = Model(Setup(size: Size(rows: 40, columns: 120), speed: ClockSpeed(rate: 1)), ClusterTraits())
    func follow(until isDone: (ClusterState) -> Bool) {
        cluster.run { events in
            _ = model.update(.events(events, now: cluster.now))
            return isDone(model.present) ? .finished(()) : .waiting(until: nil)
        }
    }
    cluster.start()
    follow { $0.leader != nil }
    try cluster.perform(.load(Load(rate: 1_000)), given: model.present)
    follow { $0.sequence >= count }
    try cluster.perform(.freeze, given: model.present)
    _ = model.update(.forgot(upTo: cluster.past?.forgotten ?? 0))
    let timeline = model.run.derived.timeline
    return try (10..<100).map { percent in
        var copy = model
        _ = copy.update(.pointed(.event(timeline.startIndex + timeline.count * percent / 100)))
        return try ContinuousClock().measure {
            guard case .replace(let replacement)? = copy.update(.key(.character("x"))).first,
                case .branch(let branch) = replacement.successor
            else {
                throw CommandError("no what-if begins at \(percent) % of the timeline")
            }
            let nodes = try cluster.branch(at: branch.point, given: copy.run.clusterState)
            for command in branch.commands { try nodes.perform(command, given: copy.run.clusterState) }
            _ = copy.update(.replaced(replacement, ClusterTraits(of: nodes), faults: copy.present.userFaults))
            _ = copy.update(.events(nodes.takeEvents(), now: nodes.now))
            _ = copy.view()
        }
    }
}

// An idle dashboard has about 2,700 events in a minute.
for (age, count) in [("one minute", 2_700 as UInt64), ("two hours", 324_000), ("ten hours", 1_620_000)] {
    let times = try whatIfTimes(afterEvents: count).map { Int($0 / .milliseconds(1)) }.sorted()
    print("a what-if after the events of \(age) starts in \(times[times.count / 2]) ms, \(times.last ?? 0) at most")
}
