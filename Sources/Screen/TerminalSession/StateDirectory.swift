import CommandLineIO
import Platform

/// The directory for what outlasts a session: `raft-tui` in the XDG state directory.
enum StateDirectory {
    /// `nil` if the user has no home.
    static var path: String? {
        let home = getenv("HOME").map { String(cString: $0) }
        let state =
            getenv("XDG_STATE_HOME").map { String(cString: $0) }.flatMap { $0.hasPrefix("/") ? $0 : nil }
            ?? home.map { $0 + "/.local/state" }
        return state.map { $0 + "/raft-tui" }
    }

    /// Adds a line to a file in the directory. Returns false if that isn't possible.
    @discardableResult
    static func append(line: String, to name: String) -> Bool {
        guard let path, !line.contains("\n") else { return false }
        create()
        let file = open("\(path)/\(name)", O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0o600)
        guard file >= 0 else { return false }
        defer { close(file) }
        // Some editors leave the last line without its end.
        var last: UInt8 = 0
        let isOpen = pread(file, &last, 1, lseek(file, 0, SEEK_END) - 1) == 1 && last != UInt8(ascii: "\n")
        return (try? Files.append(lines: Array(((isOpen ? "\n" : "") + line + "\n").utf8), to: file)) != nil
    }

    /// Creates the directory and its parents, for this user only.
    static func create() {
        if let path { try? Files.createPrivateFolder(path) }
    }
}
