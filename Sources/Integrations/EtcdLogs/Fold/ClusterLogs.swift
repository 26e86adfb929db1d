import Basics

/// The timelines of one cluster's members, on a common clock.
struct ClusterLogs: Sendable {
    /// The timelines are sorted by ID, so that the subscript can bisect them.
    private(set) var timelines: [MemberTimeline]
    /// The lines whose writer isn't known, in order.
    private(set) var unsigned: [LogLine]
    /// All members' news, in order.
    private(set) var news: [LogLine] = []
    /// The start after which terms begin again. Earlier lines are left out.
    private(set) var rebirth: LogLine?

    /// Divides the timelines into clusters. Members of a cluster name each other, or write into one stream in turns.
    static func all(_ timelines: [MemberTimeline], unsigned: [LogLine], mixed: [Set<String>]) -> [ClusterLogs] {
        var groups: [(ids: Set<String>, timelines: [MemberTimeline])] = []
        for timeline in timelines {
            var ids = timeline.lines.reduce(into: Set([timeline.id])) { $0.formUnion($1.event.members) }
            // Such a peer answers, but for another cluster.
            for line in timeline.lines {
                if case .failure(let peer, .otherCluster, _) = line.event { ids.remove(peer) }
            }
            for members in mixed where members.contains(timeline.id) { ids.formUnion(members) }
            let joined = groups.filter { !$0.ids.isDisjoint(with: ids) }
            groups.removeAll { !$0.ids.isDisjoint(with: ids) }
            groups.append((joined.reduce(ids) { $0.union($1.ids) }, joined.flatMap(\.timelines) + [timeline]))
        }
        // A log that names no member shows no cluster of its own.
        if groups.count(where: { $0.ids.contains { !$0.hasPrefix("?") } }) <= 1, !groups.isEmpty {
            groups = [([], groups.flatMap(\.timelines))]
        }
        return groups.map { group in
            let files = Set(group.timelines.flatMap { $0.lines.map(\.file) })
            return ClusterLogs(group.timelines, unsigned: unsigned.filter { files.contains($0.file) })
        }
    }

    private init(_ timelines: [MemberTimeline], unsigned: [LogLine]) {
        self.timelines = timelines.sorted { $0.id < $1.id }
        self.unsigned = unsigned.sorted { $0.isBefore($1) }
        let offsets = self.timelines.clockOffsets
        for index in self.timelines.indices {
            for line in self.timelines[index].lines.indices {
                self.timelines[index].lines[line].moment += offsets[index]
            }
        }
        rebirth = self.timelines.compactMap(\.rebirth).max { $0.isBefore($1) }
        let start = (rebirth?.moment ?? -.infinity) - LogTime.rounding
        for index in self.timelines.indices {
            self.timelines[index].lines.removeAll { $0.moment < start }
            self.timelines[index].fold()
        }
        self.timelines.removeAll(where: \.lines.isEmpty)
        news = self.timelines.flatMap(\.news) + unsigned
        news.sort { $0.isBefore($1) }
    }

    subscript(id: String) -> MemberTimeline? {
        let index = timelines.indices.partitionPoint { timelines[$0].id >= id }
        return index < timelines.count && timelines[index].id == id ? timelines[index] : nil
    }

    /// The members that a line has removed, and none has added since.
    var removed: Set<String> {
        news.reduce(into: []) { ids, line in
            if case .removed(let id) = line.event { ids.insert(id) }
            if case .added(let id, _) = line.event { ids.remove(id) }
            if line.event == .expelled, let id = line.writer { ids.insert(id) }
        }
    }

    /// The voters that the lines name.
    var voters: Set<String> {
        let latest = timelines.filter { $0.voters != nil }.max { $0.view?.event.term ?? -1 < $1.view?.event.term ?? -1 }
        let named = timelines.flatMap { ($0.hasID ? [$0.id] : []) + $0.lines.flatMap(\.event.members) }
        return (latest?.voters ?? Set(named)).subtracting(removed)
    }
}
