import Dashboard
import Homework
import DashboardState
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script

/// Brings the screen to the end of a script: through a move at the dashboard's pace, and otherwise as fast as possible.
///
/// Each call does only a small part of the work, so that keys and signals are handled in between.
struct Playback {
    private(set) var referee: Referee
    private var reel = Reel()
    /// True if the events that are still to be simulated go to the reel.
    private var fillsReel = false

    /// The simulator's turns in one part: about six seconds of five idle nodes.
    private static let turns = 1_000
    /// The number of parts that a key may wait for.
    private static let partsBeforeKey = 24

    /// Begins at the script's first line.
    init(_ referee: Referee) { self.referee = referee }

    /// Continues at a time with events that are watched, and then with the lines that the referee hasn't played.
    init(_ referee: Referee, watching events: [Event], from start: Instant) {
        self.referee = referee
        fillsReel = true
        reel = Reel(from: start, hasRests: !referee.isPlayed)
        reel.add(events, until: end)
    }

    /// The cluster's time up to which the script has been simulated.
    var end: Instant { referee.attempt.cluster.now }

    var phase: TaskState.Phase { !referee.isPlayed ? .replaying : reel.isOver ? .resting : .moving }

    /// Returns the nanoseconds until the next advance, at this rate of the clock; `nil` if all is done.
    func delay(at rate: Double) -> Int64? { !referee.isDone ? 0 : reel.isOver ? nil : reel.delay(at: rate) }

    /// Returns the events for the screen at a real time.
    mutating func advance(to time: Int64, rate: Double, maySkip: Bool) -> [DashboardMessage] {
        let skipped = work()
        guard phase == .moving else { return skipped }
        let events = reel.advance(to: time, rate: rate, maySkip: maySkip)
        return [.events(events, now: reel.now)]
    }

    /// Returns all events up to the script's end, unless the script is very long.
    mutating func catchUp() -> [DashboardMessage] {
        var messages: [DashboardMessage] = []
        for _ in 0..<Playback.partsBeforeKey where !referee.isDone { messages += work() }
        return messages + (reel.isOver ? [] : [.skipped(reel.finish(), now: end)])
    }

    private mutating func work() -> [DashboardMessage] {
        var messages: [DashboardMessage] = []
        if !referee.isPlayed {
            let events = referee.play(turns: Playback.turns)
            if fillsReel { reel.add(events, until: end) } else { messages = [.skipped(events, now: end)] }
        }
        if referee.isPlayed { referee.judge(turns: Playback.turns) }
        return messages
    }

    /// Returns the ticks and the verdict as far as the picture has got.
    ///
    /// - Parameter shown: The state on the screen; `nil` if it is unknown, so that a move earns nothing new.
    func progress(in goals: [Guide.Goal], after old: TaskState.Progress, shown: AuditedState?) -> TaskState.Progress {
        var progress = old
        progress.phase = phase
        guard phase == .moving else {
            progress.verdict = referee.verdict ?? .open
            progress.ticks = referee.ticks(of: goals) { _ in true }
            return progress
        }
        if case .deadEnd = old.verdict { return progress }
        guard let verdict = referee.verdict else {
            // A warning would flicker if it went away until the move is judged.
            if case .warning = old.verdict {} else { progress.verdict = .open }
            return progress
        }
        if old.verdict != verdict { progress.verdict = .open }
        guard let shown else { return progress }
        if referee.alert?.condition?.holds(for: shown) == true { progress.verdict = verdict }
        // A move into a dead end earns no tick on its way.
        if case .deadEnd = verdict { return progress }
        progress.ticks = referee.ticks(of: goals) { old.ticks[$0] || isShown(goals[$0], in: shown) }
        if verdict == .solved, !progress.ticks.contains(false) { progress.verdict = .solved }
        return progress
    }

    private func isShown(_ goal: Guide.Goal, in shown: AuditedState) -> Bool {
        guard goal.isMilestone else { return goal.conditions.allSatisfy { $0.holds(for: shown) } }
        return referee.attempt.milestoneEvents[goal.lines].allSatisfy { $0 ?? .max <= shown.clusterState.sequence }
    }
}
