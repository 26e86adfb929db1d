import Basics
import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent

/// The latest events, in a limited number of bytes. The state after any of them can be rebuilt.
///
/// An event's index is the number of events before it since the timeline began. Events are kept in chapters, each with
/// a checkpoint of the derived state, so that rebuilding a state applies at most one chapter of events.
package struct Timeline: RandomAccessCollection, Sendable {
    struct Chapter: Sendable {
        /// The derived state before the first event, without its timeline.
        @Indirect var before: DerivedState
        /// The index of the first event.
        let first: Int
        var events: [Event] = []
        /// The indices of the events that have changed the picture.
        fileprivate var changes: [Int] = []
        /// The approximate memory of the checkpoint and the events.
        fileprivate var bytes: Int

        /// The index after the last event.
        var end: Int { first + events.count }
        var stateBefore: ClusterState { before.auditedState.clusterState }
    }

    private var chapters: [Chapter] = []
    /// The index of the first event that is kept.
    package private(set) var startIndex: Int = 0
    /// The index of the next event.
    package private(set) var endIndex: Int = 0
    /// The approximate memory of all chapters.
    private(set) var bytes = 0
    private let bytesMax: Int
    private let chapterBytes: Int
    /// The bytes of events that the last chapter may still take.
    private var room = 0

    /// The number of chapters whose events fill the limit. Such a chapter has up to 8,400 events.
    private static let chaptersMax = 40
    private static let earlierChaptersMax = 3
    /// The number of changes whose messages fill the widest time diagram.
    private static let changesInDiagram = 500

    init(bytesMax: Int = PastLimit.timelineBytes, chapterBytes: Int? = nil) {
        self.bytesMax = bytesMax
        self.chapterBytes = chapterBytes ?? bytesMax / Timeline.chaptersMax
    }

    // MARK: - Adding and dropping

    /// Whether the next event needs a new chapter.
    var isChapterFull: Bool { room <= 0 }

    /// Begins a chapter, and drops the oldest ones to make room for it.
    mutating func beginChapter(after derived: DerivedState) {
        var chapter = Chapter(before: derived, first: endIndex, bytes: derived.bytesOfCopy)
        room = chapterBytes
        // A growing array can need twice its final memory, and the old buffer while it copies.
        chapter.events.reserveCapacity(room / Event.weightMin + 1)
        chapters.append(chapter)
        bytes += chapter.bytes
        while bytes + room > bytesMax, chapters.count > 2 { drop(before: chapters[1].first) }
    }

    /// Appends an event to the latest chapter. Returns its index.
    mutating func append(_ event: Event, isChange: Bool) -> Int {
        if isChange { chapters[chapters.count - 1].changes.append(endIndex) }
        let weight = event.weight + event.bytesOfStore
        chapters[chapters.count - 1].events.append(event)
        chapters[chapters.count - 1].bytes += weight
        bytes += weight
        room -= weight
        endIndex += 1
        return endIndex - 1
    }

    /// Drops the events up to the one with this number, apart from the last event.
    mutating func forget(upTo sequence: UInt64) { if !isEmpty { drop(before: index(ofSequence: sequence + 1)) } }

    private mutating func drop(before index: Int) {
        startIndex = Swift.max(startIndex, index)
        while chapters.count > 1, chapters[1].first <= startIndex { bytes -= chapters.removeFirst().bytes }
    }

    /// Drops a chapter and all later ones. If it was dropped already, no event is left.
    mutating func drop(from chapter: Chapter) {
        chapters.removeAll { $0.first >= chapter.first }
        bytes = chapters.reduce(0) { $0 + $1.bytes }
        startIndex = Swift.min(startIndex, chapter.first)
        endIndex = chapter.first
        room = 0
    }

    // MARK: - Looking back

    /// The event at an index that is still kept.
    package subscript(index: Int) -> Event {
        let number = chapterNumber(at: index)
        return chapters[number].events[index - chapters[number].first]
    }

    private func chapterNumber(at index: Int) -> Int {
        chapters.indices.partitionPoint { chapters[$0].first > index } - 1
    }

    /// Returns the index of the first event with at least this number, or else of the last event.
    package func index(ofSequence sequence: UInt64) -> Int {
        Swift.min(indices.partitionPoint { self[$0].sequence >= sequence }, endIndex - 1)
    }

    var window: EventWindow { window(upTo: endIndex) }

    func window(upTo end: Int) -> EventWindow { EventWindow(startIndex..<end) { self[$0] } }

    /// Returns the chapter of an event, with the nearest ones in which the picture has changed: one after it, and before
    /// it as many as fill a time diagram, but at most three. They are read in the time of a key.
    func busyChapters(around index: Int) -> [Chapter] {
        let here = chapterNumber(at: index)
        var earlier = chapters[..<here].filter { !$0.changes.isEmpty }.suffix(Timeline.earlierChaptersMax)
        while earlier.dropFirst().reduce(0, { $0 + $1.changes.count }) >= Timeline.changesInDiagram {
            earlier.removeFirst()
        }
        let later = chapters[(here + 1)...].filter { !$0.changes.isEmpty }.prefix(1)
        return earlier + [chapters[here]] + later
    }

    func chapter(at index: Int) -> Chapter { chapters[chapterNumber(at: index)] }

    /// Returns the moment after the event at `index`, which must still be kept.
    func moment(after index: Int) -> PastMoment {
        var past = exactMoment(after: index)
        if let change = roleChange(dueAfter: index, in: past.clusterState) { past.clusterState.apply(change) }
        return past
    }

    /// The same without any part of a later event, so that the later events can be applied to it.
    func exactMoment(after index: Int) -> PastMoment {
        let chapter = chapter(at: index)
        var past = PastMoment(before: chapter)
        for event in chapter.events[...(index - chapter.first)] { past.apply(event) }
        past.now = past.clusterState.now
        return past
    }

    /// The indices of the events that have changed the picture, in ascending order.
    var changes: ArraySlice<Int> { chapters.flatMap { $0.changes }.drop { $0 < startIndex } }

    /// The last of them.
    package var lastChange: Int? { chapters.last { !$0.changes.isEmpty }?.changes.last }

    /// Whether an event that is still to come belongs to the turn of the last one.
    package func isContinued(by event: Event) -> Bool { last.map { !event.beginsTurn(after: $0) } ?? false }

    /// Returns the index of the last event that follows at once from the one at `index`.
    func endOfTurn(at index: Int) -> Int {
        (index..<endIndex - 1).first { self[$0 + 1].beginsTurn(after: self[$0]) } ?? endIndex - 1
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

extension Event {
    /// The approximate memory that a large store in a node's full state doesn't share with the next such state.
    fileprivate var bytesOfStore: Int {
        guard case .node(_, _, .state(let state)) = kind, state.wholeStore != nil else { return 0 }
        return 64 * min(state.storeCount, 4_000)
    }
}
