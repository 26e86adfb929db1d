/// A term with a leader, as the members' lines name it.
struct Election: Sendable {
    let term: Int
    let leader: String
    /// The leader's own line, or else the first one that names it. A follower can write that long after the election.
    let line: LogLine
    /// Other members that lines name as the leader of this term.
    let rivals: [String]
    /// The leader before it in these logs. Others can have led terms in between.
    private(set) var oldLeader: String?
    /// The election before it in these logs.
    private(set) var earlier: (leader: String, term: Int, moment: Double)?
    /// For each member that names this leader, its first line without a leader before, and the seconds between the two.
    private(set) var losses: [(line: LogLine, seconds: Double)] = []

    /// The old leader's first line without a leader, if its log continues up to the election.
    private var stepDown: LogLine?

    var isDatedByLeader: Bool { line.writer == leader }

    /// The leader of the term before; `nil` if no line names one.
    var predecessor: String? { earlier?.term == term - 1 ? earlier?.leader : nil }

    /// Returns the elections in the order of their terms.
    static func all(in logs: ClusterLogs) -> [Election] {
        var namings: [Int: [(line: LogLine, before: [LogLine])]] = [:]
        for timeline in logs.timelines {
            // The lines since the member last named a leader, or started.
            var since: [LogLine] = []
            var latest = 0
            for line in timeline.news {
                if line.event.isStart {
                    since = []
                    latest = 0
                }
                // A second loss shows that there was a leader in between.
                if case .lostLeader = line.event, since.contains(where: \.event.isLoss) { since = [] }
                if line.event.lacksLeader { since.append(line) }
                // A term that decreases within a process was cut within its number.
                guard case .leader(_, let term, _) = line.event, term >= latest || timeline.lines.isOutOfOrder else {
                    continue
                }
                namings[term, default: []].append((line, since))
                since = []
                latest = term
            }
        }
        return namings.sorted { $0.key < $1.key }.reduce(into: []) { elections, naming in
            let lines = naming.value.sorted { $0.line.isBefore($1.line) }
            var election = Election(term: naming.key, lines.map(\.line))
            election.earlier = elections.last.map { ($0.leader, $0.term, $0.line.moment) }
            election.findOldLeader(in: lines)
            election.findStepDown(in: logs)
            elections.append(election)
        }
    }

    private init(term: Int, _ lines: [LogLine]) {
        self.term = term
        let line = lines.first { $0.writer == $0.event.members.first } ?? lines[0]
        self.line = line
        leader = line.event.members[0]
        rivals = Set(lines.map { $0.event.members[0] }).subtracting([leader]).sorted()
    }

    private mutating func findOldLeader(in namings: [(line: LogLine, before: [LogLine])]) {
        var writers: Set<String?> = []
        // A member that finds the same leader again has seen no election.
        for (naming, before) in namings where writers.insert(naming.writer).inserted {
            let lost = before.compactMap { [leader, term] line -> String? in
                if case .lostLeader(let id, let lostIn) = line.event, id != leader || lostIn != term { id } else { nil }
            }.first
            if naming.writer == leader || oldLeader == nil {
                oldLeader = lost ?? naming.event.members.dropFirst().first ?? oldLeader
            }
            guard let first = before.first, first.knownTime != nil, naming.knownTime != nil else { continue }
            losses.append((first, max(0, naming.moment - first.moment - first.time.slack)))
        }
        oldLeader = predecessor ?? oldLeader ?? earlier?.leader
    }

    private mutating func findStepDown(in logs: ClusterLogs) {
        guard let old = oldLeader.flatMap({ logs[$0] }), old.lines.last?.moment ?? 0 >= line.moment else { return }
        var since: [LogLine] = []
        for next in old.news(from: earlier?.moment ?? -.infinity, to: line.moment) where next.knownTime != nil {
            if case .leader(_, ..<term, _) = next.event { since = [] }
            if next.event.isLoss, since.contains(where: \.event.isLoss) { since = [] }
            if next.event.lacksLeader { since.append(next) }
        }
        stepDown = since.first
    }

    /// The time without a leader. It begins when the old leader steps down, if the new one notices the loss only later.
    var outage: (line: LogLine, seconds: Double)? {
        guard let stepDown, line.knownTime != nil else { return loss }
        let seconds = max(0, line.moment - stepDown.moment - stepDown.time.slack)
        return seconds > loss?.seconds ?? 0 ? (stepDown, seconds) : loss
    }

    /// The loss of the new leader itself, or else the shortest one.
    var loss: (line: LogLine, seconds: Double)? {
        losses.first { $0.line.writer == leader } ?? losses.min { $0.seconds < $1.seconds }
    }
}

extension [LogLine] {
    /// True if sorting by time has changed the order within a stream by more than a second, as after a clock was set back.
    fileprivate var isOutOfOrder: Bool {
        zip(self, dropFirst()).contains {
            $0.stream == $1.stream && $0.order > $1.order && $1.moment - $0.moment > LogTime.rounding
        }
    }
}
