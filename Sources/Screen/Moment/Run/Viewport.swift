import RaftCore
import RaftEvents
import Script

/// The focus, the selected node, the open view, the events' filter, and the scroll positions of the panes.
package struct Viewport: Sendable {
    /// The selected node. Keys such as `x` act on it.
    package var selected: NodeID = NodeID(1)
    /// The chosen entry in the view of the futures; `nil` while a node is chosen.
    package var entry: LogPosition?
    /// The pane that has the focus. Keys such as Enter act on it.
    package var focus: Pane = .nodes
    /// Whether the focused pane takes the space of all panes.
    package var isZoomed: Bool = false
    /// The text that an event must contain to be shown; empty for all events.
    package var filter: String = ""
    /// How far the events pane (in lines) and the logs pane (in entries) are scrolled back.
    package var eventsBack: Int = 0
    package var entriesBack: Int = 0
    /// The view that the user has opened.
    private var chosenLens: Lens?
    /// The view that the lesson's step has called up, until the user closes it.
    private var lessonLens: Lens?
    /// The number of that step.
    private var lensStep: Int?
    /// The timeline index of an event whose checks the user has asked for. It may be routine.
    var chosenDecision: Int?

    /// The view that takes the place of the picture or the panes.
    package var lens: Lens? { lessonLens ?? chosenLens }

    package mutating func show(_ lens: Lens?) {
        lessonLens = nil
        chosenLens = lens
        chosenDecision = nil
        selected = lens?.node ?? selected
    }

    /// Opens the view that a lesson's step calls up, once for each visit of the step.
    mutating func follow(_ lens: Lens?, at step: Int?) {
        let step = lens == nil ? nil : step
        guard step != lensStep else { return }
        lensStep = step
        lessonLens = lens
        selected = lens?.node ?? selected
    }

    /// Selects a node. The checks are then only that node's, or all nodes' again.
    package mutating func select(_ node: NodeID) {
        selected = node
        entry = nil
        guard case .checks(let only) = lens else { return }
        let changed = Lens.checks(only == node ? nil : node)
        chosenDecision = nil
        if lessonLens == nil { chosenLens = changed } else { lessonLens = changed }
    }

    /// Whether all panes show the latest events.
    package var isPlain: Bool { !isZoomed && filter.isEmpty && eventsBack == 0 }

    /// Resets everything that only the panes show.
    mutating func leavePanes() {
        focus = .nodes
        isZoomed = false
        filter = ""
        eventsBack = 0
        entriesBack = 0
    }

    package mutating func changeFocus(by step: Int) {
        let panes = Pane.allCases
        focus = panes[(focus.rawValue + step + panes.count) % panes.count]
    }

    /// Selects the node that is `step` places after the selected one.
    package mutating func selectNext(_ step: Int, among nodes: [NodeState]) {
        guard let index = nodes.firstIndex(where: { $0.id == selected }) else { return }
        select(nodes[(index + step + nodes.count) % nodes.count].id)
    }

    /// Selects the first node if the selected one isn't among `nodes`.
    package mutating func selectExisting(among nodes: [NodeState]) {
        if !nodes.contains(where: { $0.id == selected }), let first = nodes.first { selected = first.id }
    }

    package mutating func scrollEvents(by step: Int, count: Int) {
        eventsBack = min(max(0, eventsBack + step), max(0, count - 1))
    }

    mutating func scrollLogs(by step: Int, length: Int) { entriesBack = min(max(0, entriesBack + step), length) }
}

/// The panes, in the order in which Tab visits them.
package enum Pane: Int, CaseIterable, Sendable {
    case nodes
    case logs
    case store
    case events
    case cluster
}

extension Lens {
    func isOfSameKind(as other: Lens) -> Bool {
        switch (self, other) {
        case (.time, .time), (.view, .view), (.checks, .checks), (.futures, .futures): true
        default: false
        }
    }

    package var isChecks: Bool { if case .checks = self { true } else { false } }

    /// True for a node's own view, beside which nothing may show what the node can't know.
    package var hidesCluster: Bool { if case .view = self { true } else { false } }
}
