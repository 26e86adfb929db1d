/// The lines of one member in the order of their times, and what it has written last about each subject.
struct MemberTimeline: Sendable {
    /// The member's ID. It begins with a question mark if no line has it.
    let id: String
    /// The name that it has published, or that of its pod, its host or its file; empty if there is none.
    var name = ""
    /// The program's name in the journal, such as `k3s`.
    var unit: String?
    /// The time of the last line of its log.
    var end: LogTime?
    /// The time before which lines were left out.
    var horizon: LogTime?
    var lines: [LogLine] = []

    /// The last line about its leader since its last start; `nil` if that isn't known.
    private(set) var view: LogLine?
    /// The first of the lines without a leader that end with ``view``.
    private(set) var loss: LogLine?
    /// The line that ends its last process; `nil` if no line does.
    private(set) var exit: LogLine?
    /// For each peer, the failed connections since it was last reached.
    private(set) var failures: [String: [LogLine]] = [:]
    /// The last line about each alarm.
    private(set) var alarms: [String: LogLine] = [:]
    /// The voters; `nil` if no line lists them.
    private(set) var voters: Set<String>?
    /// The lines that are worth telling: without the old changes that a start reads again, and the failed connections
    /// of a process that ends.
    private(set) var news: [LogLine] = []
    /// The starts among them whose time is known.
    private var starts: [LogLine] = []
    /// Those about a slow disk or a late heartbeat.
    private(set) var delays: [LogLine] = []
    /// Those that name the leader of a term.
    private(set) var leaders: [Int: [LogLine]] = [:]

    /// The time for which a probe can repeat an old failure.
    private static let probeDelay = 10.0
    private static let shutdownMax = 60.0

    init(id: String) { self.id = id }

    var hasID: Bool { !id.hasPrefix("?") }

    /// Returns the news between two moments.
    func news(from start: Double, to end: Double) -> ArraySlice<LogLine> { news.between(start, end) }

    /// Returns the first start from this moment on.
    func start(from moment: Double) -> LogLine? { starts.between(moment, .infinity).first }

    /// The last start after which the member names the leader of an earlier term. Terms never decrease, unless the
    /// cluster was created again or restored (paper, §5.1).
    var rebirth: LogLine? {
        var latest: LogLine?
        var start: LogLine?
        var result: LogLine?
        for line in lines {
            if line.event.isStart { start = start ?? line }
            guard case .leader(_, let term, _) = line.event else { continue }
            // If the later term comes further down in the file, a clock was set back.
            let isInOrder = latest.map { $0.stream != line.stream || $0.order < line.order } ?? true
            if isInOrder, term < latest?.event.term ?? 0 { result = start ?? result }
            latest = line
            start = nil
        }
        return result
    }

    /// Returns true unless a line belongs to the same end of a process as the one before.
    private static func isNewEnd(_ line: LogLine, after exit: LogLine?) -> Bool {
        guard let exit else { return true }
        // An error says more than the shutdown before it, and etcd's own more than systemd's.
        if line.event == .crashed, exit.event != .crashed { return true }
        let isRepeated = line.event == exit.event && line.isOfSystemd == exit.isOfSystemd && line.event != .closed
        return line.moment - exit.moment > (isRepeated ? LogTime.rounding : shutdownMax)
    }

    /// Derives the last state from the sorted lines.
    mutating func fold() {
        var isStarting = false
        var reached: [String: Double] = [:]
        for line in lines {
            switch line.event {
            case .started:
                if isStarting, exit == nil { continue }
                isStarting = true
                view = nil
                exit = nil
                failures = [:]
            case .ready: isStarting = false
            case .signalled, .closed, .crashed, .expelled:
                guard MemberTimeline.isNewEnd(line, after: exit) else { continue }
                let earlier = exit.map { $0.quote.words == line.quote.words ? $0.count : 0 } ?? 0
                exit = line
                exit?.count += earlier
                view = nil
                failures = [:]
            case .leader, .lostLeader, .campaign, .leaderless, .quorumLost:
                // An extract may lack the start. A process that shuts down still takes part in Raft for a while.
                if let end = exit,
                    line.moment - end.moment > (end.event == .crashed ? LogTime.rounding : MemberTimeline.shutdownMax)
                {
                    exit = nil
                }
                // A term that has decreased within a process was cut, or a clock was set back.
                guard exit == nil, line.event.term ?? .max >= view?.event.term ?? 0 else { break }
                if view?.event.lacksLeader != true { loss = line }
                view = line
            case .failure(let peer, _, let isProbe):
                if exit != nil || isProbe && line.moment - (reached[peer] ?? -.infinity) < MemberTimeline.probeDelay {
                    continue
                }
                reached[peer] = nil
                failures[peer, default: []].append(line)
            case .reached(let peer):
                reached[peer] = line.moment
                guard failures.removeValue(forKey: peer) != nil else { continue }
            case .alarm(let name, _): alarms[name] = line
            case .voters(let ids): voters = Set(ids)
            case .added, .removed: if isStarting { continue }
            case .notice(let topic):
                if exit != nil && topic != .lastWords || isStarting && topic == .identity && failures.isEmpty {
                    continue
                }
            case .routine: continue
            default: break
            }
            news.append(line)
            if line.event.isStart, line.knownTime != nil { starts.append(line) }
            switch line.event {
            case .slowSync, .lateHeartbeat: delays.append(line)
            case .leader(_, let term, _): leaders[term, default: []].append(line)
            default: break
            }
        }
    }
}
