import Dashboard
import DashboardState
import Homework
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script

/// Brings the screen to the end of a script: through a move at the dashboard's pace, and otherwise as fast as possible.
///
/// Each call does only a small part of the work, so that keys and signals are handled in between.
struct TaskCatchUp {
    private(set) var incrementalGrader: IncrementalGrader
    private var pendingEvents = PendingEvents()
    /// True if the events that are still to be simulated go to ``PendingEvents``.
    private var fillsPendingEvents = false

    /// The simulator's turns in one part: about six seconds of five idle nodes.
    private static let turns = 1_000
    /// The number of parts that a key may wait for.
    private static let partsBeforeKey = 24

    /// Begins at the script's first line.
    init(_ incrementalGrader: IncrementalGrader) { self.incrementalGrader = incrementalGrader }

    /// Continues at a time with events that are watched, and then with the lines that the grader hasn't played.
    init(_ incrementalGrader: IncrementalGrader, watching events: [Event], from start: Instant) {
        self.incrementalGrader = incrementalGrader
        fillsPendingEvents = true
        pendingEvents = PendingEvents(from: start, hasRests: !incrementalGrader.isPlayed)
        pendingEvents.add(events, until: end)
    }

    /// The cluster's time up to which the script has been simulated.
    var end: Instant { incrementalGrader.attempt.cluster.now }

    var phase: TaskState.Phase {
        guard incrementalGrader.isPlayed else { return .replaying }
        return pendingEvents.isOver ? .resting : .moving
    }

    /// Returns the nanoseconds until the next advance, at this rate of the clock; `nil` if all is done.
    func delay(at rate: Double) -> Int64? {
        guard incrementalGrader.isDone else { return 0 }
        return pendingEvents.isOver ? nil : pendingEvents.delay(at: rate)
    }

    /// Returns the events for the screen at a real time.
    mutating func advance(to time: Int64, rate: Double, maySkip: Bool) -> [DashboardMessage] {
        let skipped = work()
        guard phase == .moving else { return skipped }
        let events = pendingEvents.advance(to: time, rate: rate, maySkip: maySkip)
        return [.events(events, now: pendingEvents.now)]
    }

    /// Returns all events up to the script's end, unless the script is very long.
    mutating func finish() -> [DashboardMessage] {
        var messages: [DashboardMessage] = []
        for _ in 0..<TaskCatchUp.partsBeforeKey where !incrementalGrader.isDone { messages += work() }
        return messages + (pendingEvents.isOver ? [] : [.skipped(pendingEvents.finish(), now: end)])
    }

    private mutating func work() -> [DashboardMessage] {
        var messages: [DashboardMessage] = []
        if !incrementalGrader.isPlayed {
            let events = incrementalGrader.play(turns: TaskCatchUp.turns)
            if fillsPendingEvents {
                pendingEvents.add(events, until: end)
            } else {
                messages = [.skipped(events, now: end)]
            }
        }
        if incrementalGrader.isPlayed { incrementalGrader.judge(turns: TaskCatchUp.turns) }
        return messages
    }

    /// Returns the ticks and the verdict as far as the picture has got.
    ///
    /// - Parameter shown: The state on the screen; `nil` if it is unknown, so that a move earns nothing new.
    func progress(in goals: [Guide.Goal], after old: TaskState.Progress, shown: AuditedState?) -> TaskState.Progress {
        var progress = old
        progress.phase = phase
        guard phase == .moving else {
            progress.verdict = incrementalGrader.verdict ?? .open
            progress.ticks = incrementalGrader.ticks(of: goals) { _ in true }
            return progress
        }
        if case .deadEnd = old.verdict { return progress }
        guard let verdict = incrementalGrader.verdict else {
            // A warning would flicker if it went away until the move is judged.
            if case .warning = old.verdict {} else { progress.verdict = .open }
            return progress
        }
        if old.verdict != verdict { progress.verdict = .open }
        guard let shown else { return progress }
        if incrementalGrader.alert?.condition?.holds(for: shown) == true { progress.verdict = verdict }
        // A move into a dead end earns no tick on its way.
        if case .deadEnd = verdict { return progress }
        progress.ticks = incrementalGrader.ticks(of: goals) { old.ticks[$0] || isShown(goals[$0], in: shown) }
        if verdict == .solved, !progress.ticks.contains(false) { progress.verdict = .solved }
        return progress
    }

    private func isShown(_ goal: Guide.Goal, in shown: AuditedState) -> Bool {
        guard goal.isMilestone else { return goal.conditions.allSatisfy { $0.holds(for: shown) } }
        return incrementalGrader.attempt.milestoneEvents[goal.lines].allSatisfy {
            $0 ?? .max <= shown.clusterState.sequence
        }
    }
}
