import RaftEvents

/// An action as a surface shows it: in the key bar, in a frame, in the help, or in a browser.
package struct Button: Hashable, Sendable {
    /// The name of the key; empty if there is none.
    package var name: String
    package var effect: String
    /// The action that a click triggers; `nil` if it triggers none.
    package var action: ActionID?
    /// The argument of that action, such as a node's number.
    package var argument: String = ""
    /// The command that a click carries out instead. Unlike a toggle, it still means the same when the cluster has changed.
    package let command: Command?
    package let isEnabled: Bool
    /// True for the button that stands out in its row.
    package let isPrimary: Bool

    package init(
        _ effect: String, name: String = "", command: Command? = nil, isEnabled: Bool = true, isPrimary: Bool = false
    ) {
        self.effect = effect
        self.name = name
        self.command = command
        self.isEnabled = isEnabled
        self.isPrimary = isPrimary
    }
}
