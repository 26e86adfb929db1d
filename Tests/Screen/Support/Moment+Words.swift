import DashboardState
import ScreenContent

extension Moment {
    /// The history's lines as the screen shows them, the oldest first.
    package var historyLines: [String] { history.lines.map(history.text) }

    /// The newest of them.
    package var subtitle: String? { history.lines.last.map(history.text) }

    /// The whole headline.
    package var headlineText: String { headline.versions.first?.text ?? "" }
}
