import Canvas
import Moment
import Painter
import Picture
import RaftCore

/// The keys of the pane that has the focus, at the end of its frame or of the history's rule. Each is a button, too.
struct PaneKeys {
    private var keys: [(name: String, effect: String)] = []
    /// The pane's name, if the keys aren't in its own frame.
    private var owner: String = ""

    /// Takes as many keys as fit into `width`.
    init(_ moment: Moment, _ layout: Layout, width: Int) {
        // In the console, these keys are text.
        guard !moment.hasConsole, moment.activity.acceptsInput else { return }
        let viewport = moment.run.viewport
        let isAtHome = viewport.focus == .cluster && !viewport.isOnMessages && layout.enlarged == nil
        guard !isAtHome else { return }
        keys.append(("Esc", "back"))
        let isOnOwnRule = layout.isFramed || viewport.focus == .history
        if !isOnOwnRule { owner = viewport.isOnMessages ? " Messages:" : " \(viewport.focus.title):" }
        let turnsPages = layout.enlarged != nil && !moment.activity.isScript
        let zoom = viewport.chartZoom > 0 ? ("Page Down", "zoom in") : ("Page Up", "zoom out")
        var ofChart: [(name: String, effect: String)] = [("Left", "earlier fault")]
        if moment.presentation?.isSilent != false { ofChart.append(zoom) }
        let own: [(name: String, effect: String)] =
            switch viewport.focus {
            case .cluster where viewport.isOnMessages: [("Enter", "list them")]
            case .cluster: []
            case .logs where viewport.chosenEntry?.rawValue == moment.run.firstEntry: []
            case .logs: [(turnsPages ? "Page Up" : "Left", "older")]
            case .store:
                layout.enlarged == nil
                    ? [] : [("Down", "next key"), ("Enter", "show whole"), ("/", "filter"), ("End", "last")]
            case .clients where layout.enlarged != nil && !moment.run.shownCalls.operations.isEmpty:
                [("Down", "older call"), ("Enter", "why")] + ofChart
            case .clients: ofChart
            case .history: [("Up", "older"), ("Enter", moment.showsEvents ? "why" : "go there")]
            }
        keys += own
        if viewport.focus == .logs, viewport.chosenEntry != nil {
            keys.append((turnsPages ? "Page Down" : "Right", "newer"))
        }
        if layout.enlarged == nil { keys.append(("+", "enlarge")) }
        keys.append(("Tab", "next pane"))
        if viewport.focus == .logs { keys += [("Home", "first"), ("Enter", "entries")] }
        while !keys.isEmpty, text.width > width { keys.removeLast() }
    }

    var text: StyledText {
        guard !keys.isEmpty else { return [] }
        return [(owner, .plain)]
            + keys.flatMap { [(" \($0.name) ", Style.plain.bold), ("\($0.effect) ", Style.faint)] }
    }

    /// Returns the key at a column, if the text ends before `end`.
    func target(column: Int, end: Int) -> MouseTarget? {
        var start = end
        for key in keys.reversed() where column < start {
            start -= key.name.count + key.effect.count + 3
            if column >= start { return Key(named: key.name).map { .key($0) } }
        }
        return nil
    }
}
