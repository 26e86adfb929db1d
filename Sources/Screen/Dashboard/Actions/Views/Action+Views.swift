import DashboardState
import Script

// The actions that all views share.

extension Action {
    static let inViews: [Action] = [
        Action(.leave, also: ActionID.quit.keys, does: "Close the view. So does the key that has opened it.") {
            $0.run.show(nil)
        }
        .label(.barEnd, text: "close")
        .label(.help, text: "Close this view"),
        Action(.picture, in: .everywhere) {
            $0.setup.display.showsDetails = false
            if $0.setup.display.hasButtons { $0.run.viewport.showClients(false) }
            $0.run.show(nil)
        }
        .label(.help, text: "Show the picture")
        .label(.views, text: "picture"),
        Action(.details, shownAs: ActionID.picture.key, in: .everywhere) {
            $0.setup.display.showsDetails = true
            $0.run.show(nil)
        }
        .label(.views, text: "details"),
        // A lesson has its own key for going back.
        changing(.earlier).label(.bar) { $0.activity.isScript && !$0.isPast ? nil : "back" },
    ]

    /// Returns the action of the key that has opened a view, which closes it again.
    static func closingView(_ id: ActionID, named name: String) -> Action {
        changing(id) { $0.run.show(nil) }
            .hidden(on: .bar, .help, .futures, .nodeMenu)
            .label(.views, text: name, isPrimary: true)
    }
}
