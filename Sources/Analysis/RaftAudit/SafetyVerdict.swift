import RaftCore

/// The result so far of an audit of nodes.
package struct SafetyVerdict: Sendable {
    /// The violations in the order in which they were found.
    package internal(set) var findings: [Finding] = []
    /// The number of events that couldn't be judged.
    package internal(set) var unchecked = 0
    /// True if a node has done something that a rule would have prevented.
    package internal(set) var hasSkippedRule: Bool = false
    /// The reasons why a rule can't be checked in another program.
    package internal(set) var gaps: Set<String> = []
    /// The rules that nearly all messages of a cluster that works would break, each with the reason that names their
    /// sentence. So their fields mean something else.
    package internal(set) var misread: [[Rule]: String] = [:]
    /// The lines to print at the start of a trace, so that its replay never shows a finding that was withdrawn.
    package internal(set) var withdrawals: [String] = []
    /// Whether the cluster was already running when observation began.
    package internal(set) var isMidway = false
    /// The properties for which there was any evidence.
    package internal(set) var judged: Set<Property> = []
    /// The situations in which another program's nodes were.
    package internal(set) var situations: Set<Situation> = []
}
