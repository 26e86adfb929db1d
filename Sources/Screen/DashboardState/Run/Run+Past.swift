import Basics
import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScriptPlayer

// Looking back: the screen shows an earlier moment, while the cluster itself continues.

extension Run {
    /// The notice for a command that would change an earlier moment.
    package static let pastNotice: String = "this is the past: press End or Esc to return to now"
    /// The notice for a key that would go forward from the present.
    package static let presentNotice: String = "this is the present already"

    /// The events as lines: up to the moment on the screen, and matching the filter. While a lesson's question
    /// is open, events since the previous step are hidden, because they would reveal the answer.
    package var shownLines: ArraySlice<EventLog.Line> {
        derived.log.lines(matching: viewport.filter, upTo: past?.index ?? activeLesson?.indexBeforeQuestion ?? .max)
    }

    /// The same without the lines below the pane, if it is scrolled back.
    package var scrolledLines: ArraySlice<EventLog.Line> {
        let lines = shownLines
        return lines.dropLast(min(viewport.eventsBack, max(0, lines.count - 1)))
    }

    /// The timeline indices of the events in the details.
    private var listedEvents: [Int] {
        let lines = derived.log.lines(matching: viewport.filter, upTo: .max)
        let ofLines = lines.filter { !$0.isAside && $0.index >= derived.timeline.startIndex }.map { $0.index }
        return Set(ofLines + stopsOfLoad).sorted()
    }

    /// The timeline indices at which the turns end that have changed the picture.
    private var changingTurns: [Int] {
        let timeline = derived.timeline
        var ends = [derived.firstIndex]
        let changes = timeline.changes
        // Under traffic, there are too many changes to look at all of them for each key.
        let place = changes.indices.partitionPoint { changes[$0] > shownIndex }
        for index in changes[changes.indices.clamped(to: place - Run.reach..<place + Run.reach)] {
            if index > ends.last ?? -1 { ends.append(timeline.endOfTurn(at: index)) }
        }
        return ends
    }

    /// The number of events on each side of the moment on the screen among which the next stop is looked for.
    private static let reach = 1_000

    /// Returns the timeline indices at which Left and Right stop, in ascending order.
    private func stops(by stride: Stride) -> [Int] { stride == .events ? listedEvents : changingTurns }

    /// The distance that Left and Right go.
    package enum Stride: Sendable {
        /// To the next event that the details list.
        case events
        /// To the next change in the picture.
        case changes
    }

    /// A load's events have no lines, so Left and Right stop at the nearby events that add entries to a log.
    private var stopsOfLoad: [Int] {
        guard clusterState.load != nil, viewport.filter.isEmpty else { return [] }
        let nearby = derived.timeline.indices.clamped(to: shownIndex - Run.reach..<shownIndex + Run.reach)
        return nearby.filter {
            if case .node(_, _, .raft(.appended)) = derived.timeline[$0].kind { true } else { false }
        }
    }

    /// Goes back by `count` stops. From the present, the first stop is the last event that matches
    /// the filter. Without a filter it is the event before the last, because the present already shows the state after
    /// the last event.
    ///
    /// - Returns: The reason if there is no earlier line.
    package mutating func goBack(by count: Int, _ stride: Stride) -> String? {
        let stops = stops(by: stride)
        let here = past?.index ?? (viewport.filter.isEmpty ? stops.last ?? 0 : .max)
        let earlier = stops.prefix { $0 < here }
        // An idle cluster may have no line among all the events that are kept.
        let isFirstStopGone = derived.timeline.startIndex > 0 && viewport.filter.isEmpty
        if earlier.isEmpty, isFirstStopGone, shownIndex > derived.firstIndex {
            showEvent(at: derived.firstIndex)
            return nil
        }
        guard !earlier.isEmpty else { return sentenceAtBeginning }
        showEvent(at: earlier[max(0, earlier.count - count)])
        return nil
    }

    /// The reason why the past ends at its first moment.
    package var sentenceAtBeginning: String {
        let hasDropped =
            derived.log.lines.first?.index ?? 0 > derived.firstIndex || derived.timeline.startIndex > 0
        return hasDropped ? "earlier events are no longer kept" : "this is the first event"
    }

    /// Goes to the next stop. Without a filter, the present takes the place of the last one.
    package mutating func goForward(_ stride: Stride) {
        guard let past else { return }
        let later = stops(by: stride).drop { $0 <= past.index }
        guard let next = later.first, later.count > 1 || !viewport.filter.isEmpty else { return returnToPresent() }
        showEvent(at: next)
    }

    private mutating func showEvent(at index: Int) {
        showMoment(after: index)
        past?.isAtEvent = true
    }

    /// Goes back to the moment of the history's previous step. Returns false if there is none.
    package mutating func goToEarlierStep(by stride: HistoryStops.StopKind = .steps) -> Bool {
        let stop = derived.stops.stop(before: past?.index ?? .max, by: stride, in: derived.timeline.window)
        if let stop { show(stop) }
        return stop != nil
    }

    /// Goes to the moment of its next step, or else to the present.
    package mutating func goToLaterStep(by stride: HistoryStops.StopKind = .steps) {
        guard let past else { return }
        guard let stop = derived.stops.stop(after: past.index, by: stride, in: derived.timeline.window) else {
            return returnToPresent()
        }
        show(stop)
    }

    /// Shows the moment of the history's line whose event has this index. Returns false if that event is gone.
    package mutating func showLine(at index: Int) -> Bool {
        let stop = derived.stops.stop(ofLineAt: index, in: derived.timeline.window)
        if let stop { show(stop) }
        return stop != nil
    }

    private mutating func show(_ stop: HistoryStops.Stop) {
        showMoment(after: stop.index)
        let time = max(now, stop.at)
        past?.now = time
    }

    /// Shows the moment after the event at `index`, or after the first event that is kept.
    package mutating func showMoment(after index: Int) {
        guard !derived.timeline.isEmpty else { return }
        let index = min(max(index, derived.firstIndex), derived.timeline.endIndex - 1)
        if past == nil {
            // The last answer belongs to the present.
            notice = Notice("")
            noteDeparture()
        }
        past = derived.timeline.moment(after: index)
        viewport.followHistory()
        viewport.selectExisting(among: clusterState.nodes)
    }

    package mutating func returnToPresent() {
        past = nil
        viewport.followHistory()
        activeLesson?.turnToLatest()
        viewport.selectExisting(among: clusterState.nodes)
    }

    /// Chooses a later or an earlier entry. At the newest one, the logs follow new entries again.
    package mutating func scrollLogs(by step: Int) {
        let present = Int64(clamping: min(viewport.chosenEntry?.rawValue ?? .max, longestLog))
        let index = max(firstEntry, UInt64(clamping: present + Int64(step)))
        viewport.chosenEntry = index < longestLog ? LogIndex(index) : nil
    }
}
