import Basics

/// A recognised line, with its place.
struct LogLine: Sendable {
    var event: EtcdEvent
    /// The time as it was written.
    var time: LogTime
    var quote: LineQuote
    var file: String
    var number: Int
    /// The ID of the member that has written it; `nil` if that isn't known.
    var writer: String?
    /// Whether the line itself names its writer.
    var isSigned = false
    /// True if systemd has written it about the member.
    var isOfSystemd = false
    var stream = 0
    /// The place among lines of the same time.
    var order = 0
    /// The number of lines like it that it represents.
    var count = 1
    /// The time on a clock that all members share, as far as their terms show the differences.
    var moment = 0.0

    /// `nil` if the line has no time of its own.
    var knownTime: LogTime? { time.precision == .none ? nil : time }

    func isBefore(_ other: LogLine) -> Bool { (moment, order) < (other.moment, other.order) }
}

extension [LogLine] {
    /// Returns the lines between two moments. The lines must be in the order of their moments.
    func between(_ start: Double, _ end: Double) -> ArraySlice<LogLine> {
        let first = indices.partitionPoint { self[$0].moment >= start }
        return self[first..<(first..<count).partitionPoint { self[$0].moment > end }]
    }
}

/// Lines in limited memory. Of those that repeat each other between two elections, only the first, the last and the one
/// with the longest delay are kept. If these are still too many, the older half is dropped.
struct LineStore: Sendable {
    private(set) var lines: [LogLine] = []
    /// The time before which lines were dropped; `nil` if none were.
    private(set) var horizon: LogTime?
    private var places: [EtcdEvent: (first: Int, last: Int?, longest: Int?)] = [:]

    /// About 10 MB, and enough for a thousand elections.
    static let linesMax = 16_000

    mutating func add(_ line: LogLine) {
        if lines.count >= LineStore.linesMax { dropOlderHalf() }
        if line.event.beginsPhase {
            places = [:]
            return lines.append(line)
        }
        let subject = line.event.subject
        // The order of failures and answers is the state of a link.
        if case .reached(let peer) = subject { places = places.filter { $0.key == subject || $0.key.peer != peer } }
        if case .failure(let peer, _, _) = subject { places[.reached(peer: peer)] = nil }
        guard var kept = places[subject] else {
            places[subject] = (lines.count, nil, nil)
            return lines.append(line)
        }
        let isLongest = line.event.seconds ?? 0 > kept.longest.flatMap { lines[$0].event.seconds } ?? 0
        if let place = isLongest ? kept.longest : kept.last {
            lines[kept.first].count += 1
            lines[place] = line
            return
        }
        if isLongest { kept.longest = lines.count } else { kept.last = lines.count }
        places[subject] = kept
        lines.append(line)
    }

    /// Of the older half, the last line of each subject stays, because the last state may depend on it.
    private mutating func dropOlderHalf() {
        lines.sort { ($0.time.seconds, $0.order) < ($1.time.seconds, $1.order) }
        let half = lines.count / 2
        var subjects: Set<EtcdEvent> = []
        let lasts = lines[..<half].reversed().filter { subjects.insert($0.event.subject).inserted }.prefix(half / 2)
        horizon = lines[half].time
        places = [:]
        lines.replaceSubrange(..<half, with: lasts.reversed())
    }
}
