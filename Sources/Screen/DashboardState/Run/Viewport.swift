import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Script

/// The focus, the selected node, the open view, the events' filter, and the scroll positions of the panes.
package struct Viewport: Sendable {
    /// The selected node. Keys such as `x` act on it.
    package var selected: NodeID = NodeID(1)
    /// The chosen entry in the view of the futures; `nil` while a node is chosen.
    package var entry: LogPosition?
    /// The pane that has the focus. Keys such as Enter act on it.
    package var focus: Pane = .cluster { didSet { isOnMessages = false } }
    /// True if the focus is on the ring's messages. In the details, Tab stops there before it returns to the table.
    package private(set) var isOnMessages: Bool = false
    /// Whether the focused pane takes the space of all panes.
    package var isZoomed: Bool = false
    /// The text that an event must contain to be shown; empty for all events.
    package var filter: String = ""
    /// The number of lines by which the events are scrolled back.
    package var eventsBack: Int = 0
    /// The chosen line of the history; `nil` for the line of the moment on the screen.
    package var chosenLine: History.Line?
    /// The entry that the logs are scrolled to; `nil` while they follow the newest one.
    package var chosenEntry: LogIndex?
    package var keyList: KeyListPosition = KeyListPosition()
    /// True while the screen has the pane Clients.
    package private(set) var showsClients: Bool = false
    /// The level of zoom of its chart, as an index of ``ServiceChart/zooms``.
    package var chartZoom: Int = 0
    /// The chosen call in the enlarged pane, counted from the newest.
    package var chosenCall: Int = 0
    /// The view that the user has opened.
    private var chosenLens: Lens?
    /// The view that the lesson's step has called up, until the user closes it.
    private var lessonLens: Lens?
    /// The number of that step.
    private var lensStep: Int?
    /// The timeline index of an event whose checks the user has asked for. It may be routine.
    var chosenDecision: Int?

    /// The view that takes the place of the panes.
    package var lens: Lens? { lessonLens ?? chosenLens }
    /// True if the user has opened the futures, or has chosen an entry in those of a lesson's step.
    var hasChosenFutures: Bool { lens == .futures && (lessonLens == nil || entry != nil) }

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
        entry = nil
        selected = lens?.node ?? selected
    }

    /// Selects the node that a lesson's step is about, and leaves the view as it is.
    package mutating func point(at node: NodeID) { selected = node }

    /// Selects a node. The checks are then only that node's, or all nodes' again.
    package mutating func select(_ node: NodeID) {
        selected = node
        entry = nil
        guard case .checks(let only) = lens else { return }
        let changed = Lens.checks(only == node ? nil : node)
        chosenDecision = nil
        if lessonLens == nil { chosenLens = changed } else { lessonLens = changed }
    }

    /// True if the logs or the history are scrolled back.
    package var isScrolled: Bool { eventsBack > 0 || chosenLine != nil || chosenEntry != nil }

    /// True for the usual screen, to which Esc leads.
    package var isPlain: Bool {
        let isAtHome = focus == .cluster && !isOnMessages && !isZoomed
        return isAtHome && filter.isEmpty && !isScrolled
    }

    /// Returns to the usual screen.
    package mutating func leavePanes() {
        focus = .cluster
        isZoomed = false
        filter = ""
        chosenEntry = nil
        keyList = KeyListPosition()
        chosenCall = 0
        followHistory()
    }

    mutating func followHistory() {
        eventsBack = 0
        chosenLine = nil
    }

    package mutating func enlarge(_ pane: Pane) {
        show(nil)
        focus = pane
        isZoomed = true
    }

    /// True if a browser needs the terminal's panes instead of its own picture.
    package var needsPanes: Bool { !isPlain || showsClients }

    package mutating func showClients(_ isShown: Bool) {
        showsClients = isShown
        if !isShown, focus == .clients { leavePanes() }
    }

    package mutating func changeFocus(by step: Int, stopsAtMessages: Bool) {
        let panes = Pane.allCases.filter { $0 != .clients || showsClients }
        let count = panes.count + (stopsAtMessages ? 1 : 0)
        let next = ((isOnMessages ? panes.count : focus.rawValue) + step + count) % count
        focus = next < panes.count ? panes[next] : .cluster
        isOnMessages = next == panes.count
        chosenLine = nil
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
}

/// The user's place in the enlarged store. It names keys, so that writes and a resize don't move it.
package struct KeyListPosition: Sendable {
    /// The list begins at the first key that doesn't precede this one.
    package var first: Bytes = []
    /// The same for the chosen row.
    package var chosen: Bytes = []
    /// The text that a key must contain to be listed.
    package var filter: String = ""

    package init(filter: String = "") { self.filter = filter }
}

extension Lens {
    /// True for a node's own view, beside which nothing may show what the node can't know.
    package var hidesCluster: Bool { if case .view = self { true } else { false } }
}
