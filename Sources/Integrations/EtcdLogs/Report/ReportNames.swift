import Basics

/// The names of members and files in a report. In an anonymous one, they are numbers.
struct ReportNames {
    let isAnonymous: Bool
    private let logs: ClusterLogs
    private let addresses: [String: PeerAddress]
    private let files: [String]
    /// All members. Those with logs come first.
    private let ids: [String]

    init(_ diagnosis: Diagnosis, isAnonymous: Bool) {
        self.isAnonymous = isAnonymous
        logs = diagnosis.logs
        addresses = diagnosis.addresses
        let lines = (logs.timelines.map(\.lines) + [logs.unsigned]).joined()
        let own = logs.timelines.map(\.id)
        files = Set(lines.map(\.file)).sorted()
        ids =
            own + Set(lines.flatMap { $0.event.members + [$0.event.peer].compactMap { $0 } }).subtracting(own).sorted()
    }

    /// Returns a member's name. Two members that have the same, as after a replacement, get their IDs, too.
    func name(_ id: String?) -> String {
        guard let id else { return "a member" }
        if isAnonymous { return "member \((ids.firstIndex(of: id) ?? ids.count) + 1)" }
        guard let timeline = logs[id] else { return id }
        if timeline.name.isEmpty { return timeline.hasID ? id : "the writer of \(timeline.lines[0].file)" }
        let isShared = timeline.hasID && logs.timelines.contains { $0.name == timeline.name && $0.id != id && $0.hasID }
        return isShared ? "\(timeline.name) (\(id))" : timeline.name
    }

    func list(_ ids: [String]) -> String { ids.map(name).sorted().inWords }

    /// Returns a member's host for a command. Only plain names are used, because a log can have any text there.
    func host(_ id: String?) -> String {
        let address = isAnonymous ? nil : id.flatMap { addresses[$0]?.host }
        return address.flatMap {
            $0.utf8.allSatisfy { $0.isLetter || $0.isDigit || ".-:".utf8.contains($0) } ? $0 : nil
        } ?? "HOST"
    }

    func port(_ id: String?) -> String { id.flatMap { addresses[$0]?.port }.map { "\($0)" } ?? "PORT" }

    /// Returns the name of a member's service in systemd.
    func unit(_ id: String?) -> String {
        ["k3s", "rke2", "microshift"].first { $0 == id.flatMap { logs[$0]?.unit } } ?? "etcd"
    }

    func place(of line: LogLine) -> String {
        (isAnonymous ? "log \((files.firstIndex(of: line.file) ?? 0) + 1)" : line.file) + ":\(line.number)"
    }

    /// Returns a line's text. An anonymous report has only the words of its pattern, because
    /// the rest can name hosts anywhere.
    func text(of line: LogLine) -> String {
        guard !isAnonymous else {
            let parts: [Substring] = line.quote.words.split(separator: " ")
            let words = parts.filter { $0.count > 1 }.joined(separator: " ")
            return line.event == .crashed || words.isEmpty ? "a fatal error" : words + " …"
        }
        return line.quote.string
    }
}
