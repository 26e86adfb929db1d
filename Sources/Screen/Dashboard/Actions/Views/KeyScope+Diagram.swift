import DashboardState

extension KeyScope {
    static let diagram = KeyScope(
        "In the diagram", sharing: Action.inViews, frame: [], [Action.closingView(.diagram, named: "diagram")])
}
