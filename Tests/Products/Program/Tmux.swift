import TestSupport
import Foundation
import Testing

/// A terminal of tmux with a shell in it, on a server of its own.
final class Tmux {
    private let socket: String = "raft-tui-" + UUID().uuidString.prefix(8)
    private let home: TemporaryDirectory
    private let connection: TmuxConnection
    private let socketPath: String

    /// The usual timeout in seconds. It is long enough for the slowest machine.
    private static let patience: Double = 60

    init(columns: Int = 80, rows: Int = 24) throws {
        home = try TemporaryDirectory()
        // `swift test` may set NO_COLOR, and the developer's terminal COLORFGBG.
        let variables = "-u NO_COLOR -u COLORFGBG HOME='\(home.path)' XDG_STATE_HOME='\(home.path)/state'"
        let ending = try Program.command([
            "tmux", "-L", socket, "-f", "/dev/null", "new-session", "-d", "-x", "\(columns)", "-y", "\(rows)",
            "env \(variables) TMPDIR='\(home.path)' LC_ALL=C.UTF-8 PS1='$ ' sh",
        ])
        guard ending.status == 0 else { throw TmuxError(description: "tmux: \(ending.errors)") }
        connection = try TmuxConnection(to: socket)
        socketPath = try connection.run(["display-message", "-p", "#{socket_path}"]).text
            .trimmingCharacters(in: .newlines)
        // The server ends with the tests' process, also if that crashes.
        try tmux("set-option", "-g", "destroy-unattached", "on")
        try waitForPrompt()
    }

    deinit {
        // A program saves its run when its terminal closes, and would create the home again after its removal.
        if let shell = try? shellProcess() { _ = try? Program.command(["pkill", "-KILL", "-s", shell]) }
        try? end()
    }

    /// Closes the terminal, whatever program is running in it.
    func end() throws {
        _ = try Program.command(["tmux", "-L", socket, "kill-server"])
        // tmux doesn't remove its socket.
        try? FileManager.default.removeItem(atPath: socketPath)
    }

    /// The home directory of the programs in the terminal.
    var homePath: String { home.path }

    @discardableResult
    private func tmux(_ arguments: String...) throws -> String { try connection.run(arguments).text }

    /// Types text as it is, and waits until the screen shows `answer`.
    func type(_ text: String, until answer: String = "") throws {
        try tmux("send-keys", "-l", "--", text)
        if !answer.isEmpty { try wait(for: answer) }
    }

    /// Presses keys by tmux's names for them, and waits until the screen shows `answer`.
    func press(_ keys: String..., until answer: String = "") throws {
        for key in keys { try tmux("send-keys", key) }
        if !answer.isEmpty { try wait(for: answer) }
    }

    /// Presses keys by tmux's names for them, all in one go; a letter is its own name.
    func pressAtOnce(_ keys: [String]) throws { try connection.run(["send-keys", "--"] + keys) }

    /// Pastes text as terminals do, and waits until the screen shows `answer`.
    func paste(_ text: String, until answer: String) throws {
        try tmux("set-buffer", text)
        try tmux("paste-buffer", "-p")
        try wait(for: answer)
    }

    /// Types a line for the shell, and waits until the screen shows `answer`.
    ///
    /// It first waits until the shell has the terminal. The dashboard leaves the screen before it restores the terminal's
    /// modes, and a line that is typed in between never reaches the shell.
    func shell(_ line: String, until answer: String = "") throws {
        try poll("the shell") {
            try ["sh\n", "bash\n"].contains(tmux("display-message", "-p", "#{pane_current_command}"))
        }
        try type(line)
        try press("Enter", until: answer)
    }

    func resize(columns: Int, rows: Int) throws {
        try tmux("resize-window", "-x", "\(columns)", "-y", "\(rows)")
    }

    var screen: String { get throws { try capture() } }

    /// Returns the screen between two frames of the program, so that it is never half drawn.
    private func capture(_ options: String...) throws -> String {
        let end = Date.now.addingTimeInterval(Tmux.patience)
        while true {
            let answer = try connection.run(["capture-pane", "-p"] + options)
            guard answer.isInFrame else { return answer.text }
            guard Date.now < end else { throw TmuxError(description: "a frame never ends; it is\n\(answer.text)") }
            connection.waitForOutput()
        }
    }

    /// Whether a program in the terminal has turned on mouse reports.
    var reportsMouse: Bool { get throws { try tmux("display-message", "-p", "#{mouse_any_flag}").hasPrefix("1") } }

    /// Allows programs in the terminal to write to its clipboard.
    func allowClipboard() throws { try tmux("set-option", "-g", "set-clipboard", "on") }

    /// The clipboard's content.
    var clipboard: String { get throws { String(try tmux("show-buffer").dropLast()) } }

    /// Clicks on the first place of the screen that shows `text`.
    func click(on text: String) throws {
        let lines = try screen.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.firstIndex { $0.contains(text) })
        let range = try #require(lines[row].range(of: text))
        let column = lines[row].distance(from: lines[row].startIndex, to: range.lowerBound)
        try type("\u{1b}[<0;\(column + 1);\(row + 1)M\u{1b}[<0;\(column + 1);\(row + 1)m")
    }

    /// The screen with the sequences that set colours and attributes.
    var colouredScreen: String { get throws { try capture("-e") } }

    /// Returns the number of the shell's process, which is also that of the terminal's session.
    private func shellProcess() throws -> String {
        let answer = try tmux("display-message", "-p", "#{pane_pid}")
        let number = answer.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !number.isEmpty else { throw TmuxError(description: "the terminal has no shell") }
        return number
    }

    /// The number of the program's process.
    func process() throws -> Int32 {
        let child = try Program.command(["pgrep", "-P", shellProcess()]).output
        return try #require(Int32(child.split(separator: "\n").first ?? ""))
    }

    /// Reads the screen after each output, until `isThere` returns true.
    @discardableResult
    func wait(
        _ what: String = "the screen", within seconds: Double = Tmux.patience, until isThere: (String) throws -> Bool
    ) throws -> String {
        let end = Date.now.addingTimeInterval(seconds)
        while true {
            let now = try screen
            if try isThere(now) { return now }
            guard Date.now < end else {
                throw TmuxError(description: "waited for \(what) in vain; the screen is\n\(now)")
            }
            connection.waitForOutput()
        }
    }

    /// Waits for a condition without reading the screen, because the program may have stopped in the middle of a frame.
    func poll(_ what: String, until isThere: () throws -> Bool) throws {
        let end = Date.now.addingTimeInterval(Tmux.patience)
        while try !isThere() {
            guard Date.now < end else { throw TmuxError(description: "waited for \(what) in vain") }
            connection.waitForOutput()
        }
    }

    @discardableResult
    func wait(for text: String, within seconds: Double = Tmux.patience) throws -> String {
        try wait("'\(text)'", within: seconds) { $0.contains(text) }
    }

    /// Waits until the last line is the shell's empty prompt.
    @discardableResult
    func waitForPrompt() throws -> String {
        try wait("the shell's prompt") { $0.split(separator: "\n").last == "$" }
    }

    /// Waits until the first line names another leader. The history still names the old one.
    func waitForSuccessor(of old: String) throws {
        try wait("another leader") { $0.contains("★ leader n") && !$0.contains("★ leader \(old)") }
    }
}

struct TmuxError: Error, CustomStringConvertible {
    let description: String
}
