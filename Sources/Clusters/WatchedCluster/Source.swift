import RaftCore
import RaftEvents

/// Follows one node's event stream, and decides which of its events are shown. A stream begins with the node's standing
/// faults (those that commands have caused and not undone) and its whole state. From then on, it contains events as
/// they happen. An unreachable node is shown as down, and one that refuses its events as unseen.
struct Source: Sendable {
    /// The node's ID; `nil` while it is unknown.
    private(set) var node: NodeID?
    /// Whether the node's process is connected.
    private(set) var isReached = false
    /// Whether the first connection attempt has succeeded or failed.
    private(set) var isTried = false
    /// Whether the node has sent its state since it was connected, and no events were dropped after that.
    private var isFollowed = false
    /// Whether the connection was lost since the node last sent its state.
    private var wasLost = false
    /// Whether events were dropped since the node last sent its state.
    private var hasSkipped = false
    /// The reason why the node's events can't be read; `nil` if it has refused nothing since it last sent its state.
    private var refusal: String?
    private var term = Term.zero
    private var lastNumber: UInt64 = 0
    /// The node's faults according to the events shown so far, and as the node has reported them since it was
    /// connected.
    private var (shown, reported) = (Faults(), Faults())

    /// An event to show, with its timestamp.
    typealias Shown = (kind: Event.Kind, at: Instant)

    init(_ node: NodeID?) { self.node = node }

    /// Handles news that arrived at `now`, and returns the events to show.
    mutating func handle(_ news: StreamNews, at now: Instant) -> [Shown] {
        switch news {
        case .reached:
            isReached = true
            isTried = true
            isFollowed = false
            reported = Faults()
            return []
        case .lost(let reason):
            defer { refusal = nil }
            return end(NodeStopped(how: .kill, unreachable: reason), isNew: isReached || refusal != nil, at: now)
        case .refused(let reason):
            defer { refusal = reason }
            return end(NodeStopped(how: .kill, unreachable: reason, isUnseen: true), isNew: refusal != reason, at: now)
        case .skipped:
            (isFollowed, hasSkipped) = (false, true)
            return []
        case .event(let event):
            let kinds = isFollowed ? follow(event) : begin(event)
            lastNumber = event.sequence
            return kinds.map { ($0, event.at) }
        }
    }

    /// Handles the end of a connection. Returns its event, unless that was shown already.
    private mutating func end(_ stopped: NodeStopped, isNew: Bool, at now: Instant) -> [Shown] {
        isReached = false
        isTried = true
        isFollowed = false
        wasLost = true
        guard isNew, let node else { return [] }
        shown.apply(.node(node, term, .stopped(NodeStopped(how: .kill))))
        return [(.node(node, term, .stopped(stopped)), now)]
    }

    /// Handles an event after the node has sent its state.
    private mutating func follow(_ event: Event) -> [Event.Kind] {
        let before = shown
        shown.apply(event.kind)
        // A node reports its standing faults again whenever any reader connects to its event stream.
        if event.kind.reportsFault, shown == before { return [] }
        if case .node(_, let term, let nodeEvent) = event.kind {
            self.term = term
            // The state is for another reader that has connected. It has fewer keys than are known here.
            if case .state = nodeEvent { return [] }
        }
        return [event.kind]
    }

    /// Handles an event before the node has sent its state. Until then, it reports its standing faults.
    private mutating func begin(_ event: Event) -> [Event.Kind] {
        reported.apply(event.kind)
        if case .node(let node, _, _) = event.kind { self.node = node }
        switch event.kind {
        case .settings: return [event.kind]
        // A wiped node has no state, and must not pass for one that a revival brings back whole.
        case .node(_, _, .stopped), .node(_, _, .unwiped): return follow(event)
        case .node(_, let term, .state(let state)):
            self.term = term
            return open(comingBack(with: state, event) + [event.kind])
        case .node(_, let term, .started):
            self.term = term
            return open([event.kind])
        default: return []
        }
    }

    /// Returns the events that explain a gap in the stream: the node is reachable again, or events were dropped.
    private func comingBack(with state: NodeKeyframe, _ event: Event) -> [Event.Kind] {
        guard case .node(let node, let term, _) = event.kind else { return [] }
        if wasLost {
            var started = NodeStarted(
                incarnation: state.incarnation, vote: state.vote, log: state.log, base: state.base,
                snapshot: state.snapshot, members: state.members)
            started.isSeenAgain = true
            return [.node(node, term, .started(started))]
        }
        guard hasSkipped else { return [] }
        // A process numbers its events, so the gap in the numbers shows how many were dropped.
        let missing = event.sequence > lastNumber ? event.sequence - lastNumber - 1 : 0
        return [.dropped(count: Int(clamping: max(1, missing)))]
    }

    /// Starts to show the node's events. Returns `kinds`, and an event for each fault that has changed since the last
    /// event shown.
    private mutating func open(_ kinds: [Event.Kind]) -> [Event.Kind] {
        for kind in kinds { shown.apply(kind) }
        let changes = reported.events(from: shown, in: term)
        shown = reported
        isFollowed = true
        wasLost = false
        hasSkipped = false
        refusal = nil
        return kinds + changes
    }
}

extension Event.Kind {
    /// Whether the event starts or ends a standing fault.
    fileprivate var reportsFault: Bool {
        if case .link = self { return true }
        guard case .node(_, _, let event) = self else { return false }
        switch event {
        case .paused, .resumed, .timerHeld, .timerFreed, .disk: return true
        case .stopped(let stopped): return stopped.how == .wipe
        case .raft, .started, .unwiped, .failed, .hungUp, .applied, .snapshot, .state, .reported, .salvaged,
            .excluded, .ignores:
            return false
        }
    }
}
