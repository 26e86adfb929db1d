import ClusterControl
import RaftAudit
import RaftEvents
import Script
import ScriptPlayer

/// Checks a student's script with a task.
package struct Grader: Sendable {
    private let task: Script
    private let student: Script

    private static let armedMax = 30

    /// A grader of `student`. No script passes a task that expects nothing (``Script/isTask``).
    package init(_ task: Script, for student: Script) {
        self.task = task
        self.student = student
    }

    /// The size of the cluster; `nil` if neither script sets it.
    package var nodes: Int? { student.nodes ?? task.nodes }

    /// The lines of the student's script that the task doesn't allow, each with the reason.
    package var offences: [String] {
        // Each armed line is checked after each event.
        let armed = student.statements.filter { if case .when = $0.kind { true } else { false } }
        if armed.count > Grader.armedMax {
            return ["a script can have \(Grader.armedMax) lines with when, not \(armed.count)"]
        }
        return student.statements.compactMap { statement in
            if case .cluster(let count) = statement.kind, let nodes = task.nodes, count != nodes {
                return "line \(statement.line): \(statement.kind): this task is for a cluster of \(nodes)"
            }
            guard let forbidden = task.forbidden.first(where: { $0.matches(statement.kind) }) else { return nil }
            return "line \(statement.line): \(statement.kind): this task forbids \(forbidden.form)"
        }
    }

    /// Plays the student's script, and then the task, on a simulated cluster.
    ///
    /// - Throws: ``CommandError`` if the task itself can't be played.
    package func grade(on cluster: some Cluster) throws(CommandError) -> Grade {
        var grade = Grade()
        var history = History(of: task)
        var rehearsal = Rehearsal(student)
        let outcome = rehearsal.play(on: cluster) { history.apply($0, $1) }
        grade.hints = rehearsal.player.hints
        grade.nodes = rehearsal.auditedState.clusterState.table
        grade.errors = rehearsal.player.checks.compactMap { check in
            check.actual.map { "line \(check.line): you expect that \(check.condition.sentence), but \($0)" }
        }
        switch outcome {
        case .passed: break
        case .failed(let line, let reason): grade.errors.append("the script stopped at line \(line): \(reason)")
        case .unstartable(let reason): grade.errors.append("the script can't be played: \(reason)")
        }
        guard case .passed = outcome else { return grade }
        grade.verdicts = history.verdicts + (try verdicts(on: cluster, after: rehearsal.auditedState))
        return grade
    }

    private func verdicts(
        on cluster: some Cluster, after auditedState: AuditedState
    ) throws(CommandError) -> [Grade.Verdict] {
        var rehearsal = Rehearsal(task.checks, given: auditedState)
        let outcome = rehearsal.play(on: cluster)
        var verdicts = rehearsal.player.checks.map {
            Grade.Verdict(sentence: $0.condition.sentence, actual: $0.actual)
        }
        switch outcome {
        case .passed: break
        case .failed(let line, let reason):
            verdicts.append(.init(sentence: "the task's line \(line) can be played", actual: reason))
        case .unstartable(let reason): throw CommandError(reason)
        }
        return verdicts
    }
}

/// The conditions that must have been true at some time.
private struct History {
    private var conditions: [(condition: Condition, hasBeenTrue: Bool)]

    init(of task: Script) { conditions = task.milestones.map { ($0, false) } }

    mutating func apply(_ event: Event, _ auditedState: AuditedState) {
        // The states of a cluster before its reset don't count.
        if case .began = event.kind { conditions = conditions.map { ($0.condition, false) } }
        for (index, item) in conditions.enumerated() where !item.hasBeenTrue {
            if case .returned = event.kind {} else if item.condition.isAboutAnswers { continue }
            conditions[index].hasBeenTrue = item.condition.holds(for: auditedState)
        }
    }

    var verdicts: [Grade.Verdict] {
        conditions.map {
            Grade.Verdict(
                sentence: "at some time, \($0.condition.sentence)", actual: $0.hasBeenTrue ? nil : "this was never true"
            )
        }
    }
}
