import Canvas
import DashboardState
import TextColumns

/// The keys of a view or of the focused pane, at the end of its frame or of the history's rule. Each is a button, too.
struct FrameKeys {
    private var buttons: [Button]
    private let owner: String

    /// Takes as many buttons as fit into `width`.
    ///
    /// - Parameter owner: The pane's name, if the keys aren't in its own frame.
    init(_ buttons: [Button], of owner: String? = nil, width: Int) {
        self.buttons = buttons
        self.owner = owner.map { " \($0):" } ?? ""
        while !self.buttons.isEmpty, text.width > width { self.buttons.removeLast() }
    }

    var text: StyledText { buttons.isEmpty ? [] : [(owner, .plain)] + buttons.flatMap(FrameKeys.text) }

    private static func text(of button: Button) -> StyledText {
        [(" \(button.name) ", .plain.bold), ("\(button.effect) ", .faint)]
    }

    /// Returns the action at a column, if the text ends before `end`.
    func target(column: Int, end: Int) -> MouseTarget? {
        var start = end
        for button in buttons.reversed() where column < start {
            start -= FrameKeys.text(of: button).width
            if column >= start { return button.action.map { .action($0) } }
        }
        return nil
    }
}
