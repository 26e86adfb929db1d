import Shell
import Platform

/// The lines typed at the prompt, saved across sessions in the XDG state directory.
struct HistoryFile {
    private let path: String?
    /// The lines, the latest last.
    let lines: [String]

    private static let linesMax = 1_000

    init() {
        path = StateDirectory.path.map { $0 + "/history" }
        let text = path.flatMap { try? Files.read($0) } ?? ""
        lines = text.split(separator: "\n").suffix(HistoryFile.linesMax).map(String.init)
    }

    /// Saves a line. If that fails, the session continues without it.
    func add(_ line: String) {
        guard let path, !line.contains("\n") else { return }
        StateDirectory.create()
        let file = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        try? Files.append(lines: Array((line + "\n").utf8), to: file)
        close(file)
    }
}
