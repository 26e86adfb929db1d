import RaftAudit
import RaftCore

/// The history of a small world that its nodes may have forgotten: the history variables of the proof (thesis, appendix
/// B.2), and how much of each bound is used.
///
/// It is a part of each state. Two states with the same nodes and messages but different histories are distinct.
struct HistoryVariables: Hashable, Sendable {
    /// The number of commands from clients.
    var commands = 0
    var crashes = 0
    var snapshots = 0
    /// The number of membership changes.
    var changes = 0
    /// The leader of each term, and its log when it was elected.
    private var reigns: [Term: Reign] = [:]
    /// The votes that other nodes may know of.
    private var votes: [Ballot: NodeID] = [:]
    /// The entries that any node has committed, from index 1, each with the term in which a node first committed it.
    private var committed: [Committed] = []

    private struct Reign: Hashable, Sendable {
        var leader: NodeID
        var log: Log
    }

    private struct Ballot: Hashable, Sendable {
        var voter: NodeID
        var term: Term
    }

    private struct Committed: Hashable, Sendable {
        var entry: Entry
        var term: Term
    }

    /// The additions of one step of a node to the history.
    struct Addition: Sendable {
        var node: NodeID
        /// The node's term after the step.
        var term: Term
        var isCommand = false
        var isCrash = false
        var isSnapshot = false
        var isChange = false
        /// The last entry in a snapshot from the leader, if one was installed.
        var installed: LogPosition?
        /// The node's log when it was elected, if this step elected it.
        var electedWith: Log?
        /// The votes that its messages contain, with their terms.
        var votes: [(term: Term, candidate: NodeID)] = []
        /// The newly committed entries, and the index of the first.
        var commits: (first: LogIndex, entries: [Entry])?

        var isEmpty: Bool {
            !isCommand && !isCrash && !isSnapshot && !isChange && electedWith == nil && votes.isEmpty && commits == nil
                && installed == nil
        }
    }

    /// Adds a step to the history. Returns the property that this breaks, if any.
    mutating func add(_ addition: Addition) -> Broken? {
        if addition.isCommand { commands += 1 }
        if addition.isCrash { crashes += 1 }
        if addition.isSnapshot { snapshots += 1 }
        if addition.isChange { changes += 1 }
        if let last = addition.installed, let broken = add(addition.node, installed: last) { return broken }
        for vote in addition.votes {
            if let broken = add(voteOf: addition.node, for: vote.candidate, in: vote.term) { return broken }
        }
        if let log = addition.electedWith, let broken = add(addition.node, in: addition.term, log) { return broken }
        guard let commits = addition.commits else { return nil }
        for (offset, entry) in commits.entries.enumerated() {
            let index = commits.first.advanced(by: offset)
            if let broken = add(entry, at: index, committedBy: addition.node, in: addition.term) { return broken }
        }
        return nil
    }

    /// A node votes for at most one candidate in a term (paper §5.2).
    private mutating func add(voteOf node: NodeID, for candidate: NodeID, in term: Term) -> Broken? {
        let other = votes.updateValue(candidate, forKey: Ballot(voter: node, term: term))
        guard let other, other != candidate else { return nil }
        return Broken(.promise, FindingSentence.twoVotes(of: node, for: other, and: candidate, in: term))
    }

    /// At most one node leads in a term (paper §5.2), and it has every entry that was committed before (§5.4).
    private mutating func add(_ node: NodeID, in term: Term, _ log: Log) -> Broken? {
        if let other = reigns.updateValue(Reign(leader: node, log: log), forKey: term) {
            return Broken(.electionSafety, FindingSentence.twoLeaders(other.leader, node, in: term))
        }
        for (offset, known) in committed.enumerated() where known.term < term {
            let index = LogIndex(UInt64(offset) + 1)
            if index >= log.base.index, log.term(at: index) != known.entry.term {
                return HistoryVariables.incomplete(node, term, index, known)
            }
        }
        return nil
    }

    /// A snapshot contains only committed entries (paper §7).
    private func add(_ node: NodeID, installed last: LogPosition) -> Broken? {
        let index = Int(last.index.rawValue) - 1
        guard index < committed.count, committed[index].entry.term == last.term else {
            return Broken(
                .stateMachineSafety,
                "\(node) has a snapshot up to \(last), which differs from the committed log")
        }
        return nil
    }

    /// No other entry is ever committed at the same index (paper §5.4.3), and later leaders have the entry (§5.4).
    private mutating func add(_ entry: Entry, at index: LogIndex, committedBy node: NodeID, in term: Term) -> Broken? {
        let offset = Int(index.rawValue) - 1
        if offset < committed.count {
            let known = committed[offset].entry
            guard known != entry else { return nil }
            return Broken(
                .stateMachineSafety,
                FindingSentence.otherEntry(index, of: entry.term, on: node, committed: known.term))
        }
        let new = Committed(entry: entry, term: term)
        committed.append(new)
        for (later, reign) in reigns.sorted(by: { $0.key < $1.key }) where later > term {
            if index >= reign.log.base.index, reign.log.term(at: index) != entry.term {
                return HistoryVariables.incomplete(reign.leader, later, index, new)
            }
        }
        return nil
    }

    private static func incomplete(_ leader: NodeID, _ term: Term, _ index: LogIndex, _ known: Committed) -> Broken {
        Broken(
            .leaderCompleteness,
            FindingSentence.missingEntry(
                index, of: known.entry.term, committedIn: known.term, on: leader, leading: term))
    }
}

extension HistoryVariables: Part {
    func identity(under renaming: NodePermutation) -> HistoryVariables {
        var past = self
        past.reigns = reigns.mapValues { Reign(leader: renaming.name(of: $0.leader), log: $0.log) }
        past.votes = [:]
        for (ballot, candidate) in votes {
            let renamed = Ballot(voter: renaming.name(of: ballot.voter), term: ballot.term)
            past.votes[renamed] = renaming.name(of: candidate)
        }
        return past
    }
}

/// A broken property, with a sentence that explains it.
struct Broken: Hashable, Sendable {
    var property: Property
    var sentence: String

    init(_ property: Property, _ sentence: String) {
        self.property = property
        self.sentence = sentence
    }
}
