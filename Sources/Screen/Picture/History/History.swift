import KeyValue
import RaftCore
import RaftEvents

/// What has happened, in few enough lines to be read.
///
/// Each piece of news adds a line, and three rules keep the list short:
///
/// - A line replaces an earlier one that describes only a part of the same command.
/// - An outcome removes the steps that have led to it.
/// - Similar outcomes in a row become one line, a *run*.
///
/// The last two are called folding. The newest line is folded only when another follows it, or when it is no longer
/// fresh, so that an outcome first appears beside its steps.
package struct History: Sendable {
    package struct Line: Hashable, Sendable {
        package let news: News
        package let at: Instant
        /// The timeline index of its event; for a run, of the last one.
        package let index: Int
        /// The number of the last command, step or unprompted fault before it.
        let cause: Int
        /// True unless the news is an outcome. It is stored, because each new line looks for the steps.
        fileprivate let awaitsOutcome: Bool

        init(news: News, at time: Instant, index: Int, cause: Int) {
            self.news = news
            at = time
            self.index = index
            self.cause = cause
            awaitsOutcome = news.topicOfStep != nil
        }
    }

    /// The lines, the oldest first.
    package private(set) var lines: [Line] = []
    /// The time of the latest news, until it is no longer fresh.
    private var freshSince: Instant?

    private static let linesMax = 400
    /// The number of steps that may wait for their outcomes.
    private static let stepsMax = 12

    package init() {}

    /// The indices of the steps that wait for their outcomes.
    private var steps: [Int] { lines.indices.filter { lines[$0].awaitsOutcome } }

    /// Returns the news of the latest moment that had any, while it is fresh.
    package func freshNews(in state: ClusterState, at now: Instant) -> [News] {
        guard let last = lines.last, now - last.at <= state.freshness else { return [] }
        return lines.suffix(3).filter { last.at - $0.at < ClusterState.diskTime }.map { $0.news }
    }

    mutating func add(_ line: Line) {
        if extendCampaign(by: line) { return }
        freshSince = line.at
        if replaceParts(by: line) { return }
        if let last = lines.last, last.cause == line.cause, last.news.isStep { lines.removeLast() }
        fold(hidingNewest: true)
        lines.append(line)
        let steps = steps
        if steps.count > History.stepsMax { lines.remove(at: steps[0]) }
        if lines.count > History.linesMax { lines.removeFirst(History.linesMax / 4) }
    }

    /// Puts a line in the place of its command, and of the earlier parts that it includes. So a fault precedes its
    /// effects, although a node reports it after them. Returns false if there is no such line.
    private mutating func replaceParts(by line: Line) -> Bool {
        let related = lines.indices.reversed().prefix(History.stepsMax).filter { lines[$0].cause == line.cause }
        let command = related.first { lines[$0].news.isCommand }.flatMap {
            line.news.describes(lines[$0].news) ? $0 : nil
        }
        let part = related.first { line.news.includes(lines[$0].news) }
        guard let place = part ?? command else { return false }
        lines[place] = Line(news: line.news, at: lines[place].at, index: line.index, cause: line.cause)
        if let command, command != place { lines.remove(at: command) }
        return true
    }

    /// Adds a failed election to the line of those just before it. That line keeps its place, because a node that is cut
    /// off fails again and again. Returns false if there is no such line.
    private mutating func extendCampaign(by line: Line) -> Bool {
        guard case .campaignedInVain(let nodes, let count, let terms) = line.news else { return false }
        let latest = lines.indices.last { !lines[$0].awaitsOutcome && lines[$0].news.series != .calls }
        guard let latest, case .campaignedInVain(let others, let earlier, let known) = lines[latest].news else {
            return false
        }
        let range = min(known.lowerBound, terms.lowerBound)...max(known.upperBound, terms.upperBound)
        let sum = News.campaignedInVain(nodes.union(others), count: earlier + count, range)
        let old = lines[latest]
        lines[latest] = Line(news: sum, at: old.at, index: old.index, cause: old.cause)
        return true
    }

    /// Folds the newest line once it is no longer fresh. Steps go that lead to no outcome, such as a no-op's.
    mutating func age(to time: Instant, in state: ClusterState) {
        // The first comparison is cheap, and fails for most events.
        guard let since = freshSince, time - since > ClusterState.diskTime, time - since > state.freshness else {
            return
        }
        freshSince = nil
        fold(hidingNewest: lines.last?.news.isFullyToldByRun ?? true)
        let isAnyCallOpen = state.openCalls.contains { Load.number(of: $0.client) == nil }
        lines.removeAll { line in
            if case .askedForPreVotes(let node) = line.news { return state[node]?.leader != nil }
            return line.news.topicOfStep == .passing || line.news.topicOfStep == .call && !isAnyCallOpen
        }
    }

    /// - Parameter hidingNewest: False to keep the newest line out of a run.
    private mutating func fold(hidingNewest: Bool) {
        guard let newest = lines.last?.news, newest.topicOfStep == nil else { return }
        for index in steps.reversed() where lines[index].news.topicOfStep.map(newest.ends) == true {
            lines.remove(at: index)
        }
        if hidingNewest, let series = newest.series { foldRun(of: series) }
    }

    /// Replaces the latest lines of a series by one, if there are enough of them.
    private mutating func foldRun(of series: News.Series) {
        let block = lines.indices.reversed().prefix { !lines[$0].news.interrupts(series) }
        let members = block.filter { lines[$0].news.series == series }
        guard let last = members.first.map({ lines[$0] }),
            let run = News(run: members.reversed().map { lines[$0].news })
        else { return }
        for index in members { lines.remove(at: index) }
        lines.append(Line(news: run, at: last.at, index: last.index, cause: last.cause))
    }
}

extension ClusterState {
    /// The time for which news is fresh: its messages have crossed, and a few heartbeats have followed.
    var freshness: Interval { roundTrip + (settings?.heartbeat ?? .zero) * 3 }
}
