/// A sentence of a report. No further line of any log can make one false.
enum ReportStatement: Sendable {
    /// A member wrote this line, and other members wrote the same.
    case wrote(LogLine, alsoBy: [String] = [])
    case follows(Consequence)
    /// The explanations that fit the lines, the likeliest first.
    case fits([Fit])
    case check(CheckCommand)
}

/// A conclusion from log lines and Raft's rules.
enum Consequence: Sendable {
    /// The election with the highest term in these logs, whatever the clocks say (paper, §5.1).
    case latest(Election)
    case noElection
    /// The last lines of these members have no leader.
    case leaderless([String])
    /// The time from a member's line without a leader to the next leader.
    case outage(LogLine, seconds: Double)
    case election(Election)
    /// A member's line is of an earlier term than the latest election, so it says nothing against that leader.
    case outranked(LogLine, by: Election)
    /// Lines name two leaders of a term, which Raft forbids (paper, §5.2).
    case rivals(Election)
    /// A member's term has decreased after this start, so the lines before it are of another history.
    case rebirth(LogLine)
    /// The members' logs end at these times.
    case ends([(member: String, time: LogTime)])
}

/// A possible explanation.
struct Fit: Sendable {
    var cause = ElectionCause.unknown
    /// The member that it is about.
    var member: String?
    /// The explanation, in which `@` is that member.
    let text: String
    /// The command that distinguishes this explanation from the others.
    let check: CheckCommand
    /// The lines that support it. Without any, it only isn't contradicted.
    var lines: [LogLine] = []
    var likelihood = Likelihood.possible

    enum Likelihood: Comparable {
        case possible, plausible, likely
        /// A line names the event.
        case stated
    }

    static let countMax = 3
}

extension [Fit] {
    /// The likeliest explanations, each cause once. One that a line states leaves only others of its sort.
    var likeliest: [Fit] {
        let isStated = contains { $0.likelihood == .stated }
        var causes: Set<ElectionCause> = []
        let sorted = filter { !isStated || $0.likelihood == .stated }.sorted { $0.likelihood > $1.likelihood }
        return Array(sorted.filter { $0.cause == .unknown || causes.insert($0.cause).inserted }.prefix(Fit.countMax))
    }
}

/// A command that claims nothing and changes nothing.
enum CheckCommand: Sendable, Hashable {
    case present
    /// Runs on the member's machine.
    case journal, process, kernel, disk, space, load, ports, certificate, options, permissions, version, files
    /// Runs on another member's machine.
    case network, names
    case members, alarms, status
    /// The log of this member, which wasn't given.
    case log(of: String)
}
