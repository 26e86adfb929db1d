import RaftCore
import RaftEvents

/// The focus, the selected node, the events' filter, and the scroll positions of the panes.
struct Viewport: Sendable {
    /// The selected node. Keys such as `x` act on it.
    var selected = NodeID(1)
    /// The pane that has the focus. Keys such as Enter act on it.
    var focus = Model.Pane.nodes
    /// Whether the focused pane takes the space of all panes.
    var isZoomed = false
    /// The text that an event must contain to be shown; empty for all events.
    var filter = ""
    /// How far the events pane (in lines) and the logs pane (in entries) are scrolled back.
    var eventsBack = 0
    var entriesBack = 0

    /// Whether all panes show the latest events.
    var isPlain: Bool { !isZoomed && filter.isEmpty && eventsBack == 0 }

    /// Resets everything that only the panes show.
    mutating func leavePanes() { self = Viewport(selected: selected) }

    mutating func changeFocus(by step: Int) {
        let panes = Model.Pane.allCases
        focus = panes[(focus.rawValue + step + panes.count) % panes.count]
    }

    /// Selects the node that is `step` places after the selected one.
    mutating func selectNext(_ step: Int, among nodes: [NodeState]) {
        guard let index = nodes.firstIndex(where: { $0.id == selected }) else { return }
        selected = nodes[(index + step + nodes.count) % nodes.count].id
    }

    /// Selects the first node if the selected one isn't among `nodes`.
    mutating func selectExisting(among nodes: [NodeState]) {
        if !nodes.contains(where: { $0.id == selected }), let first = nodes.first { selected = first.id }
    }

    mutating func scrollEvents(by step: Int, count: Int) {
        eventsBack = min(max(0, eventsBack + step), max(0, count - 1))
    }

    mutating func scrollLogs(by step: Int, length: Int) { entriesBack = min(max(0, entriesBack + step), length) }
}
