import Canvas
import Moment
import RaftAudit
import RaftCore
import RaftEvents

/// A part of the screen. It draws a moment, and can't change anything.
package protocol View {
    var moment: Moment { get }
}

extension View {
    package var clusterState: ClusterState { moment.clusterState }
    package var presentation: Presentation? { moment.run.presentation }
    package var isScript: Bool { moment.activity.isScript }
    package var symbols: Symbols { moment.symbols }
    package var timeline: Timeline { moment.run.chronicle.timeline }
    var viewport: Viewport { moment.run.viewport }
    var audit: Audit { moment.run.audit }
    var now: Instant { moment.run.now }

    /// Returns the time until a moment; zero if it has passed.
    func milliseconds(until moment: Instant) -> String { "\(max(.zero, moment - now).nanoseconds / 1_000_000) ms" }
}

extension Moment {
    /// The minimum terminal size for all panes, and the minimum size for drawing anything but a notice.
    static let fullSize = Size(rows: 24, columns: 80)
    package static let leastSize: Size = Size(rows: 12, columns: 40)

    package var symbols: Symbols { Symbols(isASCII: setup.isASCII) }

    /// Whether the terminal has the minimum size.
    package var isLargeEnough: Bool { size.rows >= Moment.leastSize.rows && size.columns >= Moment.leastSize.columns }

    /// True if the screen is high but narrow, like an upright phone.
    package var isNarrow: Bool { size.rows >= Moment.fullSize.rows && size.columns < Moment.fullSize.columns }

    /// The size of the area between the status line and the lines at the bottom.
    package var body: Size {
        let footerRows = hasTimelineBar ? 3 : hasHintRow ? 2 : 1
        return Size(rows: size.rows - 1 - footerRows - consoleRows, columns: size.columns)
    }

    /// The height of the console above the prompt, with its title. A browser draws the console itself.
    ///
    /// In a low window, the console and its prompt take only the rows of the history and the keys.
    package var consoleRows: Int {
        guard hasConsole, !display.hasButtons else { return 0 }
        return isLow ? 3 : size.rows / (!activity.isScript ? 5 : 6)
    }

    /// False if the prompt is in the last row, and its hints are in the console's title.
    package var hasHintRow: Bool { consoleRows == 0 || !isLow }

    private var isLow: Bool { size.rows < 30 }

    /// Whether the timeline bar has a row of its own. Otherwise it shares the prompt's row.
    package var hasTimelineBar: Bool {
        guard size.columns >= Moment.fullSize.columns, consoleRows == 0 else { return false }
        let isSpare = size.rows >= Moment.fullSize.rows && clusterState.nodes.count <= 5 && !activity.isScript
        return size.rows >= 28 || isSpare && !display.hasButtons
    }

    /// Returns an empty page with its frame.
    package func framed(_ size: Size, title: String, note: String = "") -> Canvas {
        var canvas = Canvas(size)
        canvas.frame(symbols.frame, title: title, note: note, style: .faint, titleStyle: .plain)
        return canvas
    }
}
