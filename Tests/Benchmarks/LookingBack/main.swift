import Canvas
import ClusterControl
import Dashboard
import KeyValue
import Moment
import RaftCore
import RaftEvents
import RaftSimulator

// Measures the cost of looking back: `looking-back-benchmark`. The dashboard receives a hundred thousand events of a
// simulated cluster under load, jumps to earlier moments, draws each of them, and shows an event's causes.

let clock = ContinuousClock()

/// At least `count` events of five nodes under load.
func events(_ count: Int) throws -> [Event] {
    let cluster = SimulatedCluster(.init(nodes: 5, seed: 1, latency: .milliseconds(1) ... .milliseconds(3)))
    var (clusterState, events) = (ClusterState(), [Event]())
    cluster.start()
    var isLoaded = false
    return try cluster.run { new in
        for event in new { clusterState.apply(event) }
        events += new
        if !isLoaded, clusterState.leader != nil {
            try cluster.perform(.load(Load(rate: 2_000)), given: clusterState)
            isLoaded = true
        }
        return events.count < count ? .waiting(until: nil) : .finished(events)
    }
}

func milliseconds(_ duration: Duration) -> Double { (duration / .milliseconds(1) * 100).rounded() / 100 }

let all = try events(110_000)
var model = Model(Setup(size: Size(rows: 40, columns: 120), speed: ClockSpeed(rate: 1)), ClusterTraits())
let folding = clock.measure {
    for start in stride(from: 0, to: all.count, by: 500) {
        let batch = Array(all[start..<min(all.count, start + 500)])
        _ = model.update(.events(batch, now: batch[batch.count - 1].at))
    }
}
let whole = model
var jumps: [Duration] = []
var drawing: [Duration] = []
for round in 0..<240 {
    model = whole
    // The timeline bar is the third row from below, and each of its columns is a moment.
    let click = Mouse(.press, row: 37, column: round / 2)
    jumps.append(clock.measure { _ = model.update(.key(.mouse(click))) })
    drawing.append(clock.measure { _ = model.view() })
}
for _ in 0..<200 {
    jumps.append(clock.measure { _ = model.update(.key(.left)) })
    drawing.append(clock.measure { _ = model.view() })
}
model = whole
let why = clock.measure { _ = model.update(.key(.character("e"))) }
func middle(_ times: [Duration]) -> Double { milliseconds(times.sorted()[times.count / 2]) }
func most(_ times: [Duration]) -> Double { milliseconds(times.max() ?? .zero) }
print(
    "looking back: \(all.count) events, \(Int(Double(all.count) / (folding / .seconds(1)))) a second folded;",
    "a jump takes \(middle(jumps)) ms, \(most(jumps)) at most; drawing \(middle(drawing)) ms, \(most(drawing)) at most;",
    "why, \(milliseconds(why)) ms")

// An idle dashboard has about 2,700 events in a minute.
for (age, count) in [("one minute", 2_700 as UInt64), ("two hours", 324_000), ("ten hours", 1_620_000)] {
    let times = try whatIfTimes(afterEvents: count)
    print("a what-if after the events of \(age) starts in \(middle(times)) ms, \(most(times)) at most")
}
