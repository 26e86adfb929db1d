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

    /// Creates the directory and its parents, for this user only.
    static func create() {
        var parent = ""
        for part in path?.split(separator: "/") ?? [] {
            parent += "/" + part
            mkdir(parent, 0o700)
        }
    }
}
