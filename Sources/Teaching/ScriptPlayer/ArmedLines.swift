import RaftAudit
import RaftEvents
import Script

/// The `when` lines of a script that have not run yet. Each runs once.
struct ArmedLines {
    struct Line: Hashable {
        var condition: Condition
        var command: Command
    }

    /// The lines whose condition has not been true yet.
    private(set) var waiting: [Line] = []
    /// The lines whose command must run now.
    private var due: [Line] = []
    /// Whether the nodes have started. No line becomes due before, because the nodes lack their initial state.
    var areServersUp = false

    var isEmpty: Bool { waiting.isEmpty && due.isEmpty }

    mutating func arm(_ command: Command, when condition: Condition) {
        waiting.append(Line(condition: condition, command: command))
    }

    /// Makes the lines due whose condition is true in `state`.
    mutating func check(_ state: AuditedState, after event: Event? = nil, _ searches: inout LogSearches) {
        guard !waiting.isEmpty, areServersUp else { return }
        let met = waiting.filter { line in
            event.map(line.condition.mayChange) != false && line.condition.truth(for: state, &searches) == true
        }
        guard !met.isEmpty else { return }
        waiting.removeAll { met.contains($0) }
        due += met
    }

    mutating func takeDue() -> [Line] {
        defer { due = [] }
        return due
    }
}
