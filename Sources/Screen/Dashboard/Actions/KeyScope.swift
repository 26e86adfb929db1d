import Canvas
import DashboardState
import ScreenContent
import Script

/// A pane or a view, with the actions that work there. Its own come first, then those of all panes or all views, and then
/// the global ones. The key bar, the frame and the help ask it, so they name no key that does something else there.
final class KeyScope: Sendable {
    /// The heading of its keys in the help.
    let title: String
    let own: [Action]
    /// The keys in its frame, in their order.
    let frame: [ActionID]
    private let byID: [ActionID: [Action]]
    private let byKey: [Key: [Action]]

    init(_ title: String, sharing shared: [Action], frame: [ActionID], _ own: [Action]) {
        self.title = title
        self.own = own
        self.frame = frame
        var byID: [ActionID: [Action]] = [:]
        var byKey: [Key: [Action]] = [:]
        for action in Action.ofStudent + own + shared + Action.global {
            byID[action.id, default: []].append(action)
            for key in action.keys { byKey[key, default: []].append(action) }
        }
        self.byID = byID
        self.byKey = byKey
    }

    static let panes: [KeyScope] = Pane.allCases.map(of)
    static let views: [KeyScope] = [diagram, nodeView, checks, futures]

    private static func of(_ pane: Pane) -> KeyScope {
        switch pane {
        case .cluster: cluster
        case .logs: logs
        case .store: store
        case .history: history
        case .clients: clients
        }
    }

    /// Returns the open view, or else the pane that has the focus.
    static func at(_ moment: Moment) -> KeyScope {
        switch moment.lens {
        case .time: diagram
        case .view: nodeView
        case .checks: checks
        case .futures: futures
        case nil: of(moment.run.viewport.focus)
        }
    }

    func action(for key: Key, at moment: Moment) -> Action? { byKey[key]?.first { $0.exists(moment) } }

    func action(_ id: ActionID, _ argument: String = "", at moment: Moment) -> Action? {
        byID[id]?.first { $0.argument == argument && $0.exists(moment) }
    }

    /// Returns an action's button. Where the button stands for a key that another action has here, returns that one's.
    func button(for id: ActionID, on surface: Surface, at moment: Moment) -> Button? {
        guard let action = action(id, at: moment), let button = action.button(on: surface, at: moment) else {
            return nil
        }
        let key = button.name == action.name ? action.namedKey : Key(named: button.name)
        guard surface.namesKeys, let key, let owner = self.action(for: key, at: moment), owner.id != id else {
            return button
        }
        return owner.button(on: surface, at: moment)
    }
}

extension Action {
    /// The actions that work in each pane and view, unless that has its own for the key.
    static let globalGroups: [(title: String, actions: [Action])] = [
        ("Nodes", nodes), ("Links", links), ("Writes", writes), ("Clients", clients), ("Time", time), ("Views", views),
        ("Pages", pages), ("Lessons", lessons), ("Screen", screen), ("Session", session),
    ]
    static let global: [Action] = globalGroups.flatMap { $0.actions }

    /// All actions outside overlays, in the order of the help and the manual.
    static let groups: [(title: String, actions: [Action])] =
        globalGroups + [("In each pane", inPanes)] + KeyScope.panes.map { ($0.title, $0.own) }
        + [("In each view", inViews)] + KeyScope.views.map { ($0.title, $0.own) }

    static func bound(to key: Key, at moment: Moment) -> Action? { KeyScope.at(moment).action(for: key, at: moment) }
}
