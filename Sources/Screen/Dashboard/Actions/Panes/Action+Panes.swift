import DashboardState
import Drawing
import ScreenContent
import Script

// The actions that all panes share.

extension Action {
    static let inPanes: [Action] = [
        leaving(does: "Return to the present; then to the usual screen.") { $0.leavePanes() },
        Action(
            .picture, in: .everywhere,
            does: "Show or hide the details: a table of nodes in Cluster, and every event in History."
        ) {
            $0.setup.display.showsDetails = $0.moment.isPictureChosen
            if $0.setup.display.hasButtons { $0.run.viewport.showClients(false) }
            if !$0.setup.display.showsDetails { $0.run.viewport.leavePanes() }
        }
        .label(.bar) { $0.isPictureChosen ? "details" : "picture" }
        .label(.help) { $0.isPictureChosen ? "Show the details" : "Show the picture" }
        .button(.views) { Button("picture", isPrimary: $0.isPictureChosen) },
        Action(.details, shownAs: ActionID.picture.key, in: .everywhere) { $0.setup.display.showsDetails = true }
            .button(.views) { Button("details", isPrimary: $0.display.showsDetails) },
    ]

    /// Returns the action of Esc, which leaves the past before it leaves anything else.
    static func leaving(does sentence: String = "", body: @escaping Body) -> Action {
        Action(.leave, does: sentence) { $0.moment.isPast ? $0.run.returnToPresent() : body(&$0) }
            .label(.bar) { $0.isPast ? "now" : nil }
            .label(.frame, text: "back")
    }

    /// Returns the action of Page Up in a pane. In a lesson, that key belongs to the presenter's clicker.
    static func pagingUp(
        does sentence: String, while exists: @escaping Reading<Bool> = { !$0.activity.isScript }, body: @escaping Body
    ) -> Action {
        Action(.pageUp, keys: ActionID.back.keys, does: sentence, while: exists, body: body)
    }
}

extension Moment {
    fileprivate var isPictureChosen: Bool {
        let isInPane = display.hasButtons && run.viewport.needsPanes
        return !showsEvents && !isInPane
    }

    /// The number of lines or entries in a page of a pane that isn't enlarged.
    static let usualPageLength = 10

    func pageLength(of pane: Pane) -> Int { BodyView(self).picture.pageLength(of: pane) ?? Moment.usualPageLength }

    /// Under traffic, the terminal's usual screen has the pane Clients.
    var keepsClients: Bool { run.hasTraffic && !display.hasButtons }
}

extension Model {
    fileprivate mutating func leavePanes() {
        guard run.viewport.isPlain else { return run.viewport.leavePanes() }
        if run.viewport.showsClients, !moment.keepsClients { return run.viewport.showClients(false) }
        // The start button of many remotes sends Esc, so Esc doesn't end the lesson.
        if run.isWhatIf {
            advise("\(moment.recipe(for: .exit)) leaves the what-if")
        } else if run.activity.isScript {
            let effect = run.activeLesson?.typed == nil ? "ends the lesson" : "leaves these logs"
            advise("\(moment.recipe(for: .exit)) \(effect)")
        } else {
            setup.display.showsDetails = false
        }
    }
}
