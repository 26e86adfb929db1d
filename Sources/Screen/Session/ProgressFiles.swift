import Platform
import Shell

/// A student's progress, in the XDG state directory: the finished items of the course, and the script of each task. If
/// a file is damaged or can't be written, the session continues without it.
enum ProgressFiles {
    /// The names in the file `progress`, which has one on each line.
    static var finished: Set<String> {
        Set((text(of: "progress") ?? "").split(whereSeparator: \.isNewline).map(String.init))
    }

    /// Adds a name. Another session may be adding one, too.
    static func noteFinished(_ name: String) { StateDirectory.append(line: name, to: "progress") }

    static func script(ofTask name: String) -> String? { text(of: "task-\(name).raft") }

    static func keep(_ script: String, ofTask name: String) throws {
        guard let directory = StateDirectory.path else { return }
        StateDirectory.create()
        try Files.write(script, to: "\(directory)/task-\(name).raft")
    }

    private static func text(of name: String) -> String? {
        guard let path = StateDirectory.path.map({ "\($0)/\(name)" }) else { return nil }
        // Reading a pipe would wait for ever.
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        return (try? Files.bytes(path, max: 1 << 20)).map { String(decoding: $0, as: UTF8.self) }
    }
}
