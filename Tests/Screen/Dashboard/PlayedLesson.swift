import Canvas
import ClusterControl
import Lessons
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer

@testable import Dashboard
@testable import DashboardState

/// A lesson on simulated nodes, with the dashboard as its audience sees it.
struct PlayedLesson {
    private let cluster: SimulatedCluster
    private var player: Player
    private(set) var model: Model

    init(_ lesson: Lesson, rows: Int, columns: Int, seed: UInt64 = 3, choices: [Int: Int] = [:]) throws {
        let script = try lesson.script()
        cluster = SimulatedCluster(
            .init(nodes: script.nodes ?? 5, seed: seed, latency: .milliseconds(10) ... .milliseconds(30)))
        player = Player(script, pacing: PlayerPacing(pace: PlayerPacing.defaultPace))
        player.pacing?.choices = choices
        model = Model(
            Setup(size: Size(rows: rows, columns: columns), speed: ClockSpeed(rate: PlayerPacing.defaultPace)),
            ClusterTraits())
        model.presentOnNewCluster(script, ActivityStart(ActivitySubject(named: lesson.name), step: 1))
    }

    /// The lines that the cluster has refused.
    var refusals: [String] { player.warnings + player.refusals }

    /// Carries out a command of the presenter, and lets a moment pass.
    mutating func perform(_ command: Command) throws {
        _ = try? cluster.perform(.thaw, given: model.present)
        try cluster.perform(command, given: model.present)
        let end = cluster.now + .milliseconds(100)
        while cluster.now < end {
            cluster.waitForEvents(until: end)
            _ = model.update(.events(cluster.takeEvents(), now: cluster.now))
        }
    }

    /// Goes to the next slide, or from a question to its answer. Returns it; `nil` at the end of the lesson.
    mutating func next() -> Slide? {
        if player.pacing?.slides.isEmpty == false { player.next() }
        while true {
            let events = cluster.takeEvents()
            player.handle(events)
            _ = model.update(.events(events, now: cluster.now))
            let step = player.advance(on: cluster)
            let isWaiting = player.slide != nil && player.work == nil
            let phase: LessonState.Phase = isWaiting ? .waitingForPresenter : .playing(awaiting: player.work ?? "")
            _ = model.update(.progress(LessonProgress(slides: player.pacing?.slides ?? [], phase)))
            switch step {
            case .finished: return nil
            case .waiting(let moment):
                if isWaiting {
                    let events = cluster.takeEvents()
                    player.handle(events)
                    _ = model.update(.events(events, now: cluster.now))
                    return player.slide
                }
                cluster.waitForEvents(until: moment)
            }
        }
    }
}
