import RaftCore
import RaftEvents

/// The moments at which a walk through the past stops: one for each step of the history, folded or not.
package struct Stops: Sendable {
    /// The news of one moment, such as a commit and the client's answer. A command of the user begins a passage.
    private struct Passage: Sendable {
        /// The timeline index and the time of the first event.
        let index: Int
        let at: Instant
    }

    /// The moment that shows a passage best: the last event by then, and the time.
    package typealias Stop = (index: Int, at: Instant)

    private var passages: [Passage] = []
    /// The latest news of the last passage; `nil` if it has only a command.
    private var lastNews: News?
    private var lastCause: Int?

    private static let passagesMax = 8_192

    package init() {}

    /// Records the lines of an event that `state` doesn't include yet.
    package mutating func add(_ lines: [History.Line], before state: ClusterState) {
        let lines = lines.filter { !$0.news.isCampaign && !$0.isAddition }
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
            if passages.count >= Stops.passagesMax { passages.removeFirst(Stops.passagesMax / 4) }
            passages.append(Passage(index: first.index, at: first.at))
            lastNews = nil
        }
        lastNews = news.last ?? lastNews
    }

    /// - Parameter news: `nil` for a command.
    private func continuesPassage(with news: News?, at time: Instant) -> Bool {
        let gapMax = news?.isFault == true ? Reporter.Effects.gapMax : ClusterState.diskTime
        guard let last = passages.last, time - last.at < gapMax else { return false }
        guard let lastNews else { return true }
        return news?.completes(lastNews) ?? false
    }

    package func stop(before index: Int, in events: EventWindow) -> Stop? {
        passages.indices.reversed().lazy.filter { passages[$0].index < index }
            .compactMap { stop(of: $0, in: events) }.first { $0.index < index }
    }

    package func stop(after index: Int, in events: EventWindow) -> Stop? {
        passages.indices.lazy.filter { passages[$0].index > index }.compactMap { stop(of: $0, in: events) }.first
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
