import RaftCore
import RaftEvents

/// Checks Raft's safety properties for the nodes of another program, like etcd's, by evidence alone: the content of
/// messages, disks and responses. Roles, terms and commits that were derived from these prove nothing and are ignored.
///
/// No check depends on the order of messages, because etcd sends over several connections and links delay messages. Nor
/// does any depend on the time at which a disk was read.
struct WireAudit: Sendable {
    private(set) var verdict = SafetyVerdict()
    private var nodes: [NodeID: Node] = [:]
    /// The leader of each term: the node that sent messages that only leaders send.
    private var leaders: [Term: Seen] = [:]
    private var votes: [SafetyAudit.Ballot: Seen] = [:]
    private var entries = SeenEntries(size: WireAudit.windowSize)
    /// The changes of the stores, by revision.
    private var changes = Window<[Change]>(size: WireAudit.windowSize)
    private var sequence: UInt64 = 0
    /// The number of nodes.
    private let size: Int
    /// The nodes that have started without their earlier data.
    private var renewed = NodeSet()
    /// Whether events about disks are evidence.
    private let seesDisks: Bool
    /// The audit of answers; `nil` if not all messages are seen.
    private var answers: AnswerAudit?
    private var misreadings = Misreadings()
    private var withdrawals = Withdrawals()
    /// The rules that the present message breaks.
    private var broken: Set<[Rule]> = []
    /// Whether a node was elected after it was ended. Its successor, which knows nothing of that, may lead the same
    /// term, so leaders and entries prove nothing any more.
    private var hasStrayLeader = false

    /// The number of entries and of revisions that are stored.
    private static let windowSize = 50_000

    /// The leader that a message has shown, or the candidate that got a vote.
    private struct Seen {
        var node: NodeID
        /// The message's event.
        var sequence: UInt64
    }

    /// The observed state of a node.
    private struct Node: Sendable {
        var incarnation = Incarnation.first
        /// The log on its disk; `nil` if part of it wasn't observed.
        var log: TermLog? = TermLog()
        /// The latest term in which it acknowledged entries, and the last entry that it acknowledged then.
        var acknowledged = LogPosition.zero
        /// The last entry covered by any snapshot that was sent to it.
        var snapshot = LogIndex.zero
        /// The event of its last start.
        var started: UInt64 = 0
    }

    /// The change of a key, as reported by a member's store.
    private struct Change: Sendable {
        var key: Digest
        var value: Digest
        var node: NodeID
    }

    init(_ began: ClusterBegan) {
        size = began.nodes
        seesDisks = began.isDerived != true
        answers = seesDisks ? nil : AnswerAudit(nodes: began.nodes)
        verdict.isMidway = began.running != nil
    }

    mutating func check(_ kind: Event.Kind, sequence: UInt64) {
        self.sequence = sequence
        switch kind {
        // A duplicated message proves nothing new.
        case .sent(let sent):
            broken = []
            if !seesDisks { checkIndices(of: sent.message) }
            if let finding = answers?.check(sent, sequence: sequence) { add(finding) }
            if let answers { verdict.situations = answers.situations }
            if sent.copyOf == nil { check(sent.message) }
            misreadings.count(sent.message, breaking: broken)
        case .node(let node, _, .started(let started)):
            if seesDisks { start(node, started) } else { renew(node, started.incarnation) }
            nodes[node, default: Node()].started = sequence
            answers?.start(node, started.incarnation, sequence: sequence)
        case .node(let node, _, .raft(.appended(let appended))): if seesDisks { append(appended, to: node) }
        case .node(let node, _, .applied(let applied)): apply(applied, on: node)
        case .dropped:
            verdict.unchecked += 1
            for node in nodes.keys { nodes[node]?.log = nil }
            answers = nil
        case .lost(let lost): answers?.remove(lost)
        case .delivered(let delivered): answers?.deliver(delivered, sequence: sequence)
        case .link: answers?.seeArrivals()
        case .printed(let line): withdrawals.read(line)
        case .began, .node, .clock, .stepped, .settings, .load, .called, .attempted, .returned,
            .foreignWrite, .command, .violation:
            break
        }
    }

    /// Notes the disk that a node has started with. A new one has promised nothing. Once a majority has new ones, what
    /// the cluster had committed is lost, and its terms and indices begin again.
    private mutating func renew(_ node: NodeID, _ incarnation: Incarnation) {
        guard nodes[node, default: Node()].incarnation != incarnation else { return }
        nodes[node, default: Node()].incarnation = incarnation
        renewed.insert(node)
        guard renewed.count > size / 2 else { return }
        (renewed, leaders, votes, entries) = (NodeSet(), [:], [:], SeenEntries(size: WireAudit.windowSize))
    }

    /// Ends the audit. A cluster works if its followers agree with each message of their leader. If nearly each of
    /// these messages breaks the same rule, it isn't the cluster that is wrong, but what this program takes its fields
    /// for.
    mutating func finish() {
        for (rules, count, messages) in misreadings.alwaysBroken {
            verdict.withdrawals.append(Withdrawals.line(for: rules))
            guard let finding = verdict.findings.first(where: { $0.rules == rules }) else { continue }
            verdict.findings.removeAll { $0.rules == rules }
            verdict.unchecked += count
            let reason =
                "\(count) of \(messages) messages would show that \(finding.sentence): their fields must have another "
                + "meaning than raft-tui gives them"
            verdict.gaps.insert(reason)
            verdict.misread[rules] = reason
        }
    }

    /// Withdraws the findings that rest on indices, once messages disagree about where the log begins.
    private mutating func checkIndices(of message: RecordedMessage) {
        guard !misreadings.areIndicesUnclear else { return }
        misreadings.noteIndices(of: message)
        guard misreadings.areIndicesUnclear else { return }
        verdict.findings.removeAll { $0.restsOnIndices }
        verdict.withdrawals.append(Withdrawals.indices)
        verdict.unchecked += 1
        verdict.gaps.insert(
            "logs and commits, because the leaders' messages don't agree on the index of the first entry")
    }

    // MARK: - Messages

    private mutating func check(_ message: RecordedMessage) {
        switch message.kind {
        case .append, .snapshot: lead(message)
        // A candidate votes for itself. One that was ended before does so on another disk.
        case .voteRequest where message.isPreVote != true && message.isStray != true:
            vote(of: message.from, for: message.from, in: message.term)
        case .voteResponse where message.isPreVote != true && message.isGranted == true:
            vote(of: message.from, for: message.to, in: message.term)
        case .appendResponse: if let match = message.match { acknowledge(match, by: message.from, in: message.term) }
        case .voteRequest, .voteResponse, .timeoutNow, .snapshotResponse, .readIndexRequest, .readIndexResponse,
            .proposal,
            .transferRequest, .other:
            break
        }
    }

    private mutating func vote(of voter: NodeID, for candidate: NodeID, in term: Term) {
        verdict.judged.insert(.promise)
        let incarnation = nodes[voter]?.incarnation ?? .first
        let ballot = SafetyAudit.Ballot(voter: voter, incarnation: incarnation, term: term)
        let other = votes[ballot]
        votes[ballot] = Seen(node: candidate, sequence: sequence)
        if votes.count > 10 * SafetyAudit.termsMax { votes = votes.filter { isRecent($0.key.term, in: term) } }
        guard let other, other.node != candidate else { return }
        // A candidate's vote for itself is seen only in its requests.
        let given = other.node == voter ? candidate : other.node
        let isOwn = other.node == voter || candidate == voter
        let sentence =
            isOwn
            ? FindingSentence.candidateVote(of: voter, for: given, in: term)
            : FindingSentence.twoVotes(of: voter, for: other.node, and: candidate, in: term)
        let hasRestarted = nodes[voter]?.started ?? 0 > other.sequence
        find(
            .promise, sentence + (hasRestarted ? ", with a restart between the two votes" : ""),
            nodes: [voter, other.node, candidate],
            rules: (hasRestarted ? [.persistBeforeReply] : []) + [.voteOncePerTerm], after: other)
    }

    private func isRecent(_ term: Term, in present: Term) -> Bool {
        term.rawValue + UInt64(SafetyAudit.termsMax / 2) > present.rawValue
    }

    /// Checks entries, heartbeats and snapshots, which only leaders send.
    private mutating func lead(_ message: RecordedMessage) {
        let (leader, term) = (message.from, message.term)
        if message.isStray == true, leaders[term]?.node != leader, !hasStrayLeader {
            hasStrayLeader = true
            verdict.gaps.insert(
                "leaders and entries after \(leader), which the test had ended, was elected in term \(term)")
        }
        guard !hasStrayLeader else {
            answers = nil
            verdict.unchecked += 1
            return
        }
        verdict.judged.insert(.electionSafety)
        if let other = leaders[term], other.node != leader {
            return find(
                .electionSafety, FindingSentence.twoLeaders(other.node, leader, in: term), nodes: [other.node, leader],
                rules: [.majorityElects, .voteOncePerTerm], after: other)
        }
        if leaders[term] == nil { leaders[term] = Seen(node: leader, sequence: sequence) }
        if leaders.count > SafetyAudit.termsMax { leaders = leaders.filter { isRecent($0.key, in: term) } }
        if let last = message.last {
            note(last, on: leader, leaderOf: term)
            commit(upTo: last.index, by: leader, in: term)
            nodes[message.to, default: Node()].snapshot = max(nodes[message.to]?.snapshot ?? .zero, last.index)
        }
        if var position = message.previous {
            note(position, on: leader, leaderOf: term)
            for entry in message.entries ?? [] {
                let previous = position.term
                position = LogPosition(term: entry.term, index: position.index.next)
                // A wrong term 0 is reported once, and says nothing about the entries after it.
                note(
                    position, after: previous > .zero ? previous : nil, holding: entry.content, on: leader,
                    leaderOf: term)
            }
        }
        if let commit = message.commit { self.commit(upTo: commit, by: leader, in: term) }
    }

    // MARK: - Entries

    private mutating func note(
        _ position: LogPosition, after previous: Term? = nil, holding content: ObservedEntry.Content? = nil,
        on node: NodeID, leaderOf term: Term
    ) {
        if position.term == .zero, !seesDisks, misreadings.isEntry(position.index) {
            let sentence = "\(node) says that entry \(position.index) is of term 0, but terms begin with 1"
            return find(.logMatching, sentence, entry: position.index, nodes: [node])
        }
        if entries.hasForgotten(position.index) { return verdict.unchecked += position.index > .zero ? 1 : 0 }
        verdict.judged.insert(.logMatching)
        verdict.judged.insert(.leaderAppendOnly)
        let conflict = entries.note(
            position, after: previous, holding: content.map(Digest.of), on: node, leaderOf: term)
        guard let conflict else { return }
        // A leader creates the entries of its own term itself, so the followers' check can't be the cause.
        if case .different(node) = conflict, position.term == term, !seesDisks {
            let sentence = "\(node) sent two different entries \(position.index) in term \(term), or others before them"
            return find(.logMatching, sentence, entry: position.index, nodes: [node])
        }
        find(conflict, at: position.index, on: node, in: term)
    }

    /// Checks that entries that a leader declares committed are in the log of every later leader.
    private mutating func commit(upTo last: LogIndex, by leader: NodeID, in term: Term) {
        guard entries[last]?.isEmpty == false else { return }
        verdict.judged.insert(.leaderCompleteness)
        if let (index, conflict) = entries.commit(upTo: last, in: term) {
            find(conflict, at: index, on: leader, in: term)
        }
    }

    private mutating func find(_ conflict: SeenEntries.Conflict, at index: LogIndex, on node: NodeID, in term: Term) {
        switch conflict {
        case .different(let other) where other == node:
            find(
                .logMatching, "\(node) sent two different entries \(index) of the same term, or others before them",
                entry: index, nodes: [node], rules: [.logMatching])
        case .different(let other):
            find(
                .logMatching,
                "\(other) and \(node) both have an entry \(index) of the same term, but it or the entry before it differs",
                entry: index, nodes: [other, node], rules: [.logMatching])
        case .replaced:
            find(
                .leaderAppendOnly, FindingSentence.removedEntry(index, by: node, in: term), entry: index, nodes: [node])
        case .misnamed(let name, let term):
            find(
                .logMatching, "\(node) says that entry \(index) is of term \(name), but it is of term \(term)",
                entry: index, nodes: [node])
        case .lost(let entry, let committed, let later):
            let leader = leaders[later.led]?.node ?? later.node
            find(
                .leaderCompleteness,
                FindingSentence.missingEntry(
                    index, of: entry.term, committedIn: committed, on: leader, leading: later.led),
                entry: index, nodes: [leader], rules: [.majorityCommits, .commitOnlyOwnTerm, .electionRestriction])
        }
    }

    // MARK: - Disks

    private mutating func append(_ appended: Appended, to node: NodeID) {
        guard let first = appended.entries.first else { return }
        var log = nodes[node, default: Node()].log ?? TermLog()
        let previous = appended.first.previous
        if log.term(at: previous) == nil || previous > .zero && previous <= nodes[node]?.snapshot ?? .zero {
            // Earlier entries weren't observed, or a snapshot has replaced them.
            log = TermLog(after: LogPosition(term: first.term, index: appended.first))
        } else {
            log.truncate(from: appended.first)
        }
        nodes[node]?.log = nil
        var index = appended.first
        for entry in appended.entries {
            // The leader of an entry's term had every entry that is on any disk.
            note(
                LogPosition(term: entry.term, index: index), after: log.term(at: index.previous),
                holding: entry.content, on: node, leaderOf: entry.term)
            if index.rawValue > log.count { log.append(entry.term) }
            index = index.next
        }
        nodes[node]?.log = log
    }

    private mutating func acknowledge(_ match: LogIndex, by node: NodeID, in term: Term) {
        let known = nodes[node, default: Node()].acknowledged
        if term > known.term || term == known.term && match > known.index {
            nodes[node]?.acknowledged = LogPosition(term: term, index: match)
        }
    }

    /// Checks that a node restarts with all acknowledged entries that are committed, unless its data was removed.
    private mutating func start(_ node: NodeID, _ started: NodeStarted) {
        let before = nodes[node] ?? Node()
        let log = TermLog(started.log, after: started.base ?? .zero)
        var now = Node()
        (now.incarnation, now.log) = (started.incarnation, log)
        defer { nodes[node] = now }
        // etcd doesn't start a member whose data is gone. So a member without entries is new.
        guard started.incarnation == before.incarnation, log.count > 0 else { return }
        (now.acknowledged, now.snapshot) = (before.acknowledged, before.snapshot)
        // A snapshot replaces the log at an unknown time after it was sent.
        guard before.snapshot <= log.base.index else { return verdict.unchecked += 1 }
        var index = min(before.acknowledged.index, entries.last)
        while index > log.base.index, let seen = entries[index] {
            let committed = seen.first { $0.committed.map { $0 <= before.acknowledged.term } ?? false }
            guard let committed else {
                index = index.previous
                continue
            }
            verdict.judged.insert(.promise)
            guard log.term(at: index) != committed.term else { return }
            let has = log.term(at: index).map { "has an entry of term \($0) there" } ?? "has no entry there"
            return find(
                .promise,
                "\(node) acknowledged entry \(index) of term \(committed.term), but after its restart it \(has)",
                entry: index, nodes: [node])
        }
    }

    // MARK: - Stores

    /// Checks that stores with the same revision have made the same changes (paper §5.4.3).
    private mutating func apply(_ applied: Applied, on node: NodeID) {
        guard let key = applied.key, let revision = applied.revision else { return }
        verdict.judged.insert(.stateMachineSafety)
        let index = LogIndex(revision)
        if changes.hasForgotten(index) { return verdict.unchecked += 1 }
        changes.skip(to: index.previous, with: [])
        if changes.count < revision { changes.append([]) }
        let change = Change(key: Digest.of(key), value: Digest.of(applied.value), node: node)
        let other = changes.update(index) { changes in
            let other = changes.first { $0.key == change.key }
            if other == nil { changes.append(change) }
            return other
        }
        guard let other = other ?? nil, other.value != change.value else { return }
        find(
            .stateMachineSafety, "\(other.node) and \(node) have different values of a key at revision \(revision)",
            nodes: [other.node, node])
    }

    // MARK: - Findings

    /// - Parameter earlier: The message that the present one contradicts.
    private mutating func find(
        _ property: Property, _ sentence: String, entry: LogIndex? = nil, nodes: [NodeID], rules: [Rule] = [],
        after earlier: Seen? = nil
    ) {
        let messages = (earlier.map { [$0.sequence] } ?? []) + [sequence]
        add(
            Finding(
                property, sentence, sequence: sequence, nodes: nodes, entry: entry, rules: rules, messages: messages))
    }

    private mutating func add(_ finding: Finding) {
        if misreadings.areIndicesUnclear, finding.restsOnIndices { return }
        if let line = withdrawals.line(against: finding) {
            verdict.gaps.insert(line)
            return verdict.unchecked += 1
        }
        verdict.judged.insert(finding.property)
        broken.insert(finding.rules)
        // Many messages show the same violation.
        guard verdict.findings.count < SafetyAudit.findingsMax,
            !verdict.findings.contains(where: { $0.sentence == finding.sentence })
        else { return }
        verdict.findings.append(finding)
    }
}
