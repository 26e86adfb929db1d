import CommandLineIO

/// The lines typed at the prompt, saved across sessions in the XDG state directory.
struct HistoryFile {
    /// The lines, the latest last.
    let lines: [String]

    private static let linesMax = 1_000

    init() {
        let text = StateDirectory.path.flatMap { try? Files.read($0 + "/history") } ?? ""
        lines = text.split(separator: "\n").suffix(HistoryFile.linesMax).map(String.init)
    }

    /// Saves a line. If that fails, the session continues without it.
    func add(_ line: String) { StateDirectory.append(line: line, to: "history") }
}
