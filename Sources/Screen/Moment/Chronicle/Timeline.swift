import Picture
import RaftCore
import RaftEvents

/// The latest events, from which the cluster's state after any of them can be rebuilt.
///
/// An event's index is the number of events before it since the timeline began. Events are kept in chapters, each with
/// the state at its beginning, so that rebuilding a state applies at most one chapter of events.
package struct Timeline: RandomAccessCollection, Sendable {
    private struct Chapter: Sendable {
        let before: ClusterState
        let calls: CallHistory
        let recent: RecentEvents
        let narrator: Narrator
        var events: [Event]
    }

    private var chapters: [Chapter] = []
    /// The index of the first event that is kept.
    package private(set) var startIndex: Int = 0

    private static let chapterLength = 8_192
    /// The maximum number of chapters: more than 100,000 events.
    private static let chaptersMax = 14

    /// The index of the next event.
    package var endIndex: Int {
        guard let last = chapters.last else { return startIndex }
        return startIndex + (chapters.count - 1) * Timeline.chapterLength + last.events.count
    }

    /// Whether the next event needs a new chapter: call ``beginChapter(with:_:_:_:)`` first.
    var beginsChapter: Bool { chapters.last.map { $0.events.count == Timeline.chapterLength } ?? true }

    /// Begins a chapter with the state before its first event. Drops the oldest chapter if there are too many.
    mutating func beginChapter(
        with clusterState: ClusterState, _ calls: CallHistory = CallHistory(), _ recent: RecentEvents = RecentEvents(),
        _ narrator: Narrator = Narrator()
    ) {
        var events: [Event] = []
        // A growing array can need twice its final memory, and the old buffer while it copies.
        events.reserveCapacity(Timeline.chapterLength)
        chapters.append(Chapter(before: clusterState, calls: calls, recent: recent, narrator: narrator, events: events))
        guard chapters.count > Timeline.chaptersMax else { return }
        chapters.removeFirst()
        startIndex += Timeline.chapterLength
    }

    /// Appends an event to the latest chapter. Returns its index.
    @discardableResult
    mutating func append(_ event: Event) -> Int {
        let index = endIndex
        chapters[chapters.count - 1].events.append(event)
        return index
    }

    /// The event at an index that is still kept.
    package subscript(index: Int) -> Event {
        let (chapter, rest) = (index - startIndex).quotientAndRemainder(dividingBy: Timeline.chapterLength)
        return chapters[chapter].events[rest]
    }

    var window: EventWindow { EventWindow(indices) { self[$0] } }

    /// Returns the moment after the event at `index`, which must still be kept.
    func moment(after index: Int) -> Past {
        let (number, rest) = (index - startIndex).quotientAndRemainder(dividingBy: Timeline.chapterLength)
        let first = startIndex + number * Timeline.chapterLength
        var clusterState = chapters[number].before
        var calls = chapters[number].calls
        var recent = chapters[number].recent
        var narrator = chapters[number].narrator
        for (offset, event) in chapters[number].events[...rest].enumerated() {
            narrator.apply(event, index: first + offset, before: clusterState, recent)
            calls.noteRemovals(by: event, given: clusterState)
            recent.apply(event, index: first + offset, before: clusterState)
            clusterState.apply(event)
            calls.apply(event, index: first + offset, given: clusterState)
        }
        if let change = roleChange(dueAfter: index, in: clusterState) { clusterState.apply(change) }
        return Past(
            index: index, now: clusterState.now, clusterState: clusterState, calls: calls, recent: recent,
            narrator: narrator)
    }

    /// A node that hears of a later term becomes a follower at once (paper §5.1), but reports the term first. Returns the
    /// report of the role for a moment between the two, which would otherwise show a leader of a term that it never won.
    private func roleChange(dueAfter index: Int, in state: ClusterState) -> Event? {
        let last = self[index]
        let change = self[(index + 1)...].prefix { $0.at == last.at }.first { event in
            guard case .node(let id, let term, .raft(.roleChanged(let change))) = event.kind else { return false }
            return change.reason == .laterTerm && state[id]?.term == term
        }
        return change.map { Event(at: last.at, sequence: last.sequence, kind: $0.kind) }
    }
}

/// An earlier moment that the screen shows.
package struct Past: Sendable {
    /// The timeline index of the last event that had happened by then.
    package var index: Int
    /// The time of that event, or a time before the next one.
    package internal(set) var now: Instant
    package var clusterState: ClusterState
    var calls: CallHistory
    var recent: RecentEvents
    var narrator: Narrator
    /// True if the user has come here by single events, and not by the steps of the history or of a lesson.
    var isAtEvent = false
}
