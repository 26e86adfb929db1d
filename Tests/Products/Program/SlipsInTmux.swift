import Effort
import Foundation
import TestSupport
import Testing

/// Real nodes in a real terminal: their ports and disks after a lesson, a reset or a quit.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct SlipsInTmux {
    private let tmux: Tmux

    init() throws { tmux = try Tmux() }

    private var lastRun: String { tmux.homePath + "/state/raft-tui/last-run" }

    private func startAndWrite(_ arguments: String) throws {
        try tmux.shell("\(Program.path) --speed 1 \(arguments)", until: "leader n")
        try tmux.type(":set mine 7\n", until: "│       7")
    }

    @Test("a task's file passes grade, and its tick outlasts the run, also in a damaged file", .long)
    func progress() throws {
        try tmux.shell(
            "mkdir -p ~/state/raft-tui; printf '\\377\\0x\\nbasics ' > ~/state/raft-tui/progress; \(Program.path)",
            until: "leader n")
        try tmux.type("s", until: "1 of 15 finished")
        try tmux.press("Tab", "Down", "Enter", until: "kill n4 and n5")
        try tmux.press("Enter", until: "of 4 goals")
        try tmux.type(":timeout 1\n:kill 4 5\n=", until: "SOLVED")
        try tmux.type(":save ~/mine.raft\n", until: "Saved to")
        try tmux.type(":quit\n", until: "To continue where you were")
        try Program.run(["grade", "two-down", tmux.homePath + "/mine.raft"])
        try tmux.shell("clear; \(Program.path) --resume", until: "Task: A commit")
        try tmux.press("Enter", until: "SOLVED")
        try tmux.press("s", "Home", until: "1 of 8 finished")
    }

    @Test("a task opens from the shell, and Ctrl-C ends it between two keys")
    func interruptedTask() throws {
        try tmux.shell("\(Program.path) lesson task two-down", until: "kill n4 and n5")
        try tmux.type("\nt", until: "leader n1")
        try tmux.type(String(repeating: " ", count: 500))
        try tmux.press("C-c", until: "To continue where you were")
        let script = try String(contentsOfFile: tmux.homePath + "/state/raft-tui/task-two-down.raft", encoding: .utf8)
        #expect(script.contains("timeout 1") && script.ranges(of: "sleep 1s").count < 500)
    }

    @Test("Ctrl-C drops a line, closes the console, and quits only after another key")
    func interrupt() throws {
        try startAndWrite("")
        try tmux.type(">set half", until: "> set half")
        try tmux.press("C-c", until: "Shift-Left: back")
        try tmux.press("C-c", until: "q quit")
        try tmux.type("T", until: "Colours: light")
        try tmux.press("C-c", until: "To continue where you were")
    }

    @Test(
        "--resume brings back data, faults, options and the console", .long,
        arguments: ["", "--data-dir ~/d", "--simulated"])
    func resume(arguments: String) throws {
        try startAndWrite(arguments)
        try tmux.type(":kill 5\n:isolate 4\n", until: "no majority")
        try tmux.type("M", until: " extensions")
        try tmux.type("q", until: "To continue where you were")
        let file = tmux.homePath + "/state/raft-tui/runs/1.json"
        #expect(try FileManager.default.attributesOfItem(atPath: file)[.posixPermissions] as? Int == 0o600)
        try tmux.shell("cd /; \(Program.path) --resume")
        try tmux.wait { screen in
            ["│       7", "n5 down", "H heal", " extensions", "> console"].allSatisfy(screen.contains)
        }
        try tmux.type(">", until: "> set mine 7")
    }

    @Test(
        "after a closed terminal, the lesson's step returns, and then the cluster that waited; an idle run keeps them",
        .long)
    func hangUp() throws {
        try startAndWrite("")
        try tmux.type(":lesson election\n", until: "Page Down")
        try tmux.press("PageDown", until: "│ 2 of")
        kill(try tmux.process(), SIGHUP)
        try tmux.wait(for: "To continue where you were")
        try tmux.shell("\(Program.path) -n 3; \(Program.path) --resume", until: "press q, and start with --resume")
        try tmux.type(":get mine\n", until: "get mine: not found")
        try tmux.type("q", until: "│ 2 of")
        try tmux.type("qq", until: "│       7")
    }

    @Test(
        "after --resume, a snapshot's values raise no alarm, and a wipe and two resets can be undone",
        arguments: ["", "--data-dir ~/d"])
    func undoAfterResume(arguments: String) throws {
        try startAndWrite("-n 1 " + arguments)
        try tmux.type(":snapshot 1\n", until: "snapshot up to")
        try tmux.type(":wipe 1\n", until: "disk wiped")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("\(Program.path) --resume", until: "Your cluster is back")
        try tmux.type(":undo\n", until: "leader n1")
        try tmux.type(":get mine\n", until: "get mine: 7")
        try tmux.type(":reset\n:reset\n")
        try tmux.wait { $0.contains("leader n1") && !$0.contains("│       7") }
        try tmux.type(":undo\n", until: "│       7")
        #expect(try !tmux.screen.contains("NOT LINEARIZABLE"))
    }

    @Test("without a run, or with a damaged one, --resume says so")
    func nothingToResume() throws {
        try tmux.shell("\(Program.path) --resume", until: "there is no run to resume")
        try tmux.shell(
            "mkdir -p ~/state/raft-tui; echo '{' > \(lastRun); \(Program.path) --resume 2>&1 | fmt -w 9",
            until: "damaged")
    }

    @Test("ports and the data directory return after an answer, and after a reset that is undone")
    func fixedPlace() throws {
        let http = FreePort.any()
        try startAndWrite("-n 1 --port \(FreePort.any()) --http \(http) --data-dir ~/d")
        try tmux.type(":faq 4\n", until: "Page Down")
        try tmux.wait("the refusal") { _ in
            try Program.command(["curl", "-siXPUT", "127.0.0.1:\(http)/kv/lost"]).output.contains("503")
        }
        try tmux.type("qq", until: "│       7")
        try tmux.type("rr")
        try tmux.wait {
            $0.contains("brings the old one back") && $0.contains("leader n1") && !$0.contains("│       7")
        }
        let folder = tmux.homePath + "/d"
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder).sorted() == ["n1", "n1.wiped-1"])
        try tmux.type(":undo\n", until: "│       7")
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder) == ["n1"])
        try tmux.wait("the HTTP server") { _ in
            try Program.command(["curl", "-s", "127.0.0.1:\(http)/get?key=mine"]).output.contains("7")
        }
    }

    @Test("during a what-if, HTTP gets 503, and quitting saves the real nodes")
    func whatIf() throws {
        let http = FreePort.any()
        func awaitHTTP(_ answer: String) throws {
            try tmux.wait(answer) { _ in
                try Program.command(["curl", "-si", "127.0.0.1:\(http)/get?key=mine"]).output.contains(answer)
            }
        }
        try startAndWrite("-n 3 --http \(http)")
        try tmux.press("S-Left", until: "PAST")
        try tmux.type(":set mine 8\n", until: "│       8")
        try awaitHTTP("503 Service Unavailable")
        try tmux.type("qq", until: "the real nodes at the same moment")
        try awaitHTTP("200 OK")
        try tmux.type(":wipe 1 2 3\n", until: "WHAT IF")
        try tmux.press("C-c", until: "To continue where you were")
        try tmux.shell("clear; \(Program.path) --resume", until: "│       7")
    }

    @Test(
        "a run that a released version has saved resumes with its settings", .long, arguments: ["live", "simulated"],
        [
            (Released.fifth, "150ms..300ms"), (.sixth, "150ms..900ms"), (.seventh, "150ms..900ms"),
            (.eighth, "150ms..900ms"), (.ninth, "150ms..900ms"), (.tenth, "150ms..900ms"),
            (.eleventh, "150ms..900ms"),
        ])
    func releasedRun(kind: String, saved: (version: Released, timeouts: String)) throws {
        let file = "\(saved.version.directory)/last-run-\(kind).json.gz"
        try tmux.shell("mkdir -p ~/state/raft-tui; gzip -dc '\(file)' > \(lastRun); \(Program.path) --resume")
        try tmux.wait { screen in ["│       2", "n2 down", "> console"].allSatisfy(screen.contains) }
        try tmux.type("o", until: saved.timeouts)
    }

    @Test("after --resume of a released version's run, undo reverts its faults from the newest to the oldest")
    func releasedFaults() throws {
        // The run has these faults, the oldest first: kill 2, partition 1,2,3,4 | 5, latency 3 20ms, wipe 5.
        let file = Released.tenth.directory + "/last-run-live.json.gz"
        try tmux.shell("mkdir -p ~/state/raft-tui; gzip -dc '\(file)' > \(lastRun); \(Program.path) --resume")
        try tmux.wait { screen in ["│       2", "n2 down", "disk wiped"].allSatisfy(screen.contains) }
        // The history shows only two lines. With a frozen clock, no later event replaces them.
        try tmux.type(":freeze\n", until: "FROZEN")
        try tmux.type(":undo\n", until: "n5 got its disk back")
        // n5 is still cut off, so the entry can only come from its disk.
        try tmux.wait("the log of n5") { screen in
            screen.split(separator: "\n").contains { $0.contains("n5") && $0.contains("x:1→2") }
        }
        try tmux.type(":undo\n", until: "links of n3 became 10 to 14 ms")
        try tmux.type(":undo\n", until: "The network was healed")
        try tmux.type(":undo\n", until: "n2 started again")
        try tmux.type(":undo\n", until: "There is no fault that can be undone")
        try tmux.type(":thaw\n")
        try tmux.wait("the value on all nodes") { $0.ranges(of: "│       2").count == 5 }
    }

    @Test("a course that was begun in a released version keeps its ticks, its solution and its unfinished task")
    func releasedCourse() throws {
        let state = Released.seventh.directory + "/state"
        try Program.run(["grade", "first-write", state + "/task-first-write.raft"])
        try tmux.shell("mkdir ~/state; cp -R '\(state)' ~/state/raft-tui; \(Program.path) course")
        try tmux.wait { screen in
            ["✓ A write through a later leader", "✓ The moment of commit"].allSatisfy(screen.contains)
        }
        try tmux.press("Tab", "Down", "Enter", until: "kill n4 and n5")
        try tmux.press("Enter", until: "n5 down")
        try tmux.type(":kill 4\n=", until: "SOLVED")
    }

    @Test(
        "exercises that were begun in a released version keep their ticks, their moves and their earlier scripts", .long
    )
    func releasedExercises() throws {
        let state = Released.eighth.directory + "/state"
        try tmux.shell("mkdir ~/state; cp -R '\(state)' ~/state/raft-tui; \(Program.path) course")
        try tmux.wait(for: "✓ Break Raft: nodes may vote twice")
        try tmux.press("Escape", until: "q quit")
        try tmux.type(":lesson new-leader\n", until: "n1 leads. Kill it")
        try tmux.press("Enter", until: "2 of 3 goals")
        try tmux.type("=", until: "SOLVED")
        try tmux.type(":lesson vote-twice\n", until: "This rule is off")
        try tmux.press("Enter", until: "n2 ★ LEADER")
        // The first undo takes back the only move, and the second restores the solution from before a reset.
        try tmux.type("uu", until: "SOLVED")
    }

    @Test("stories and tests that were finished in a released version keep their ticks")
    func releasedTests() throws {
        let state = Released.ninth.directory + "/state"
        try tmux.shell("mkdir ~/state; cp -R '\(state)' ~/state/raft-tui; \(Program.path) course")
        try tmux.wait(for: "✓ Test on safety")
        try tmux.press("Tab", "Tab", until: "Replication (further reading)  7 of")
    }

    @Test("tests that were taken in a released version keep their scores, their reviews and their open question")
    func releasedScores() throws {
        let state = Released.tenth.directory + "/state"
        try tmux.shell("mkdir ~/state; cp -R '\(state)' ~/state/raft-tui; \(Program.path) course")
        // The first attempt at this test has six right answers, the second has four, and the third is unfinished.
        try tmux.wait(for: "comes to be (review)")
        try tmux.press("Tab", "Tab", until: "✓ Test on elections (best: 6 of 7, at question 3)")
        try tmux.press("Tab", "Tab", "Tab", until: "Test on clients (best: 5 of 7)")
        #expect(try !tmux.screen.contains("✓ Test on clients"))
        try tmux.press("Escape", until: "q quit")
        try tmux.type(":lesson test-elections\n", until: "Test on elections, question 3")
        try tmux.type(":lesson add-twice\n", until: "This rule is off")
        try tmux.press("Enter", until: "SOLVED")
    }

    @Test("a write that a node rejects doesn't replace the saved data")
    func rejectedWrite() throws {
        try startAndWrite("")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("clear; \(Program.path) --speed 1", until: "★ leader")
        try tmux.type(":kill 1\n", until: "n1 down")
        try tmux.type(":set b 1 via 1\n", until: "set b 1 at n1")
        try tmux.type("q", until: "this run wrote nothing")
    }

    @Test("a script that is saved after --resume has the loss on each link")
    func lossAfterResume() throws {
        try startAndWrite("")
        try tmux.type(":loss 1-2 1%\n:loss 1-3 1%\n:kill 5\n", until: "n5 down")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("clear; \(Program.path) --resume", until: "Your cluster is back")
        try tmux.type(":save ~/resumed.raft\n", until: "Saved")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("clear; grep ^loss ~/resumed.raft", until: "loss 1-3 1%")
    }

    @Test("--resume says that it ignores the name of a lesson", arguments: ["", "--simulated"])
    func ignoredLesson(arguments: String) throws {
        try startAndWrite(arguments)
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("\(Program.path) lesson election --resume", until: "leave it out to start election")
    }

    @Test("after --resume, an entry stays committed although no node knows that yet")
    func committedAfterResume() throws {
        try startAndWrite("")
        try tmux.type(":kill 1 2 3\n", until: "no majority")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("\(Program.path) --resume", until: "Your cluster is back")
        try tmux.wait(for: "┫")
    }

    @Test(
        "only free use at the automatic pace has the wide election timeouts",
        arguments: ["", "--speed 1", "--latency 5ms", "lesson basics"])
    func timing(arguments: String) throws {
        try tmux.shell("\(Program.path) \(arguments)", until: "? help")
        try tmux.type("o", until: arguments.isEmpty ? "150ms..900ms" : "150ms..300ms")
    }

    @Test(
        "a run without a write keeps the saved data, and after --resume undo reverts the newest fault", .long,
        arguments: ["", "--simulated"])
    func emptyRun(arguments: String) throws {
        try startAndWrite(arguments)
        try tmux.type(":kill 5\n:cut 1>2\n", until: "not the way back")
        try tmux.type("q", until: "To continue where you were")
        try tmux.shell("clear; \(Program.path) lesson election --step 2", until: "│ 2 of")
        try tmux.press("C-c", until: "this run wrote nothing")
        try tmux.shell("\(Program.path) --resume", until: "│ 2 of")
        try tmux.type("qq", until: "│       7")
        try tmux.type(":undo\n", until: "was healed")
    }
}
