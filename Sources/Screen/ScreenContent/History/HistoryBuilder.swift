import RaftCore
import RaftEvents

/// Turns a cluster's events into its history. The history of an earlier moment is that of a builder that has seen only
/// the events up to then.
package struct HistoryBuilder: Sendable {
    package private(set) var history: History = History()
    private var newsFinder = NewsFinder()

    package init() {}

    /// Applies an event that `state` and `recent` don't include yet. Returns its lines.
    @discardableResult
    package mutating func apply(_ event: Event, index: Int, before state: ClusterState, _ recent: RecentEvents)
        -> [History.Line]
    {
        if case .began = event.kind { self = HistoryBuilder() }
        history.age(to: event.at, in: state)
        let news = newsFinder.news(in: event, before: state, recent)
        let outage = recent.demand.outage(endedBy: event, index: index)
        guard !news.isEmpty || outage != nil else { return [] }
        var lines = news.map { news in
            let cause = news.isFault ? newsFinder.causeOfFault : newsFinder.cause
            return History.Line(news: news, at: event.at, index: index, cause: cause)
        }
        if let outage, outage.isUnderTraffic {
            let line = History.Line(news: .outage(outage), at: outage.end, index: outage.index, cause: newsFinder.cause)
            lines.insert(line, at: 0)
        }
        for line in lines { history.add(line) }
        return lines
    }
}
