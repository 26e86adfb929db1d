import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// What a picture needs to know of the past, beyond the cluster's present state. Its size is bounded.
package struct RecentEvents: Sendable {
    /// Entries that a node has removed from its log, because the leader has others there (paper §5.3).
    struct Removal: Sendable {
        let entries: Range<LogIndex>
        /// The last removed entry with a command, or else the last one; `nil` if its content is unknown.
        let entry: ObservedEntry?
        /// The position of that entry.
        let position: LogPosition
        let at: Instant
        /// The timeline index of the event.
        let index: Int

        var count: Int { entries.lowerBound.distance(to: entries.upperBound) }
    }

    /// An election that no node has won so far.
    struct Campaign: Sendable {
        let node: NodeID
        let term: Term
        let at: Instant
        var refusals: [NodeID: VoteCast.Rejection] = [:]
    }

    private(set) var traffic = RecentMessages()
    private(set) var calls = RecentCalls()
    private(set) var retries = Retries()
    private(set) var failedWrites = FailedWrites()
    package private(set) var linkQuality: LinkQuality = LinkQuality()
    private(set) var ballots = Ballots()
    package private(set) var demand: ClientDemand = ClientDemand()

    package private(set) var peaks: Peaks = Peaks()
    package private(set) var changedKeys: ChangedKeys = ChangedKeys()

    package private(set) var rules = RuleChanges()
    /// The latest removal of each node.
    private(set) var removals: [NodeID: Removal] = [:]
    /// The last term that each node has won.
    private(set) var ledTerms: [NodeID: Term] = [:]
    private(set) var campaign: Campaign?
    package var hasOpenCampaign: Bool { campaign != nil }
    /// The winner of the latest term that has had one.
    private(set) var lastLeader: (node: NodeID, term: Term)?
    /// The candidate that each node has refused last, and the term that it asked about.
    private(set) var refusedVotes: [NodeID: (candidate: NodeID, term: Term)] = [:]
    /// The term in which each node has refused a leader's entries, until its log has caught up with that leader's.
    private(set) var refusedAppends: [NodeID: Term] = [:]
    /// True once a node has left the others for a new cluster.
    private(set) var hasSalvage = false
    /// True from a step of the frozen clock until the clock runs again.
    package private(set) var isStepping: Bool = false
    /// The highest commit index that a node had when it stopped.
    private var forgottenCommit = LogIndex.zero

    package init() {}

    package mutating func resume(after earlier: EarlierVerdict, in state: ClusterState) {
        peaks.resume(after: earlier, in: state)
    }

    /// Returns the last entry that any node has known to be committed.
    package func committed(in state: ClusterState) -> LogIndex {
        let known = state.nodes.reduce(forgottenCommit) { max($0, $1.commit) }
        guard let resumed = state.began?.committed, resumed.index > known else { return known }
        // Another run may have replaced the disks of a data directory since then.
        return state.nodes.contains { $0.log.term(at: resumed.index) == resumed.term } ? resumed.index : known
    }

    /// Returns true if a call has repeated a write that the store had applied already, so that its answer is the one
    /// from that time (paper §8).
    func isEarlierAnswer(_ answer: ClientReturn, in state: ClusterState) -> Bool {
        guard answer.result.isAnswer, let record = calls[answer.call], record.call.isRetry else { return false }
        let node = (answer.node ?? record.node).flatMap { state[$0] }
        return record.firstEntry(on: node).map(retries.contains) ?? false
    }

    /// Returns why an entry leaves the store as it is; `nil` for an entry with its usual effect.
    package func remark(on entry: LogPosition) -> String? {
        if retries.contains(entry) { return "a retry" }
        return failedWrites.contains(entry) ? "failed" : nil
    }

    /// Whether a later term has or had a leader.
    package func isReplaced(_ leader: NodeState, in state: ClusterState) -> Bool {
        leader.term < latestLedTerm(in: state)
    }

    func latestLedTerm(in state: ClusterState) -> Term {
        state.nodes.reduce(lastLeader?.term ?? .zero) { $1.standing == .leader ? max($0, $1.term) : $0 }
    }

    /// Applies the event at a timeline index. `state` doesn't include it yet.
    package mutating func apply(_ event: Event, index: Int, before state: ClusterState) {
        if case .began = event.kind { self = RecentEvents() }
        if case .stepped = event.kind { isStepping = true }
        if case .clock(let rate) = event.kind, rate > 0 { isStepping = false }
        traffic.apply(event, index: index, before: state)
        rules.apply(event, index: index)
        calls.apply(event, before: state)
        retries.apply(event, before: state)
        linkQuality.apply(event, before: state)
        demand.apply(event, index: index, before: state)
        guard case .node(let id, let term, let nodeEvent) = event.kind else { return }
        peaks.apply(nodeEvent, of: id, in: term, before: state)
        ballots.apply(nodeEvent, of: id)
        switch nodeEvent {
        case .applied(let applied):
            guard let node = state[id] else { return }
            changedKeys.apply(applied, to: node.store)
            failedWrites.apply(applied, by: node)
        case .raft(.appendRejected(let rejected)) where !rejected.isEarlierTerm: refusedAppends[id] = term
        case .raft(.appended(let appended)) where refusedAppends[id] != nil:
            let end = appended.first.advanced(by: appended.entries.count)
            if end > state.leader?.log.last ?? .zero { refusedAppends[id] = nil }
        case .salvaged: hasSalvage = true
        case .stopped, .started:
            forgottenCommit = max(forgottenCommit, state[id]?.commit ?? .zero)
            refusedVotes[id] = nil
        case .raft(.truncated(let truncated)):
            let log = state[id]?.log ?? LogState()
            let position = truncated.mostTelling(in: log)
            removals[id] = Removal(
                entries: truncated.range, entry: log.entry(at: position.index), position: position, at: event.at,
                index: index)
        case .raft(.roleChanged(let change)) where change.role == .leader:
            if term >= lastLeader?.term ?? .zero { lastLeader = (id, term) }
            ledTerms[id] = term
            campaign = nil
        case .raft(.roleChanged(let change)) where change.role == .candidate:
            campaign = Campaign(node: id, term: term, at: event.at)
        case .raft(.voteCast(let cast)) where !cast.isGranted && !cast.isPreVote:
            refusedVotes[id] = (cast.candidate, cast.forTerm)
            if campaign?.node == cast.candidate, campaign?.term == cast.forTerm { campaign?.refusals[id] = cast.reason }
        default: break
        }
    }
}

extension Truncated {
    var range: Range<LogIndex> { first..<max(first, last.next) }

    var count: Int { first <= last ? first.distance(to: last) + 1 : 0 }

    /// Returns the position of the last removed entry with a command, or else of the last one. `log` still has them.
    func mostTelling(in log: LogState) -> LogPosition {
        var index = last
        while index >= first, let entry = log.entry(at: index) {
            if entry.isCommand { return LogPosition(term: entry.term, index: index) }
            index = index.previous
        }
        return LogPosition(term: log.term(at: last) ?? had, index: last)
    }
}
