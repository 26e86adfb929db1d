/// The lines that a node has printed last, from which a reason for its end is taken.
struct LastWords {
    private var lines: [String] = []

    private static let linesMax = 60
    private static let alarms = ["error", "exception", "panic", "fatal", "terminate", "more than"]
    /// What languages print when a thread has ended by a mistake.
    private static let ends = [
        "traceback (most recent call last)", "exception in thread", "panicked at", "unhandled exception",
        "unhandledpromise", "unhandled 'error'",
    ]

    mutating func add(_ line: String) {
        lines.append(line)
        if lines.count > LastWords.linesMax { lines.removeFirst() }
    }

    /// The line that says most about the end; `nil` if nothing was printed. A stack trace, which is indented, may
    /// follow it.
    var reason: String? {
        let heads = lines.indices.filter { lines[$0].first?.isWhitespace == false }
        let alarm = heads.last { place in
            let line = lines[place].lowercased()
            return LastWords.alarms.contains { line.firstRange(of: $0) != nil } && !line.hasPrefix("note:")
        }
        guard let place = alarm ?? heads.last else { return lines.last }
        // Some languages write the place first, and the reason on the next line.
        guard lines[place].last == ":", place + 1 < lines.count else { return lines[place] }
        return "\(lines[place]) \(lines[place + 1])"
    }

    /// Whether a line says that a part of a program has ended by a mistake.
    static func isEnd(_ line: String) -> Bool {
        let line = line.lowercased()
        return ends.contains { line.firstRange(of: $0) != nil }
    }
}

extension String {
    /// Whether this line of a node says that a part of its program has ended by a mistake, although the process runs
    /// on.
    package var saysEnd: Bool { LastWords.isEnd(self) }
}
