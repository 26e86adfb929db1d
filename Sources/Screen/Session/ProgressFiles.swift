import Platform
import Shell

/// A student's progress, in the XDG state directory: the finished items, the answers to tests, and the script of each
/// task. If a file is damaged or can't be written, the session continues without it.
enum ProgressFiles {
    /// The lines of the file `progress`: the names of finished items, and those of ``AnswerBook``.
    static var lines: Set<String> {
        let lines = (text(of: "progress") ?? "").split(whereSeparator: \.isNewline)
        return Set(lines.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") })
    }

    /// Adds a line. Another session may be adding one, too. Returns a warning if the line isn't stored.
    static func add(_ line: String) -> String? {
        if let bytes = bytes(of: "progress"), isUTF16(bytes), let path = path(of: "progress") {
            try? Files.write(bytes: Files.inUTF8(bytes), to: path)
        }
        guard !StateDirectory.append(line: line, to: "progress"), let path = path(of: "progress") else { return nil }
        return "your progress isn't saved: make \(path) writable"
    }

    static func script(ofTask name: String) -> String? { text(of: "task-\(name).raft") }

    static func keep(_ script: String, ofTask name: String) throws {
        let file = "task-\(name).raft"
        guard let path = path(of: file) else { return }
        guard access(path, F_OK) != 0 || bytes(of: file) != nil else { throw Failure("can't read \(path)") }
        StateDirectory.create()
        try Files.write(script, to: path)
    }

    private static func path(of name: String) -> String? { StateDirectory.path.map { "\($0)/\(name)" } }

    /// Returns a file's text without an editor's byte order mark and line ends.
    private static func text(of name: String) -> String? {
        guard let bytes = bytes(of: name).map({ isUTF16($0) ? Files.inUTF8($0) : $0 }) else { return nil }
        let text = String(decoding: bytes.trimmingPrefix([0xef, 0xbb, 0xbf]), as: UTF8.self)
        guard bytes.contains(UInt8(ascii: "\r")) else { return text }
        return String(text.map { $0 == "\r" || $0 == "\r\n" ? "\n" : $0 })
    }

    /// The first two bytes alone could be those of a damaged line.
    private static func isUTF16(_ bytes: [UInt8]) -> Bool {
        Files.isLittleEndianUTF16(bytes) != nil && bytes.count { $0 == 0 } >= bytes.count / 3
    }

    private static func bytes(of name: String) -> [UInt8]? {
        guard let path = path(of: name) else { return nil }
        // Reading a pipe would wait for ever.
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        return try? Files.bytes(path, max: 1 << 20)
    }
}
