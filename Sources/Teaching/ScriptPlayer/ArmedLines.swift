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
    mutating func check(_ state: AuditedState, after event: Event? = nil) {
        guard !waiting.isEmpty, areServersUp else { return }
        var isAnswer = event == nil
        if case .returned = event?.kind { isAnswer = true }
        let met = waiting.filter { (isAnswer || !$0.condition.isAboutAnswers) && $0.condition.holds(for: state) }
        waiting.removeAll { met.contains($0) }
        due += met
    }

    mutating func takeDue() -> [Line] {
        defer { due = [] }
        return due
    }
}
