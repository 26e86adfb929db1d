import Effort
import Foundation
import TestSupport
import Testing

/// What terminals, keyboards and shells send and set, as tmux hands it on.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct TerminalsInTmux {
    @Test(
        "the numeric keypad types digits, in every terminal", .long,
        arguments: ["xterm-256color", "screen", "tmux-256color", "linux", "vt100"])
    func keypad(term: String) throws {
        let tmux = try Tmux(columns: 100, rows: 30)
        try tmux.shell("TERM=\(term) \(Program.path) --nodes 3 --speed 1", until: "leader n")
        try tmux.press("KP8", "KP1", "C-Left", "F5")
        try tmux.type(":set x ")
        try tmux.press("KP4", "KP2", "KPEnter", until: "set x 42: ok")
        #expect(try !tmux.screen.contains("down"))
    }

    @Test("pasted lines wait in the prompt, and do nothing elsewhere")
    func paste() throws {
        let tmux = try Tmux(columns: 100, rows: 30)
        try tmux.shell("\(Program.path) --nodes 3 --speed 1", until: "leader n")
        try tmux.paste("x\nq\n", until: "press : first")
        try tmux.type(":")
        try tmux.paste("kill 3\nset x 1\n", until: "1 more: set x 1")
        try tmux.press("Enter", "Enter", until: "set x 1: ok")
        #expect(try tmux.screen.contains("down"))
    }

    @Test("Ctrl-S stops nothing, also after Ctrl-Z and fg")
    func flowControl() throws {
        let tmux = try Tmux(columns: 100, rows: 30)
        try tmux.shell("exec bash --norc -i")
        try tmux.shell("\(Program.path) --nodes 3 --speed 1", until: "leader n")
        try tmux.press("C-z", until: "Stopped")
        try tmux.shell("fg", until: "? help")
        try tmux.press("C-s")
        try tmux.type(":set x 1\n", until: "set x 1: ok")
    }

    @Test("the cluster's clock stands still while the dashboard is suspended", .long)
    func suspension() throws {
        let tmux = try Tmux(columns: 160, rows: 40)
        try tmux.shell("exec bash --norc -i")
        try tmux.shell("\(Program.path) --paper --speed 1/5 --details", until: "LEADER")
        let term = try #require(try tmux.screen.firstMatch(of: /term [0-9]+/)).0
        try tmux.press("C-z", until: "Stopped")
        // Longer than any election timeout.
        try tmux.shell("sleep 2; fg", until: "» thaw")
        try tmux.type(":set x 1\n", until: "set x 1 → ok")
        #expect(try tmux.screen.contains("\(term) "))
    }

    @Test("the dashboard fills the window, whatever LINES and COLUMNS say")
    func size() throws {
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("LINES=24 COLUMNS=80 \(Program.path) --nodes 3", until: "leader n")
        try tmux.wait("the last line") { screen in
            let lines = screen.split(separator: "\n", omittingEmptySubsequences: false)
            return lines.count >= 40 && lines[39].contains("quit") && lines.contains { $0.count >= 119 }
        }
    }

    @Test("where the locale has only ASCII, the first line says why, and letters lose only their marks")
    func ascii() throws {
        let tmux = try Tmux(columns: 120, rows: 30)
        try tmux.shell("env LC_ALL=C \(Program.path) --nodes 3 --speed 1", until: "ASCII: LC_ALL=C")
        try tmux.type(":set name Grüße\n", until: "  Gruse\n")
    }

    @Test("with too few open files, the error says how many are needed")
    func openFiles() throws {
        let tmux = try Tmux(columns: 200, rows: 24)
        try tmux.shell("(ulimit -n 64; \(Program.path)); echo status $?", until: "status 2")
        #expect(try tmux.screen.contains("only 64 open files"))
    }

    /// Starts a dashboard with a load, and stops its terminal. Returns when a write of the program has blocked.
    private func block(_ tmux: Tmux, options: String = "") throws -> (script: Int32, program: Int32) {
        // `script` passes on what the program writes. While it is stopped, it reads nothing. Without job control, the shell
        // leaves the keyboard to it meanwhile.
        let command = "\(Program.path) --nodes 3 --speed 1 \(options)"
        try tmux.shell("set +m; script -q -c '\(command)' /dev/null; echo ended", until: "leader n")
        try tmux.type(":load 200/s\n", until: "load")
        let script = try tmux.process()
        let shell = try #require(Int32(try Program.command(["pgrep", "-P", "\(script)"]).output.dropLast()))
        let children = try Program.command(["pgrep", "-P", "\(shell)"]).output
        let program = Int32(children.dropLast()) ?? shell
        kill(script, SIGSTOP)
        try tmux.poll("a full buffer") {
            try Program.command(["sh", "-c", "cat /proc/\(program)/task/*/wchan"]).output.contains("wait_woken")
        }
        return (script, program)
    }

    @Test(
        "while its terminal takes no output, the dashboard serves calls and checks them", .long,
        arguments: [nil, SIGTSTP, SIGCONT])
    func blockedCalls(after signal: Int32?) throws {
        let (tmux, port) = (try Tmux(columns: 200, rows: 50), FreePort.any())
        let (script, program) = try block(tmux, options: "--http \(port) --latency 0ms")
        defer { kill(script, SIGKILL) }
        if let signal { kill(program, signal) }
        // Their events are several times as many as may wait for a blocked dashboard, which would refuse the rest.
        let value = String(repeating: "v", count: 100_000)
        let statuses = (1...100).map { _ in NodeProcesses.ask(port: port, "PUT /kv/large", value).status }
        #expect(statuses.suffix(20).contains(200))
        kill(script, SIGCONT)
        try tmux.type(":load off\n")
        try tmux.type(":set x 1\n", until: "set x 1: ok")
        try tmux.wait(for: "safe ✓")
        #expect(try !tmux.screen.contains("linearizable ?"))
    }

    @Test("a signal ends the program, although its terminal takes no output", .long)
    func blocked() throws {
        let tmux = try Tmux(columns: 200, rows: 50)
        let (script, program) = try block(tmux)
        defer { kill(script, SIGCONT) }
        kill(program, SIGTERM)
        try tmux.poll("the program's end") {
            try kill(program, 0) != 0
                || Program.command(["ps", "-o", "stat=", "-p", "\(program)"]).output.hasPrefix("Z")
        }
    }

    @Test("without a shell that could continue it, the dashboard goes on after Ctrl-Z")
    func noShell() throws {
        let tmux = try Tmux(columns: 100, rows: 30)
        // tmux continues its own stopped children, so the program gets a session below another process.
        try tmux.shell("script -q -c 'exec \(Program.path) --nodes 3 --speed 1 --details' /dev/null", until: "leader n")
        // `script` outlives its terminal, and keeps the program running.
        let script = try tmux.process()
        defer { kill(script, SIGKILL) }
        try tmux.press("C-z", until: "» thaw")
        try tmux.type(":set x 1\n", until: "set x 1 → ok")
    }

    @Test("on a terminal that lacks the second screen of its description, the shell gets a clean line")
    func noSecondScreen() throws {
        let tmux = try Tmux()
        try tmux.shell("tmux set-option -w alternate-screen off; \(Program.path) --nodes 3", until: "leader n")
        try tmux.press("q")
        try tmux.waitForPrompt()
    }

    @Test("on Linux's text console, the help has the signs that the dashboard draws there")
    func consoleSigns() throws {
        let tmux = try Tmux(rows: 100)
        try tmux.shell("TERM=linux \(Program.path) help signs; echo status $?", until: "status 0")
        #expect(try !tmux.screen.contains("★"))
    }
}
