import Basics
import RaftCore
import RaftEvents

/// Finds what a test's last messages show: why no entry was committed, or no node led, when the test failed.
struct LastMoments {
    var now = Instant.zero
    /// The requests without an answer.
    private var requests: [UInt64: (message: RecordedMessage, at: Instant)] = [:]
    /// When each node last answered or started.
    private var lastAlive: [NodeID: Instant] = [:]
    /// The node that has sent a leader's message last, and when.
    private var leader: (node: NodeID, term: Term, at: Instant)?
    /// The elections of the terms after that of ``leader``.
    private var elections: [Term: (began: Instant, asked: Int, granted: Int, refused: Int)] = [:]
    /// The last time at which each follower has agreed with ``leader``.
    private var agreed: [NodeID: Instant] = [:]
    /// How often each follower has rejected its leader's messages in a row, and what comes before the last one.
    private var rejections: [NodeID: (count: Int, previous: LogIndex, since: Instant)] = [:]
    /// How far each follower's log matches that of ``leader``.
    private var matches: [NodeID: LogPosition] = [:]
    private var commit = LogIndex.zero
    /// Whether leaders' messages have a commit index.
    private var hasCommit = false
    /// The entry that enough followers have, but isn't declared committed, since when.
    private var waiting: (entry: LogIndex, since: Instant)?
    /// The last answer in an earlier term than its request's.
    private var oldTerm: (node: NodeID, asked: Term, answered: Term)?
    private var hasEntries = false
    /// The first entry without a command.
    private var blank: LogPosition?
    private let size: Int

    /// Shorter silences are normal.
    private static let stallThreshold = Interval.seconds(1)
    /// Calls to a node that can't be reached take up to 7 s in some tests.
    private static let delayMax = Interval.seconds(8)

    init(nodes: Int) { size = nodes }

    mutating func handle(_ event: Event, answering request: RecordedMessage?) {
        switch event.kind {
        case .sent(let sent) where sent.replyTo == nil: handle(sent)
        case .sent(let sent):
            if let number = sent.replyTo { requests[number] = nil }
            if let request { handle(sent.message, to: request) }
        case .lost(let lost): requests[lost.number] = nil
        case .node(let node, _, .started): lastAlive[node] = now
        default: break
        }
    }

    private mutating func handle(_ sent: MessageSent) {
        let message = sent.message
        requests[sent.number] = (message, now)
        if message.kind == .voteRequest, message.isPreVote != true, message.term > leader?.term ?? .zero {
            elections[message.term, default: (now, 0, 0, 0)].asked += 1
        }
        guard message.isFromLeader, message.term >= leader?.term ?? .zero else { return }
        if leader?.term != message.term || leader?.node != message.from {
            matches = [:]
            waiting = nil
            rejections = [:]
            agreed = [:]
        }
        leader = (message.from, message.term, now)
        hasEntries = hasEntries || message.entries?.isEmpty == false || message.kind == .snapshot
        elections = elections.filter { $0.key > message.term }
        if blank == nil, let offset = message.entries?.firstIndex(where: { $0.content == .text("") }) {
            let index = (message.previous?.index ?? .zero).advanced(by: offset + 1)
            blank = message.entries.map { LogPosition(term: $0[offset].term, index: index) }
        }
        hasCommit = hasCommit || message.commit != nil
        commit = max(commit, message.commit ?? .zero)
        if let waiting, waiting.entry <= commit { self.waiting = nil }
    }

    private mutating func handle(_ answer: RecordedMessage, to request: RecordedMessage) {
        let node = answer.from
        lastAlive[node] = now
        if answer.term < request.term, answer.isRejection { oldTerm = (node, request.term, answer.term) }
        switch answer.kind {
        case .voteResponse where request.isPreVote == true: break
        case .voteResponse where answer.isGranted == true: elections[request.term]?.granted += 1
        case .voteResponse: elections[request.term]?.refused += 1
        case .appendResponse where request.term == leader?.term:
            guard let match = answer.match else {
                let known = rejections[node] ?? (0, .zero, now)
                rejections[node] = (known.count + 1, request.previous?.index ?? .zero, known.since)
                return
            }
            rejections[node] = nil
            agreed[node] = now
            let term = request.entries?.last?.term ?? request.previous?.term ?? .zero
            matches[node] = max(matches[node] ?? .zero, LogPosition(term: term, index: match))
            let copied = matches.values.sorted { $0.index > $1.index }
            guard size > 1, copied.count >= size / 2 else { return }
            let entry = copied[size / 2 - 1]
            if entry.index > commit, entry.term == request.term, waiting == nil { waiting = (entry.index, now) }
        default: break
        }
    }

    // MARK: - Sentences

    /// Facts about the end of the test, the most helpful one first.
    var sentences: [String] {
        let specific = silent + [leaderless, rejecting, uncommitted, entryless, outdated].compactMap { $0 }
        return Array(specific.prefix(3))
    }

    /// Nodes that don't answer any more, though messages reach them.
    private var silent: [String] {
        let waiting = Dictionary(grouping: requests.values.filter { $0.at + LastMoments.delayMax < now }) {
            $0.message.to
        }
        return waiting.sorted { $0.key < $1.key }.compactMap { node, requests in
            let requests = requests.filter { $0.at > lastAlive[node] ?? .zero }
            guard requests.count > 2, let first = requests.map(\.at).min() else { return nil }
            return "\(node) never answered \(requests.count) requests, the first at \(first.seconds): is a lock held?"
        }
    }

    private var leaderless: String? {
        let isSilent = now - (leader?.at ?? .zero) > LastMoments.stallThreshold
        let since = leader.map { "since \($0.node) at \($0.at.seconds), in term \($0.term)" } ?? "in this test"
        guard let last = elections.keys.max(), let began = elections.values.map(\.began).min() else {
            return isSilent ? "no node has sent a leader's message \(since)" : nil
        }
        // A leader that is cut off still sends. A follower that is cut off starts elections, which do no harm.
        let hasMajority = agreed.values.count { now - $0 <= LastMoments.stallThreshold } >= size / 2
        guard isSilent || !hasMajority && now - began > LastMoments.stallThreshold else { return nil }
        let head = leader.flatMap { leader in
            isSilent
                ? nil
                : "\(leader.node) still sends in term \(leader.term) without a majority, and no later term has a leader"
        }
        let asked = elections.values.reduce(0) { $0 + $1.asked }
        let granted = elections.values.reduce(0) { $0 + $1.granted }
        let refused = elections.values.reduce(0) { $0 + $1.refused }
        let count = elections.count.word("an election", "\(elections.count) elections")
        return "\(head ?? "no node has led \(since)"), in spite of \(count) up to term \(last): "
            + "\(granted) votes were granted, \(refused) refused and \(asked - granted - refused) requests not answered"
    }

    private var rejecting: String? {
        let worst = rejections.filter { now - $0.value.since > LastMoments.stallThreshold && $0.value.count > 4 }
            .max { $0.value.count < $1.value.count }
        guard let (node, rejected) = worst, let leader else { return nil }
        return "\(node) rejected the last \(rejected.count) messages of \(leader.node), which led term \(leader.term): "
            + "the last one follows entry \(rejected.previous)"
    }

    private var uncommitted: String? {
        guard hasCommit, let waiting, let leader, now - waiting.since > LastMoments.stallThreshold else { return nil }
        return "\(leader.node) led term \(leader.term) and got entry \(waiting.entry) acknowledged by a majority at "
            + "\(waiting.since.seconds), but never declared it committed"
    }

    private var entryless: String? {
        hasEntries ? nil : leader.map { "\($0.node) led term \($0.term), but no leader has sent an entry" }
    }

    var blankEntry: String? {
        blank.map {
            "entry \($0.index) of term \($0.term) has an empty command: tests that count indices expect one of theirs there"
        }
    }

    var outdated: String? {
        oldTerm.map { "\($0.node) answered a request of term \($0.asked) in term \($0.answered)" }
    }
}
