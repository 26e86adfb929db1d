// Reports of rules that are switched off, at the steps in which they would have made a difference.

/// A rule that is switched off would have changed this step.
package struct Skipped: Hashable, Sendable, Codable {
    /// The rule's ``Rule/name``.
    package var rule: String
    /// The entry of this node's log that the rule would have examined.
    package var entry: LogPosition?
    /// The candidate that had this node's vote already.
    package var vote: NodeID?

    package init(_ rule: Rule, entry: LogPosition? = nil, vote: NodeID? = nil) {
        self.rule = rule.name
        self.entry = entry
        self.vote = vote
    }
}

extension Raft {
    /// Reports that this step goes against `rule`, which is off. A step reports each rule once.
    mutating func skip(_ rule: Rule, at index: LogIndex? = nil, vote: NodeID? = nil) {
        guard output.isObserved else { return }
        for case .skipped(let earlier) in output.observations where earlier.rule == rule.name { return }
        let entry = index.flatMap { index in log.term(at: index).map { LogPosition(term: $0, index: index) } }
        emit(.skipped(Skipped(rule, entry: entry, vote: vote)))
    }

    /// Reports each rule that is off, and with which `decision` would come out differently.
    mutating func reportSkips(at index: LogIndex? = nil, vote: NodeID? = nil, in decision: (Raft) -> Bool) {
        guard settings.rules != .all, output.isObserved else { return }
        let actual = decision(self)
        for rule in settings.rules.broken {
            settings.rules[rule] = true
            let proper = decision(self)
            settings.rules[rule] = false
            if proper != actual { skip(rule, at: index, vote: vote) }
        }
    }
}
