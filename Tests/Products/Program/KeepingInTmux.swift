import Effort
import Foundation
import TestSupport
import Testing

/// The user's values, files and verdicts, from one run to the next.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct KeepingInTmux {
    private let tmux: Tmux

    init() throws { tmux = try Tmux(columns: 120, rows: 30) }

    private func start(_ arguments: String, after prefix: String = "") throws {
        try tmux.shell("clear; (\(prefix) \(Program.path) \(arguments)); echo status $?", until: "> console")
    }

    private func startAndWrite(_ value: String, _ arguments: String = "-n 1", after prefix: String = "") throws {
        try start("--speed 1 \(arguments)", after: prefix)
        try tmux.wait(for: "★ leader")
        try tmux.type(">set mine \(value)\n", until: "→ ok")
        try tmux.press("Escape", until: "> console")
    }

    private func expectValue(_ value: String) throws {
        try tmux.type(">get mine\n")
        try tmux.wait("the value") { $0.contains(try Regex("get mine +→ +\(value)")) }
        try tmux.press("Escape", until: "? help")
    }

    @discardableResult
    private func quit(status: Int = 0) throws -> String {
        try tmux.press("q")
        return try tmux.wait(for: "status \(status)")
    }

    private func text(of name: String) throws -> String {
        try String(contentsOfFile: "\(tmux.homePath)/\(name)", encoding: .utf8)
    }

    @Test("a key in a new run leaves the prepared cluster alone, and --resume 2 opens it")
    func prepared() throws {
        try startAndWrite("yesterday")
        try quit()
        try start("--speed 1 -n 1")
        try tmux.type("=", until: "x←1▌")
        #expect(try quit().contains(/--resume 2 .*\(mine\)/))
        try start("--resume 2")
        try expectValue("yesterday")
        #expect(try quit().contains(/--resume 2 .*\(x\)/))
        try tmux.shell("clear; \(Program.path) --resume 3", until: "the oldest one is --resume 2")
    }

    @Test("a sixth run says which one it replaces", .long)
    func sixth() throws {
        for number in 1...6 {
            try startAndWrite("v\(number)")
            #expect(try quit().contains("only 5 runs are kept, so this one replaces that of") == (number == 6))
        }
        try start("--resume 5")
        try expectValue("v2")
    }

    @Test("disks of more than 64 MiB are saved", .long)
    func large() throws {
        let port = FreePort.any()
        try startAndWrite("small", "-n 3 --http \(port)")
        let value = String(repeating: "v", count: 1_000_000)
        for number in 1...25 {
            try tmux.wait("a write") { _ in NodeProcesses.ask(port: port, "PUT /kv/f\(number)", value).status == 200 }
        }
        try quit()
        try start("--resume")
        try expectValue("small")
        #expect(NodeProcesses.ask(port: port, "GET /kv/f25").body == value)
    }

    @Test(
        "values that can't be saved stay, and the message has the command that opens them",
        arguments: ["", "--simulated"])
    func unsaved(arguments: String) throws {
        try startAndWrite(
            "precious", "-n 1 \(arguments)", after: "mkdir -p ~/state/raft-tui; touch ~/state/raft-tui/runs;")
        let message = try quit(status: 2).replacing("\n", with: "")
        let command = try #require(message.firstMatch(of: /raft-tui ((--data-dir|play) \S+?)status/), "\(message)")
        // A new run removes the temporary directories that others have left.
        try start("-n 1")
        try quit()
        let opened = arguments.isEmpty ? "★ leader" : "The end."
        try tmux.shell("clear; \(Program.path) \(command.1) --speed 1", until: opened)
        try expectValue("precious")
    }

    @Test("--plain in a terminal saves its values too, also after a resume", .long, arguments: ["", "--simulated"])
    func plain(arguments: String) throws {
        func open(_ options: String, until answer: String) throws {
            // The last run has printed the same lines.
            try tmux.shell("clear")
            try tmux.wait("an empty screen") { $0.split(separator: "\n") == ["$"] }
            try tmux.shell("\(Program.path) \(options)", until: answer)
        }
        func writeAndQuit(_ key: String) throws {
            try tmux.type("set \(key) 1\n")
            try tmux.wait("the write's answer") { $0.contains(try Regex("(?s)» set \(key) 1.*c\\d+: ok")) }
            try tmux.type("quit\n", until: "To continue where you were")
        }
        let resumed = arguments.isEmpty ? "becomes leader" : "The end."
        try open("--plain -n 1 \(arguments)", until: "becomes leader")
        try writeAndQuit("first")
        try open("--resume", until: resumed)
        try writeAndQuit("second")
        try open("--resume", until: resumed)
        try tmux.type("keys\n", until: "ok first second")
    }

    @Test("a reset and a key in a resumed run leave its earlier values saved", .long)
    func resetAfterResume() throws {
        try startAndWrite("yesterday")
        try quit()
        try start("--resume")
        try tmux.type("rr", until: "brings the old one back")
        try tmux.type("=", until: "x←1▌")
        #expect(try quit().contains(/--resume 2 .*\(mine\)/))
    }

    @Test("a data directory that another program has used since has no proof", .long)
    func changedDirectory() throws {
        try startAndWrite("1", "-n 1 --data-dir ~/d")
        try quit()
        try start("--resume")
        #expect(try tmux.wait(for: "Your cluster is back").contains("safe ✓"))
        try quit()
        try Program.run(["run", "-", "--data-dir", tmux.homePath + "/d"], input: "set other 2\n")
        try start("--resume")
        #expect(try tmux.wait(for: "Your cluster is back").contains("safe ?"))
    }

    @Test("while others hold all files, a reset and the audience's page are refused, and the run is saved", .long)
    func filesOfOthers() throws {
        // Inherited files stand for the connections of HTTP clients.
        let holder = #"bash -c 'for i in $(seq 150); do exec {f}</dev/null; done; exec "$0" "$@"'"#
        try tmux.shell("\(holder) \(Program.path) --speed 1 -n 1", until: "★ leader")
        try tmux.type("=", until: "x←1▌")
        let process = try tmux.process()
        let count = try FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/fd").count
        try #require(Program.command(["prlimit", "--pid", "\(process)", "--nofile=\(count)"]).status == 0)
        try tmux.type("rr", until: "Too many files are open for more nodes")
        try tmux.type("A", until: "too many files are open for a server")
        try tmux.press("C-c", until: "To continue where you were")
    }

    @Test("real nodes that weren't safe aren't after --resume, and a data directory alone has no proof", .long)
    func verdict() throws {
        try startAndWrite("first", "-n 3 --paper --data-dir ~/d")
        try tmux.type(":hold-timer 1 2 3\n:transfer 1\n", until: "★ leader n1")
        try tmux.type(":rule majorityCommits off\n:isolate 1\n:set mine second via 1\n", until: "mine←second▌")
        try tmux.type(":free-timer 2 3\n", until: "NOT SAFE")
        try quit()
        try start("--resume")
        try tmux.wait { $0.contains("Your cluster is back") && $0.contains("NOT SAFE") }
        try quit()
        try start("--data-dir ~/d")
        #expect(try tmux.wait(for: "★ leader").contains("safe ?"))
    }

    @Test("a run of a released version has no verdict, so it isn't called safe")
    func releasedVerdict() throws {
        let file = Released.eleventh.directory + "/last-run-broken.json.gz"
        try start("--resume", after: "mkdir -p ~/state/raft-tui; gzip -dc '\(file)' > ~/state/raft-tui/last-run;")
        #expect(try tmux.wait(for: "Your cluster is back").contains("safe ?"))
    }

    @Test(
        "an undo that finds a disk missing says so, and the other nodes have their values", .long,
        arguments: [("reset", "n3.wiped-1"), ("wipe 3", "n3.wiped-1"), ("kill 3", "n3")])
    func missingDisk(line: String, name: String) throws {
        try startAndWrite("kept", "-n 3 --data-dir ~/d")
        try tmux.type(":\(line)\n", until: line == "reset" ? "brings the old one back" : "n3 was")
        let disk = "\(tmux.homePath)/d/\(name)"
        try tmux.poll("the old disk") { FileManager.default.fileExists(atPath: disk) }
        try FileManager.default.moveItem(atPath: disk, toPath: tmux.homePath + "/away")
        try tmux.type(":undo\n", until: "its disk is missing")
        try expectValue("kept")
        try FileManager.default.moveItem(atPath: tmux.homePath + "/away", toPath: tmux.homePath + "/d/n3")
        try tmux.type(":revive 3\n", until: "n3 started again")
        #expect(try tmux.screen.contains("safe ✓"))
    }

    @Test("each command that writes a file first renames the old one, and says so", .long)
    func renaming() throws {
        let files = ["a.raft", "a.svg", "a.txt", "a.cast", "b.cast", "a.trace"]
        let prefix = "cd; for f in \(files.joined(separator: " ")); do echo mine > $f; done;"
        try start("--simulated -n 1 --trace a.trace --record a.cast", after: prefix)
        for (command, file) in zip(["save", "screenshot", "screenshot"], files) {
            try tmux.type(":\(command) \(file)\n", until: "the old one is now \(file).1")
        }
        try tmux.type(":record b.cast\n", until: "the old one is now b.cast.1")
        try tmux.type(":save a.raft\n", until: "the old one is now a.raft.2")
        let message = try quit()
        #expect(message.contains("the old a.trace is now a.trace.1") && message.contains("a.cast is now a.cast.1"))
        for file in files { #expect(try text(of: file + ".1") == "mine\n" && text(of: file).count > 50, "\(file)") }
    }

    @Test("--resume opens no port to the network unless it is told to, and then the room's address is the same", .long)
    func network() throws {
        let port = FreePort.any()
        func address() throws -> Substring {
            let screen = try tmux.wait("the address") { $0.contains(/:808\d\/\w{6}/) }
            try tmux.press("Escape", until: "> console")
            return try #require(screen.firstMatch(of: /:808\d\/(\w{6})/)).1
        }
        func listeners() throws -> String {
            try Program.command(["ss", "-Hltnp"]).output.split(separator: "\n")
                .filter { try $0.contains("pid=\(tmux.process()),") }.joined(separator: "\n")
        }
        try tmux.shell("\(Program.path) --speed 1 -n 1 --http \(port) --share --audience")
        let code = try address()
        #expect(try listeners().contains(/(0\.0\.0\.0|\*|\[::\]):\d/))
        try tmux.type("q", until: "raft-tui --resume --share --audience")
        try tmux.shell("clear; \(Program.path) --resume", until: "Your cluster is back")
        try tmux.wait("the HTTP server") { _ in try listeners().contains(":\(port) ") }
        #expect(try !listeners().contains(/(0\.0\.0\.0|\*|\[::\]):\d/))
        try tmux.type("q", until: "raft-tui --resume\n")
        try tmux.shell("clear; \(Program.path) --resume --share --audience")
        #expect(try address() == code)
    }

    @Test("a reset that lacks open files is refused, and the cluster continues")
    func fewFiles() throws {
        try startAndWrite("kept", "", after: "ulimit -n 128;")
        try tmux.type("rr", until: "Only 128 open files are allowed")
        try expectValue("kept")
    }
}
