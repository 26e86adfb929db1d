import Shell
import Platform

/// The lines typed at the prompt, saved across sessions in the XDG state directory.
struct HistoryFile {
    private let path: String?
    /// The lines, the latest last.
    let lines: [String]

    private static let linesMax = 1_000

    init() {
        let home = getenv("HOME").map { String(cString: $0) }
        let state =
            getenv("XDG_STATE_HOME").map { String(cString: $0) }.flatMap { $0.hasPrefix("/") ? $0 : nil }
            ?? home.map { $0 + "/.local/state" }
        path = state.map { $0 + "/raft-tui/history" }
        let text = path.flatMap { try? Files.read($0) } ?? ""
        lines = text.split(separator: "\n").suffix(HistoryFile.linesMax).map(String.init)
    }

    /// Saves a line. If that fails, the session continues without it.
    func add(_ line: String) {
        guard let path, !line.contains("\n") else { return }
        var parent = ""
        for part in path.split(separator: "/").dropLast() {
            parent += "/" + part
            mkdir(parent, 0o700)
        }
        let file = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        try? Files.append(lines: Array((line + "\n").utf8), to: file)
        close(file)
    }
}
