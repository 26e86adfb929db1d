import RaftCore
import RaftEvents

/// The moments at which a walk through the past stops: one for each step of the history, folded or not.
package struct HistoryStops: Sendable {
    /// The news of one moment, such as a commit and the client's answer. A command of the user begins a passage.
    private struct Passage: Sendable {
        /// The timeline index and the time of the first event.
        let index: Int
        let at: Instant
        /// True if it has a fault, a victory, an answer or another outcome.
        var hasOutcome = false
    }

    /// The passages at which a walk stops.
    package enum StopKind: Sendable { case steps, outcomes }

    /// The moment that shows a passage best: the last event by then, and the time.
    package typealias Stop = (index: Int, at: Instant)

    private var passages: [Passage] = []
    /// The latest news of the last passage; `nil` if it has only a command.
    private var lastNews: News?
    private var lastCause: Int?

    private static let passagesMax = 8_192

    package init() {}

    /// Records the lines of an event that `state` doesn't include yet.
    ///
    /// - Parameter skipsCalls: True if calls are so many that a walk would never get past them.
    package mutating func add(_ lines: [History.Line], before state: ClusterState, skipsCalls: Bool = false) {
        let lines = lines.filter { line in
            // An outage that ended with a failure is reported later.
            let isLate = line.news.isOutage && line.at < state.now
            let isRoutine = line.news.isCampaign || skipsCalls && line.news.isOfTraffic
            return !isRoutine && !line.isAddition && !isLate
        }
        guard let first = lines.first else { return }
        let news = lines.filter { !$0.news.isCommand }.map { $0.news }
        // The commands that switch the mode have one cause.
        let continuesCommand = first.news.isCommand && first.cause == lastCause
        lastCause = first.cause
        if passages.isEmpty || !continuesCommand && !continuesPassage(with: news.first, at: first.at) {
            // Two leaders and a waiting call have been on the screen during the pause before this command.
            let isAfterPause = passages.last.map { state.now - $0.at > state.freshness } ?? false
            if isAfterPause, first.news.isCommand, state.leaders.count > 1 || !state.openCalls.isEmpty {
                passages.append(Passage(index: first.index - 1, at: state.now))
            }
            if passages.count >= HistoryStops.passagesMax { passages.removeFirst(HistoryStops.passagesMax / 4) }
            passages.append(Passage(index: first.index, at: first.at))
            lastNews = nil
        }
        lastNews = news.last ?? lastNews
        if lines.contains(where: { $0.news.isOutcome }) { passages[passages.count - 1].hasOutcome = true }
    }

    /// - Parameter news: `nil` for a command.
    private func continuesPassage(with news: News?, at time: Instant) -> Bool {
        let gapMax = news?.isFault == true ? NewsFinder.Effects.gapMax : ClusterState.diskTime
        guard let last = passages.last, time - last.at < gapMax else { return false }
        guard let lastNews else { return true }
        return news?.completes(lastNews) ?? false
    }

    package func stop(before index: Int, by stride: StopKind, in events: EventWindow) -> Stop? {
        numbers(by: stride).reversed().lazy.filter { passages[$0].index < index }
            .compactMap { stop(of: $0, in: events) }.first { $0.index < index }
    }

    package func stop(after index: Int, by stride: StopKind, in events: EventWindow) -> Stop? {
        numbers(by: stride).lazy.filter { passages[$0].index > index }.compactMap { stop(of: $0, in: events) }.first
    }

    private func numbers(by stride: StopKind) -> [Int] {
        passages.indices.filter { stride == .steps || passages[$0].hasOutcome }
    }

    /// Returns the stop of the line whose event has this index; `nil` if that event is gone.
    package func stop(ofLineAt index: Int, in events: EventWindow) -> Stop? {
        guard events.indices.contains(index) else { return nil }
        let own = passages.lastIndex { $0.index <= index }.flatMap { stop(of: $0, in: events) }
        return own.flatMap { $0.index >= index ? $0 : nil } ?? (index, events[index].at)
    }

    /// Returns a moment shortly after the news, when its messages are on their way; `nil` if its event is gone.
    private func stop(of number: Int, in events: EventWindow) -> Stop? {
        let passage = passages[number]
        guard events.indices.contains(passage.index) else { return nil }
        let end = number + 1 < passages.count ? passages[number + 1].index : events.indices.upperBound
        let time = passage.at + ClusterState.diskTime
        let next = (passage.index..<end).first { events[$0].at > time } ?? end
        return (next - 1, min(time, events[min(next, events.indices.upperBound - 1)].at))
    }
}

extension News {
    /// Of an election, only the victory counts.
    fileprivate var isOutcome: Bool { if case .won = self { true } else { topicOfStep == nil && series != .elections } }

    /// True for the news that each call may bring, and for the snapshots that follow from many calls.
    fileprivate var isOfTraffic: Bool {
        switch (self, topicOfStep) {
        case (_, .request?), (_, .call?), (.fate, _), (.committedOlder, _), (.tookSnapshot(_, _, isAsked: false), _):
            true
        default: series == .calls || series == .commits
        }
    }

    /// Whether this belongs to the earlier news, like the answer that a commit has made possible.
    fileprivate func completes(_ earlier: News) -> Bool {
        switch (earlier, self) {
        case (.committed, .answered(let answer)), (.confirmedLeader, .answered(let answer)),
            (.fate, .answered(let answer)):
            answer.overlapped == nil
        case (.committedOlder, .fate), (.committed, .fate): true
        case (.step, .step(.got)), (.step, .step(.ignoredRefusal)): false
        case (.step, _): true
        default: (earlier.isFault || earlier.isLoss) && (isFault || isLoss)
        }
    }
}
