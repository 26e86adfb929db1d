import KeyValue
import RaftCore
import RaftEvents

/// The automatic pace: it turns news into subtitles, and says how much the cluster's clock must slow down, so that an
/// audience can follow. Lessons, free use and replays have the same one, in a terminal and in a browser.
///
/// Only news slows the clock: while its messages cross, and while its subtitle waits for the one before.
package struct Pace: Sendable {
    /// How far the pace may influence the clock.
    package enum Control: Comparable, Sendable {
        /// The rate is fixed. Subtitles that find no time are left out.
        case none
        /// The clock slows down for messages.
        case slows
        /// The clock also waits for subtitles.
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
    /// The real time of the next call of ``advance(to:_:_:_:_:)``, if no event comes earlier.
    package private(set) var deadline: Instant?

    /// `nil` while no news is being told.
    package private(set) var heldLogs: Picture.HeldLogs?

    private var subtitles = Subtitles()
    private var bursts = Bursts()
    /// The input since the last advance, the oldest first.
    private var inputs: [Input] = []
    /// The cluster time of the latest news on each subject whose messages may still be on their way.
    private var followed: [News.Subject: Instant] = [:]

    /// True from a step of the frozen clock until its news has an outcome. Each piece of news replaces the one before.
    private var isTellingStep = false
    /// True if the last command has only one part, so that its sentence needn't wait for others.
    private var isOnOneNode = false

    private enum Input: Sendable {
        case answer(News, at: Instant)
        case news(News, at: Instant)
        case command, call
        case result(ClientResult)
    }

    /// The cluster time that passes at a rate of 1/10 while the fastest message crosses: 0.85 s of real time.
    private static let crossingTime = Interval.milliseconds(85)
    private static let slowdownMax = 50
    /// The slowdown while the clock waits. It isn't frozen, so that the nodes still answer a key.
    private static let waitingSlowdown = 100
    /// The highest fixed rate at which each step of a write or an election can get a subtitle.
    private static let detailedRateMax = 0.025
    private static let inputsMax = 64

    package init() {}

    package var subtitle: Picture.Claim? { subtitles.current }

    /// True while the clock waits for a subtitle.
    package var isWaiting: Bool { slowdown == Pace.waitingSlowdown }

    /// Applies an event that `state` and `recent` don't include yet.
    package mutating func apply(
        _ event: Event, with news: [News], before state: ClusterState, _ recent: RecentEvents, boardStart: LogIndex?
    ) {
        switch event.kind {
        case .began: self = Pace()
        case .command(let command):
            isTellingStep = false
            let isOnNodes = command.has(.stopsNodes) || command.name == .pause || command.name == .resume
            isOnOneNode = isOnNodes && command.text.count { $0 == " " } == 1
        case .stepped: isTellingStep = true
        case .called(let call) where Load.number(of: call.client) == nil:
            add(.call)
            // The logs make room for the next entry before it appears.
            if !call.request.isRead { heldLogs = nil }
        case .returned(let answer) where Load.number(of: answer.client) == nil: add(.result(answer.result))
        default: break
        }
        guard !news.isEmpty else { return }
        for item in news {
            let isOfStep = isTellingStep || item.isStep
            add(item.isFault || isOfStep ? .answer(item, at: event.at) : .news(item, at: event.at))
            isTellingStep = isOfStep && item.weight == .step
        }
        // A repair needs columns that may have been hidden until then.
        let beginsRepair = news.contains { $0.holdsClock } && heldLogs?.logs.columns.contains { $0.isInRepair } != true
        // In a flood of calls, the next one would discard these columns before any frame has shown them.
        let isFlood = inputs.count >= Pace.inputsMax / 2
        guard heldLogs == nil && !isFlood || beginsRepair else { return }
        var context = Picture.Context(now: event.at)
        context.boardStart = boardStart
        let view = ClusterView(state: state, recent: recent, context: context)
        heldLogs = Picture.HeldLogs(logs: view.logs, since: event.sequence)
    }

    /// Keeps the slow motion for the messages of earlier news, without telling it again.
    package mutating func follow(_ news: [News], at moment: Instant) {
        for subject in news.compactMap({ $0.subject }) { followed[subject] = moment }
    }

    /// Notes a command of the user. Its effect replaces the subtitle at once.
    package mutating func noteCommand() { add(.command) }

    package mutating func clearSubtitles() { subtitles = Subtitles() }

    private mutating func add(_ input: Input) {
        if inputs.count >= Pace.inputsMax { inputs.removeFirst(Pace.inputsMax / 2) }
        inputs.append(input)
    }

    /// Updates the subtitle and the slowdown for a real time.
    package mutating func advance(
        to time: Instant, _ state: ClusterState, _ recent: RecentEvents, _ context: Picture.Context,
        _ circumstances: Circumstances
    ) {
        if circumstances.isTyping { bursts.expectCall(at: time) }
        for input in inputs {
            // A replay or a rehearsal has jumped past this.
            if case .news(_, let moment) = input, state.now - moment > .seconds(1) { continue }
            if case .answer(_, let moment) = input, state.now - moment > .seconds(1) { continue }
            take(input, at: time, rate: state.rate, circumstances)
        }
        inputs = []
        let control = control(at: time, circumstances)
        let view = ClusterView(state: state, recent: recent, context: context)
        let crossing = followed.compactMap { view.shortestCrossing(of: $0.key, after: $0.value) }.min()
        if crossing != nil {
            // On very slow links, the wait for the next news is the thing to explain.
            if state.rate > 0, view.slowness == nil { subtitles.expectNews(at: time) }
        } else if !followed.isEmpty {
            followed = followed.filter { context.now <= $0.value + state.roundTrip }
        }
        // A lesson may ask for a write's fate, and tells it in its own words.
        let claims = view.standingClaims.filter { if case .fate = $0 { !circumstances.isStaged } else { true } }
        subtitles.advance(to: time, claims: claims, state)
        if !subtitles.hasNews, state.openCalls.isEmpty || control == .waits { heldLogs = nil }
        if control == .waits, subtitles.isBehind || subtitles.holdsClock(at: time) {
            slowdown = Pace.waitingSlowdown
        } else if control >= .slows, let crossing {
            let wanted = (Pace.crossingTime.nanoseconds + crossing.nanoseconds / 2) / crossing.nanoseconds
            slowdown = max(1, min(Int(wanted), Pace.slowdownMax))
        } else {
            slowdown = 1
        }
        deadline = subtitles.deadline(after: time)
    }

    private func control(at time: Instant, _ circumstances: Circumstances) -> Control {
        time < bursts.end && !circumstances.isStaged ? .none : circumstances.control
    }

    private mutating func take(_ input: Input, at time: Instant, rate: Double, _ circumstances: Circumstances) {
        switch input {
        case .answer(let news, _) where news.isFate && circumstances.isStaged: break
        case .news(let news, _) where news.isFate && circumstances.isStaged: break
        case .command:
            subtitles.interrupt(at: time)
            bursts.noteCommand(at: time)
        case .answer(let news, _): subtitles.answer(with: news, at: time, isWhole: isOnOneNode)
        case .call:
            bursts.noteCall(at: time)
            followed = [:]
            subtitles.expectCall(at: time)
        case .result(let result): bursts.note(result, at: time)
        case .news(let news, let moment):
            let control = control(at: time, circumstances)
            guard control != .none || rate <= Pace.detailedRateMax || news.weight > .step else { return }
            if let subject = news.subject { followed[subject] = moment }
            // The clock waits for these sentences. Slow motion after each of them would make a repair too long.
            if news.isRefusal, control == .waits { followed[.entries] = nil }
            subtitles.add(news, isAwaited: control == .waits && rate > 0 && !news.isHurried)
        }
    }
}
