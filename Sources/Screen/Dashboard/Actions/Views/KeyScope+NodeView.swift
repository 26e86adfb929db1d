import DashboardState

extension KeyScope {
    static let nodeView = KeyScope(
        "In a node's view", sharing: Action.inViews, frame: [.nextNode],
        [
            Action.closingView(.nodeView, named: "one node"),
            Action.changing(.nextNode).button(.frame) {
                $0.isAsking ? nil : Button("another node", name: $0.digitRange)
            },
        ])
}
