import ClusterControl
import Effort
import Lessons
import LiveCluster
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Testing

/// The lessons, played on live and simulated clusters like the test scripts, because a lesson's claims must always
/// hold.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct LessonsOnBoth {
    /// The dashboard's initial latency.
    private static let usualLatency: ClosedRange<Interval> = .milliseconds(10) ... .milliseconds(30)

    /// The lessons, and the answers that aren't steps of one.
    static let lessons =
        Lesson.all
        + FrequentQuestion.all.map(\.answer).filter { answer in
            let body = answer.text.split(separator: "\n").dropFirst()
            return !Lesson.all.contains { $0.text.split(separator: "\n").dropFirst().starts(with: body) }
        }

    @Test("a lesson passes on real nodes", arguments: Effort.sample(of: lessons))
    func live(lesson: Lesson) throws {
        let script = try lesson.script()
        let cluster = try LockstepCluster(nodes: script.nodes)
        defer { cluster.close() }
        check(lesson, PlayedScript(of: script, on: cluster))
    }

    @Test("a lesson passes in simulated worlds, with and without latency", arguments: Effort.sample(of: lessons))
    func simulated(lesson: Lesson) throws {
        let script = try lesson.script()
        for seed in Effort.rounds(4, thorough: 20) {
            let latency = seed.isMultiple(of: 2) ? LessonsOnBoth.usualLatency : .zero ... .zero
            let nodes = script.nodes ?? LiveCluster.defaultSize
            let cluster = SimulatedCluster(.init(nodes: nodes, seed: seed, latency: latency))
            check(lesson, PlayedScript(of: script, on: cluster), ", seed \(seed)")
        }
    }

    @Test("a lesson passes with a pause after every sentence", .long, arguments: lessons)
    func slow(lesson: Lesson) throws {
        let script = try lesson.script().withPauses(of: .seconds(1))
        for seed in Effort.rounds(1, thorough: 5) {
            let nodes = script.nodes ?? LiveCluster.defaultSize
            let cluster = SimulatedCluster(.init(nodes: nodes, seed: seed, latency: LessonsOnBoth.usualLatency))
            check(lesson, PlayedScript(of: script, on: cluster), " with pauses, seed \(seed)")
        }
    }

    @Test("a lesson passes if its player is late, as on a busy machine", .long, arguments: lessons)
    func late(lesson: Lesson) throws {
        let script = try lesson.script()
        for seed in Effort.rounds(2, thorough: 20) {
            let cluster = SimulatedCluster(.init(nodes: script.nodes ?? LiveCluster.defaultSize, seed: seed))
            var random = Generator(seed: seed)
            let performance = PlayedScript(of: script, on: cluster) { .milliseconds(random.below(3) == 0 ? 0 : 20) }
            check(lesson, performance, " with a late player, seed \(seed)")
        }
    }

    /// Checks that the lesson passes, that no command in it is rejected, and that everything it waits for happens.
    private func check(_ lesson: Lesson, _ performance: PlayedScript, _ circumstances: String = "") {
        performance.check(lesson.name + circumstances)
        for line in performance.lines where line.contains("→ refused: ") || line.hasSuffix("→ never happened") {
            // The lessons on membership show this refusal on purpose.
            let isIntended = line.contains(/^remove . → refused: another membership change/)
            #expect(isIntended, "\(lesson.name)\(circumstances): \(line)")
        }
    }
}

extension Script {
    /// The script with a pause after every sentence and question, as long as the nodes and the clock are running.
    fileprivate func withPauses(of length: Interval) -> Script {
        var paused: [Statement] = []
        var (isRunning, isFrozen) = (false, false)
        for statement in statements {
            paused.append(statement)
            switch statement.kind {
            case .say, .ask:
                if isRunning, !isFrozen { paused.append(Statement(line: statement.line, kind: .sleep(length))) }
            case .command(.freeze): isFrozen = true
            case .command(.thaw): isFrozen = false
            default:
                if !statement.kind.isPrologue { isRunning = true }
            }
        }
        return Script(paused)
    }
}
