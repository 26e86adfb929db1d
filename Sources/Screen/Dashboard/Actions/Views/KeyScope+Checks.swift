import DashboardState

extension KeyScope {
    static let checks = KeyScope(
        "In the checks", sharing: Action.inViews, frame: [.earlier, .later, .nextNode],
        [
            Action.closingView(.checks, named: "checks"),
            Action.changing(.earlier) { $0.run.goToEarlierDecision() }
                .described(as: "Left or Right", "Go from one decision to the next.")
                .hidden(on: .bar)
                .label(.frame, text: "earlier decision")
                .label(.help, text: "Go to the previous decision"),
            Action.changing(.later) { $0.moment.isPast ? $0.run.goToLaterDecision() : $0.stepInPresent() }
                .hidden(on: .bar)
                .label(.frame) { $0.isPast ? "later" : nil }
                .label(.help) { $0.isPast ? "Go to the next decision" : "Go to the next event" },
            Action.changing(.nextNode)
                .described(as: "1-9", "Show only that node's decisions, or all again.")
                .button(.frame) { Button("only that node", name: $0.digitRange) },
        ])
}
