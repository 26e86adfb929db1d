import Effort
import Foundation
import Testing

@testable import Homework
@testable import Script

/// Homework: the built-in tasks, their solutions, and the students' feedback.
struct GraderTests {
    private func grade(_ task: Script, _ student: String, seed: UInt64 = 1) throws -> Grade {
        let script = try Script(parsing: student, nodes: task.nodes)
        #expect(task.offences(in: script).isEmpty)
        var attempt = Attempt(script, at: task, seed: seed)
        attempt.play()
        return try attempt.grade()
    }

    private func grade(_ task: String, _ student: String) throws -> Grade {
        try grade(Script(parsing: task, nodes: 5), student)
    }

    @Test("every task has a solution that passes", .long, arguments: Effort.sample(of: Solution.all))
    func solutions(solution: Solution) throws {
        let task = try #require(HomeworkTask(named: solution.task)).script()
        for seed in 1...20 as ClosedRange<UInt64> {
            let grade = try grade(task, solution.right, seed: seed)
            #expect(grade.isPassed, "seed \(seed): \(grade)")
        }
    }

    @Test("a script that only sleeps earns no points", arguments: Effort.sample(of: HomeworkTask.names))
    func idle(name: String) throws {
        let task = try #require(HomeworkTask(named: name)).script()
        let student = try Script(parsing: "sleep 1s\nsleep 1ms", nodes: nil)
        #expect(try !Assessment(of: student, by: task).points.contains(true))
    }

    @Test("a wrong solution fails, with the actual state in the reason", arguments: Effort.sample(of: Solution.all))
    func wrongSolutions(solution: Solution) throws {
        let task = try #require(HomeworkTask(named: solution.task)).script()
        let grade = try grade(task, solution.wrong)
        #expect(!grade.isPassed)
        #expect(grade.verdicts.contains { $0.actual?.contains(solution.actual) == true }, "\(grade)")
    }

    @Test(
        "a script that avoids the point of its task doesn't pass", .long,
        arguments: [
            ("first-write", "hold-timer 2 3\nwait leader 1\nisolate 3\n\(elections(3, of: 3))kill 3\nset x 1"),
            ("last-copy", "\(ledByFirst)partition 1,2,3 | 4,5\nset x 1\nkill 1 2\nheal\ntimeout 3\nwait converged"),
            ("old-answer", "\(ledByFirst)set x new\n\(deposed)set x other via 3\nget x leader via 1\nkill 3 4 5"),
            (
                "lost-entry",
                "\(ledByFirst)set x kept\npartition 1,2 | 3,4,5\nset x lost via 1 &\nwait entry x = lost on 2\n"
                    + "\(deposed)heal\nwait converged"
            ),
            ("two-down", "wait leader\nremove 4 5\nwait leader\nsleep 1s\nkill 4 5\nset x 1"),
            ("two-down", "kill 4 5\nrevive 4 5\nwait leader\nisolate 4\nisolate 5\nsleep 1s\nset x 1\nkill 4 5"),
            ("two-leaders", "\(ledByFirst)pause 1\ntimeout 3\nwait leader 3"),
            ("two-leaders", "\(ledByFirst)hold 1-2 1-3 1-4 1-5\ntimeout 3\nwait leader 3"),
            ("old-answer", "\(ledByFirst)set x new\nset y 1\n\(deposed)set y 2 via 3\nget y leader via 1"),
            ("old-answer", "\(ledByFirst)set x 1\n\(deposed)set x 2 via 3\nget x leader via 1\nset x new via 3"),
            ("no-answer", "\(ledByFirst)hold 1-2 1-3 1-4 1-5\nget y via 1\nrelease\nset x 1 &\nwait value x = 1"),
        ])
    func tricks(name: String, trick: String) throws {
        let task = try #require(HomeworkTask(named: name)).script()
        let student = try Script(parsing: trick, nodes: task.nodes)
        let assessment = try Assessment(of: student, by: task)
        #expect(!assessment.isPassed)
        #expect(assessment.error?.contains("stopped") != true, "the trick must be played to its end")
    }

    private static let ledByFirst = "option checkquorum off\nhold-timer 2 3 4 5\nwait leader 1\nwait converged\n"
    private static let deposed = "partition 1,2 | 3,4,5\ntimeout 3\nwait leader 3\n"

    private static func elections(_ count: Int, of node: Int) -> String {
        String(repeating: "timeout \(node)\nsleep 10ms\n", count: count)
    }

    @Test("every task has a solution and a text")
    func tasks() throws {
        let directory = URL(filePath: #filePath).appending(path: "../../../../Sources/Teaching/Homework/Tasks")
            .standardized
        let files = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(files.sorted() == HomeworkTask.names.map { "\($0).raft" }.sorted())
        #expect(Solution.all.map(\.task) == HomeworkTask.names)
        for task in HomeworkTask.all {
            let text = try task.script().taskText(named: task.name)
            #expect(text.contains("forbidden: boot"))
            #expect(!text.contains("Hint") && !text.contains("Useful"))
            #expect(try task.script().taskText(named: task.name, showsHints: true).contains("Hint: "))
        }
    }

    @Test("a script whose armed conditions would take minutes to check is stopped", .long)
    func costlyConditions() throws {
        let condition = Array(repeating: "term 1 = 99", count: 150).joined(separator: " and ")
        let text = String(repeating: "when \(condition) do heal\n", count: 30) + "sleep 60s"
        var attempt = Attempt(
            try Script(parsing: text, nodes: 3), at: try Script(parsing: "expect safe", nodes: 3), seed: 1)
        attempt.play()
        #expect(attempt.failure?.hasSuffix("a script can check the conditions of when 15000000 times") == true)
    }

    @Test("forbidden commands and a wrong cluster size are reported with their lines")
    func offences() throws {
        let task = try Script(parsing: "cluster 5\nforbid boot rule \"get KEY local\"\nexpect leader", nodes: nil)
        let student = """
            cluster 3
            boot 1 term=1
            when leader do rule logMatching off
            get x
            get "a b" local
            """
        let offences = task.offences(in: try Script(parsing: student, nodes: nil))
        let expected = [("line 1: ", "5"), ("line 2: ", "boot"), ("line 3: ", "rule"), ("line 5: ", "get KEY local")]
        #expect(offences.count == expected.count)
        for (offence, (line, reason)) in zip(offences, expected) {
            #expect(offence.hasPrefix(line) && offence.hasSuffix(reason), "\(offence)")
        }
    }

    @Test(
        "boot and rule are allowed only as the task's own first lines, whether it forbids them or not",
        arguments: ["", "forbid boot rule\n"])
    func shortcuts(prohibition: String) throws {
        let task = try Script(parsing: "cluster 3\n\(prohibition)begin boot 1 term=2\nexpect leader", nodes: nil)
        let assignment = Assignment(task, named: "own")
        func offences(_ text: String) throws -> [String] { task.offences(in: try Script(parsing: text, nodes: 3)) }
        #expect(assignment.firstText.contains("boot 1 term=2"))
        #expect(try offences(assignment.firstText).isEmpty)
        for line in ["boot 1 term=3", "rule logMatching off", "when leader do rule logMatching off"] {
            #expect(try offences(line).count == 1, "\(line)")
            #expect(!assignment.allows(try #require(try Statement.Kind(parsing: line, nodes: 3))), "\(line)")
        }
    }

    @Test("a student's own expectation that fails is an error, but the task is still checked")
    func ownExpectations() throws {
        let grade = try grade("expect leader", "wait leader\nexpect no leader\nkill 1\nkill 1")
        #expect(grade.errors.count == 1)
        #expect(grade.errors.first?.hasPrefix("line 2: ") == true)
        #expect(grade.hints.count == 1)
        #expect(grade.hints.first?.hasPrefix("line 4: kill 1 ") == true)
        #expect(grade.nodes.count == 6)
        #expect(grade.verdicts.count == 1)
        #expect(!grade.isPassed)
    }

    @Test(
        "a script that stops early, can't be played or never ends is reported with its line", .long,
        arguments: [
            ("wait leader\nwait no leader", "line 2: "),
            ("wait leader\nsleep 86400s", "line 2: "),
            ("wait leader\nfreeze\nset x 1", "line 3: "),
            ("forbid boot", "line 1: "),
        ])
    func endless(script: String, error: String) throws {
        let grade = try grade("expect leader", script)
        #expect(grade.errors.first?.contains(error) == true, "\(grade.errors)")
        #expect(grade.verdicts.isEmpty)
        #expect(!grade.isPassed)
    }

    @Test("a task without expectations can't be passed")
    func emptyTask() throws {
        #expect(try !Script(parsing: "forbid boot", nodes: 5).isTask)
        #expect(try !grade("forbid boot", "wait leader").isPassed)
    }

    @Test("a condition with `once` passes if it was true at some time")
    func once() throws {
        let script = "wait leader\nset x 1\nset x 2"
        #expect(try grade("once value x = 1\nexpect value x = 2", script).isPassed)
        #expect(try !grade("once value x = 1", script + "\nreset\nwait leader").isPassed)
        let grade = try grade("once value x = 3\nexpect value x = 2", script)
        #expect(grade.verdicts.map { $0.actual == nil } == [false, true])
    }

    @Test("a task can run commands before its expectations")
    func commands() throws {
        let student = "hold-timer 2 3 4 5\nwait leader 1\nisolate 5\nset x 1"
        #expect(try grade("heal\nwait converged\nexpect value x = 1 on 5", student).isPassed)
    }
}

/// A task's solution, and a wrong one.
struct Solution: CustomTestStringConvertible {
    var task: String
    var right: String
    var wrong: String
    /// The value that the wrong solution has instead of the expected one.
    var actual: String

    var testDescription: String { task }

    private static let twoLeaders = """
        option checkquorum off
        hold-timer 2 3 4 5
        wait leader 1
        set x old
        wait converged
        partition 1,2 | 3,4,5
        timeout 3
        wait leader 3

        """

    static let all = [
        Solution(
            task: "first-write",
            right: """
                hold-timer 2 3
                wait leader 1
                wait converged
                transfer 2
                wait leader 2
                transfer 3
                wait leader 3
                set x 1
                """,
            wrong: "hold-timer 2 3\nwait leader 1\nset x 1\nwait converged",
            actual: "never"),
        Solution(
            task: "two-down", right: "wait leader\nkill 4 5\nset x 1",
            wrong: "hold-timer 2 3 4 5\nwait leader 1\nset x 1\nwait converged\nkill 4 5",
            actual: "n4 has x = 1"),
        Solution(
            task: "two-leaders", right: twoLeaders, wrong: twoLeaders + "heal\nwait role 1 follower",
            actual: "follower"),
        Solution(
            task: "old-answer", right: twoLeaders + "set x new via 3\nget x leader via 1",
            wrong: twoLeaders + "set x new via 3\nget x leader via 3",
            actual: "isn't stale"),
        Solution(
            task: "lost-entry",
            right: twoLeaders.replacing("set x old\n", with: "").replacing(
                "timeout 3", with: "set x lost via 1 &\nwait entry x = lost on 2\ntimeout 3")
                + "set x kept via 3\nheal\nwait converged",
            wrong: twoLeaders.replacing("set x old\n", with: "")
                + "set x lost via 3\nset x kept via 3\nheal\nwait converged",
            actual: "2 writes"),
        Solution(
            task: "no-answer", right: unanswered + "heal\ntimeout 2\nwait value x = 1",
            wrong: unanswered + "timeout 3\nwait leader 3\nheal\nwait converged", actual: "missing"),
        Solution(
            task: "last-copy", right: lastCopy + "timeout 3\nwait leader 3\nwait converged", wrong: lastCopy,
            actual: "missing"),
        Solution(
            task: "longer-log", right: longerLog + "kill 2\nrevive 2\nheal\ntimeout 1\nsleep 100ms",
            wrong: longerLog + "heal\nsleep 1s", actual: "last of n1 is 2"),
        Solution(
            task: "figure-8c", right: figure8,
            wrong: figure8 + "\nset y 4 via 1",
            actual: "1,2,4"),
    ]

    private static let unanswered = """
        hold-timer 1 2 3 4 5
        timeout 1
        wait leader 1
        wait converged
        partition 1,2 | 3,4,5
        option checkquorum off
        set x 1 via 1

        """

    private static let lastCopy = """
        hold-timer 1 2 3 4 5
        timeout 1
        wait leader 1
        wait converged
        partition 1,2,3 | 4,5
        set x 1
        kill 1 2
        heal
        timeout 4
        wait vote 5 = 4
        sleep 100ms

        """

    private static let longerLog = """
        hold-timer 1 2 3
        timeout 1
        wait leader 1
        wait converged
        isolate 1
        set x 1 via 1 as a &
        set x 2 via 1 as b &
        set x 3 via 1 as c &
        timeout 2
        sleep 1s
        timeout 1
        sleep 100ms

        """

    private static let figure8 = """
        option prevote off
        option checkquorum off
        option noop off
        hold-timer 1 2 3 4 5
        timeout 2
        wait leader 2
        set x 1 via 2
        wait converged
        timeout 1
        wait leader 1
        wait term 5 = 2
        cut 1-3 1-4 1-5
        set x 2 via 1 &
        wait log 2 = 1,2
        kill 1
        when role 5 leader do isolate 5
        timeout 5
        wait leader 5
        set x 3 via 5 &
        wait log 5 = 1,3
        kill 5
        heal
        cut 1-4
        revive 1
        timeout 1
        wait term 1 = 3
        timeout 1
        wait leader 1
        wait log 3 = 1,2
        """
}
