import Homework
import Script

/// The result of one file.
struct Mark: Codable, Sendable {
    enum Status: String, Codable, CaseIterable { case passed, failed, empty, unreadable, missing }

    var status: Status
    /// For each expectation, whether it is true; empty if the script wasn't played.
    var points: [Bool] = []
    /// The reason in one line, if the points don't show it.
    var remark = ""
    /// Why the teacher must decide the grade; empty if the points can be imported. A stored mark without this
    /// field isn't decoded, so its script is played again.
    var doubt = ""
    /// The feedback for the student.
    var lines: [String] = []

    var sum: Int { points.count { $0 } }

    /// A file that wasn't played.
    init(_ status: Status, _ remark: String) { (self.status, self.remark, lines) = (status, remark, [remark]) }

    /// Plays a script.
    ///
    /// - Throws: ``Failure`` if the task itself can't be played.
    init(of text: String, for task: ChosenTask, _ doubts: Doubts) throws {
        let otherVariant = doubts.otherVariant(in: text)
        let script: Script
        do { script = try Script(parsing: text, nodes: task.script.nodes ?? Script.defaultNodes) } catch {
            self.init(.failed, Mark.otherTask(solvedBy: text, besides: task) ?? "\(error)")
            doubt = otherVariant ?? Doubts.error
            return
        }
        guard !script.statements.isEmpty else {
            self.init(.empty, "the file has no commands")
            doubt = otherVariant ?? ""
            return
        }
        let assessment = try task.assess(script)
        self.init(assessment.isPassed ? .passed : .failed, assessment.error ?? "")
        (points, lines) = (assessment.points, assessment.lines)
        doubt = otherVariant ?? doubts.unannouncedOffence(in: script) ?? doubts.misleadingPoints(in: assessment) ?? ""
        // A script that stops at a line would stop for any task.
        let hasOwnError = assessment.failedSeed != nil && assessment.error != nil
        let maySolveOtherTask = !assessment.isPassed && otherVariant == nil && !hasOwnError
        guard maySolveOtherTask, let other = Mark.otherTask(solvedBy: text, besides: task) else { return }
        remark = other
        lines += ["Is this the right file? \(other.prefix(1).uppercased() + other.dropFirst())."]
    }

    /// A script that needs more of the simulator's turns isn't tried with other tasks: it would hold up the class.
    private static let turnsForOtherTask = 10_000

    /// Returns a remark if the script solves the task without its variant, or another built-in task.
    private static func otherTask(solvedBy text: String, besides task: ChosenTask) -> String? {
        func solves(_ other: Script?) -> Bool {
            guard let other, let script = try? Script(parsing: text, nodes: other.nodes) else { return false }
            guard other.offences(in: script).isEmpty else { return false }
            // Nearly all tasks fail with the first seed.
            var first = Attempt(script, at: other, seed: Assessment.seeds.lowerBound)
            first.play(turns: turnsForOtherTask)
            guard first.outcome != nil, first.isPassed else { return false }
            return (try? Assessment(of: script, by: other))?.isPassed == true
        }
        if task.variant != nil, solves(task.original) { return "it solves this task without the variant" }
        return HomeworkTask.all.first { other in
            other.name != task.name && (solves(try? other.script()) || solves(try? task.variant?.of(other)))
        }.map { "it solves the task \($0.name)" }
    }
}
