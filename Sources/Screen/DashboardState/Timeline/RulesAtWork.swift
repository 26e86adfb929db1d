import Explanations
import RaftCore
import RaftEvents

/// The last use of each protocol rule: on which node, and when.
package struct RulesAtWork: Sendable {
    /// A use of a rule.
    package struct Firing: Sendable {
        package var node: NodeID
        package var at: Instant
        /// The timeline index of its event.
        package var index: Int
    }

    private var last: [RuleLine: Firing] = [:]

    package init() {}

    package mutating func apply(_ event: Event, index: Int) {
        guard let fired = event.firedRule else { return }
        last[fired.line] = Firing(node: fired.node, at: event.at, index: index)
    }

    /// The last use of a rule; `nil` if there was none.
    package subscript(line: RuleLine) -> Firing? { last[line] }
}
