import RaftAudit

extension Finding {
    /// The rules of which a node has broken one, a sentence each. Where none follows from the evidence, the property.
    package var ruleSentences: [String] {
        let lines = rules.compactMap { rule in RuleLine.allCases.first { $0.rule == rule } }
        return lines.isEmpty ? [property.sentence] : lines.map { "\($0.sentence) (\($0.section))." }
    }

    package var ruleLines: [String] { Finding.lines(about: ruleSentences) }

    /// Returns the sentences of rules as lines below a finding.
    package static func lines(about rules: [String]) -> [String] {
        (rules.count > 1 ? ["One of these rules was broken:"] : []) + rules
    }
}

extension Property {
    fileprivate var sentence: String {
        switch self {
        case .electionSafety: "At most one node leads in a term (§5.2)."
        case .leaderAppendOnly: "A leader only appends to its log (§5.3)."
        case .logMatching: "An index and a term identify an entry, and all entries before it (§5.3)."
        case .leaderCompleteness: "A committed entry is in the log of every later leader (§5.4)."
        case .stateMachineSafety: "All nodes apply the same entry at an index (§5.4.3)."
        case .monotone: "Terms and commit indices never decrease (Figure 2)."
        case .linearizability: "Each call takes effect once, between its beginning and its answer (§8)."
        case .promise: "A node keeps its vote and the entries that it has acknowledged (Figure 2)."
        }
    }
}
