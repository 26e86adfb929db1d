import RaftCore
import RaftEvents

/// Evidence that this program misreads the messages of another, so that findings about them would be false.
struct Misreadings: Sendable {
    /// A number of messages, and how many of them break each set of rules.
    private struct Tally {
        var messages = 0
        var contradictions: [[Rule]: Int] = [:]
    }

    /// Leaders' messages, and the answers to them that say yes.
    private var (requests, successes) = (Tally(), Tally())
    /// The highest index that was read as the beginning of the log.
    private var beginning = LogIndex.zero
    /// The lowest index of an entry that a leader has sent or named.
    private var firstEntry = LogIndex(UInt64.max)

    /// Fewer answers don't show whether a cluster works.
    private static let calmMin = 20

    /// True once an index was read both as an entry and as the place before all entries.
    var areIndicesUnclear: Bool { firstEntry <= beginning }

    /// Returns true if a message has shown an entry at this index or before it.
    func isEntry(_ index: LogIndex) -> Bool { index >= firstEntry }

    mutating func noteIndices(of message: RecordedMessage) {
        guard let previous = message.previous else { return }
        if previous.term == .zero, !isEntry(previous.index) { beginning = max(beginning, previous.index) }
        if previous.term > .zero { firstEntry = min(firstEntry, previous.index) }
        if message.entries?.isEmpty == false { firstEntry = min(firstEntry, previous.index.next) }
    }

    /// Counts a message. Votes don't count, because a cluster that works has few of them.
    mutating func count(_ message: RecordedMessage, breaking broken: Set<[Rule]>) {
        func add(to tally: inout Tally) {
            tally.messages += 1
            for rules in broken { tally.contradictions[rules, default: 0] += 1 }
        }
        if message.isFromLeader { add(to: &requests) } else if message.match != nil { add(to: &successes) }
    }

    /// The rules that nearly each message of the leaders breaks, or nearly each "yes" of their followers.
    var alwaysBroken: [(rules: [Rule], count: Int, messages: Int)] {
        guard successes.messages >= Misreadings.calmMin else { return [] }
        return [requests, successes].flatMap { tally in
            tally.contradictions.filter { $0.value * 10 > tally.messages * 9 }.map {
                ($0.key, $0.value, tally.messages)
            }
        }
    }
}

/// The lines at the start of a trace that name the findings that its later messages withdraw. A replay audits only the
/// events so far, so it would show these findings. Traces store the lines, so their words must not change.
struct Withdrawals: Sendable {
    private var lines: Set<String> = []

    private static let prefix = "raft-tui: not checked, because fields aren't understood: "
    static let indices = prefix + "logs and commits"

    static func line(for rules: [Rule]) -> String {
        prefix + (rules.isEmpty ? "leaders' own logs" : rules.map { $0.name }.joined(separator: ", "))
    }

    /// Ignores the output of nodes, so that a node can't withdraw findings about itself.
    mutating func read(_ printed: PrintedLine) {
        if printed.node == nil, printed.line.utf8.starts(with: Withdrawals.prefix.utf8) { lines.insert(printed.line) }
    }

    /// Returns the line that withdraws a finding; `nil` if the finding stands.
    func line(against finding: Finding) -> String? {
        guard !lines.isEmpty else { return nil }
        let fitting = [Withdrawals.line(for: finding.rules)] + (finding.restsOnIndices ? [Withdrawals.indices] : [])
        return fitting.first { lines.contains($0) }
    }
}

extension Finding {
    var restsOnIndices: Bool { property != .electionSafety && !rules.contains(.voteOncePerTerm) }
}
