import RaftCore
import RaftEvents

/// When rules were switched off, and where each has first made a difference.
package struct RuleChanges: Sendable {
    /// A step in which a node has skipped a rule.
    package struct Skip: Hashable, Sendable {
        package let node: NodeID
        package let at: Instant
        /// The timeline index of the node's report.
        package let index: Int
    }

    /// The first skip of each rule that is off, by the rule's name.
    package private(set) var firstSkips: [String: Skip] = [:]
    /// The rules that are off from each timeline index on.
    private var changes: [(index: Int, off: [String])] = []

    private static let changesMax = 64

    /// Returns the names of the rules that were off at a timeline index.
    package func off(at index: Int) -> [String] { (changes.last { $0.index <= index } ?? changes.first)?.off ?? [] }

    mutating func apply(_ event: Event, index: Int) {
        switch event.kind {
        case .began(let began): change(to: began.settings.rulesOff, at: index)
        case .settings(let settings): change(to: settings.rulesOff, at: index)
        case .node(let node, _, .raft(.skipped(let skipped))) where firstSkips[skipped.rule] == nil:
            firstSkips[skipped.rule] = Skip(node: node, at: event.at, index: index)
        default: break
        }
    }

    private mutating func change(to off: [String], at index: Int) {
        guard off != changes.last?.off else { return }
        changes = changes.suffix(RuleChanges.changesMax - 1) + [(index, off)]
        firstSkips = firstSkips.filter { off.contains($0.key) }
    }
}
