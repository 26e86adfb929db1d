import ClusterControl
import DashboardState
import Homework
import RaftEvents
import Script
import ScriptPlayer

/// Reaches the verdict of `grade` in small parts, and keeps what it has played for the next move.
struct IncrementalGrader {
    /// The script with the first seed, which the screen shows.
    private(set) var attempt: Attempt
    /// The script with the other seeds. They play only while the first one passes.
    private var others: [Attempt] = []
    /// The first line that the task forbids.
    private let offence: String?
    /// `nil` until the first seed has been judged.
    private(set) var verdict: TaskState.Verdict?
    /// The dead end or the warning that the verdict comes from.
    private(set) var alert: Hint?
    /// For each `expect` line, whether it is true. Empty while a milestone is missing.
    private var expectations: [Bool] = []

    init(_ attempt: Attempt, offence: String? = nil) {
        self.attempt = attempt
        self.offence = offence
    }

    var isPlayed: Bool { attempt.outcome != nil }
    var isDone: Bool { verdict != nil && verdict != .checking }

    /// Adds lines. Returns false if the first seed begins again.
    mutating func add(_ statements: [Statement]) -> Bool {
        verdict = nil
        for index in others.indices { others[index].add(statements) }
        return attempt.add(statements)
    }

    /// Plays the first seed for some of the simulator's turns, and returns its events.
    mutating func play(turns: Int = .max) -> [Event] {
        var events: [Event] = []
        attempt.play(turns: turns) { events.append($0) }
        return events
    }

    /// Gets a step closer to the verdict. The first seed must have been played.
    mutating func judge(turns: Int) {
        guard verdict != nil else { return verdict = verdictOfFirstSeed() }
        guard verdict == .checking else { return }
        if others.isEmpty { others = Assessment.seeds.dropFirst().map { attempt.with(seed: $0) } }
        guard let index = others.firstIndex(where: { $0.outcome == nil }) else { return verdict = .solved }
        others[index].play(turns: turns)
        if others[index].outcome != nil, !others[index].isPassed { verdict = .luck }
    }

    private mutating func verdictOfFirstSeed() -> TaskState.Verdict {
        expectations = []
        alert = nil
        if let mistake = offence ?? attempt.errors.first { return .mistake(mistake) }
        if !attempt.milestoneEvents.contains(nil) {
            do {
                let grade = try attempt.grade()
                expectations = grade.verdicts.dropFirst(attempt.milestoneEvents.count).map { $0.actual == nil }
                if grade.isPassed { return .checking }
            } catch {
                return .mistake(error.description)
            }
        }
        alert = attempt.alert
        return alert.map { $0.alert == .deadEnd ? .deadEnd($0.text) : .warning($0.text) } ?? .open
    }

    /// Returns whether each goal is ticked.
    ///
    /// Many goals for the end are true of an idle cluster, so each waits for those before it. A drawn log waits only
    /// for the milestones.
    ///
    /// - Parameter isShown: Whether the picture has got to the goal with this index.
    func ticks(of goals: [Guide.Goal], isShown: (Int) -> Bool) -> [Bool] {
        var ticks: [Bool] = []
        for (index, goal) in goals.enumerated() {
            let isDue = goal.isMilestone || zip(goals, ticks).allSatisfy { $1 || !goal.log.isEmpty && !$0.isMilestone }
            ticks.append(isDue && isMet(goal) && isShown(index))
        }
        return ticks
    }

    private func isMet(_ goal: Guide.Goal) -> Bool {
        guard goal.isMilestone else { return goal.lines.allSatisfy { $0 < expectations.count && expectations[$0] } }
        return offence == nil && !attempt.milestoneEvents[goal.lines].contains(nil)
    }
}
