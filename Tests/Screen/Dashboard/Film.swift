import Canvas
import ClusterControl
import EffectRunner
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenContent

@testable import Dashboard
@testable import DashboardState

/// A dashboard with the automatic pace on simulated nodes. Real time is simulated, too.
struct Film {
    private let cluster: SimulatedCluster
    private(set) var model: Model
    /// The real time in seconds.
    private(set) var time: Double = 1
    /// Each sentence with the real time at which it appeared.
    private(set) var sentences: [(text: String, at: Double)] = []
    private var lastLine: Int?

    /// The seconds between two looks at the screen.
    private static let frame = 0.05

    /// Starts the nodes, and waits until they have committed their first entry.
    init(nodes: Int = 5, seed: UInt64 = 1) {
        let timing = ClusterTiming.textbook
        let settings = timing.applied(to: .paper)
        cluster = SimulatedCluster(.init(nodes: nodes, seed: seed, latency: timing.latency, settings: settings))
        let setup = Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 0.1, isAutomatic: true))
        model = Model(setup, ClusterTraits(), electsInRealTime: true)
        cluster.start()
        wait { $0.model.present.leader?.commit ?? .zero > .zero }
    }

    var screen: String { model.view().text }
    var sentence: String { sentences.last?.text ?? "" }
    var leader: Int { Int(model.present.leader?.id.rawValue ?? 0) }

    /// Returns the nodes that have asked for votes or pre-votes since a timeline index.
    func campaigners(since index: Int) -> NodeSet {
        NodeSet(
            model.run.derived.timeline[index...].compactMap { event -> NodeID? in
                guard case .sent(let sent) = event.kind, sent.message.kind == .voteRequest else { return nil }
                return sent.message.from
            })
    }

    /// Presses keys, and lets seconds pass. Returns the sentences that appear.
    @discardableResult
    mutating func type(_ keys: String, andWait seconds: Double = 0) -> [String] {
        let count = sentences.count
        for key in keys { update(.key(key == "\n" ? .enter : .character(key))) }
        look()
        let end = time + seconds
        wait(atMost: seconds) { $0.time >= end }
        return sentences[count...].map(\.text)
    }

    /// Returns the seconds until a condition is true.
    @discardableResult
    mutating func wait(atMost seconds: Double = 60, until isDone: (Film) -> Bool) -> Double {
        let start = time
        while !isDone(self), time < start + seconds {
            let rate = model.moment.actualRate
            let before = cluster.now
            cluster.waitForEvents(until: before + Interval(nanoseconds: Int64(Film.frame * rate * 1e9)))
            time += rate > 0 ? Double((cluster.now - before).nanoseconds) / 1e9 / rate : Film.frame
            look()
        }
        return time - start
    }

    /// Lets seconds pass, and returns the clock's mean rate.
    mutating func rate(over seconds: Double) -> Double {
        let before = cluster.now
        let passed = wait(atMost: seconds) { _ in false }
        return Double((cluster.now - before).nanoseconds) / 1e9 / passed
    }

    private mutating func look() {
        update(.events(cluster.takeEvents(), now: cluster.now))
        _ = model.keepPace(at: Int64(time * 1e9))
        let history = model.moment.history
        guard let line = history.lines.last, history.text(of: line) != sentence else { return }
        // A line that has gained a node is still the same line.
        let start = line.index == lastLine && line.period.upperBound > line.at ? sentences.removeLast().at : time
        sentences.append((history.text(of: line), start))
        lastLine = line.index
    }

    private mutating func update(_ message: DashboardMessage) {
        for case .perform(let command) in model.update(message) {
            do { try cluster.perform(command, given: model.present) } catch { update(.refused(error)) }
        }
    }
}
