import Canvas
import ClusterControl
import Dashboard
import DashboardState
import RaftCore
import RaftEvents
import RaftSimulator
import Script

/// A dashboard at 120x40, with five simulated nodes whose events it gets without waiting.
struct Workload {
    private(set) var model = Model(
        Setup(size: Size(rows: 40, columns: 120), speed: ClockSpeed(rate: 1)), ClusterTraits())
    private let cluster = SimulatedCluster(.init(nodes: 5, seed: 7, latency: .milliseconds(10) ... .milliseconds(14)))

    init() {
        cluster.start()
        pass(.seconds(1))
    }

    /// Runs the traffic of the key `&`. The leader is killed once a minute.
    mutating func runTraffic(minutes: Int) throws {
        try perform("load 40/s")
        for _ in 0..<minutes {
            try perform("kill leader")
            pass(.seconds(5))
            try perform("undo")
            pass(.seconds(55))
        }
    }

    mutating func write(keys count: Int) throws {
        let clients = 100
        for number in 0..<count {
            try perform("set user-\(number &* 7_919 % count) \(number) as c\(number % clients)")
            if number % clients == clients - 1 { pass(.milliseconds(60)) }
        }
    }

    mutating func pass(_ time: Interval) {
        let end = cluster.now + time
        var events: [Event] = []
        while cluster.now < end {
            cluster.waitForEvents(until: end)
            events += cluster.takeEvents()
            guard events.count > 200 || cluster.now >= end else { continue }
            _ = model.update(.events(events, now: cluster.now))
            events = []
        }
    }

    private func perform(_ line: String) throws {
        guard case .command(let command)? = try Statement.Kind(parsing: line, nodes: nil) else {
            throw CommandError("'\(line)' is not a command")
        }
        try cluster.perform(command, given: model.present)
    }
}
