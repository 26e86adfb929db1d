import Canvas
import ClusterControl
import ClusterTime
import DashboardState
import EffectRunner
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenSupport
import Script

@testable import Dashboard

/// A whole session on simulated nodes. Real time is simulated, too.
final class SimulatedSession: EffectRunner {
    var clusterManager: ClusterManager
    var model: Model
    /// The reasons of all lessons' failures that the screen has shown.
    private(set) var failures: [String] = []
    private(set) var hasQuit: Bool = false
    /// The number of effects that a terminal would have answered, such as saving a file.
    private(set) var requestCount: Int = 0
    /// The lines that a terminal would have added to the file `progress`.
    private(set) var progress: Set<String> = []
    var keptScripts: [String: String] = [:]
    var scripts: [String: Script] = [:]
    /// All clusters so far, also closed ones and branches.
    private(set) var clusters: [SteppedCluster] = []
    /// True if no further cluster can be opened.
    var refusesClusters: Bool = false
    /// Runs after each change of the cluster or the screen.
    var onLook: (SimulatedSession) -> Void = { _ in }
    private let seed: UInt64
    private var isPaced = false
    /// The real time in nanoseconds.
    private(set) var time: Int64 = 10_000_000_000

    private static let frame: Int64 = 50_000_000

    /// Starts the nodes, and waits until they have committed their first entry.
    ///
    /// - Parameter age: The term and the number of entries on the nodes' disks.
    /// - Parameter isPaced: True for the dashboard's defaults, false for real time and the extensions, as with `--http`.
    /// - Parameter standsInForReal: False for a session as with `--simulated`.
    init(
        seed: UInt64 = 1, nodes: Int = 5, age: Int = 0, size: Size = Size(rows: 24, columns: 80), isPaced: Bool = false,
        standsInForReal: Bool = true, hasFixedPlace: Bool = false, pastBytes: Int = PastLimit.nodeBytes
    ) {
        self.seed = seed
        self.isPaced = isPaced
        let timing: ClusterTiming = isPaced ? .textbook : .standard
        let settings = timing.applied(to: isPaced ? .paper : Settings())
        let options = SimulatedCluster.Options(nodes: nodes, seed: seed, latency: timing.latency, settings: settings)
        let first = SteppedCluster(options, standsInForReal: standsInForReal, pastBytes: pastBytes)
        first.hasFixedPlace = hasFixedPlace
        clusterManager = ClusterManager(first)
        let speed = ClockSpeed(rate: isPaced ? 0.1 : 1, isAutomatic: isPaced)
        model = Model(Setup(size: size, speed: speed), ClusterTraits(of: first), electsInRealTime: isPaced)
        try? admit(first)
        let term = Term(UInt64(age))
        let log = Array(repeating: Entry(term: term, payload: .noop), count: age)
        for node in 1...nodes where age > 0 {
            try? clusterManager.cluster?.prepare(Boot(node: NodeID(node), term: term, log: log))
        }
        clusterManager.cluster?.start()
        wait { self.present.leader?.commit ?? .zero > .zero }
    }

    /// Opens a saved script, as `--resume`, a link and a reload do, or else as `play` does.
    init(opening script: Script, seed: UInt64, isRestoring: Bool) {
        self.seed = seed
        let first = SteppedCluster(.init(nodes: script.nodes ?? 5, seed: seed, latency: ClusterTiming.standard.latency))
        clusterManager = ClusterManager(first)
        model = Model(Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits(of: first))
        let subject =
            isRestoring ? .restoring(script, then: nil, remark: nil) : ActivitySubject(of: script, named: "saved.raft")
        update(.presenting(script, ActivityStart(subject)))
    }

    /// The nodes on the screen; `nil` in a task.
    var cluster: SimulatedCluster? { (clusterManager.cluster as? SteppedCluster)?.cluster }
    var pace: Double { model.speed.rate }
    var storeTable: [String] { model.view().storeTable }
    var screen: String { model.view().text }
    var activeLesson: ActiveLesson? { model.run.activeLesson }
    var task: TaskState? { model.run.activity.task }
    var line: String? { model.screen.typedLine?.text }
    var leader: Int { Int(present.leader?.id.rawValue ?? 0) }

    /// Types letters, and lets seconds pass after each.
    func type(_ text: String, every seconds: Double = 0) {
        for letter in text { press(letter == "\n" ? .enter : .character(letter), andWait: seconds) }
    }

    func press(_ key: Key, andWait seconds: Double = 0) {
        update(.typed(key, at: time))
        look()
        wait(seconds)
    }

    func send(_ message: DashboardMessage) {
        update(message)
        look()
    }

    func begin(_ start: ActivityStart) throws { try apply(model.effect(for: .start(start))) }

    /// Replaces the cluster as the command line does.
    func replaceCluster(by successor: Successor) {
        do { execute(try model.effect(for: successor)) } catch { update(.refused(error)) }
    }

    /// Enters lines at the prompt, and waits for their answers.
    func command(_ lines: String...) {
        for line in lines {
            type(":\(line)\n")
            wait(0.5)
        }
    }

    func wait(_ seconds: Double) { wait(atMost: seconds) { false } }

    @discardableResult
    func wait(atMost seconds: Double = 600, until isDone: () -> Bool) -> Bool {
        let end = time + Int64(seconds * 1e9)
        while !isDone(), time < end {
            guard let cluster = clusterManager.cluster else {
                clusterManager.slowdown = model.slowdown
                time += max(1_000_000, clusterManager.delay(at: 0, pace: pace) ?? SimulatedSession.frame)
                if let deadline = model.keyDeadline, time >= deadline { update(.silence) }
                look()
                continue
            }
            let rate = model.present.rate / Double(model.slowdown)
            let before = cluster.now
            let step = max(
                1_000, min(SimulatedSession.frame, end - time, clusterManager.delay(at: rate, pace: pace) ?? .max))
            cluster.waitForEvents(until: before + Interval(nanoseconds: Int64(Double(step) * rate) + 1))
            time += rate > 0 ? Int64(Double((cluster.now - before).nanoseconds) / rate) + 1 : 1_000_000 + step
            if let deadline = model.keyDeadline, time >= deadline { update(.silence) }
            look()
        }
        return isDone()
    }

    /// Waits until the lesson needs its presenter, or is over.
    @discardableResult
    func awaitStep() -> Bool {
        wait { activeLesson.map { $0.ending != nil || $0.isPresenting && present.rate == 0 } ?? true }
    }

    /// Waits until a task's picture has got to the end of its script, and has its verdict.
    func awaitMove() { wait { clusterManager.taskDriver == nil || clusterManager.delay(at: 0, pace: pace) == nil } }

    func look() {
        readEvents()
        advanceLesson()
        advanceTask(to: time, at: pace, slowdown: model.slowdown)
        if isPaced || model.run.isPlaying { _ = model.keepPace(at: time) }
        onLook(self)
        if let ending = activeLesson?.ending, ending.isTrouble, failures.last != ending.text {
            failures.append(ending.text)
        }
    }

    // MARK: - EffectRunner

    var auditedState: AuditedState { model.auditedState }
    var timeline: Timeline? { model.run.derived.timeline }
    var hasSlowMotion: Bool { true }

    func show(_ message: DashboardMessage) -> [Effect] { model.update(message) }
    func readEvents() { if let cluster = clusterManager.cluster { update(.events(takeEvents(), now: cluster.now)) } }

    /// As in a terminal, the work that a step of the frozen clock has begun is finished.
    func settle() {
        readEvents()
        guard let cluster, present.rate == 0, !cluster.holdsTurns else { return }
        while true {
            cluster.waitForEvents(until: cluster.now)
            if cluster.isSettled { return }
            readEvents()
        }
    }

    func adoptCluster(isBesideOwn: Bool) {}
    func keptScript(ofTask name: String) -> String? { keptScripts[name] }

    func keep(_ script: String, ofTask name: String) -> Bool {
        keptScripts[name] = script
        return true
    }

    func carryOut(_ effect: SessionEffect) {
        if case .screen(.remember) = effect { return }
        if case .screen(.keepProgress(let line)) = effect { progress.insert(line) }
        requestCount += 1
        hasQuit = hasQuit || effect == .quit
    }

    func script(ofLesson name: String, for replacement: Replacement) throws(CommandError) -> Script {
        guard let script = try? scripts[name] ?? Lesson(named: name)?.script() else { throw CommandError("no lesson") }
        return script
    }

    func openCluster(nodes: Int?, for replacement: Replacement) throws(CommandError) -> any RunningCluster {
        let options = SimulatedCluster.Options(nodes: nodes ?? 5, seed: seed, latency: ClusterTiming.standard.latency)
        let cluster = SteppedCluster(options)
        cluster.hasPhones = replacement.successor == .phones
        if case .reset = replacement.successor { cluster.hasFixedPlace = clusterManager.cluster?.hasFixedPlace == true }
        try admit(cluster)
        return cluster
    }

    private func admit(_ cluster: SteppedCluster) throws(CommandError) {
        guard !refusesClusters else { throw CommandError("no port is free") }
        clusters.append(cluster)
        cluster.onBranch = { [unowned self] branch throws(CommandError) in try admit(branch) }
    }
}
