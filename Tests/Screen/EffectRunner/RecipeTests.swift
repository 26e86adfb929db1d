import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing

@testable import Dashboard

/// The keys and commands that hints name do what the hints promise.
struct RecipeTests {
    /// The way to a state in which a hint appears, and the test of its promise.
    private struct Scene {
        let prepare: (SimulatedSession) -> Void
        let isReached: (SimulatedSession) -> Bool
    }

    private static func scene(of goal: Recipe.Goal) -> Scene {
        func keys(_ text: String, after lines: String...) -> (SimulatedSession) -> Void {
            { session in
                for line in lines { session.command(line) }
                session.type(text, every: 0.5)
            }
        }
        switch goal {
        case .write: return Scene(prepare: keys("w")) { $0.present.acknowledgedWrites == 1 }
        case .undo: return Scene(prepare: keys("ww")) { $0.present.nodes.allSatisfy { $0.isRunning && !$0.isWiped } }
        case .revival: return Scene(prepare: keys("x", after: "kill 3")) { $0.present[NodeID(3)]?.isRunning == true }
        case .oldCluster:
            return Scene(prepare: keys("rr", after: "set a 1")) { $0.present.hasUserWrites }
        case .threeNodes: return Scene(prepare: keys("|", after: "nodes 1")) { $0.present.nodes.count == 3 }
        case .usualLatency:
            return Scene(prepare: keys("H", after: "latency 3 200ms")) { session in
                session.present.links.values.allSatisfy { $0.latencyMax == ClusterTiming.standard.latency.upperBound }
            }
        case .noLoss: return Scene(prepare: keys("H", after: "loss 3 10%")) { !$0.present.hasFaults }
        case .releasedMessages: return Scene(prepare: keys("H", after: "hold 2>3")) { !$0.present.hasFaults }
        case .realTime: return Scene(prepare: keys("%", after: "speed 1/10")) { $0.present.rate == 1 }
        case .frozenClock: return Scene(prepare: { $0.press(.right) }, isReached: { $0.present.rate == 0 })
        case .runningClock: return Scene(prepare: keys("=((*x")) { $0.present.rate > 0 }
        case .present: return Scene(prepare: keys("=(Xqq")) { !$0.model.moment.isPast }
        case .exit: return Scene(prepare: keys("=(X")) { !$0.model.run.isWhatIf }
        case .course: return Scene(prepare: keys("", after: "hint")) { $0.screen.contains("The course") }
        case .nextLesson:
            return Scene(prepare: keys("qq", after: "set a 1", "lesson basics")) { $0.activeLesson != nil }
        case .restoredStep:
            return Scene(prepare: keys(" ", after: "lesson basics")) { $0.activeLesson?.isOffCourse == false }
        case .taskHint:
            return Scene(prepare: keys("\nn", after: "lesson task two-down")) { $0.model.moment.latestHint != nil }
        case .checks:
            return Scene(prepare: keys("=", after: "rule majorityCommits off")) {
                if case .checks? = $0.model.moment.lens { true } else { false }
            }
        case .futures: return Scene(prepare: keys("n", after: "futures 1 1 1")) { $0.model.moment.lens == .futures }
        case .audience: return Scene(prepare: keys("", after: "presenter 1234")) { $0.requestCount > 0 }
        case .help: return Scene(prepare: keys("Z")) { $0.model.overlays.hasHelp }
        }
    }

    @Test(
        "a hint's keys lead from the state in which it appears to its goal",
        arguments: Effort.sample(of: Recipe.Goal.allCases))
    func follows(goal: Recipe.Goal) throws {
        let (session, scene) = (SimulatedSession(), RecipeTests.scene(of: goal))
        scene.prepare(session)
        let recipe = try #require(session.awaitRecipe(for: goal), "\(session.screen)")
        #expect(session.screen.contains(recipe.words), "\(session.screen)")
        try #require(!scene.isReached(session))
        session.follow(recipe)
        #expect(session.wait(atMost: 5) { scene.isReached(session) }, "\(session.screen)")
    }

    @Test(
        "a hint in the console names a line to enter, because letters are text there",
        arguments: Effort.sample(of: [
            (["latency 3 200ms", "heal"], Recipe.Goal.usualLatency), (["latency 100ms", "heal"], .usualLatency),
            (["cut 1-2", "loss 3 10%", "heal"], .noLoss), (["kill 3", "heal"], .revival), (["hint"], .course),
            (["speed 1/10", "chaos on"], .realTime),
        ]))
    func console(lines: [String], goal: Recipe.Goal) throws {
        let session = SimulatedSession()
        session.type(">")
        for line in lines {
            session.type(line + "\n")
            session.wait(0.5)
        }
        let recipe = session.model.moment.recipe(for: goal)
        #expect(session.model.run.console.entries.last?.result.contains(recipe.words) == true, "\(session.screen)")
        session.follow(recipe)
        #expect(session.wait(atMost: 5) { RecipeTests.scene(of: goal).isReached(session) }, "\(session.screen)")
    }

    @Test("cutting the leader off gives two leaders without a recipe", .long, arguments: [3, 5])
    func twoLeaders(nodes: Int) {
        for seed in UInt64(1)...6 {
            let session = SimulatedSession(seed: seed, nodes: nodes, isPaced: true)
            session.type(seed.isMultiple(of: 2) ? "||" : "\(session.leader)i", every: 0.4)
            #expect(session.wait(atMost: 120) { session.present.leaders.count == 2 }, "\(session.screen)")
        }
    }

    @Test("M names each option that it changes, and the status bar marks only the extensions", arguments: [1, 2])
    func extensions(presses: Int) {
        let session = SimulatedSession(nodes: 3, isPaced: true)
        session.type(String(repeating: "M", count: presses - 1), every: 0.1)
        let before = Set(session.present.settings?.options ?? [])
        session.type("M", every: 0.1)
        let changed = before.symmetricDifference(session.present.settings?.options ?? [])
        #expect(changed.count == 4 && changed.allSatisfy(session.screen.contains), "\(session.screen)")
        #expect(session.model.screen.statusLine.contains("extensions") == (presses == 1))
    }

    @Test(
        "a refused command works after the command that its error names",
        arguments: Effort.sample(
            of: [
                ([], "salvage 2"), (["kill 2"], "snapshot 2"), (["pause 2"], "snapshot 2"), ([], "step"),
                (["hold-timer 2"], "align 2 3"), ([], "get x lease"), (["remove 2", "kill 2"], "add 2"),
            ] as [([String], String)]))
    func remedy(before: [String], line: String) throws {
        let session = SimulatedSession()
        for earlier in ["transfer 1", "set x 1"] + before { session.command(earlier) }
        guard case .command(let command)? = try session.model.promptLine(line) else { throw CommandError(line) }
        let cluster = try #require(session.cluster)
        let error = #expect(throws: CommandError.self) { try cluster.perform(command, given: session.present) }
        session.command(try #require(error?.remedy, "\(String(describing: error))").description)
        try cluster.perform(command, given: session.present)
    }
}

extension SimulatedSession {
    /// Waits for a notice with a recipe for the goal.
    fileprivate func awaitRecipe(for goal: Recipe.Goal) -> Recipe? {
        // A lesson has this hint in its own text.
        if goal == .restoredStep { return model.moment.wayBackToStep.map { _ in model.moment.recipe(for: goal) } }
        wait(atMost: 120) { model.run.notice.recipes.contains { $0.goal == goal } }
        return model.run.notice.recipes.first { $0.goal == goal }
    }

    fileprivate func follow(_ recipe: Recipe, every seconds: Double = 0.5) {
        switch recipe.input {
        case .line(let line): type(line + "\n")
        case .keys(let names): for key in names.compactMap(Key.init(named:)) { press(key, andWait: seconds) }
        }
    }
}
