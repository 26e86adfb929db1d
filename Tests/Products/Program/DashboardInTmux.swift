import Effort
import Foundation
import Testing

/// The whole program in a real terminal, controlled by keys and checked by its screen.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct DashboardInTmux {
    /// Starts the dashboard and waits for its first leader.
    private func start(_ tmux: Tmux, _ arguments: String = "") throws -> String {
        try tmux.shell("\(Program.path) \(arguments)")
        return try tmux.wait(for: "leader n")
    }

    private func leader(in screen: String) throws -> String {
        let index = try #require(screen.range(of: "leader n"))
        return "n" + String(screen[index.upperBound...].prefix(1))
    }

    @Test("keys work even if the terminal sends other codes than those of TERM")
    func otherCodes() throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("TERM=xterm-256color \(Program.path) --speed 1", until: "leader n")
        try tmux.press("Home", until: "PAST")
        try tmux.press("End")
        try tmux.press("F5")
        try tmux.type(":say here\n")
        let screen = try tmux.wait(for: "» here")
        #expect(screen.contains("LIVE 1") && !screen.contains("LIVE 1/"), "the [ in a key's code is no key")
    }

    @Test("the pace is automatic, and save records the paper's mode", .long)
    func paceAndPaper() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--paper")
        try tmux.wait(for: "slow motion")
        try tmux.type(":set x 5\n", until: "set x 5: ok")
        try tmux.type(":speed 1/3\n", until: "LIVE 1/3")
        try tmux.type(":speed auto\n", until: "slow motion")
        try tmux.type(":save ~/a.raft\n", until: "Saved")
        let saved = try Program.command(["cat", "\(tmux.homePath)/a.raft"]).output
        #expect(
            saved.contains("option stay-candidate on\noption back-by-one on\n") && !saved.contains("speed"), "\(saved)")
    }

    @Test("a session elects, writes, kills the leader, reads, cuts and heals, and restores the terminal")
    func story() throws {
        let tmux = try Tmux()
        try tmux.shell("stty -a > \(tmux.homePath)/before; echo ready", until: "ready")
        var screen = try start(tmux)
        #expect(screen.contains("term "))
        #expect(screen.contains("commit "))
        #expect(screen.contains("LEADER"))
        #expect(screen.contains("follower"))

        try tmux.type(":speed 1\n", until: "LIVE 1")
        try tmux.type(":set x 5\n", until: "set x 5: ok")
        screen = try tmux.wait("the value on all servers") { $0.matches(of: /x←5▌.*│ +5/).count == 5 }

        let first = try leader(in: screen)
        try tmux.type("X")
        try tmux.waitForSuccessor(of: first)
        try tmux.wait(for: "\(first) down")
        try tmux.wait(for: "4 of 5")
        try tmux.type(":get x\n", until: "get x: 5")
        try tmux.type("u")
        try tmux.wait("all servers") { !$0.contains(/(n\d|is) down/) }

        try tmux.type("1c2", until: "n1–n2")
        try tmux.type("H")
        try tmux.wait("whole links") { !$0.contains("n1–n2") }

        try tmux.type(" ", until: "FROZEN")
        try tmux.type(" ", until: "LIVE")

        try tmux.type("q")
        #expect(try tmux.waitForPrompt().contains("ready"), "the shell's screen is back")
        try tmux.shell(
            "stty -a > \(tmux.homePath)/after; cmp \(tmux.homePath)/before \(tmux.homePath)/after && echo sa''me")
        try tmux.wait(for: "same")
        let left = try FileManager.default.contentsOfDirectory(atPath: tmux.homePath)
        #expect(left.filter { $0.hasPrefix("raft-tui-") }.isEmpty, "its own directory goes with it")
    }

    @Test("each node listens on one port, only on 127.0.0.1")
    func listeners() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--nodes 3")
        let process = try tmux.process()
        let sockets = try Program.command(["ss", "-ltnpH"]).output.split(separator: "\n")
            .filter { $0.contains("pid=\(process),") }
        #expect(sockets.count == 3)
        #expect(sockets.allSatisfy { $0.contains("127.0.0.1:") })
    }

    @Test("the screen adapts to every size, from large to too small and back")
    func sizes() throws {
        let tmux = try Tmux(columns: 120, rows: 40)
        _ = try start(tmux)
        try tmux.wait(for: "History")
        try tmux.type("b", until: "all events")
        try tmux.resize(columns: 80, rows: 24)
        try tmux.wait("80x24") { !$0.contains("╭") && $0.contains("Logs") && $0.contains("History") }
        try tmux.resize(columns: 40, rows: 12)
        try tmux.wait("40x12") { $0.contains("log commit") && !$0.contains("Logs") && $0.contains("leader n") }
        try tmux.resize(columns: 39, rows: 11)
        try tmux.wait(for: "raft-tui needs 40x12")
        try tmux.resize(columns: 160, rows: 50)
        try tmux.wait(for: "Store")
    }

    @Test("a value with control characters is shown, and doesn't disturb the screen")
    func hostile() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--speed 1 --nodes 3 --details")
        try tmux.type(#":set evil "\x1b[2J\x07\x9b31m漢字"#)
        try tmux.press("\"", "Enter", until: "→ ok")
        let screen = try tmux.wait("the value") { $0.contains(##"evil←"\x1b[2J"##) && $0.contains(##"│       "\x1"##) }
        let lines = screen.split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines[0].contains("leader n") && lines[0].contains("safe ✓"))
        #expect(lines.contains { $0.hasPrefix(" > console") && $0.hasSuffix("q quit") })
    }

    @Test("typed commands are remembered in the next session")
    func history() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--speed 1 --nodes 1")
        try tmux.type(":set remembered 1\n", until: "→ ok")
        try tmux.type("q")
        try tmux.waitForPrompt()
        _ = try start(tmux, "--speed 1 --nodes 1")
        try tmux.type(":")
        try tmux.press("Up", until: ":set remembered 1")
    }

    @Test(
        "the terminal is restored after a signal, and the exit status names the signal",
        arguments: [
            ("TERM", 143), ("HUP", 129), ("INT", 130),
        ])
    func signals(name: String, status: Int) throws {
        let tmux = try Tmux()
        try tmux.shell("PS1='status $? '")
        _ = try start(tmux, "--nodes 3")
        _ = try Program.command(["kill", "-" + name, "\(try tmux.process())"])
        try tmux.wait("the shell") { $0.contains("status \(status)") && !$0.contains("? help") }
        #expect(try !tmux.reportsMouse)
        try tmux.shell("echo typed", until: "typed")
    }

    @Test("the terminal is restored after a crash")
    func crash() throws {
        let tmux = try Tmux()
        try tmux.shell("stty -a > \(tmux.homePath)/before")
        _ = try start(tmux, "--nodes 3; echo status $?")
        #expect(try tmux.reportsMouse)
        _ = try Program.command(["kill", "-ILL", "\(try tmux.process())"])
        try tmux.wait("the shell") { $0.contains("status 132") && !$0.contains("? help") }
        #expect(try !tmux.reportsMouse)
        try tmux.shell(
            "stty -a > \(tmux.homePath)/after; cmp \(tmux.homePath)/before \(tmux.homePath)/after && echo sa''me")
        try tmux.wait(for: "same")
    }

    @Test("Ctrl-Z returns to the shell, and fg to the dashboard")
    func stopAndGoOn() throws {
        let tmux = try Tmux()
        try tmux.shell("bash --norc -i", until: "bash")
        _ = try start(tmux, "--nodes 3")
        try tmux.press("C-z")
        try tmux.wait("the shell") { $0.contains("Stopped") && !$0.contains("? help") }
        #expect(try !tmux.reportsMouse)
        try tmux.shell("fg", until: "? help")
        try tmux.wait("the mouse") { _ in try tmux.reportsMouse }
        try tmux.type(":set x 1\n", until: "→ ok")
    }

    @Test("a replay opens where a property is first broken, and can continue but not be changed")
    func replay() throws {
        let tmux = try Tmux(columns: 100, rows: 30)
        let trace = tmux.homePath + "/trace.ndjson"
        let rule = "voteOncePerTerm"
        let arguments = ["simulate", "--seed", "1", "--without", rule, "--trace", trace]
        try Program.run(arguments, status: 1)
        try tmux.shell("\(Program.path) replay \(trace); echo status $?")
        let screen = try tmux.wait("the violation") { $0.contains("FROZEN") && $0.contains("Broken: n") }
        #expect(screen.contains("NOT SAFE"))
        #expect(screen.contains("WITHOUT \(rule)"))
        try tmux.type("x", until: "can't be changed")
        try tmux.type("rr")
        try tmux.wait("the beginning") { !$0.contains("NOT SAFE") && $0.contains("term 0") }
        try tmux.press("End", until: "End of the trace")
        try tmux.wait("the violation at the end") { $0.contains("NOT SAFE") && $0.contains("FROZEN") }
        try tmux.type("rr", until: "term 0")
        try tmux.type("]]]] ")
        try tmux.wait("the end") { $0.contains("NOT SAFE") && $0.contains("FROZEN") }
        try tmux.type("q", until: "status 0")
    }

    @Test("a click selects a node, a second one opens its page, and m returns the mouse to the terminal")
    func mouse() throws {
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("export TERM=xterm-256color; echo ready", until: "ready")
        _ = try start(tmux, "--nodes 3 --details")
        #expect(try tmux.reportsMouse)
        try tmux.wait(for: "›n1")
        try tmux.click(on: "n3 follower")
        try tmux.wait(for: "›n3")
        try tmux.click(on: "n3 follower")
        try tmux.wait(for: "currentTerm")
        try tmux.press("Escape")
        try tmux.wait("the panes") { !$0.contains("currentTerm") }
        try tmux.click(on: " History ")
        try tmux.wait(for: "›History")
        try tmux.type("m", until: "selects text")
        #expect(try !tmux.reportsMouse)
        try tmux.type("m", until: "Mouse: click selects")
        #expect(try tmux.reportsMouse)
        try tmux.type("q")
        try tmux.waitForPrompt()
        #expect(try !tmux.reportsMouse)
    }

    @Test("y copies the selected line to the terminal's clipboard")
    func copies() throws {
        let tmux = try Tmux()
        try tmux.allowClipboard()
        _ = try start(tmux, "--nodes 3")
        try tmux.type(":say \"漢字, and n1 → n2\"\n", until: "» 漢字")
        try tmux.type(" /漢字\n")
        try tmux.type("y", until: "Copied: »")
        #expect(try tmux.clipboard == "» 漢字, and n1 → n2")
        try tmux.type("o", until: "prevote")
        try tmux.type("y", until: "Copied: prevote")
        #expect(try tmux.clipboard.hasPrefix("prevote            off"))
    }

    @Test("NO_COLOR turns colours off, --theme chooses a theme, and T switches to the next one")
    func themes() throws {
        let tmux = try Tmux()
        // Whether the terminal receives any of the 256 colours.
        func hasColors() throws -> Bool { try tmux.colouredScreen.contains("\u{1b}[38;5;") }
        try tmux.shell("export TERM=xterm-256color NO_COLOR=1")
        _ = try start(tmux, "--nodes 3")
        #expect(try !hasColors())
        try tmux.type("q")
        try tmux.waitForPrompt()
        _ = try start(tmux, "--nodes 3 --theme light")
        #expect(try hasColors())
        #expect(try tmux.colouredScreen.contains("38;5;246m"), "the light theme's grey")
        try tmux.type("TT", until: "Colours: mono")
        #expect(try !hasColors())
        try tmux.type("T", until: "Colours: dark")
        #expect(try tmux.colouredScreen.contains("38;5;242m"))
    }

    @Test("the first minute needs only keys, and commands without the colon")
    func firstMinute() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--speed 1")
        try tmux.type("put kept 1\n", until: "set kept 1: ok")
        try tmux.type("nodes 3\n", until: "That deletes all data")
        try tmux.type("y")
        try tmux.wait("three nodes") { !$0.contains("n4") && $0.contains("LEADER") && !$0.contains("kept←") }
        try tmux.type("=", until: "x←1▌")
        try tmux.type("R", until: "PAST")
        try tmux.wait("the present") { !$0.contains("PAST") }
        try tmux.type("||", until: "replaced leader")
        try tmux.type("rr")
        try tmux.wait("empty disks") { $0.contains("LEADER") && !$0.contains("x←1▌") }
    }

    @Test("a light terminal gets the light theme, by COLORFGBG or by its answer", arguments: [true, false])
    func lightTerminal(isAsked: Bool) throws {
        let tmux = try Tmux()
        try tmux.shell("export TERM=xterm-256color")
        try tmux.shell(isAsked ? "tmux set-option -w window-style bg=#ffffff" : "export COLORFGBG='0;15'")
        _ = try start(tmux, "--nodes 3")
        try tmux.wait("the light theme's grey") { _ in try tmux.colouredScreen.contains("38;5;246m") }
    }

    @Test("the screen is recorded until the disk is full, and a session can be saved as a script")
    func recordAndSave() throws {
        let tmux = try Tmux()
        let (cast, script) = (tmux.homePath + "/demo.cast", tmux.homePath + "/demo.raft")
        _ = try start(tmux, "--nodes 3 --speed 1 --record \(cast)")
        try tmux.wait(for: "Recording to")
        try tmux.type(":record \(cast)\n", until: "Recording to")
        try tmux.type(":set x 1\n", until: "set x 1: ok")
        try tmux.resize(columns: 90, rows: 30)
        try tmux.wait("the new size") { $0.split(separator: "\n").contains { $0.count > 85 } }
        try tmux.type(":record off\n", until: "Recording saved to")
        try tmux.type(":record /dev/full\n", until: "write /dev/full")
        try tmux.type(":save \(script)\n", until: "Saved to")
        try tmux.type("q")
        let lines = try String(contentsOfFile: cast, encoding: .utf8).split(separator: "\n")
        #expect(lines.first?.hasPrefix(#"{"version":2,"width":80,"height":24,"#) == true)
        for line in lines { _ = try JSONSerialization.jsonObject(with: Data(line.utf8)) }
        #expect(lines.contains { $0.contains("LEADER") })
        let endings = lines.filter { $0.hasSuffix(#"[K\u001b[?25h"]"#) }
        #expect(endings == lines.suffix(1), "only the second take restores the cursor, at its end")
        #expect(lines.contains { $0.hasSuffix(#","r","90x30"]"#) })
        try Program.run(["run", "--simulated", script])
    }

    @Test("~ is the home directory at the prompt, a second recording ends the first, and pipes are rejected")
    func files() throws {
        let tmux = try Tmux(columns: 200, rows: 30)
        try tmux.shell("mkfifo \(tmux.homePath)/pipe")
        _ = try start(tmux, "--nodes 3 --speed 1")
        try tmux.type(":record ~/one.cast\n", until: "Recording to \(tmux.homePath)/one.cast")
        try tmux.type(":record ~/two.cast\n", until: "saved to \(tmux.homePath)/one.cast; ")
        for command in ["record", "save", "screenshot"] {
            try tmux.type(":\(command) ~/pipe\n", until: "/pipe is not")
            try tmux.type(":set x \(command)\n", until: "set x \(command): ok")
        }
        try tmux.type(":kill 3\n", until: "n3 down")
        try tmux.type("u")
        try tmux.wait("the revived node") { $0.contains("n3 follower") || $0.contains("n3 ★ LEADER") }
        try tmux.type("q")
    }

    @Test("a rule can be switched off at the prompt, and the screen shows that permanently")
    func rule() throws {
        let tmux = try Tmux(columns: 120, rows: 40)
        _ = try start(tmux, "--nodes 3 --speed 1")
        try tmux.type(":rule logMatching off\n", until: "WITHOUT logMatching")
        try tmux.type(":rule logMatching on\n")
        try tmux.wait("no reminder") { !$0.contains("WITHOUT") }
    }

    @Test("the program ends and cleans up when its terminal is closed")
    func lost() throws {
        let tmux = try Tmux()
        _ = try start(tmux, "--nodes 3")
        let process = try tmux.process()
        #expect(isAlive(process))
        try tmux.end()
        try Tmux().poll("its end") { !isAlive(process) }
        let left = try FileManager.default.contentsOfDirectory(atPath: tmux.homePath)
        #expect(left.filter { $0.hasPrefix("raft-tui-") }.isEmpty)
    }

    @Test("the next start removes the directory of a dashboard that was killed")
    func killed() throws {
        let (tmux, next) = (try Tmux(), try Tmux())
        func directories() throws -> Set<String> {
            Set(try FileManager.default.contentsOfDirectory(atPath: tmux.homePath).filter { $0.hasPrefix("raft-tui-") })
        }
        _ = try start(tmux, "--nodes 3")
        let left = try directories()
        #expect(left.count == 1)
        let process = try tmux.process()
        _ = try Program.command(["kill", "-KILL", "\(process)"])
        try tmux.poll("its end") { !isAlive(process) }
        try next.shell("export TMPDIR=\(tmux.homePath)")
        _ = try start(next, "--nodes 3")
        try next.wait("the removal") { _ in try directories().isDisjoint(with: left) }
    }

    /// Whether a process is running. A zombie isn't.
    private func isAlive(_ process: Int32) -> Bool {
        guard let state = try? String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8) else { return false }
        return !state.contains(") Z ")
    }
}
