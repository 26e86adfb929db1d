import KeyValue

// The lines of a task on which its grades depend.

/// A key with its value.
package typealias NamedWrite = (key: Bytes, value: Bytes)

extension Script {
    /// Whether the script has `expect` or `once` lines, so it can check a student's script.
    package var isTask: Bool { !milestones.isEmpty || !expectations.isEmpty }

    /// True if the script has lines that only tasks have, so that it can't be played.
    package var isOnlyTask: Bool {
        statements.contains {
            switch $0.kind {
            case .once, .forbid, .guidance: true
            default: false
            }
        }
    }

    /// The conditions that must be true at the end of a student's script (`expect`).
    package var expectations: [Condition] {
        statements.compactMap { if case .expect(let condition) = $0.kind { condition } else { nil } }
    }

    /// The conditions that must have been true at some time (`once`).
    package var milestones: [Condition] {
        statements.compactMap { if case .once(let condition) = $0.kind { condition } else { nil } }
    }

    /// The milestones and the expectations as sentences. Each is worth a point.
    package var goals: [String] { milestones.map { "at some time, \($0.sentence)" } + expectations.map { $0.sentence } }

    /// The writes that the goals name.
    package var writes: [NamedWrite] { Condition.writes(in: milestones + expectations) }

    /// The commands that a student's script must not have.
    package var forbidden: [ForbiddenCommand] {
        statements.flatMap { if case .forbid(let commands) = $0.kind { commands } else { [] as [ForbiddenCommand] } }
    }

    /// The lines that are played after a student's script.
    package var checks: Script {
        Script(
            statements.filter {
                switch $0.kind {
                case .title, .source, .cluster, .say, .display, .move, .ask, .forbid, .once, .guidance: false
                default: true
                }
            })
    }
}

extension Condition {
    /// Returns the writes that conditions name, each once.
    static func writes(in conditions: [Condition]) -> [NamedWrite] {
        conditions.flatMap { $0.writes }.reduce(into: []) { all, write in
            if !all.contains(where: { $0 == write }) { all.append(write) }
        }
    }

    private var writes: [NamedWrite] {
        switch self {
        case .key(let key, _, let value, _, _): [(key, value)]
        case .not(let condition): condition.writes
        case .and(let one, let other): one.writes + other.writes
        default: []
        }
    }
}
