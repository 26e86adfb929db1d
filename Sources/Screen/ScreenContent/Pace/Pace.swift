import KeyValue
import RaftCore
import RaftEvents

/// The automatic pace: it says how much the cluster's clock must slow down, so that an audience can follow the history.
/// Lessons, free use and replays have the same one, in a terminal and in a browser.
///
/// Only news slows the clock: while its messages cross, and while its line waits until the one before has been read.
///
/// The slowdown emits no event, so a trace records only the speed that the user or the lesson has chosen.
package struct Pace: Sendable {
    /// How far the pace may influence the clock.
    package enum Control: Comparable, Sendable {
        /// The rate is fixed, and lines appear as they happen.
        case none
        /// The clock slows down for messages.
        case slows
        /// The clock also waits until each line has been read.
        case waits
    }

    /// The circumstances that events don't show.
    package struct Circumstances: Sendable {
        package var control: Control
        /// True if a lesson gives the commands. They are meant to be watched, however close they are.
        package var isStaged = false
        /// True while a command is being typed.
        package var isTyping = false

        package init(control: Control) { self.control = control }
    }

    /// The number by which the clock's rate is divided now.
    package private(set) var slowdown: Int = 1
    /// The real time of the next call of ``advance(to:_:_:_:now:_:)``, if no event comes earlier.
    package private(set) var deadline: Instant?

    /// `nil` while no news is being told.
    private var logsBeforeNews: Picture.HeldLogs?

    private var pacedHistory = PacedHistory()
    private var bursts = Bursts()
    /// The input since the last advance, the oldest first.
    private var inputs: [Input] = []
    /// The cluster time of the latest news on each subject whose messages may still be on their way.
    private var followed: [News.Subject: Instant] = [:]

    /// True if inputs were discarded since the last advance.
    private var hasOverflowed = false

    private enum Input: Sendable {
        case line(History.Line)
        case command(isRoutine: Bool)
        case call
        case result(ClientResult)
    }

    /// The cluster time that passes at a rate of 1/10 while the fastest message crosses: 0.85 s of real time.
    private static let crossingTime = Interval.milliseconds(85)
    private static let slowdownMax = 50
    /// The slowdown while the clock waits. It isn't frozen, so that the nodes still answer a key.
    private static let waitingSlowdown = 100
    private static let inputsMax = 64

    package init() {}

    /// The history without the lines that wait for their turn; `nil` if none does.
    package var heldHistory: History? { pacedHistory.heldHistory }

    /// The logs whose columns stay in place; `nil` while no news is being told.
    package var heldLogs: Picture.HeldLogs? { pacedHistory.hasBegun ? logsBeforeNews : nil }

    /// The part of the pace that the screen shows.
    package var appearance: [Int] { [slowdown, pacedHistory.waitingCount, logsBeforeNews == nil ? 0 : 1] }

    /// Applies an event that `state` and `recent` don't include yet.
    package mutating func apply(
        _ event: Event, with lines: [History.Line], before state: ClusterState, _ recent: RecentEvents,
        boardStart: LogIndex?
    ) {
        switch event.kind {
        case .began: self = Pace()
        case .called(let call) where call.owner == .user:
            add(.call)
            // The logs make room for the next entry before it appears.
            if !call.request.isRead { logsBeforeNews = nil }
        case .returned(let answer) where answer.owner == .user: add(.result(answer.result))
        default: break
        }
        guard !lines.isEmpty else { return }
        for line in lines { add(.line(line)) }
        guard lines.contains(where: { !$0.news.isCommand && !$0.isAddition }) else { return }
        // A repair needs columns that may have been hidden until then.
        let hasRepair = logsBeforeNews?.logs.rows.contains { $0.repair != nil } ?? false
        let beginsRepair = !hasRepair && lines.contains { $0.news.repairStep?.isHurried == false }
        // In a flood of calls, the next one would discard these columns before any frame has shown them.
        let isFlood = inputs.count >= Pace.inputsMax / 2
        guard logsBeforeNews == nil && !isFlood || beginsRepair else { return }
        var context = Picture.Context(now: event.at)
        context.boardStart = boardStart
        let view = ClusterView(state: state, recent: recent, context: context)
        logsBeforeNews = Picture.HeldLogs(logs: view.logs, since: event.sequence)
    }

    /// Keeps the slow motion for the messages of earlier news, without telling it again.
    package mutating func follow(_ lines: some Sequence<History.Line>) {
        for line in lines {
            if let subject = line.news.subject { followed[subject] = line.at }
        }
    }

    /// Takes a history as read.
    package mutating func begin(with history: History) { pacedHistory = PacedHistory(showing: history) }

    /// Notes a command of the user. Its effect doesn't wait for earlier lines.
    ///
    /// - Parameter isRoutine: True for a client's command that was typed while the cluster has no faults.
    package mutating func noteCommand(isRoutine: Bool) { add(.command(isRoutine: isRoutine)) }

    private mutating func add(_ input: Input) {
        if inputs.count >= Pace.inputsMax {
            inputs.removeFirst(Pace.inputsMax / 2)
            hasOverflowed = true
        }
        inputs.append(input)
    }

    /// Reveals the lines that are due at a real time, and updates the slowdown.
    ///
    /// - Parameter now: The cluster's time.
    package mutating func advance(
        to time: Instant, _ state: ClusterState, _ recent: RecentEvents, _ history: History, now: Instant,
        _ circumstances: Circumstances
    ) {
        if circumstances.isTyping { bursts.expectCall(at: time) }
        // Without all of its lines, an earlier history can't be continued.
        if hasOverflowed { pacedHistory = PacedHistory() }
        var hasJumped = hasOverflowed
        for input in inputs {
            // A replay or the preparation of a lesson has jumped past this.
            if case .line(let line) = input, state.now - line.at > .seconds(1) { hasJumped = true }
            take(input, at: time, circumstances)
        }
        inputs = []
        hasOverflowed = false
        let control = control(at: time, circumstances)
        let view = ClusterView(state: state, recent: recent, context: Picture.Context(now: now))
        let crossing = followed.compactMap { view.shortestCrossing(of: $0.key, after: $0.value) }.min()
        if crossing != nil {
            pacedHistory.linger(at: time)
        } else if !followed.isEmpty {
            followed = followed.filter { now <= $0.value + state.roundTrip }
        }
        pacedHistory.hasManyCalls = state.openCalls.count > 2
        let hasTime = control == .waits && state.rate > 0 && !hasJumped
        pacedHistory.advance(to: time, history, hasTime: hasTime, isFrozen: state.rate == 0)
        if !pacedHistory.isTelling, state.openCalls.isEmpty || control == .waits { logsBeforeNews = nil }
        if control == .waits, pacedHistory.holdsClock(at: time) {
            slowdown = Pace.waitingSlowdown
        } else if control >= .slows, let crossing {
            let wanted = (Pace.crossingTime.nanoseconds + crossing.nanoseconds / 2) / crossing.nanoseconds
            slowdown = max(1, min(Int(wanted), Pace.slowdownMax))
        } else {
            slowdown = 1
        }
        deadline = pacedHistory.deadline(after: time)
    }

    private func control(at time: Instant, _ circumstances: Circumstances) -> Control {
        time < bursts.end && !circumstances.isStaged ? .none : circumstances.control
    }

    private mutating func take(_ input: Input, at time: Instant, _ circumstances: Circumstances) {
        switch input {
        case .command(let isRoutine):
            pacedHistory.interrupt(at: time)
            bursts.noteCommand(at: time, isRoutine: isRoutine)
        case .call:
            bursts.noteCall(at: time)
            followed = [:]
        case .result(let result): bursts.note(result, at: time)
        case .line(let line):
            let news = line.news
            pacedHistory.add(line, isAnswer: news.isCommand || news.isFault, at: time)
            let control = control(at: time, circumstances)
            if control > .none { follow([line]) }
            // The clock waits for these lines. Slow motion after each of them would make a repair too long.
            if news.repairStep?.isRefusal == true, control == .waits { followed[.entries] = nil }
        }
    }
}
