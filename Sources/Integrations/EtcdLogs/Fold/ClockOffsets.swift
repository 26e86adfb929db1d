extension [MemberTimeline] {
    /// Differences below this are those of members that stood still.
    private static let differenceMin = 30.0

    /// The seconds to add to each member's times for a common clock. Members enter a term together, so terms show them.
    var clockOffsets: [Double] {
        let times = map(\.termBeginnings)
        guard let reference = times.max(by: { $0.count < $1.count }) else { return [] }
        return times.map { own in
            let differences = own.compactMap { term, time in reference[term].map { $0 - time } }.sorted()
            guard let nearest = differences.min(by: { abs($0) < abs($1) }), abs(nearest) > Self.differenceMin else {
                return 0
            }
            // A single difference can be that of a member that was away, unless it is one of time zones.
            let zones = nearest / LogTime.zoneStep
            let isZone = abs(zones - zones.rounded()) * LogTime.zoneStep < 5
            return differences.count > 1 || isZone ? differences[differences.count / 2] : 0
        }
    }
}

extension MemberTimeline {
    /// The times at which it has named the leader of each term. After a start, the election may be long past.
    fileprivate var termBeginnings: [Int: Double] {
        var isFresh = false
        return lines.reduce(into: [:]) { times, line in
            if line.event.isStart { isFresh = true }
            guard case .leader(_, let term, _) = line.event else { return }
            if !isFresh, line.knownTime != nil { times[term] = times[term] ?? line.time.seconds }
            isFresh = false
        }
    }
}
