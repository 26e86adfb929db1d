// Joins the streams of all files into a timeline for each member.

extension LogCollection {
    /// The clusters in the files that were read.
    var clusters: [ClusterLogs] {
        var streams = streams.values.sorted { $0.number < $1.number }
        for index in streams.indices { streams[index].end() }
        var timelines: [String: MemberTimeline] = [:]
        var unsigned: [LogLine] = []
        for stream in streams {
            let siblings = streams.filter { $0.file == stream.file }
            for (writer, store) in stream.stores {
                let id = writer ?? LogCollection.onlyWriter(of: stream, among: siblings)
                var lines = LogCollection.completed(store.lines, of: stream, among: siblings)
                let isCertain = { (line: LogLine) in id != nil && (line.isSigned || !stream.isMixed) }
                unsigned += lines.filter { !isCertain($0) }
                lines.removeAll { !isCertain($0) }
                guard let id, !lines.isEmpty else { continue }
                for index in lines.indices { lines[index].writer = id }
                var timeline = timelines.removeValue(forKey: id) ?? MemberTimeline(id: id)
                timeline.lines += lines
                timeline.horizon = timeline.horizon ?? store.horizon
                if !stream.source.isOfSystemd { timeline.unit = timeline.unit ?? stream.source.unit }
                if !stream.isMixed, timeline.name.isEmpty { timeline.name = stream.source.name ?? "" }
                timelines[id] = timeline
            }
        }
        let finished = timelines.values.map { finish($0, among: Array(timelines.values)) }.sorted { $0.id < $1.id }
        return ClusterLogs.all(finished, unsigned: unsigned, mixed: streams.filter(\.isMixed).map(\.members))
    }

    /// Returns the writer of a stream's lines that no ID accompanies; `nil` if several members can have written them.
    private static func onlyWriter(of stream: LogStream, among siblings: [LogStream]) -> String? {
        // A host can get its domain while it runs. It can have an etcd of its own beside k3s.
        func host(_ source: LineSource) -> String {
            let name = source.name ?? source.names
            return (name.first?.isNumber == true ? name : String(name.prefix { $0 != "." })) + (source.embedder ?? "")
        }
        let same = siblings.filter { host($0.source) == host(stream.source) }
        let members = same.reduce(into: Set<String>()) { $0.formUnion($1.members) }
        let peers = Set(stream.stores[nil]?.lines.compactMap(\.event.peer) ?? [])
        // After a seam, only the name of a host shows that it is the same member.
        guard members.count <= 1, members.isDisjoint(with: peers),
            stream.source.name != nil || !stream.hasSeam || members.isEmpty
        else { return nil }
        return members.first ?? "?\(same.first?.number ?? stream.number)"
    }

    /// Returns lines with the year that other lines of their file have, and in the right order within a second.
    private static func completed(_ lines: [LogLine], of stream: LogStream, among siblings: [LogStream]) -> [LogLine] {
        let date = (stream.clock.dates ?? siblings.lazy.compactMap(\.clock.dates).first)?.first
        // The time also goes back where one member's log is pasted after another's.
        let isDescending = siblings.contains { $0.clock.isDescending && ($0.isMixed || $0.members.count <= 1) }
        return lines.map { line in
            var line = line
            if let date { line.time = line.time.inYear(near: date) }
            if isDescending { line.order.negate() }
            line.moment = line.time.seconds
            return line
        }
    }

    /// Sorts a member's lines, and finds its name and the end of its log.
    private func finish(_ timeline: MemberTimeline, among all: [MemberTimeline]) -> MemberTimeline {
        var timeline = timeline
        timeline.lines.sort { $0.isBefore($1) }
        let shared = Set(all.filter { $0.id != timeline.id }.flatMap { $0.lines.map(\.file) })
        let ownFiles = Set(timeline.lines.map(\.file)).subtracting(shared).sorted()
        let last = timeline.lines.last { $0.knownTime != nil }?.time
        let fileEnds = ownFiles.compactMap { ends[$0]?.inYear(near: last?.seconds ?? 0) }.filter {
            $0.precision == last?.precision
        }
        timeline.end = (fileEnds + [last].compactMap { $0 }).max { $0.seconds < $1.seconds }
        let published = timeline.lines.reversed().lazy.compactMap { line -> String? in
            switch line.event {
            case .started(let name?), .ready(let name?): name.isEmpty ? nil : name
            default: nil
            }
        }
        if let name = published.first { timeline.name = name }
        if timeline.name.isEmpty { timeline.name = ownFiles.first?.memberName ?? "" }
        return timeline
    }
}

extension String {
    /// A file's name without its ending; `nil` if it is one that many files have.
    fileprivate var memberName: String? {
        let name = split(separator: "/").last.map(String.init) ?? self
        // The name may begin with an address, as in 192.0.2.1-etcd.log, or with a number, as in 0.log.
        let parts = name.split(separator: ".")
        let numbers = parts.prefix { $0.allSatisfy(\.isNumber) }
        let stem =
            numbers.count >= 3 ? parts.prefix(4).joined(separator: ".") : String(parts[numbers.count...].first ?? "")
        let common = [
            "", "log", "logs", "current", "previous", "etcd", "standard input", "messages", "syslog", "all", "out",
        ]
        guard common.contains(stem.lowercased()) else { return stem }
        return contains("/") ? split(separator: "/").first.map(String.init) : nil
    }
}
