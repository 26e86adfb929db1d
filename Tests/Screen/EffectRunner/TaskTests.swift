import Canvas
import DashboardState
import EffectRunner
import Effort
import Homework
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing
import TestSupport

@testable import Dashboard

/// Tasks that are played in the dashboard.
struct TaskTests {
    private let session = SimulatedSession()

    private var task: TaskState? { session.task }

    private func open(_ name: String) {
        session.replaceCluster(by: .lesson("task \(name)", step: 1))
        session.press(.enter, andWait: 0.5)
    }

    /// Presses keys. A word with a space is a line for the prompt.
    private func play(_ inputs: [String]) {
        for input in inputs {
            if input.count > 1, input.dropLast().contains(" "), input.first != " " {
                session.command(input)
            } else {
                session.type(input, every: 2.1)
            }
            session.awaitMove()
        }
    }

    /// Enters lines in the open console.
    private func enter(_ lines: String...) {
        for line in lines {
            session.type(line)
            session.press(.enter, andWait: 0.5)
        }
    }

    private func results(of line: String) -> [String] {
        session.model.run.consoleEntries.filter { $0.line == line }.map(\.result)
    }

    /// Returns what `grade` says about the file that `save` writes.
    private func grade() throws -> Assessment {
        let taskDriver = try #require(session.clusterManager.taskDriver)
        let task = try #require(HomeworkTask(named: taskDriver.assignment.name)).script()
        let file = try Script(parsing: taskDriver.file(savedAt: "today"), nodes: task.nodes)
        return try Assessment(of: file, by: task)
    }

    private static let solutions: [String: [String]] = [
        "first-write": ["t", "transfer 2", "transfer 3", "="],
        "two-down": ["t4x5x="],
        "two-leaders": ["t", "partition 1,2 | 3,4,5", "3t"],
        "old-answer": ["t", "set x old", "partition 1,2 | 3,4,5", "3t", "set x new via 3", "get x leader via 1"],
        "lost-entry": ["t", "partition 1,2 | 3,4,5", "=3t@H"],
        "no-answer": ["t", "partition 1,2 | 3,4,5", "=", "      ", "H"],
        "last-copy": ["t", "partition 1,2,3 | 4,5", "=x2xH4t3t"],
        "longer-log": ["option prevote off", "ti@@@2txx1xxHtt"],
        "figure-8c": [
            "option noop off", "option prevote off", "t=xxt", "partition 1,2 | 3,4,5", "@5ti@x1xxH", "cut 1-4", "tt",
        ],
    ]

    @Test(
        "each task is solved with the ordinary keys, and grade passes its file", .long,
        arguments: Effort.sample(of: HomeworkTask.names))
    func solved(name: String) throws {
        open(name)
        #expect(task?.isSolved == false)
        let words = session.screen.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(task?.goals.allSatisfy { words.contains("[ ] " + $0.goal.text) } == true, "\(session.screen)")
        play(try #require(TaskTests.solutions[name]))
        #expect(session.screen.contains("SOLVED"), "\(task?.script ?? "")\(session.screen)")
        #expect(try grade().isPassed)
        let plan = session.model.classroom.plan
        #expect(plan.parts.filter(plan.isFinished).map(\.name) == ["task \(name)"])
    }

    @Test("a goal for the end waits for those before it, and a dead end replaces all", .long)
    func goals() {
        open("lost-entry")
        play(["t"])
        #expect(session.screen.contains("0 of 3 goals"))
        play(["="])
        #expect(session.screen.contains("x = lost is committed, and can never be removed. Press u"))
        #expect(!session.screen.contains("goals") && !session.screen.contains("[✓]"))
        // After a restart, no node knows that the entry is committed.
        play(["kill 1 2 3 4 5", "revive 1 2 3 4 5"])
        #expect(task?.isDeadEnd == true)
        play(["uuu||="])
        #expect(session.screen.contains("1 of 3 goals") && session.screen.contains("[✓] first"))
    }

    @Test("a goal that is true of an idle cluster waits for the others, and a drawn log doesn't")
    func order() {
        open("figure-8c")
        play(["t="])
        #expect(session.screen.contains("[✓] n4: [t1]") && session.screen.contains("[ ] at the end, entry 2"))
    }

    @Test("a script that passes only with the first seed isn't called solved")
    func luck() throws {
        let verdicts = try (1...3).map { node in
            let script = try Script(parsing: "cluster 3\nforbid hold-timer\nexpect leader \(node)", nodes: nil)
            try session.begin(ActivityStart(.task(script, name: "own")))
            play(["\n "])
            return task?.progress.verdict
        }
        #expect(Set(verdicts) == [.luck, .open])
    }

    @Test("u takes back a whole key or a reset, also in a later session", .long, arguments: [false, true])
    func wholeMoves(reopens: Bool) {
        open("two-down")
        play(["t"])
        let script = task?.script
        for keys in ["M", "rr"] {
            play([keys])
            #expect(task?.script != script)
            if reopens { open("two-down") }
            play(["u"])
            #expect(task?.script == script && session.keptScripts["two-down"] == script)
        }
    }

    @Test("a solution outlasts two resets, its own undo, and an editor", .long, arguments: ["rr2trr", "uuuu", ""])
    func archive(keys: String) {
        open("two-down")
        play(["t4x5x=", keys])
        if keys.isEmpty {
            session.keptScripts["two-down"] = ""
            play([" "])
        }
        open("two-down")
        #expect(task?.isSolved == false)
        for _ in 1...3 where task?.isSolved == false { play(["u"]) }
        #expect(task?.isSolved == true)
    }

    @Test("a window shows the script of another one, and doesn't overwrite it", .long, arguments: [" ", "u", "rr"])
    func otherWindow(keys: String) {
        open("two-down")
        play(["t"])
        let solution = "wait leader\nkill 4 5\nset x 1\n"
        session.keptScripts["two-down"] = solution
        play([keys])
        #expect(session.keptScripts["two-down"] == solution)
        #expect(session.screen.contains("Another window") && task?.isSolved == true)
    }

    @Test("the first letters of a command leave nothing behind", .long, arguments: ["undo", "timeout 2", "hint"])
    func typedCommands(line: String) {
        open("two-leaders")
        play(["t5x"])
        let script = task?.script
        session.type(line, every: 0.15)
        #expect(task?.script == script && session.line == line && session.model.moment.hintsOfTask.isEmpty)
    }

    @Test("a long script is played again in parts, and undo interrupts that")
    func longScript() {
        session.keptScripts["two-down"] = "timeout 1\nsleep 590s\n"
        session.replaceCluster(by: .lesson("task two-down", step: 1))
        session.look()
        #expect(task?.progress.phase == .replaying)
        session.type("u")
        #expect(task?.progress.phase == .resting && task?.script == "timeout 1\n")
    }

    @Test("a forbidden or useless action is refused with its reason, and u takes a step back")
    func steps() {
        open("two-down")
        let start = task?.script
        #expect(session.screen.contains("x kill n1"))
        play(["4x"])
        #expect(!session.screen.contains("x revive") && !session.screen.contains("t elect"))
        play(["x"])
        #expect(session.screen.contains("This task forbids revive"))
        play(["kill 4"])
        #expect(session.screen.contains("n4 is already down"))
        play(["u"])
        #expect(session.present[NodeID(4)]?.isRunning == true && task?.script == start)
    }

    @Test("a kept script with a mistake is reported, and stays until the student resets it")
    func damagedScript() {
        session.keptScripts["two-down"] = "kil 4\n"
        open("two-down")
        play(["t"])
        #expect(session.screen.contains("line 1") && session.keptScripts["two-down"] == "kil 4\n")
        session.type("rrt", every: 0.5)
        #expect(session.keptScripts["two-down"]?.contains("timeout 1") == true)
    }

    @Test("the console shows each call's result, also one that a later command brings about")
    func answers() {
        open("two-leaders")
        play(["t>"])
        enter("set x owl", "get x", "isolate 1", "set x late via 1 &")
        #expect(results(of: "set x owl") == ["ok"])
        #expect(results(of: "get x") == ["owl"])
        #expect(results(of: "set x late via 1 &") == ["waits"])
        enter("heal")
        #expect(results(of: "set x late via 1 &") == ["ok"])
        // The read gets the number of the call that was taken back.
        enter("isolate 1", "set x undone via 1 &", "undo", "heal", "get x")
        #expect(results(of: "set x undone via 1 &") == ["taken back"])
        #expect(results(of: "get x") == ["owl", "late"])
    }

    @Test("undo takes back the results of its own step, and no others", .long)
    func undoneAnswers() {
        open("two-leaders")
        play(["t>"])
        enter("incr y", "isolate 1", "incr x &", "kill 5", "undo", "heal")
        #expect(results(of: "incr x &") == ["1"])
        enter("undo")
        #expect(results(of: "undo") == ["takes back kill 5", "takes back heal"])
        #expect(results(of: "incr x &") == ["waits"])
        enter("timeout 3", "set x 50 via 3", "heal")
        #expect(results(of: "incr x &") == ["51"] && results(of: "incr y") == ["1"])
        enter("reset")
        #expect(results(of: "incr y") == ["taken back"])
    }

    @Test("the first line remembers a stale read after a later read", .long)
    func staleRead() throws {
        open("old-answer")
        play(try #require(TaskTests.solutions["old-answer"]) + ["get x via 3"])
        #expect(session.screen.contains("had stale read"), "\(session.screen)")
    }

    @Test("the cluster after a task has the user's pace, and none of the task's answers")
    func afterwards() {
        session.command("speed 1/4")
        open("two-down")
        play(["t", "set x 1", "speed 2"])
        session.type("qq", every: 0.5)
        #expect(session.wait(atMost: 10) { session.present.leader != nil && session.present.rate == 0.25 })
        #expect(session.model.run.consoleEntries.isEmpty)
    }

    @Test("the user's cluster waits during a task, and the task's script waits for its return")
    func leaving() {
        session.command("set mine 1")
        open("two-down")
        play(["t4x"])
        let script = task?.script
        session.type("qq", every: 0.5)
        #expect(task == nil && session.storeTable.contains("mine=1"))
        open("two-down")
        #expect(task?.script == script)
    }

    @Test("a solved task leads to the next item, and a story returns to the task", .long)
    func onwards() {
        open("two-leaders")
        play(["t||3t", "n"])
        #expect(task?.name == "half-enough")
        session.replaceCluster(by: .lesson(Course.name(ofStory: .majorityElects), step: 1))
        for _ in 1...30 where session.awaitStep() && session.activeLesson?.ending == nil {
            session.press(.pageDown, andWait: 0.5)
        }
        #expect(session.screen.contains("n: next story, \"Commit only what a majority stores\""))
        session.type("qq", every: 0.5)
        #expect(task?.name == "half-enough")
        let plan = session.model.classroom.plan
        #expect(plan.parts.filter(plan.isFinished).map(\.name) == ["task two-leaders", "story majorityElects"])
        session.type("qq", every: 0.5)
        #expect(session.wait(atMost: 10) { session.model.run.activity.isFreeUse && session.present.leader != nil })
    }
}
