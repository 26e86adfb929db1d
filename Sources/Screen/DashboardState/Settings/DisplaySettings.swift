import Canvas

/// The user's display preferences. They stay when the cluster or the lesson changes.
package struct DisplaySettings: Hashable, Sendable {
    /// The theme that the user has chosen; `nil` to follow the terminal's background.
    package var chosenTheme: Theme?
    /// The terminal's background; `nil` if it is unknown.
    package var background: Background?
    package var mouse: MouseUse = .none
    /// True if buttons beside the screen replace the keys in its last line.
    package var hasButtons: Bool = false

    /// True if Cluster has the table of nodes, and History lists every event.
    package var showsDetails: Bool = false
    /// False if the user has hidden the headline and the history.
    package var hasSentence: Bool = true

    /// Why only ASCII is drawn; `nil` if the user wants it so, or all characters are drawn.
    package var asciiReason: String?

    package enum MouseUse: Hashable, Sendable {
        /// The terminal has no mouse support.
        case none
        /// The terminal selects text.
        case off
        /// Clicks select nodes and lines.
        case on
    }

    package init(theme: Theme? = nil) { chosenTheme = theme }

    package var theme: Theme { chosenTheme ?? (background == .light ? .light : .dark) }
}
