import ClusterControl
import Effort
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Homework

/// The hints, dead ends and positions of the course's tasks and exercises.
struct GuideTests {
    private static let names = Course.items.filter { [.task, .exercise].contains($0.kind) }.map(\.shortName)

    private func assignment(_ name: String) throws -> Assignment {
        Assignment(try #require(Course.item(named: name)?.task), named: name)
    }

    private func played(_ attempt: Attempt) -> Attempt {
        var attempt = attempt
        attempt.play()
        return attempt
    }

    /// Returns a new script, followed by the lines that the hints advise.
    private func solution(of assignment: Assignment) throws -> (start: [Statement], moves: [Statement]) {
        let start = try Draft(for: assignment).script()
        guard case .solves(let moves) = assignment.way(from: played(assignment.attempt(start))) else {
            throw CommandError("the hints don't solve \(assignment.name)")
        }
        return (start.statements, moves)
    }

    @Test(
        "the hints lead to a script that grade passes, also in a variant", .long,
        arguments: Effort.sample(of: HomeworkTask.all))
    func tasks(task: HomeworkTask) throws {
        for script in [try task.script(), try TaskVariant("spring").of(task)] {
            let (start, moves) = try solution(of: Assignment(script, named: task.name))
            #expect(try Assessment(of: Script(start + moves), by: script).isPassed)
        }
    }

    @Test(
        "an exercise takes two to six moves, which break nothing with the rule on",
        arguments: Effort.sample(of: names.filter { !HomeworkTask.names.contains($0) }))
    func exercises(name: String) throws {
        let exercise = try assignment(name)
        let script = Script(try solution(of: exercise).moves)
        #expect((2...6).contains(script.statements.count / 2))
        #expect(Assessment.seeds.allSatisfy { played(exercise.attempt(script).with(seed: $0)).isPassed })
        let safety = try Script(parsing: "expect safe and linearizable", nodes: nil)
        #expect(played(Attempt(exercise.attempt(script, keepsRules: true).script, at: safety, seed: 1)).isPassed)
        #expect(exercise.guide.conclusions.count == (exercise.hasRuleOff ? 2 : 1))
    }

    /// Random moves alone would solve nothing, so they are mixed into a solution, which is then repeated.
    @Test("no dead end is ever solved, and moves have the events of the whole script", .long, arguments: names)
    func deadEnds(name: String) throws {
        let assignment = try assignment(name)
        let (start, moves) = try solution(of: assignment)
        let commands = moves.filter { $0.kind != Assignment.longPause }.map { move -> Command in
            if case .command(let command) = move.kind { command } else { .thaw }
        }
        let slips = [
            "timeout N", "kill N", "revive N", "isolate N", "heal", "snapshot N", "disk N stall", "power N",
            "option prevote off",
        ]
        for seed in Effort.rounds(6, thorough: 300) {
            var random = Generator(seed: seed)
            var attempt = assignment.attempt(Script(start))
            var events: [Event] = []
            attempt.play { events.append($0) }
            var deadEnd: Hint?
            var rest = (commands + commands)[...]
            while !rest.isEmpty, !attempt.isPassed {
                let node = Int.random(in: 1...assignment.size, using: &random)
                let others = try slips.map { try Command.reading($0.replacing("N", with: "\(node)"), nodes: nil) }
                let slip = random.below(4) == 0 ? (others + commands).randomElement(using: &random) : nil
                let command = slip ?? rest.removeFirst()
                guard let lines = try? assignment.lines(for: [command], in: attempt.state) else { continue }
                if !attempt.add(lines.map { Statement(line: 1, kind: $0) }) { events = [] }
                while attempt.outcome == nil { attempt.play(turns: 7) { events.append($0) } }
                deadEnd = deadEnd ?? attempt.hint(.deadEnd)
            }
            #expect(deadEnd == nil || !attempt.isPassed, "\(deadEnd?.text ?? "")\n\(attempt.script)")
            var whole = attempt.with(seed: 1)
            var all: [Event] = []
            whole.play { all.append($0) }
            if events != all { Issue.record("other events with seed \(seed):\n\(attempt.script)") }
        }
    }

    @Test("a step fits a student who has given the nodes other roles")
    func otherRoles() throws {
        let exercise = try assignment("old-log-wins")
        let attempt = try attempt(at: exercise, "kill 2; timeout 3; set x 1; kill 3; revive 2; timeout 2")
        #expect(exercise.step(from: attempt)?.move?.description == "timeout 2")
    }

    @Test("a vote is a dead end only if it is on the disk", arguments: ["ok", "stall"])
    func stalledDisk(condition: String) throws {
        let moves =
            "timeout 1; isolate 1; noop 1 3; timeout 2; kill 2; revive 2; disk 2 \(condition); isolate 2; timeout 2"
        #expect(try (attempt(at: assignment("longer-log"), moves).hint(.deadEnd) != nil) == (condition == "ok"))
    }

    private func attempt(at assignment: Assignment, _ moves: String) throws -> Attempt {
        let text = assignment.firstText + (moves + ";").replacing(";", with: "\n\(Assignment.longPause)\n")
        return played(assignment.attempt(try Script(parsing: text, nodes: assignment.size)))
    }

    @Test("a new script has latency unless that is forbidden, and the task's own first lines")
    func beginning() throws {
        #expect(try assignment("figure-8c").firstText.hasSuffix("latency 10ms..14ms\noption noop off\n"))
        let strict = try Script(parsing: "cluster 3\nforbid latency option\nexpect leader", nodes: nil)
        #expect(Assignment(strict, named: "own").firstText == "cluster 3\nhold-timer 1 2 3\n")
    }
}
