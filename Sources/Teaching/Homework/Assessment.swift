import ClusterControl
import RaftEvents
import Script

/// The result of a student's script with several seeds, so that luck is not enough.
package struct Assessment: Sendable {
    /// For each expectation of the task, whether it is true with all seeds.
    package private(set) var points: [Bool]
    /// The lines that the task forbids. A script with any isn't played.
    private let offences: [String]
    /// The grade of the first seed that fails, with the failures that only later seeds show.
    private var grade = Grade()
    /// That seed; `nil` if none fails, or the script wasn't played.
    package private(set) var failedSeed: UInt64?

    package static let seeds: ClosedRange<UInt64> = 1...5

    /// - Throws: ``CommandError`` if the task itself can't be played.
    package init(of student: Script, by task: Script) throws(CommandError) {
        offences = task.offences(in: student)
        points = task.goals.map { [offences] _ in offences.isEmpty }
        for seed in Assessment.seeds where offences.isEmpty {
            var attempt = Attempt(student, at: task, seed: seed)
            attempt.play()
            let next = try attempt.grade()
            add(next, of: seed)
            // A script that stops early has no points left to lose.
            if next.verdicts.isEmpty { break }
        }
        // Some expectations are true of any cluster that is left alone.
        if !isPassed, student.isIdle { points = points.map { _ in false } }
    }

    private mutating func add(_ next: Grade, of seed: UInt64) {
        for index in points.indices where index >= next.verdicts.count || next.verdicts[index].actual != nil {
            points[index] = false
        }
        guard failedSeed != nil else { return (grade, failedSeed) = (next, next.isPassed ? nil : seed) }
        if next.verdicts.isEmpty { (grade, failedSeed) = (next, seed) }
        for (index, verdict) in zip(grade.verdicts.indices, next.verdicts) where grade.verdicts[index].actual == nil {
            grade.verdicts[index].actual = verdict.actual.map { "\($0) (with seed \(seed))" }
        }
    }

    package var isPassed: Bool { offences.isEmpty && failedSeed == nil }

    /// False if the script has a line that the task doesn't allow.
    package var isAllowed: Bool { offences.isEmpty }

    /// True if the script has stopped before its end, so that no goal was checked.
    package var hasStopped: Bool { failedSeed != nil && grade.verdicts.isEmpty }

    /// The first forbidden line or error.
    package var error: String? { (offences + grade.errors).first }

    /// The result as lines for a student. The last one is the verdict.
    package var lines: [String] {
        guard offences.isEmpty else { return offences.map { "error   \($0)" } + ["", "Not passed."] }
        let results = grade.verdicts.flatMap { verdict in
            guard let actual = verdict.actual else { return ["yes     \(verdict.sentence)"] }
            return ["NO      \(verdict.sentence)", "        instead: \(actual)"]
        }
        guard let failedSeed else { return results + ["Passed, with \(Assessment.seeds.count) different seeds."] }
        let nodes = ["", "The nodes at the end of the script:"] + grade.nodes
        return grade.errors.map { "error   \($0)" } + results + grade.hints.map { "hint    \($0)" } + nodes
            + ["", "Not passed, with seed \(failedSeed)."]
    }
}

extension Script {
    private static let armedMax = 30

    /// The commands that no task allows, each with the reason.
    static let refusalsInTasks: [CommandName: String] = [
        .chaos: "a task needs your own faults, not random ones: use kill, pause or partition",
        .setnx: "a task's rules don't cover setnx: use set or cas",
    ]

    /// Returns the lines of a student's script that this task doesn't allow, each with the reason.
    package func offences(in student: Script) -> [String] {
        // Each armed line is checked after each event.
        let armed = student.statements.filter { if case .when = $0.kind { true } else { false } }
        if armed.count > Script.armedMax {
            return ["a script can have \(Script.armedMax) lines with when, not \(armed.count)"]
        }
        let guide = Guide(of: self)
        return student.statements.filter { !guide.grants($0.kind) }.compactMap { statement in
            if case .cluster(let count) = statement.kind, let nodes, count != nodes {
                return "line \(statement.line): \(statement.kind): this task is for a cluster of \(nodes)"
            }
            if let refusal = statement.kind.commands.compactMap({ Script.refusalsInTasks[$0.name] }).first {
                return "line \(statement.line): \(statement.kind): \(refusal)"
            }
            guard let rule = guide.forbidden.first(where: { $0.matches(statement.kind) }) else { return nil }
            let prohibition = forbidden.contains(rule) ? "this task forbids" : "no task allows"
            return "line \(statement.line): \(statement.kind): \(prohibition) \(rule.form)"
        }
    }

    /// True if the script only lets time pass: it has no command, and waits for no condition.
    fileprivate var isIdle: Bool {
        statements.allSatisfy { statement in
            switch statement.kind {
            case .boot, .command, .shorthand, .when, .wait: false
            default: true
            }
        }
    }
}

extension Statement.Kind {
    /// The commands that the line may give.
    fileprivate var commands: [Command] {
        switch self {
        case .command(let command), .when(_, let command): [command]
        case .ask(let question): question.commands
        default: []
        }
    }
}
