import RaftCore
import RaftEvents
import ScreenContent

// Playing the past: the moment on the screen moves on through the timeline, and the cluster knows nothing of it.

/// The state of an earlier moment that moves on.
struct PastPlayback: Sendable {
    var pace = Pace()
    /// The real time of the last advance; `nil` before the first.
    var advancedAt: Instant?
    /// The real time at which the next advance is due.
    var deadline = Instant.zero
    /// The real time for which the first moment still stands still.
    var rest = Interval.zero
}

extension Run {
    /// The real time for which the moment before a move stands still, so that the audience sees the move change it.
    private static let firstLook = Interval.milliseconds(800)
    /// The bounds of the real time between two advances.
    private static let pauses = Interval.milliseconds(10)...Interval.milliseconds(100)
    /// The most real time that one advance plays. A longer gap means that the program was suspended or busy.
    private static let gapMax = Interval.milliseconds(500)
    /// The number of events in one advance. If more are due, the playing falls behind, so that no key waits.
    private static let eventsMax = 2_000

    package var isPlaying: Bool { past?.playing != nil }

    /// True if the screen shows an earlier moment that doesn't move.
    package var isStoppedInPast: Bool { past != nil && !isPlaying }

    /// Makes the playing end at the present moment.
    mutating func noteDeparture() { departure = (derived.timeline.endIndex - 1, presentNow) }

    /// The pace of the moment on the screen; `nil` in a past that stands still.
    package var shownPace: Pace? { past == nil ? pace : past?.playing?.pace }

    /// The real time at which ``advancePlaying(to:rate:_:)`` is due; `nil` unless the past is being played.
    package var playingDeadline: Instant? { past?.playing?.deadline }

    /// Plays on from the earlier moment on the screen, or from the oldest one that is kept.
    package mutating func play() {
        guard let shown = past else { return }
        // The user may have stepped on to a moment that came later.
        if shown.index > departure.index { noteDeparture() }
        var moment = derived.timeline.exactMoment(after: max(shown.index, derived.firstIndex))
        moment.now = max(moment.now, shown.now)
        moment.obstacle = shown.obstacle
        var playing = PastPlayback()
        playing.pace.follow(moment.historyBuilder.history.lines.suffix(3))
        playing.pace.begin(with: moment.historyBuilder.history)
        moment.playing = playing
        past = moment
        viewport.followHistory()
    }

    package mutating func stopPlaying() { past?.playing = nil }

    /// Plays from just before the user's last move, or from the start if there is none.
    package mutating func playAgain() {
        guard let start = startOfLessonStep ?? derived.beforeLastMove, !derived.timeline.isEmpty else { return }
        showMoment(after: start)
        let next = min(shownIndex + 1, derived.timeline.endIndex - 1)
        let time = max(now, derived.timeline[next].at)
        past?.now = time
        if start >= departure.index { noteDeparture() }
        play()
        past?.playing?.rest = Run.firstLook
    }

    /// The timeline index of the latest step after which the lesson has changed the picture; `nil` if the user has made
    /// a move since. A lesson's own commands are no moves of the user.
    private var startOfLessonStep: Int? {
        guard let activeLesson, !activeLesson.isSilent, activeLesson.interference < .changed, !isUsed else {
            return nil
        }
        let steps = activeLesson.slides.map { $0.index }
        // Playing turns the steps back, too. Only a step that the user has turned back to is the one to show again.
        let isTurnedBack = !activeLesson.isAtLatest && !isPlaying && steps.contains(shownIndex)
        let end = isTurnedBack ? shownIndex : .max
        let change = derived.timeline.changes.last { $0 <= end } ?? 0
        return steps.last { $0 < change } ?? derived.firstIndex
    }

    /// Plays what is due at a real time, and returns to the present at the end. Returns whether the screen has changed,
    /// apart from the movement of messages and timers.
    ///
    /// - Parameter rate: The seconds of the cluster's time in a second of real time, without slow motion.
    package mutating func advancePlaying(to time: Instant, rate: Double, _ circumstances: Pace.Circumstances) -> Bool {
        guard let before = past?.playing, let shown = past?.index else { return false }
        if shown + 1 < derived.timeline.startIndex {
            play()
            notice = Notice("the moments before this one are no longer kept")
            notice.isPassing = true
            return true
        }
        let passed = min(time - (before.advancedAt ?? time), Run.gapMax)
        if before.rest > .zero {
            past?.playing?.rest = before.rest - passed
            advancePace(ofPastTo: time, rate: rate, circumstances)
            followSlides()
            return before.advancedAt == nil
        }
        let goal = min(now + passed.scaled(by: rate / Double(before.pace.slowdown)), departure.now)
        applyEvents(upTo: goal, stopsAtNews: circumstances.control != .none)
        let isAtEnd = shownIndex >= departure.index && now >= departure.now
        if isAtEnd, before.pace.heldHistory == nil, shownIndex == shown {
            returnToPresent()
            return true
        }
        advancePace(ofPastTo: time, rate: rate, circumstances)
        followSlides()
        viewport.selectExisting(among: clusterState.nodes)
        return shownIndex != shown || shownPace?.appearance != before.pace.appearance
    }

    /// - Parameter stopsAtNews: True if the pace must learn of news before more time passes.
    private mutating func applyEvents(upTo time: Instant, stopsAtNews: Bool) {
        guard var moment = past.take() else { return }
        var end = time
        let last = min(departure.index, moment.index + Run.eventsMax)
        while moment.index < last {
            let event = derived.timeline[moment.index + 1]
            // The events of real nodes may be slightly later than the time of the present.
            guard event.at <= end || end >= departure.now else { break }
            if moment.apply(event, boardStart: boardStart), stopsAtNews { end = min(end, event.at) }
        }
        if moment.index < last || last == departure.index { moment.now = max(moment.now, end) }
        if moment.index >= moment.chapter.end {
            moment.chapter = derived.timeline.chapter(at: moment.index)
        }
        past = moment
    }

    private mutating func advancePace(ofPastTo time: Instant, rate: Double, _ circumstances: Pace.Circumstances) {
        guard let moment = past, var playing = moment.playing else { return }
        playing.pace.advance(
            to: time, moment.clusterState.running(at: rate), moment.recent, moment.historyBuilder.history,
            now: moment.now,
            circumstances)
        let next = moment.index < departure.index ? derived.timeline[moment.index + 1].at : departure.now
        let pause = (next - moment.now).scaled(by: Double(playing.pace.slowdown) / rate)
        playing.advancedAt = time
        playing.deadline = time + min(max(pause, Run.pauses.lowerBound), Run.pauses.upperBound)
        past?.playing = playing
    }

    /// Shows the step of the lesson that was on the screen at the moment that is being played.
    private mutating func followSlides() {
        guard let turns = activeLesson.map({ $0.step(at: shownIndex) - $0.step }), turns != 0 else { return }
        _ = activeLesson?.turn(by: turns)
    }
}

extension Interval {
    fileprivate func scaled(by factor: Double) -> Interval {
        Interval(nanoseconds: Int64(Double(nanoseconds) * factor))
    }
}

extension ClusterState {
    /// Returns the same state with a running clock. The recorded one may have been frozen, or have had another rate.
    func running(at rate: Double) -> ClusterState {
        var state = self
        state.apply(Event(at: now, sequence: sequence, kind: .clock(rate: rate)))
        return state
    }
}
