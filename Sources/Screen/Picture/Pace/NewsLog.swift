import RaftCore
import RaftEvents

/// The news of a cluster so far. The present reads it as subtitles, and the past looks it up by the timeline's index.
package struct NewsLog: Sendable {
    /// The news of one moment, such as a commit and the client's answer. A command of the user begins a
    /// passage. If it has no news, its sentence is the state that it leads to.
    private struct Passage: Sendable {
        /// The timeline index and the time of the first event.
        let index: Int
        let at: Instant
        var news: [(news: News, index: Int)]

        /// The news of a fault or a loss includes the earlier news of its kind.
        mutating func add(_ item: News, index: Int) {
            news.removeAll { $0.news.isStep || $0.news.isFault && item.isFault || $0.news.isLoss && item.isLoss }
            news.insert((item, index), at: item.isFault ? 0 : news.count)
        }
    }

    private var passages: [Passage] = []
    private var reporter = Reporter()

    private static let passagesMax = 8_192
    /// The time in which the nodes report the effects of one step.
    private static let settling = Interval.milliseconds(5)

    package init() {}

    /// Records and returns the news in an event that `state` and `recent` don't include yet.
    package mutating func apply(_ event: Event, index: Int, before state: ClusterState, _ recent: RecentEvents)
        -> [News]
    {
        if case .began = event.kind { reporter = Reporter() }
        let news = reporter.news(in: event, before: state, recent)
        let isCommand = if case .command(let command) = event.kind { command.changesCluster } else { false }
        guard isCommand || !news.isEmpty else { return [] }
        if !continuesPassage(with: news.first, at: event.at) {
            // Two leaders and a waiting call have had their own sentence during the pause before this event.
            let isAfterPause = passages.last.map { state.now - $0.at > state.freshness } ?? false
            if isAfterPause, isCommand, state.leaders.count > 1 || !state.openCalls.isEmpty {
                passages.append(Passage(index: index - 1, at: state.now, news: []))
            }
            if passages.count >= NewsLog.passagesMax { passages.removeFirst(NewsLog.passagesMax / 4) }
            passages.append(Passage(index: index, at: event.at, news: []))
        }
        for item in news { passages[passages.count - 1].add(item, index: index) }
        return news
    }

    /// - Parameter news: `nil` for a command.
    private func continuesPassage(with news: News?, at time: Instant) -> Bool {
        guard let last = passages.last,
            time - last.at < (news?.isFault == true ? Reporter.Effects.gapMax : NewsLog.settling)
        else { return false }
        return last.news.last.map { news?.completes($0.news) == true } ?? true
    }

    /// Forgets the news so far.
    package mutating func clear() { passages = [] }

    /// Returns the news that is fresh after the event at `index`, which has led to `state`.
    package func news(at index: Int, _ state: ClusterState) -> [News] {
        guard let passage = passages.last(where: { $0.index <= index }),
            state.now - passage.at <= state.freshness
        else { return [] }
        return passage.news.filter { $0.index <= index && $0.news.isTrue(in: state) }.map { $0.news }
    }

    /// The moment that shows a sentence best: the last event by then, and the time.
    package typealias Stop = (index: Int, at: Instant)

    package func stop(before index: Int, in events: EventWindow) -> Stop? {
        passages.indices.reversed().lazy.filter { passages[$0].index < index }
            .compactMap { stop(of: $0, in: events) }.first { $0.index < index }
    }

    package func stop(after index: Int, in events: EventWindow) -> Stop? {
        passages.indices.lazy.filter { passages[$0].index > index }.compactMap { stop(of: $0, in: events) }.first
    }

    /// Returns a moment shortly after the news, when its messages are on their way; `nil` if its event is gone.
    private func stop(of number: Int, in events: EventWindow) -> Stop? {
        let passage = passages[number]
        guard events.indices.contains(passage.index) else { return nil }
        let end = number + 1 < passages.count ? passages[number + 1].index : events.indices.upperBound
        let time = passage.at + NewsLog.settling
        let next = (passage.index..<end).first { events[$0].at > time } ?? end
        return (next - 1, min(time, events[min(next, events.indices.upperBound - 1)].at))
    }
}

extension ClusterState {
    /// The time for which news stays the sentence.
    fileprivate var freshness: Interval { roundTrip + (settings?.heartbeat ?? .zero) * 3 }
}

extension News {
    /// Whether this belongs to the earlier news, like the answer that a commit has made possible.
    fileprivate func completes(_ earlier: News) -> Bool {
        switch (earlier, self) {
        case (.committed, .answered(_, _, _, during: nil)), (.confirmedLeader, .answered(_, _, _, during: nil)): true
        case _ where (earlier.isFault || earlier.isLoss) && (isFault || isLoss): true
        case (.committedOlder, .fate), (.committed, .fate), (.fate, .answered(_, _, _, during: nil)): true
        case (.step, .step(.got)), (.step, .step(.ignoredRefusal)): false
        case (.step, _): true
        default: false
        }
    }
}
