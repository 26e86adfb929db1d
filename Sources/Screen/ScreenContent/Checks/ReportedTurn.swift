import RaftCore
import RaftEvents

/// The reports of one of this program's nodes on one input. They follow each other, and have the same time.
struct ReportedTurn {
    let node: NodeID
    /// The message that began the turn; `nil` after another input, or if the message is no longer kept.
    private(set) var message: RecordedMessage?
    private(set) var reports: [Observation] = []
    /// The node's term after the turn.
    private(set) var term = Term.zero
    let indices: Range<Int>
    private let rulesOff: [String]

    /// Returns `nil` if the event at `index` belongs to no turn with reports, or if some of them may have been dropped.
    init?(around index: Int, in events: EventWindow, rulesOff: [String]) {
        let event = events[index]
        switch event.kind {
        case .delivered(let delivered): node = delivered.to
        case .node(let id, _, _): node = id
        default: return nil
        }
        self.rulesOff = rulesOff
        indices = ReportedTurn.indices(around: index, of: node, in: events)
        if indices.upperBound < events.indices.upperBound, case .dropped = events[indices.upperBound].kind {
            return nil
        }
        message = events.message(arrivingAt: indices.lowerBound)?.message
        for index in indices {
            guard case .node(_, let term, let event) = events[index].kind else { continue }
            // A node that resumes handles all waiting messages in one turn.
            if event == .resumed { return nil }
            guard case .raft(let report) = event else { continue }
            reports.append(report)
            self.term = term
        }
        if reports.isEmpty { return nil }
    }

    private static func indices(around index: Int, of node: NodeID, in events: EventWindow) -> Range<Int> {
        let moment = events[index].at
        /// Returns whether an event begins a turn; `nil` if it isn't of this node and moment.
        func begins(_ index: Int) -> Bool? {
            guard events.indices.contains(index), events[index].at == moment else { return nil }
            switch events[index].kind {
            case .delivered(let delivered) where delivered.to == node: return true
            case .node(node, _, .raft(.persisted)), .node(node, _, .resumed): return true
            case .node(node, _, _): return false
            default: return nil
            }
        }
        var first = index
        while begins(first) == false, begins(first - 1) != nil { first -= 1 }
        var end = index + 1
        while begins(end) == false { end += 1 }
        return first..<end
    }

    /// Returns the first report for which `value` has a result.
    func first<Value>(_ value: (Observation) -> Value?) -> Value? {
        for report in reports { if let found = value(report) { return found } }
        return nil
    }

    func skip(of rule: Rule) -> Skipped? {
        first { if case .skipped(let skipped) = $0, skipped.rule == rule.name { skipped } else { nil } }
    }

    /// Returns the answer to a check that the node has gone past.
    func passed(_ rule: Rule) -> Checks.Answer {
        if skip(of: rule) != nil { return .skipped }
        return rulesOff.contains(rule.name) ? .off : .yes
    }

    /// The checks of the turn's decision; `nil` if it has none.
    var checks: Checks? { requestChecks ?? commitChecks ?? countChecks ?? skipChecks }

    /// Completes checks with the skipped rules that no step has, and with a halt.
    func checks(_ title: String, _ steps: [Checks.Step], outcome: String) -> Checks {
        var steps = steps
        var outcome = outcome
        for report in reports {
            switch report {
            case .skipped(let skipped) where !steps.contains(where: { $0.subject.rule?.name == skipped.rule }):
                steps.append(Checks.Step(.skips(skipped), .skipped))
            case .halted(let violation): outcome = "\(node) halts: \(violation)."
            default: break
            }
        }
        return Checks(node: node, term: term, title: title, steps: steps, outcome: outcome, indices: indices)
    }

    private var skipChecks: Checks? {
        let checks = checks(
            "\(node) skips a check", [], outcome: "With all rules on, \(node) would not have done this.")
        return checks.steps.isEmpty ? nil : checks
    }
}
