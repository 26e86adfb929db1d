import Canvas
import Dashboard
import DashboardState
import Drawing
import ScreenContent

// Parts of the screen as text, so that a test finds its words only where they belong.

extension Screen {
    /// Returns a pane with its title; an empty text if the screen doesn't have it.
    package func pane(_ pane: Pane) -> String {
        let layout = moment.layout
        let below = pane == .history && layout.hasHistoryBelow ? layout.strip : nil
        return (layout.panes[pane] ?? below).map(text) ?? ""
    }

    /// The body of the screen, which has the open view, page or list.
    package var frame: String { text(in: moment.layout.body) }

    package var statusLine: String {
        text(in: Rect(row: 0, column: 0, size: Size(rows: 1, columns: moment.size.columns)))
    }

    package var keyBar: String {
        text(in: Rect(row: moment.size.rows - 1, column: 0, size: Size(rows: 1, columns: moment.size.columns)))
    }

    private func text(in area: Rect) -> String {
        var part = Canvas(area.size)
        part.draw(draw(), row: -area.row, column: -area.column)
        return part.text
    }
}
