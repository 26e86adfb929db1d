import Homework
import Script

/// Finds the reasons why a script's points may say nothing about its student, so that the teacher must decide.
struct Doubts: Sendable {
    private let task: ChosenTask
    private let guide: Guide
    /// The goals, by their places, that one of the ``idleScripts`` meets.
    private var freeGoals: Set<Int> = []

    /// The reason for a script that can't be parsed, or stops at a line.
    static let error = "it has an error, so no goal was checked"

    /// Scripts that do nothing for any task.
    private static let idleScripts = ["wait leader", "heal"]

    init(for task: ChosenTask) throws {
        self.task = task
        guide = Guide(of: task.script)
        for text in Doubts.idleScripts {
            let points = try task.assess(Script(parsing: text, nodes: task.script.nodes)).points
            freeGoals.formUnion(points.indices.filter { points[$0] })
        }
    }

    /// Returns a reason if a comment names another variant than the task has.
    func otherVariant(in text: String) -> String? {
        // A student may have typed the comment.
        let mark = Draft.variantMark.lowercased().filter { !$0.isWhitespace }
        let comments = text.split(whereSeparator: \.isNewline).filter { line in
            line.lowercased().filter { !$0.isWhitespace }.hasPrefix(mark)
        }
        let variants = comments.compactMap { try? TaskVariant(String($0.drop { $0 != ":" }.dropFirst())) }
        return variants.first { $0 != task.variant }.map { "it was written for the variant \($0.word)" }
    }

    /// Returns a reason if the script uses `boot` or `rule`, and the task has no `forbid` line for that command.
    func unannouncedOffence(in script: Script) -> String? {
        let announced = task.script.forbidden
        let lines = script.statements.map(\.kind).filter { kind in
            !guide.grants(kind) && !announced.contains { $0.matches(kind) }
        }
        return ForbiddenCommand.shortcuts.first { lines.contains(where: $0.matches) }
            .map { "it uses \($0.form), which the task doesn't forbid" }
    }

    /// Returns a reason if the points of a script that fails may be for doing nothing, or lost through a slip.
    func misleadingPoints(in assessment: Assessment) -> String? {
        guard assessment.isAllowed, !assessment.isPassed else { return nil }
        if assessment.hasStopped { return Doubts.error }
        let story = assessment.points.prefix(task.script.milestones.count)
        if !story.isEmpty, !story.contains(true) { return "it meets no goal that begins with 'at some time'" }
        let met = assessment.points.indices.filter { assessment.points[$0] }
        let isFree = !met.isEmpty && freeGoals.isSuperset(of: met)
        return isFree ? "it meets only goals that 'wait leader' or 'heal' alone meets" : nil
    }
}
