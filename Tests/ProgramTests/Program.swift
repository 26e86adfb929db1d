import Bench
import Foundation
import Platform
import Testing

/// The program as users run it: the binary that was built beside these tests.
enum Program {
    static let path: String = {
        let tests = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
        let built = tests.deletingLastPathComponent().appending(path: "raft-tui").path
        return ProcessInfo.processInfo.environment["RAFT_TUI"] ?? built
    }()

    /// The result of a process.
    struct Ending {
        var status: Int32
        var output: String
        var errors: String
    }

    /// Runs the program to its end, and checks its exit status unless `status` is `nil`.
    @discardableResult
    static func run(
        _ arguments: [String], input: String = "", environment: [String: String] = [:], status: Int32? = 0,
        at location: SourceLocation = #_sourceLocation
    ) throws -> Ending {
        let ending = try command([path] + arguments, input: input, environment: environment)
        if let status {
            #expect(ending.status == status, "\(ending.output)\(ending.errors)", sourceLocation: location)
        }
        return ending
    }

    /// Runs a command to its end.
    static func command(
        _ words: [String], input: String = "", environment: [String: String] = [:]
    ) throws -> Ending {
        // Use files instead of pipes, because a background process that the command leaves behind, like tmux's server,
        // would keep a pipe open for ever. Foundation's `Process` has the same problem: it waits for a socket that the
        // child inherits.
        let directory = try TemporaryDirectory()
        try input.write(toFile: directory.path + "/input", atomically: false, encoding: .utf8)
        let files = [("input", O_RDONLY), ("output", O_WRONLY | O_CREAT), ("errors", O_WRONLY | O_CREAT)].map {
            open(directory.path + "/" + $0, $1 | O_CLOEXEC, 0o600)
        }
        defer { for file in files { close(file) } }
        let variables = ProcessInfo.processInfo.environment.merging(environment) { _, new in new }
        let process = try ChildProcess.start(
            words[0], Array(words.dropFirst()), environment: variables, descriptors: files, group: getpgrp())
        var status: Int32 = 0
        while waitpid(process, &status, 0) < 0, errno == EINTR {}
        func contents(_ name: String) throws -> String {
            String(decoding: try Data(contentsOf: URL(filePath: directory.path + "/" + name)), as: UTF8.self)
        }
        // The low seven bits are the signal that ended it, the next eight the status it ended with.
        return Ending(
            status: status & 0x7f == 0 ? status >> 8 & 0xff : 128 + status & 0x7f, output: try contents("output"),
            errors: try contents("errors"))
    }
}

/// A terminal of tmux with a shell in it, on a server of its own.
final class Tmux {
    private let socket = "raft-tui-" + UUID().uuidString.prefix(8)
    private let home: TemporaryDirectory

    init(columns: Int = 80, rows: Int = 24) throws {
        home = try TemporaryDirectory()
        // `swift test` may set NO_COLOR, and the developer's terminal COLORFGBG.
        let variables = "-u NO_COLOR -u COLORFGBG HOME=\(home.path) XDG_STATE_HOME=\(home.path)/state"
        _ = try tmux(
            "-f", "/dev/null", "new-session", "-d", "-x", "\(columns)", "-y", "\(rows)",
            "env \(variables) TMPDIR=\(home.path) LC_ALL=C.UTF-8 PS1='$ ' sh")
        try wait(for: "$")
    }

    deinit { _ = try? end() }

    /// Closes the terminal, whatever program is running in it.
    func end() throws { try tmux("kill-server") }

    /// The home directory of the programs in the terminal.
    var homePath: String { home.path }

    @discardableResult
    private func tmux(_ arguments: String...) throws -> String {
        let ending = try Program.command(["tmux", "-L", String(socket)] + arguments)
        guard ending.status == 0 else { throw TmuxError(description: "tmux \(arguments): \(ending.errors)") }
        return ending.output
    }

    /// Types text as it is, and waits until the screen shows `answer`.
    func type(_ text: String, until answer: String = "") throws {
        try tmux("send-keys", "-l", text)
        if !answer.isEmpty { try wait(for: answer) }
    }

    /// Presses keys by tmux's names for them, and waits until the screen shows `answer`.
    func press(_ keys: String..., until answer: String = "") throws {
        for key in keys { try tmux("send-keys", key) }
        if !answer.isEmpty { try wait(for: answer) }
    }

    /// Presses keys by tmux's names for them, all in one go; a letter is its own name.
    func pressAtOnce(_ keys: [String]) throws {
        let ending = try Program.command(["tmux", "-L", String(socket), "send-keys"] + keys)
        guard ending.status == 0 else { throw TmuxError(description: "tmux send-keys \(keys): \(ending.errors)") }
    }

    /// Pastes text as terminals do, and waits until the screen shows `answer`.
    func paste(_ text: String, until answer: String) throws {
        try tmux("set-buffer", text)
        try tmux("paste-buffer", "-p")
        try wait(for: answer)
    }

    /// Types a line for the shell, and waits until the screen shows `answer`.
    func shell(_ line: String, until answer: String = "") throws {
        try type(line)
        try press("Enter", until: answer)
    }

    func resize(columns: Int, rows: Int) throws {
        try tmux("resize-window", "-x", "\(columns)", "-y", "\(rows)")
    }

    var screen: String { get throws { try tmux("capture-pane", "-p") } }

    /// Whether a program in the terminal has turned on mouse reports.
    var reportsMouse: Bool { get throws { try tmux("display-message", "-p", "#{mouse_any_flag}").hasPrefix("1") } }

    /// Allows programs in the terminal to write to its clipboard.
    func allowClipboard() throws { try tmux("set-option", "-g", "set-clipboard", "on") }

    /// The clipboard's content.
    var clipboard: String { get throws { try tmux("show-buffer") } }

    /// Clicks on the first place of the screen that shows `text`.
    func click(on text: String) throws {
        let lines = try screen.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.firstIndex { $0.contains(text) })
        let range = try #require(lines[row].range(of: text))
        let column = lines[row].distance(from: lines[row].startIndex, to: range.lowerBound)
        try type("\u{1b}[<0;\(column + 1);\(row + 1)M\u{1b}[<0;\(column + 1);\(row + 1)m")
    }

    /// The screen with the sequences that set colours and attributes.
    var colouredScreen: String { get throws { try tmux("capture-pane", "-p", "-e") } }

    /// The number of the program's process.
    func process() throws -> Int32 {
        let shell = try tmux("display-message", "-p", "#{pane_pid}").trimmingCharacters(in: .whitespacesAndNewlines)
        let child = try Program.command(["pgrep", "-P", shell]).output
        return try #require(Int32(child.split(separator: "\n").first ?? ""))
    }

    /// Reads the screen until `isThere` returns true. The timeout is long enough for the slowest machine.
    @discardableResult
    func wait(
        _ what: String = "the screen", within seconds: Double = 60, until isThere: (String) throws -> Bool
    ) throws -> String {
        let end = Date.now.addingTimeInterval(seconds)
        while true {
            let now = try screen
            if try isThere(now) { return now }
            guard Date.now < end else {
                throw TmuxError(description: "waited for \(what) in vain; the screen is\n\(now)")
            }
        }
    }

    @discardableResult
    func wait(for text: String, within seconds: Double = 60) throws -> String {
        try wait("'\(text)'", within: seconds) { $0.contains(text) }
    }
}

struct TmuxError: Error, CustomStringConvertible {
    let description: String
}
