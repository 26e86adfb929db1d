import RaftCore
import RaftEvents

/// Reveals the lines of the history one by one, so that each is the newest for as long as it takes to read it.
///
/// New lines wait in a queue, and the screen shows the history as it was before them. The clock waits meanwhile, so the
/// queue stays short. Nothing is ever dropped: when there is no time, or the user acts, the waiting lines appear at
/// once. All times are real times.
struct PacedHistory: Sendable {
    /// The history on the screen; `nil` before the first advance.
    private var shown: History?
    private var queue: [History.Line] = []
    /// The newest line on the screen, until it has been read and has lingered.
    private var current: News?
    private var readAt = Instant.zero
    private var lingersUntil = Instant.zero
    /// The lines at the front of the queue that answer the user, and the time at which they appear together.
    private var answer: (count: Int, dueAt: Instant)?

    /// True while so many calls are open that their answers aren't read one by one.
    var hasManyCalls = false

    /// The reading time of a character. Subtitles of films allow 20 characters a second.
    private static let characterTime = Interval.milliseconds(50)
    private static let readingTimeMin = Interval.seconds(1)
    /// Added to each reading time, because a screen draws only every 50 ms.
    private static let margin = Interval.milliseconds(120)
    /// The time that nodes get to report the parts of a command. It is shorter than a frame.
    private static let settling = Interval.milliseconds(45)
    private static let lingering = Interval.milliseconds(1_500)
    /// The time for which news is expected after a command or a message.
    private static let expectation = Interval.milliseconds(200)
    private static let queueMax = 8

    init(showing history: History? = nil) { shown = history }

    /// The history without the lines that wait; `nil` if none does.
    var heldHistory: History? { queue.isEmpty ? nil : shown }
    var waitingCount: Int { queue.count }
    var hasBegun: Bool { shown != nil }

    /// True while a line is being read, or waits for its turn.
    var isTelling: Bool { current != nil || !queue.isEmpty }

    /// Whether the clock should wait: the next line is due, or this one describes marks in the logs that would move on.
    func holdsClock(at time: Instant) -> Bool {
        let describesMarks = current?.repairStep.map { !$0.isHurried } ?? false
        return answer == nil && !queue.isEmpty || describesMarks && time < readAt
    }

    /// Returns the next time at which the screen may change without an event.
    func deadline(after time: Instant) -> Instant? {
        [readAt, lingersUntil, answer?.dueAt ?? .zero].filter { $0 > time }.min()
    }

    /// - Parameter isAnswer: True if the line tells the effect of the user's input. It doesn't wait for earlier lines.
    mutating func add(_ line: History.Line, isAnswer: Bool, at time: Instant) {
        guard isAnswer else { return addInTurn(line) }
        // The effects of a fault get their turns after it. The lines before a breakdown are its causes.
        let related = queue.dropFirst(answer?.count ?? 0).reversed().prefix { $0.cause == line.cause }
        let effects = line.news.isBreakdown ? 0 : related.count
        queue.insert(line, at: queue.count - effects)
        answer = (queue.count - effects, answer?.dueAt ?? time + PacedHistory.settling)
    }

    /// A line that only extends an earlier one takes no turn of its own.
    private mutating func addInTurn(_ line: History.Line) {
        if line.isAddition {
            let first = queue.lastIndex { line.news.adds(to: $0.news) }
            if let first { queue[first].extend(to: line.news, at: line.at) } else { shown?.add(line) }
        } else if let index = queue.lastIndex(where: { $0.cause == line.cause && line.news.includes($0.news) }) {
            queue[index] = line
        } else if !queue.isEmpty || !line.news.isCampaign && current.map(line.news.includes) != true {
            queue.append(line)
        }
    }

    /// Shows all lines that wait, and frees the place for the effect of a user's command.
    mutating func interrupt(at time: Instant) {
        for line in queue { shown?.add(line) }
        queue = []
        answer = nil
        readAt = time
        lingersUntil = time + PacedHistory.expectation
    }

    /// Keeps the newest line current, because its messages are still on their way.
    mutating func linger(at time: Instant) { lingersUntil = max(lingersUntil, time + PacedHistory.expectation) }

    /// Shows the lines that are due.
    ///
    /// - Parameters:
    ///   - history: The history with all lines.
    ///   - hasTime: False if the clock doesn't wait for lines.
    mutating func advance(to time: Instant, _ history: History, hasTime: Bool, isFrozen: Bool) {
        if let (count, dueAt) = answer {
            guard time >= dueAt else { return }
            answer = nil
            show(count, at: time)
        }
        if !hasTime || queue.count > PacedHistory.queueMax { show(queue.count, at: time) }
        while time >= readAt, !queue.isEmpty { show(1, at: time) }
        guard queue.isEmpty else { return }
        shown = history
        if time >= lingersUntil, !isFrozen { current = nil }
    }

    /// Moves lines from the queue to the screen.
    private mutating func show(_ count: Int, at time: Instant) {
        guard let newest = queue.prefix(count).last?.news else { return }
        if count < queue.count { for line in queue.prefix(count) { shown?.add(line) } }
        queue.removeFirst(count)
        current = newest
        let length = Int64(min(newest.text.count, 100))
        readAt = time + max(PacedHistory.readingTimeMin, PacedHistory.characterTime * length) + PacedHistory.margin
        if case .overwritten = newest { readAt = readAt + .seconds(1) }
        let isOneOfMany = newest.series == .calls && (hasManyCalls || queue.contains { $0.news.series == .calls })
        // These lines get no reading time, because the next line reports their effect.
        let saysLittle = newest.isCommand || newest.isCampaign || newest.isIdleStep
        if saysLittle || isOneOfMany || newest.repairStep?.isHurried == true { readAt = time }
        lingersUntil = readAt + PacedHistory.lingering
    }
}
