import RaftCore
import RaftEvents

/// The sentence on the screen, and the news that waits for its place. Each sentence stays until it can have been read,
/// unless it stops being true or the user acts. All times are real times.
struct Subtitles: Sendable {
    private(set) var current: Picture.Claim?
    /// The time by which ``current`` has been read.
    private var readAt = Instant.zero
    /// The time until which ``current`` stays if no news replaces it.
    private var staysUntil = Instant.zero
    private var queue: [(news: News, isAwaited: Bool)] = []
    /// The news of a fault or a step, and the time at which it counts as whole. It comes before all other news.
    private var answer: (news: News, dueAt: Instant)?
    /// The time of the user's last command, until a new sentence answers it.
    private var commandAt: Instant?
    /// The last alarm or preview that has interrupted the news.
    private var lastUrgent: Picture.Claim?

    /// The reading time of a character. Subtitles of films allow 20 characters a second.
    private static let characterTime = Interval.milliseconds(50)
    private static let readingTimeMin = Interval.seconds(1)
    /// Added to each reading time, because a screen draws only every 50 ms.
    private static let margin = Interval.milliseconds(120)
    /// The time that nodes get to report the effects of a command. It is shorter than a frame.
    private static let settling = Interval.milliseconds(45)
    /// The time for which news is expected after a command or a message.
    private static let expectation = Interval.milliseconds(200)
    private static let queueMax = 5

    /// True if the clock should wait, because the next sentence is due and this one is still being read.
    var isBehind: Bool { queue.contains { $0.isAwaited } }

    /// Whether the clock should wait, because the sentence is still being read, and describes what would move on.
    func holdsClock(at time: Instant) -> Bool {
        if case .news(let news)? = current { news.holdsClock && time < readAt } else { false }
    }

    /// True while news is on the screen, or waits for its place.
    var hasNews: Bool { if case .news? = current { true } else { !queue.isEmpty || answer != nil } }

    /// Returns the next time at which the sentence may change without an event.
    func deadline(after time: Instant) -> Instant? {
        [readAt, staysUntil, answer?.dueAt ?? .zero, (commandAt ?? .zero) + Subtitles.settling].filter { $0 > time }
            .min()
    }

    /// Frees the place for the effect of a user's command.
    mutating func interrupt(at time: Instant) {
        queue = []
        commandAt = time
        readAt = time
        staysUntil = time + Subtitles.expectation
    }

    /// Puts news first, as soon as no further part of it follows. Older news would be out of order after it.
    mutating func answer(with news: News, at time: Instant, isWhole: Bool) {
        queue.removeAll { !$0.news.isLoss }
        // A held key makes steps faster than they settle.
        let earlier = news.isFault ? nil : answer?.dueAt
        answer = (news, isWhole ? time : earlier ?? time + Subtitles.settling)
    }

    /// - Parameter isAwaited: Whether the clock waits for the news. If not, it replaces older news, which would lag.
    mutating func add(_ news: News, isAwaited: Bool) {
        guard queue.last?.news.text != news.text else { return }
        if news.isLoss {
            queue.removeAll { $0.news.isLoss }
            if case .news(let shown)? = current, shown.isLoss, commandAt == nil { return current = .news(news) }
        }
        if !isAwaited { queue.removeAll { !$0.news.isLoss && $0.news.weight <= min(news.weight, .outcome) } }
        queue.append((news, isAwaited))
        guard queue.count > (isAwaited ? Subtitles.queueMax : 2) else { return }
        queue.remove(at: queue.indices.min { queue[$0].news.weight < queue[$1].news.weight } ?? 0)
    }

    /// Keeps the news on the screen, because its messages are still on their way.
    mutating func expectNews(at time: Instant) {
        if case .news? = current, commandAt == nil { staysUntil = max(staysUntil, time + Subtitles.expectation) }
    }

    /// Keeps the place free for the news of the user's call, whose client may first ask a node that is down.
    mutating func expectCall(at time: Instant) {
        if commandAt != nil { staysUntil = max(staysUntil, time + Subtitles.expectation * 3) }
    }

    /// Shows the next sentence if it is due.
    ///
    /// - Parameter claims: What is true of the cluster now. The first one is shown while there is no news.
    mutating func advance(to time: Instant, claims: [Picture.Claim], _ state: ClusterState) {
        queue.removeAll { !$0.news.isTrue(in: state) }
        let urgent = claims.first.flatMap { $0.interruptsNews ? $0 : nil }
        defer { lastUrgent = urgent }
        if let urgent, urgent != lastUrgent || urgent == .preview {
            queue = []
            answer = nil
            return show(urgent, at: time)
        }
        if let (news, dueAt) = answer {
            guard time >= dueAt else { return }
            answer = nil
            if news.isTrue(in: state) { return show(.news(news), at: time) }
        }
        if let commandAt, time < commandAt + Subtitles.settling, queue.allSatisfy({ $0.news.isLoss }) { return }
        let isTrue =
            switch current {
            case .news(let news)?: news.isTrue(in: state)
            case .staleRead? where time < readAt: true
            default: claims.contains { $0 == current }
            }
        // A lecturer who freezes the clock wants to talk about this sentence, unless it lags behind the picture.
        let lags = queue.contains { !$0.isAwaited && $0.news.weight > .step }
        if isTrue, state.rate == 0, commandAt == nil, !lags { return }
        if !queue.isEmpty {
            if !isTrue || time >= readAt {
                show(.news(queue.removeFirst().news), at: time)
                if claims.first?.isGrave == true { staysUntil = readAt }
            }
        } else if !isTrue || time >= staysUntil {
            show(claims.first, at: time)
        }
    }

    private mutating func show(_ claim: Picture.Claim?, at time: Instant) {
        commandAt = nil
        var weight: News.Weight?
        if case .news(let news)? = claim { weight = news.weight } else if claim == current { return }
        current = claim
        let length = Int64(min(claim?.text.count ?? 0, 100))
        readAt = time + max(Subtitles.readingTimeMin, Subtitles.characterTime * length) + Subtitles.margin
        if weight == .turningPoint { readAt = readAt + .seconds(1) }
        if case .news(let news)? = claim, news.isHurried { readAt = time }
        staysUntil = readAt + (weight == .turningPoint ? .seconds(5) : weight == nil ? .zero : .milliseconds(1_500))
    }
}
