import DashboardState
import Drawing

extension KeyScope {
    static let cluster = KeyScope(
        "In Cluster", sharing: Action.inPanes, frame: [.leave, .inspect, .zoom, .nextPane],
        [
            Action(
                .inspect, does: "In the details, after Shift-Tab: list the messages on their way.",
                while: { $0.run.viewport.isOnMessages }
            ) { $0.overlays.open(.messages) }
            .label(.frame, text: "list them"),
            Action.pagingUp(
                does: "Outside a lesson: scroll History.", while: { !$0.activity.isScript && $0.plan.origin == nil }
            ) { $0.scrollHistory(byPages: -1) },
        ])
}
