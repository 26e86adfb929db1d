import Lessons
import Script

/// A task or an exercise, and how far the student has got with it.
package struct TaskState: Sendable {
    package enum Phase: Hashable, Sendable {
        /// The picture shows the end of the script.
        case resting
        /// The picture is on its way through the last move.
        case moving
        /// The whole script is being played again.
        case replaying
    }

    package enum Verdict: Hashable, Sendable {
        case open
        /// The goals are met, and the other seeds are being played.
        case checking
        /// `grade` passes the script.
        case solved
        /// The goals are met, but not with every seed.
        case luck
        case warning(String)
        case deadEnd(String)
        /// The script itself has a mistake.
        case mistake(String)
    }

    package enum Retreat: Hashable, Sendable {
        case undo(moves: Int)
        case reset
    }

    /// The part of the state that changes while time passes.
    package struct Progress: Hashable, Sendable {
        package var phase: Phase = .resting
        /// For each of the guide's goals, whether it has its tick.
        package var ticks: [Bool] = []
        package var verdict: Verdict = .open
        /// The way out of a warning or a dead end; `nil` until it has been searched for.
        package var retreat: Retreat?

        package init() {}
    }

    /// Moves that an exercise plays by itself. They don't change the student's script.
    package enum Showing: Hashable, Sendable {
        case solution
        /// The student's winning moves, with all of Raft's rules.
        case withRule
    }

    /// The hints that the student has asked for.
    package struct Hints: Sendable {
        /// The number of the guide's ideas.
        package var ideaCount: Int = 0
        /// The next step. It ends with the next move.
        package var step: Hint?
        /// The guiding question or the idea that was shown last, until the next move.
        package var nudge: String?

        package init() {}
    }

    /// The name of its file, such as `two-down`.
    package var name: String = ""
    /// `nil` for a variant, or a teacher's own task.
    package var item: Course.Item?
    package var title: String = ""
    package var paragraphs: [String] = []
    package var guide: Guide = Guide(of: Script([]))
    package var hasRuleOff: Bool = false

    package var script: String = ""
    /// The number of the student's orders so far.
    package var revision: Int = 0
    package var canUndo: Bool = false
    package var progress: Progress = Progress()
    package var hints: Hints = Hints()
    package var showing: Showing?

    package init() {}

    package var kind: Course.Kind { item?.kind ?? .task }
    /// `Task: A stale read`.
    package var heading: String { (kind == .task ? "Task: " : "Exercise: ") + title }
    package var isSolved: Bool { progress.verdict == .solved && showing == nil }
    package var isDeadEnd: Bool { if case .deadEnd = progress.verdict { showing == nil } else { false } }
    /// True if "next" leads on.
    package var isOver: Bool { isSolved || showing == .withRule }
    /// True if "next" only finishes the move that is playing.
    package var canHurry: Bool { progress.phase != .resting && !isSolved }
    /// True if the verdict asks the student to correct something.
    package var hasTrouble: Bool { showing == nil && ![.open, .checking, .solved].contains(progress.verdict) }

    /// The goals with their ticks. There are none in a dead end, or while the exercise plays by itself.
    package var goals: [(goal: Guide.Goal, isMet: Bool)] {
        isDeadEnd || showing != nil ? [] : zip(guide.goals, progress.ticks).map { ($0, $1) }
    }

    /// `2 of 3 goals`; `nil` while no goals are shown.
    package var score: String? {
        goals.isEmpty ? nil : "\(goals.count { $0.isMet }) of \(goals.count) goals"
    }

    /// True if the next request gives a nudge, or a step.
    package var hasHint: Bool {
        guard showing == nil, !isSolved else { return false }
        return hints.ideaCount < guide.ideas.count || hints.step == nil && !guide.steps.isEmpty
    }

    package var offersSolution: Bool { kind == .exercise && showing == nil && !isSolved }
}
