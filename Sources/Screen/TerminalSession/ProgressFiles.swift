import CommandLineIO
import Platform

/// A student's progress, in the XDG state directory: the finished items, the answers to tests, and the script of each
/// task. If a file is damaged or can't be written, the session continues without it.
enum ProgressFiles {
    /// The lines of the file `progress`: the names of finished items, and those of ``AnswerBook``.
    static var lines: Set<String> {
        let lines = ((try? text(of: "progress")) ?? "").split(whereSeparator: \.isNewline)
        return Set(lines.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") })
    }

    /// Adds a line. Another session may be adding one, too. Returns a warning if the line isn't stored.
    static func add(_ line: String) -> String? {
        do { _ = try text(of: "progress") } catch { return "your progress isn't saved: \(error)" }
        guard !StateDirectory.append(line: line, to: "progress"), let path = path(of: "progress") else { return nil }
        return "your progress isn't saved: make \(path) writable"
    }

    static func script(ofTask name: String) -> String? { try? text(of: "task-\(name).raft") }

    /// Saves a script, unless that would replace a file which can't be read.
    static func keep(_ script: String, ofTask name: String) throws {
        let file = "task-\(name).raft"
        guard let path = path(of: file) else { return }
        guard try text(of: file) != nil || access(path, F_OK) != 0 else { throw Failure("can't read \(path)") }
        StateDirectory.create()
        try Files.write(script, to: path)
    }

    private static func path(of name: String) -> String? { StateDirectory.path.map { "\($0)/\(name)" } }

    /// Returns a file's text without an editor's byte order mark and line ends; `nil` if there is no regular file.
    private static func text(of name: String) throws -> String? {
        // Reading a pipe would wait for ever.
        var status = stat()
        guard let path = path(of: name), stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            return nil
        }
        guard status.st_size <= bytesMax else {
            throw Failure("\(path) has more than \(bytesMax >> 20) MiB: move it away")
        }
        let text = String(try Files.read(path).trimmingPrefix("\u{feff}"))
        guard text.utf8.contains(UInt8(ascii: "\r")) else { return text }
        return String(text.map { $0 == "\r" || $0 == "\r\n" ? "\n" : $0 })
    }

    private static let bytesMax = 1 << 20
}
