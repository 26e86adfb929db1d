import KeyValue
import Script

/// A task for students: what must be true after their script.
package struct HomeworkTask: BuiltInScript {
    package static let kind = "task"
    /// The name by which it is called, like `two-leaders`.
    package let name: String
    package let text: String

    /// The tasks, from easy to hard.
    package static let all = [
        "first-write", "two-down", "two-leaders", "old-answer", "lost-entry", "no-answer", "last-copy", "longer-log",
        "figure-8c",
    ].map { HomeworkTask(name: $0, text: text(ofFile: "\($0).raft")) }
}

// MARK: - A script as a task

extension Script {
    /// Whether the script has `expect` or `once` lines, so it can check a student's script.
    package var isTask: Bool { !milestones.isEmpty || !expectations.isEmpty }

    /// True if the script has lines that only tasks have, so that it can't be played.
    package var isOnlyTask: Bool { !milestones.isEmpty || !forbidden.isEmpty || !hints.isEmpty }

    /// The conditions that must be true at the end of a student's script (`expect`).
    var expectations: [Condition] {
        statements.compactMap { if case .expect(let condition) = $0.kind { condition } else { nil } }
    }

    /// The conditions that must have been true at some time (`once`).
    package var milestones: [Condition] {
        statements.compactMap { if case .once(let condition) = $0.kind { condition } else { nil } }
    }

    /// The milestones and the expectations as sentences. Each is worth a point.
    package var goals: [String] { milestones.map { "at some time, \($0.sentence)" } + expectations.map { $0.sentence } }

    /// The sentences that students get only on request (`hint`).
    package var hints: [String] { statements.compactMap { if case .hint(let text) = $0.kind { text } else { nil } } }

    /// The keys with their values that the task's conditions name, each pair once.
    package var writes: [(key: Bytes, value: Bytes)] {
        (milestones + expectations).flatMap { $0.writes }.reduce(into: []) { all, write in
            if !all.contains(where: { $0 == write }) { all.append(write) }
        }
    }

    /// The commands that a student's script must not have.
    var forbidden: [ForbiddenCommand] {
        statements.flatMap { if case .forbid(let commands) = $0.kind { commands } else { [] as [ForbiddenCommand] } }
    }

    /// Whether a command is forbidden, whatever its arguments are.
    package func forbids(_ command: String) -> Bool { forbidden.contains { $0.form == command } }

    /// The lines that are played after a student's script.
    var checks: Script {
        Script(
            statements.filter {
                switch $0.kind {
                case .title, .source, .cluster, .say, .display, .ask, .forbid, .once, .hint: false
                default: true
                }
            })
    }
}

extension Condition {
    fileprivate var writes: [(key: Bytes, value: Bytes)] {
        switch self {
        case .key(let key, _, let value, _, _): [(key, value)]
        case .not(let condition): condition.writes
        case .and(let one, let other): one.writes + other.writes
        default: []
        }
    }
}
