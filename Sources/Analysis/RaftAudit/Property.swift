import RaftCore

/// A property that the audit checks. The first five are in the paper's Figure 3.
package enum Property: String, Hashable, Sendable, Codable, CaseIterable {
    /// At most one node leads in a term (paper §5.2).
    case electionSafety = "election-safety"
    /// A leader only appends to its log (paper §5.3).
    case leaderAppendOnly = "leader-append-only"
    /// If two logs have an entry with the same index and term, they are equal up to it (paper §5.3).
    case logMatching = "log-matching"
    /// An entry that is committed in a term is in the log of every leader of a later term (paper §5.4).
    case leaderCompleteness = "leader-completeness"
    /// No two nodes apply different entries at the same index (paper §5.4.3).
    case stateMachineSafety = "state-machine-safety"
    /// Terms never decrease, and neither do commit indices between restarts (paper Figure 2).
    case monotone
    /// Clients see one store, in which every call takes effect at a moment between its beginning and its end (Herlihy
    /// and Wing, 1990).
    case linearizability
    /// A node doesn't forget what it sent to others: its vote, its term and the entries that it acknowledged (paper
    /// Figure 2, persistent state).
    case promise

    /// The name in a sentence.
    package var title: String {
        switch self {
        case .electionSafety: "Election Safety"
        case .leaderAppendOnly: "Leader Append-Only"
        case .logMatching: "Log Matching"
        case .leaderCompleteness: "Leader Completeness"
        case .stateMachineSafety: "State Machine Safety"
        case .monotone: "the order of terms and commits"
        case .linearizability: "linearizability"
        case .promise: "a node's promise"
        }
    }
}

/// A violation of a property, with its evidence.
package struct Finding: Error, Hashable, Sendable, CustomStringConvertible {
    package var property: Property
    /// What happened, in one sentence with its numbers.
    package var sentence: String
    /// The sequence number of the event that showed the violation.
    package var sequence: UInt64
    /// The nodes involved, as far as they are known.
    package var nodes: NodeSet
    /// The entry involved, if there is one.
    package var entry: LogIndex?
    /// The call whose result is impossible, if there is one.
    package var call: UInt64?
    /// The rules of which at least one was broken, if they follow from the evidence.
    package var rules: [Rule]
    /// The sequence numbers of the messages that prove the violation, the earliest first. Other programs' nodes have
    /// them.
    package var messages: [UInt64]

    package init(
        _ property: Property, _ sentence: String, sequence: UInt64, nodes: [NodeID] = [], entry: LogIndex? = nil,
        call: UInt64? = nil, rules: [Rule] = [], messages: [UInt64] = []
    ) {
        self.property = property
        self.sentence = sentence
        self.sequence = sequence
        self.nodes = NodeSet(nodes)
        self.entry = entry
        self.call = call
        (self.rules, self.messages) = (rules, messages)
    }

    /// The property's name and the sentence.
    package var description: String { "\(property.rawValue): \(sentence)" }
}
