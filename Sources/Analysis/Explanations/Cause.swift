import Basics
import KeyValue
import RaftCore
import RaftEvents

// Finds the event that caused an event. Every cause is an earlier event.
//
// Causes aren't recorded when events happen, because nodes would have to pass them through every queue, disk and
// socket. They are searched for when a reader asks for them.

extension Event {
    /// Returns the event in `earlier` that caused this one; `nil` if this one has no cause, like a command, or if its
    /// cause isn't in `earlier` or can't be observed.
    ///
    /// The search goes backwards from this event, so that it takes longer if the cause is long ago.
    ///
    /// - Parameters:
    ///   - earlier: The events before this one, in order and without gaps. Later events are ignored.
    ///   - showsDecisions: False if the nodes run another program, so much of what they do can't be observed.
    package func cause(among earlier: some BidirectionalCollection<Event>, showsDecisions: Bool = true) -> Event? {
        earlier.withContiguousEvents { events in
            CauseSearch(self, in: events, showsDecisions: showsDecisions).index.map { events[$0] }
        }
    }

    /// Returns this event, its cause, the cause of that event, and so on. The chain ends at an event without a known
    /// cause, like a command.
    ///
    /// - Parameters:
    ///   - earlier: The events before this one, in order and without gaps. Later events are ignored.
    ///   - limit: The largest number of events to return.
    ///   - showsDecisions: False if the nodes run another program, so much of what they do can't be observed.
    package func chain(
        among earlier: some RandomAccessCollection<Event>, limit: Int = 24, showsDecisions: Bool = true
    ) -> [Event] {
        earlier.withContiguousEvents { events in
            var chain = [self]
            while chain.count < limit, let last = chain.last,
                let index = CauseSearch(last, in: events, showsDecisions: showsDecisions).index
            {
                chain.append(events[index])
            }
            return chain
        }
    }

    /// Whether another event must have caused this one, even if that can't be observed.
    package var hasCause: Bool {
        switch kind {
        // Nodes report their state periodically. The reason for closing a connection is part of the event.
        case .node(_, _, .reported), .node(_, _, .state), .node(_, _, .hungUp): false
        case .node, .sent, .delivered, .lost: true
        default: false
        }
    }
}

extension Collection<Event> {
    /// Calls `body` with the events in contiguous storage. Copies them if necessary.
    fileprivate func withContiguousEvents<Result>(_ body: (UnsafeBufferPointer<Event>) -> Result) -> Result {
        withContiguousStorageIfAvailable(body) ?? Array(self).withUnsafeBufferPointer(body)
    }
}

/// The search for an event's cause, backwards from the event. Usually, the cause is the last event of the right kind on
/// the same node, since the node's last start, with the same term, index or message number.
struct CauseSearch {
    let event: Event
    /// The events before ``event``, in order.
    let events: UnsafeBufferPointer<Event>
    /// False if the nodes run another program, like etcd.
    let showsDecisions: Bool

    init(_ event: Event, in events: UnsafeBufferPointer<Event>, showsDecisions: Bool = true) {
        self.event = event
        self.showsDecisions = showsDecisions
        // `events` may also contain events after `event`. They are left out.
        let end = events.indices.partitionPoint { events[$0].sequence >= event.sequence }
        self.events = UnsafeBufferPointer(rebasing: events[..<end])
    }

    /// The index of the cause in ``events``; `nil` if no cause was found.
    var index: Int? {
        switch event.kind {
        case .began: nearestCommand { $0.name == .reset }
        case .node(let node, let term, let event):
            showsDecisions ? cause(of: event, on: node, term) : foreignCause(of: event, on: node, term)
        case .sent(let sent): showsDecisions || sent.copyOf != nil ? cause(of: sent) : foreignCause(of: sent)
        case .delivered(let delivered): sending(of: delivered.number)
        case .lost(let lost): cause(of: lost)
        case .link(let state): cause(of: state)
        case .clock: nearest { isBeginning($0) || command(at: $0)?.has(.changesClock) == true }
        case .stepped: nearestCommand { $0.name == .step }
        case .settings: nearestCommand { $0.name == .rule || $0.name == .option }
        case .load: nearestCommand { $0.name == .load || $0.name == .reset }
        case .called(let call) where call.owner == .traffic:
            nearest { if case .load = events[$0].kind { true } else { false } }
        case .called(let call): nearestCommand { $0.asks(call) }
        case .attempted(let attempt):
            nearest { if case .called(let call) = events[$0].kind { call.call == attempt.call } else { false } }
        case .returned(let answer): cause(of: answer)
        case .violation: events.isEmpty ? nil : events.count - 1
        case .foreignWrite, .command, .printed, .dropped: nil
        }
    }

    // MARK: - Searching backwards

    /// Returns the index of the last event before `end` for which `fits` is true. Without `end`, searches back from
    /// ``event``. The search ends after the event for which `isLast` is true.
    func nearest(
        before end: Int? = nil, until isLast: (Int) -> Bool = { _ in false }, _ fits: (Int) -> Bool
    ) -> Int? {
        for index in (0..<(end ?? events.count)).reversed() {
            if fits(index) { return index }
            if isLast(index) { return nil }
        }
        return nil
    }

    /// Like ``nearest(before:until:_:)``, but searches back only to the last start of `node`. The start itself can be
    /// the result.
    func nearest(inLifeOf node: NodeID, before end: Int? = nil, _ fits: (Int) -> Bool) -> Int? {
        nearest(before: end, until: { isStart(of: node, at: $0) }, fits)
    }

    /// Like ``nearest(before:until:_:)``, but searches only the turn of ``event``, see ``isTogether(_:)``.
    func nearestInTurn(_ fits: (Int) -> Bool) -> Int? {
        nearest(until: { !isTogether($0) }) { isTogether($0) && fits($0) }
    }

    /// Returns the index of the last observation of `node` for which `fits` is true, since the node's last start.
    func nearestObservation(
        on node: NodeID, before end: Int? = nil, _ fits: (Observation) -> Bool
    ) -> Int? {
        nearest(inLifeOf: node, before: end) { observation(at: $0, on: node).map(fits) ?? false }
    }

    // MARK: - The event at an index

    /// Whether the event at `index` happened on `node`. Reads nothing else of the event, because that is slow.
    func isOf(_ node: NodeID, _ index: Int) -> Bool {
        if case .node(let id, _, _) = events[index].kind { id == node } else { false }
    }

    func nodeEvent(at index: Int, on node: NodeID) -> NodeEvent? {
        guard isOf(node, index), case .node(_, _, let event) = events[index].kind else { return nil }
        return event
    }

    func observation(at index: Int, on node: NodeID) -> Observation? {
        guard isOf(node, index), case .node(_, _, .raft(let observation)) = events[index].kind else { return nil }
        return observation
    }

    /// Whether the event at `index` belongs to the same turn as ``event``: everything that a node does with the input
    /// that arrived together. All events of a turn have the same time.
    func isTogether(_ index: Int) -> Bool { events[index].at == event.at }

    func isBeginning(_ index: Int) -> Bool { if case .began = events[index].kind { true } else { false } }

    /// Whether `node` or the whole cluster started at `index`, so earlier events of `node` belong to a previous
    /// run.
    func isStart(of node: NodeID, at index: Int) -> Bool {
        switch events[index].kind {
        case .began: true
        case .node(node, _, .started): true
        default: false
        }
    }
}
