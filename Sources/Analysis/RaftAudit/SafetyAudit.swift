import RaftCore
import RaftEvents

/// Checks the nodes' events for violations of the paper's safety properties, for terms and commit indices that
/// decrease, and for broken promises between nodes.
///
/// It records the leaders, votes, entries and commits of the past (history variables), so that a crash or a node's loss
/// of data can't hide a violation. Only the latest part of a long history is stored: see ``windowSize`` and
/// ``termsMax``.
struct SafetyAudit: Sendable {
    /// The result so far. All properties are judged, because this program's nodes report everything that they need.
    var verdict = SafetyVerdict(judged: Set(Property.allCases))

    var servers: [Server] = []
    var leaders: [Term: Leader] = [:]
    /// The latest term that had a leader.
    var latestLed = Term.zero
    var votes: [Ballot: NodeID] = [:]
    private var entries = EntryHistory(size: SafetyAudit.windowSize)
    /// The terms of committed entries, and the term in which each was committed; zero if its events are missing.
    var committed = Window<(entry: Term, committedIn: Term)>(size: SafetyAudit.windowSize)
    private var applied = Window<Digest?>(size: SafetyAudit.windowSize)
    /// The hash of the nodes' state, by the last entry that they had applied.
    var digests: [LogPosition: (digest: UInt64, node: NodeID)] = [:]
    private var sequence: UInt64 = 0

    /// The number of latest entries that are stored, at least. Older entries aren't judged.
    private static let windowSize = 100_000
    /// The number of terms that are stored before older ones are removed.
    static let termsMax = 2_000
    /// The number of snapshots that are stored before all are removed.
    static let digestsMax = 4_096
    /// The largest number of findings.
    static let findingsMax = 20

    /// The known state of a node.
    struct Server: Sendable {
        var isRunning = false
        /// The number of its starts.
        var life = 0
        var incarnation = Incarnation.first
        var isLeader = false
        var term = Term.zero
        var commit = LogIndex.zero
        var applied = LogIndex.zero
        var log = TermLog()
        /// Whether ``log`` is complete. False after events were dropped, until the node reports its full state.
        var isLogKnown = true
        /// The latest term in its messages.
        var promisedTerm = Term.zero
        /// The last entry that it acknowledged to a leader, which must be on its disk.
        var promisedLog = LogIndex.zero
    }

    struct Leader: Sendable {
        var node: NodeID
        var life: Int
        /// Its log when it was elected; `nil` if that was unknown.
        var log: TermLog?
    }

    /// A node's vote in a term.
    struct Ballot: Hashable, Sendable {
        var voter: NodeID
        var incarnation: Incarnation
        var term: Term
    }

    mutating func check(_ kind: Event.Kind, sequence: UInt64) {
        self.sequence = sequence
        // Without the cluster's earlier events, only violations that a node itself reports become findings.
        if verdict.isMidway, !kind.isBeginning { return checkUnjudged(kind) }
        switch kind {
        case .began(let began):
            self = SafetyAudit()
            self.sequence = sequence
            servers = Array(repeating: Server(), count: began.nodes + 1)
            // Everything before the observation counts as one unchecked event.
            if began.running != nil { (verdict.isMidway, verdict.unchecked) = (true, 1) }
        case .node(let node, let term, let event):
            // Nodes may join after the start of the cluster.
            while Int(node.rawValue) >= servers.count { servers.append(Server()) }
            check(event, of: node, in: term)
        case .sent(let sent): if sent.copyOf == nil { checkSent(sent.message) }
        case .dropped(let count, _):
            verdict.unchecked += count
            for index in servers.indices { servers[index].isLogKnown = false }
        case .delivered, .lost, .link, .clock, .stepped, .settings, .load, .called, .attempted, .returned,
            .foreignWrite, .command, .violation, .printed:
            break
        }
    }

    /// Checks an event of a cluster whose earlier events are unknown.
    private mutating func checkUnjudged(_ kind: Event.Kind) {
        guard case .node(let node, _, let event) = kind else { return }
        switch event {
        case .raft(.halted(let violation)): find(violation.property, "\(node) halts: \(violation)", nodes: [node])
        case .raft(.roleChanged), .raft(.appended), .raft(.truncated), .raft(.committed), .applied, .started:
            verdict.unchecked += 1
        default: break
        }
    }

    // MARK: - Nodes

    private mutating func check(_ event: NodeEvent, of node: NodeID, in term: Term) {
        switch event {
        case .raft(let observation):
            if term < servers[node].term {
                find(.monotone, FindingSentence.decreasedTerm(of: node, from: servers[node].term, to: term))
            }
            servers[node].term = term
            check(observation, of: node, in: term)
        case .started(let started): start(node, in: term, started)
        case .stopped, .failed:
            servers[node].isRunning = false
            servers[node].isLeader = false
        case .applied(let applied): check(applied, of: node)
        case .snapshot(let step): check(step, of: node)
        case .state(let state): adopt(state, of: node, in: term)
        case .unwiped, .paused, .resumed, .timerHeld, .timerFreed, .disk, .hungUp, .reported, .salvaged, .excluded,
            .ignores:
            break
        }
    }

    private mutating func check(_ observation: Observation, of node: NodeID, in term: Term) {
        if case .skipped = observation { verdict.hasSkippedRule = true }
        switch observation {
        case .roleChanged(let change):
            servers[node].isLeader = change.role == .leader
            if change.role == .leader { elect(node, in: term) }
        // Without this rule, a leader leads a later term although its role never changes.
        case .skipped(let skipped) where skipped.rule == Rule.stepDownOnLaterTerm.name && servers[node].isLeader:
            lead(term, by: node)
        case .appended(let appended): append(appended, to: node)
        case .truncated(let truncated): truncate(truncated, of: node)
        case .committed(let committed): commit(committed, on: node, in: term)
        case .snapshotInstalled(let installed): install(installed, on: node)
        case .halted(let violation): find(violation.property, "\(node) halts: \(violation)")
        case .termChanged, .voteCast, .voteCounted, .timerSet, .appendRejected, .progressed, .heldBack, .persisted,
            .readRound, .transfer, .diskHung, .diskLost, .lease, .configured, .changeRejected, .compacted,
            .snapshotReceived, .skipped:
            break
        }
    }

    // MARK: - Starting

    private mutating func start(_ node: NodeID, in term: Term, _ started: NodeStarted) {
        var server = servers[node]
        let before = server
        server.isRunning = true
        server.life += 1
        server.isLeader = false
        // A snapshot covers only committed entries, and the state machine contains them.
        server.commit = started.snapshot?.index ?? .zero
        server.applied = server.commit
        server.term = term
        server.log = TermLog(started.log, after: started.base ?? .zero)
        server.isLogKnown = true
        if started.incarnation != server.incarnation {
            // A replaced disk has promised nothing.
            server.incarnation = started.incarnation
            server.promisedTerm = .zero
            server.promisedLog = .zero
        }
        servers[node] = server
        checkKept(by: node, before: before)
        if let snapshot = started.snapshot { checkStandsFor(snapshot, on: node) }
        let first = max(
            server.log.base.index.rawValue,
            server.log.count - min(server.log.count, UInt64(SafetyAudit.windowSize)))
        for index in first..<server.log.count { checkEntry(at: LogIndex(index + 1), of: node, content: nil) }
    }

    /// Checks that after a restart the node still has what it acknowledged before.
    private mutating func checkKept(by node: NodeID, before: Server) {
        let server = servers[node]
        if server.term < server.promisedTerm {
            find(
                .promise, "\(node) sent messages in term \(server.promisedTerm), but restarted in term \(server.term)")
        }
        guard before.isLogKnown, server.promisedLog > .zero else { return }
        let end = min(server.promisedLog.rawValue, max(before.log.count, server.log.count) + 1)
        let start = end > UInt64(SafetyAudit.windowSize) ? end - UInt64(SafetyAudit.windowSize) : 1
        let lost = (start...end).first { raw in
            // Of the entries that a snapshot covers, only the last can be judged.
            if server.log.hasForgotten(LogIndex(raw)) || before.log.hasForgotten(LogIndex(raw)) { return false }
            return server.log.term(at: LogIndex(raw)) != before.log.term(at: LogIndex(raw))
        }
        guard let lost else { return }
        let had = before.log.term(at: LogIndex(lost)).map { "entry \(lost) of term \($0)" } ?? "entry \(lost)"
        let has = server.log.term(at: LogIndex(lost)).map { "has an entry of term \($0) there" } ?? "has no entry there"
        find(
            .promise, "\(node) acknowledged \(had), but after its restart it \(has)", entry: LogIndex(lost),
            nodes: [node])
        servers[node].promisedLog = LogIndex(lost - 1)
    }

    private mutating func adopt(_ state: NodeKeyframe, of node: NodeID, in term: Term) {
        guard !servers[node].isLogKnown || !servers[node].isRunning else { return }
        servers[node].isRunning = true
        servers[node].isLeader = state.role == .leader
        servers[node].term = term
        servers[node].incarnation = state.incarnation
        servers[node].commit = state.commit
        servers[node].applied = state.applied
        servers[node].log = TermLog(state.log, after: state.base ?? .zero)
        servers[node].isLogKnown = true
        servers[node].promisedLog = min(servers[node].promisedLog, LogIndex(servers[node].log.count))
    }

    // MARK: - Logs

    private mutating func append(_ appended: Appended, to node: NodeID) {
        guard servers[node].isLogKnown else { return verdict.unchecked += 1 }
        guard appended.first.rawValue <= servers[node].log.count + 1 else {
            return find(
                .logMatching,
                "\(node) appends entry \(appended.first), but its log ends at \(servers[node].log.count)")
        }
        if appended.first.rawValue <= servers[node].log.count { overwrite(from: appended.first, on: node) }
        var index = appended.first
        for entry in appended.entries {
            if index.rawValue <= servers[node].log.count {
                servers[node].log.overwrite(at: index, with: entry.term)
            } else {
                servers[node].log.append(entry.term)
            }
            checkEntry(at: index, of: node, content: entry.content)
            index = index.next
        }
        if index.rawValue <= servers[node].log.count { checkEntry(at: index, of: node, content: nil) }
    }

    private mutating func truncate(_ truncated: Truncated, of node: NodeID) {
        guard servers[node].isLogKnown else { return verdict.unchecked += 1 }
        // One entry in the middle of the log is replaced by the next event, which is checked then.
        guard truncated.last.rawValue >= servers[node].log.count else { return }
        overwrite(from: truncated.first, on: node)
        servers[node].log.truncate(from: truncated.first)
    }

    /// Checks the removal of the entries from `first` on.
    private mutating func overwrite(from first: LogIndex, on node: NodeID) {
        let server = servers[node]
        if server.isLeader {
            find(
                .leaderAppendOnly, FindingSentence.removedEntry(first, by: node, in: server.term), entry: first,
                nodes: [node])
        }
        if first <= server.commit {
            find(
                .stateMachineSafety,
                "\(node) removed entry \(first), though its commit index is \(server.commit)",
                entry: first, nodes: [node])
        } else if first <= server.promisedLog, let known = committed[first], known.entry == server.log.term(at: first) {
            find(
                .promise, "\(node) removed entry \(first), which it had acknowledged and which is committed",
                entry: first, nodes: [node])
        }
        servers[node].promisedLog = min(server.promisedLog, first.previous)
    }

    /// Checks Log Matching by induction: logs match up to an entry if all entries with its index and term have the same
    /// content and the same previous term.
    private mutating func checkEntry(at index: LogIndex, of node: NodeID, content: ObservedEntry.Content?) {
        let server = servers[node]
        guard let term = server.log.term(at: index), let previous = server.log.term(at: index.previous) else { return }
        let position = LogPosition(term: term, index: index)
        guard let other = entries.conflict(at: position, previous: previous, content: content, on: node) else { return }
        let holders =
            other == node
            ? "\(node) has an entry \(index) of term \(term), as it had before"
            : servers[other].log.term(at: index) == term
                ? "\(other) and \(node) both have an entry \(index) of term \(term)"
                : "\(node) has an entry \(index) of term \(term), as \(other) had before"
        find(.logMatching, holders + ", but it or the entry before it differs", entry: index, nodes: [other, node])
    }

    // MARK: - Commits

    private mutating func commit(_ change: Committed, on node: NodeID, in term: Term) {
        let known = servers[node].commit
        if change.to < known { find(.monotone, FindingSentence.decreasedCommit(of: node, from: known, to: change.to)) }
        servers[node].commit = max(known, change.to)
        guard servers[node].isLogKnown else { return verdict.unchecked += 1 }
        guard change.to.rawValue <= servers[node].log.count else {
            return find(
                .stateMachineSafety,
                "\(node)'s commit index is \(change.to), but its log ends at \(servers[node].log.count)")
        }
        guard change.from < change.to else { return }
        // If the step is longer than the stored history, only its end can be judged.
        let size = UInt64(SafetyAudit.windowSize)
        let first = max(change.from.next.rawValue, change.to.rawValue > size ? change.to.rawValue - size : 1)
        for index in first...change.to.rawValue {
            guard let entry = servers[node].log.term(at: LogIndex(index)) else { continue }
            commit(LogIndex(index), of: entry, on: node, in: term)
        }
    }

    private mutating func commit(_ index: LogIndex, of entry: Term, on node: NodeID, in term: Term) {
        if committed.hasForgotten(index) { return verdict.unchecked += 1 }
        if let known = committed[index] {
            guard known.entry != .zero, known.entry != entry else { return }
            return find(
                .stateMachineSafety,
                FindingSentence.otherEntry(index, of: entry, on: node, committed: known.entry),
                entry: index, nodes: [node])
        }
        // The events of a gap were dropped, so its entries can't be judged.
        committed.skip(to: index.previous, with: (.zero, .zero))
        committed.append((entry, term))
        guard latestLed > term else { return }
        for (later, leader) in leaders.sorted(by: { $0.key < $1.key }) where later > term {
            guard let log = leader.log, !log.hasForgotten(index), log.term(at: index) != entry else { continue }
            find(
                .leaderCompleteness,
                FindingSentence.missingEntry(index, of: entry, committedIn: term, on: leader.node, leading: later),
                entry: index, nodes: [node, leader.node])
        }
    }

    private mutating func check(_ applied: Applied, of node: NodeID) {
        if applied.index > servers[node].commit {
            find(
                .stateMachineSafety,
                "\(node) applies entry \(applied.index), but its commit index is \(servers[node].commit)",
                entry: applied.index, nodes: [node])
        }
        if applied.index <= servers[node].applied {
            find(
                .stateMachineSafety, "\(node) applies entry \(applied.index) twice", entry: applied.index, nodes: [node]
            )
        }
        servers[node].applied = applied.index
        if applied.index.rawValue > UInt64(self.applied.count) {
            // The events of a gap were dropped, or a snapshot covers its entries.
            self.applied.skip(to: applied.index.previous, with: nil)
            return self.applied.append(Digest.of(applied))
        }
        guard let known = self.applied[applied.index] ?? nil else { return verdict.unchecked += 1 }
        if known != Digest.of(applied) {
            find(
                .stateMachineSafety, "\(node) applies entry \(applied.index) with a different result than another node",
                entry: applied.index, nodes: [node])
        }
    }

    // MARK: - Findings

    mutating func find(
        _ property: Property, _ sentence: String, entry: LogIndex? = nil, nodes: [NodeID] = []
    ) {
        guard verdict.findings.count < SafetyAudit.findingsMax else { return }
        verdict.findings.append(Finding(property, sentence, sequence: sequence, nodes: nodes, entry: entry))
    }
}

extension Event.Kind {
    var isBeginning: Bool { if case .began = self { true } else { false } }
}

extension [SafetyAudit.Server] {
    subscript(node: NodeID) -> SafetyAudit.Server {
        get { self[Int(node.rawValue)] }
        _modify { yield &self[Int(node.rawValue)] }
    }
}
