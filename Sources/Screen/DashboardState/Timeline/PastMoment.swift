import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent

/// An earlier moment that the screen shows.
///
/// It is a copy of the state at that event. Playing the past applies the timeline's next events to the copy, so the
/// cluster takes no part.
package struct PastMoment: Sendable {
    /// The timeline index of the last event that had happened by then.
    package var index: Int
    /// The time of that event, or a time before the next one.
    package internal(set) var now: Instant
    package var clusterState: ClusterState
    var calls: CallHistory
    @Indirect var recent: RecentEvents
    @Indirect var historyBuilder: HistoryBuilder
    /// The chapter of that event. A branch needs it, and the timeline may drop it while the user looks at this moment.
    var chapter: Timeline.Chapter
    /// The reason why the nodes can't continue from this moment; `nil` if they can.
    package var obstacle: PastObstacle?
    /// True if the user has come here by single events, and not by the steps of the history or of a lesson.
    var isAtEvent = false
    /// `nil` while the moment stands still.
    @Indirect var playing: PastPlayback?

    /// The moment before a chapter's first event.
    init(before chapter: Timeline.Chapter) {
        index = chapter.first - 1
        clusterState = chapter.stateBefore
        now = clusterState.now
        calls = chapter.before.calls
        recent = chapter.before.recent
        historyBuilder = chapter.before.historyBuilder
        self.chapter = chapter
    }

    /// Moves on by the next event. Returns whether it has brought news.
    @discardableResult
    mutating func apply(_ event: Event, boardStart: LogIndex? = nil) -> Bool {
        index += 1
        let lines = historyBuilder.apply(event, index: index, before: clusterState, recent)
        if var moving = playing.take() {
            moving.pace.apply(event, with: lines, before: clusterState, recent, boardStart: boardStart)
            playing = moving
        }
        recent.apply(event, index: index, before: clusterState)
        clusterState.apply(event)
        calls.apply(event, index: index)
        now = max(now, clusterState.now)
        return !lines.isEmpty
    }
}
