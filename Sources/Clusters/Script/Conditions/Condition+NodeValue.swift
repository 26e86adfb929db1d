import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

// Conditions that compare a value in a node's state.

extension Condition {
    /// A value that a node must have, as in `vote 1 = 2`.
    package enum NodeValue: Hashable, Sendable {
        /// The terms of the entries in the node's log.
        case log([Term])
        /// The candidate that the node voted for in its term; `nil` for none.
        case vote(NodeID?)
        /// The voters in the node's log. They are committed, and no change is in progress.
        case members(NodeSet)
    }

    /// A place where a node has keys with values.
    package enum Store: String, Hashable, Sendable {
        /// The node's store.
        case value
        /// The node's log, committed or not.
        case entry
    }

    /// A number in a node's state.
    package enum NodeNumber: String, Hashable, Sendable {
        case term
        /// The commit index.
        case commit
        /// Index of the last applied entry.
        case applied
        /// Index of the first entry in the log, or of the next one if the log is empty.
        case first
        /// Index of the last entry in the log.
        case last
        /// Term of the last entry in the log.
        case lastTerm = "last-term"
        /// Index of the last entry that the snapshot covers.
        case snapshot
    }
}

extension Condition.NodeValue {
    func isTrue(of node: NodeState) -> Bool {
        switch self {
        case .log(let terms): node.log.base.index.distance(to: node.log.last) == terms.count && node.log.terms == terms
        case .vote(let candidate): node.vote == candidate
        case .members(let voters): node.votingMembers == voters
        }
    }

    /// The node's actual value, as a sentence.
    func actual(of node: NodeState) -> String {
        switch self {
        case .log: "the log of \(node.id) is \(node.log.terms.listed)"
        case .vote: "the vote of \(node.id) is \(node.vote?.description ?? "none")"
        case .members: "the members of \(node.id) are \(node.members?.description ?? "unknown")"
        }
    }

    /// The name and the value, as they are written in a script.
    var words: (name: ConditionName, value: String) {
        switch self {
        case .log(let terms): (.log, terms.listed)
        case .vote(let candidate): (.vote, candidate.map { "\($0.rawValue)" } ?? "none")
        case .members(let voters): (.members, voters.map { "\($0.rawValue)" }.joined(separator: ","))
        }
    }

    /// Says that the value of `node` is this one, or isn't.
    func sentence(on node: String, isEqual: Bool) -> String {
        let not = isEqual ? "" : "not "
        return switch self {
        case .log(let terms): "the terms in the log of \(node) are \(not)\(terms.listed)"
        case .vote(let candidate?):
            "\(node) has \(not)voted for \(candidate.description == node ? "itself" : candidate.description)"
        case .vote(nil): "\(node) has \(isEqual ? "not " : "")voted"
        case .members(let voters):
            "the voters of \(node) are \(not)\(voters.map { $0.description }.joined(separator: ", "))"
        }
    }
}

extension Condition.Store {
    /// Whether the node has this value for the key; `nil` if that is unknown.
    func has(_ key: Bytes, _ value: Bytes, on node: NodeState) -> Bool? {
        switch self {
        case .value:
            // Other processes abridge long keys and values in their events.
            if let found = node.store[key] ?? node.store[key.abridged] {
                found == value || found == value.abridged
            } else {
                node.store.knows(key) ? false : nil
            }
        case .entry: node.log.writes(value, to: key)
        }
    }

    func actual(of key: Bytes, _ value: Bytes, on node: NodeState) -> String {
        guard let isThere = has(key, value, on: node) else {
            return self == .value
                ? "unknown: \(node.id) hasn't reported \(Word.quoted(key)); get reads it"
                : "unknown: \(node.id) hasn't reported the content of all its entries"
        }
        switch self {
        case .value:
            return "\(Word.quoted(key)) on \(node.id) is \(node.store[key].map { Word.quoted($0) } ?? "missing")"
        case .entry:
            let verb = isThere ? "has" : "doesn't have"
            return "the log of \(node.id) \(verb) \(Word.quoted(key)) = \(Word.quoted(value))"
        }
    }

    /// Says that `node` has this value for the key, or doesn't have it.
    func sentence(_ key: Bytes, _ value: Bytes, on node: String, isEqual: Bool) -> String {
        let has = isEqual ? "has" : "doesn't have"
        return switch self {
        case .value: "the store of \(node) \(has) \(Word.quoted(key)) = \(Word.quoted(value))"
        case .entry: "the log of \(node) \(has) an entry \(Word.quoted(key)) = \(Word.quoted(value))"
        }
    }
}

extension Condition.NodeNumber {
    func value(in node: NodeState) -> UInt64 {
        switch self {
        case .term: node.term.rawValue
        case .commit: node.commit.rawValue
        case .applied: node.applied.rawValue
        case .first: node.log.base.index.next.rawValue
        case .last: node.log.last.rawValue
        case .lastTerm: node.log.end.term.rawValue
        case .snapshot: node.snapshot?.index.rawValue ?? 0
        }
    }

    var words: String {
        switch self {
        case .term: "the term"
        case .commit: "the commit index"
        case .applied: "the last applied entry"
        case .first: "the index of the first entry in the log"
        case .last: "the index of the last entry in the log"
        case .lastTerm: "the term of the last entry in the log"
        case .snapshot: "the last entry in the snapshot"
        }
    }
}

extension Condition {
    /// One of the two indices that a leader keeps for each follower (paper, Figure 2).
    package enum ProgressIndex: String, Hashable, Sendable {
        case next, match

        func value(for link: ClusterState.LinkID, in state: ClusterState) -> UInt64? {
            guard state.shows(.decisions), let leader = state[link.from], leader.isRunning, leader.role == .leader
            else {
                return nil
            }
            if let known = leader.peers[link.to] { return (self == .next ? known.next : known.match).rawValue }
            guard leader.members?.contains(link.to) == true else { return nil }
            // No event reports the values before a follower's first answer.
            let lastAtElection = leader.log.last.rawValue - UInt64(leader.log.terms.count { $0 == leader.term })
            return self == .next ? max(lastAtElection, leader.membersIndex.rawValue) + 1 : 0
        }

        func words(for link: ClusterState.LinkID) -> String { "\(link.from)'s \(rawValue)Index for \(link.to)" }
    }
}
