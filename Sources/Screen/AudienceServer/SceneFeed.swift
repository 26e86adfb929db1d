import NIOCore

/// The scene for the audience's pages. Only parts that changed are sent.
struct SceneFeed: Sendable {
    /// Increases with every scene that differs from the one before.
    private(set) var version = 0
    /// The JSON of each part, and the version in which it changed last.
    private var parts: [String: (json: String, version: Int)] = [:]

    /// Sets the next scene. Returns whether anything changed.
    mutating func show(_ next: [String: String]) -> Bool {
        let changed = next.filter { parts[$0.key]?.json != $0.value }
        guard !changed.isEmpty else { return false }
        version += 1
        for (name, json) in changed { parts[name] = (json, version) }
        return true
    }

    /// Returns the event for a page that has the version `seen`; 0 for a new page.
    func text(since seen: Int) -> ByteBuffer {
        let fields = parts.filter { $0.value.version > seen }.map { "\"\($0.key)\":\($0.value.json)" }
        return ByteBuffer(string: "event: scene\ndata: {\(fields.joined(separator: ","))}\n\n")
    }
}
