/// A mouse event and its position on the screen.
package struct Mouse: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        /// The first button was pressed, or a finger has tapped.
        case press
        case wheelUp
        case wheelDown
    }

    package var action: Action
    /// Counted from zero.
    package var row: Int
    /// Counted from zero.
    package var column: Int

    package init(_ action: Action, row: Int, column: Int) {
        (self.action, self.row, self.column) = (action, row, column)
    }
}
