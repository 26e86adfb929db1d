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
/// A further node that stores the same entry, or refuses the same log, is added to the line of the first one.
///
/// The last two rules are called folding. The newest line is folded only when another follows it, or when it is no
/// longer fresh, so that an outcome first appears beside its steps.
package struct History: Sendable {
    package struct Line: Hashable, Sendable {
        package private(set) var news: News
        package let at: Instant
        /// The times of the first and the last news of a run.
        package fileprivate(set) var period: ClosedRange<Instant>
        /// The timeline index of its event; for a run, of the last one.
        package let index: Int
        /// The number of the last command, step or unprompted fault before it.
        let cause: Int
        /// True unless the news is an outcome. It is stored, because each new line looks for the steps.
        fileprivate let awaitsOutcome: Bool
        /// True if the line only adds a node to an earlier one.
        let isAddition: Bool

        init(news: News, at time: Instant, index: Int, cause: Int) {
            self.news = news
            at = time
            self.index = index
            self.cause = cause
            period = time...time
            awaitsOutcome = news.topicOfStep != nil
            isAddition = news.isAddition
        }

        /// Takes the news of a later line that includes this one's. The line keeps its time and its moment.
        mutating func extend(to news: News, at time: Instant) {
            self.news = news
            period = period.including(time...time)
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
        guard !line.isAddition else {
            // The first line may have folded already.
            guard let first = lines.lastIndex(where: { line.news.adds(to: $0.news) }) else { return }
            return lines[first].extend(to: line.news, at: line.at)
        }
        if extendCampaign(by: line) { return }
        // An outage that ended with a failure is reported only when no further call has followed.
        if line.news.isOutage, let later = lines.firstIndex(where: { $0.index > line.index }) {
            return lines.insert(line, at: later)
        }
        freshSince = line.at
        if replaceParts(by: line) { return }
        if let last = lines.last {
            let isOwnStep = last.cause == line.cause && last.news.isStep
            if isOwnStep || last.news.isIdleStep { lines.removeLast() }
        }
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
        guard let lost = line.news.lostElections,
            let latest = lines.indices.last(where: { !lines[$0].awaitsOutcome && lines[$0].news.series != .calls }),
            let earlier = lines[latest].news.lostElections, let sum = LostElections.sum(of: [earlier, lost])
        else { return false }
        lines[latest].extend(to: .campaignedInVain(sum), at: line.at)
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
        let isAnyCallOpen = state.openCalls.contains { $0.owner == .user }
        lines.removeAll { line in
            switch line.news {
            case .askedForPreVotes(let node), .refusedVote(_, let node, _, .hasLeader): state[node]?.leader != nil
            case let news: news.topicOfStep == .passing || news.topicOfStep == .call && !isAnyCallOpen
            }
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
        let folded = members.reversed().map { lines[$0] }
        guard let run = News(run: folded.map { $0.news }) else { return }
        for index in members { lines.remove(at: index) }
        // The lost elections keep one line, with their reasons.
        let campaigns = folded.filter { $0.news.isCampaign }
        if let lost = LostElections.sum(of: campaigns.compactMap { $0.news.lostElections }) {
            append(.campaignedInVain(lost), for: campaigns)
        }
        append(run, for: folded.filter { !$0.news.isCampaign })
    }

    /// Appends a line that stands for others, at the moment of their last one.
    private mutating func append(_ news: News, for others: [Line]) {
        guard let last = others.last else { return }
        let time = max(last.at, lines.last?.at ?? last.at)
        var line = Line(news: news, at: time, index: last.index, cause: last.cause)
        line.period = others.reduce(last.period) { $0.including($1.period) }
        lines.append(line)
    }
}

extension ClusterState {
    /// The time for which news is fresh: its messages have crossed, and a few heartbeats have followed.
    var freshness: Interval { roundTrip + (settings?.heartbeat ?? .zero) * 3 }
}
