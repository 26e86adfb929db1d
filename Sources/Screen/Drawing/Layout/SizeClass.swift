import Canvas

/// The kind of window. Code outside the layout asks for this, and never compares the window's size with a number.
package enum SizeClass: Comparable, Sendable {
    /// Under 80 columns, like an upright phone.
    case narrow
    /// From 80 columns. Each node shows its last index and its commit index.
    case standard
    /// From 100 columns. Tiles are wider, and the bars have more fields.
    case wide
    /// From 120x36. The panes have frames, and History is beside Cluster.
    case large

    /// The smallest window in which the dashboard draws more than a notice.
    package static let leastSize: Size = Size(rows: 12, columns: 40)
    /// The size of a terminal that its user hasn't resized.
    static let usualSize = Size(rows: 24, columns: 80)
    private static let wideColumns = 100
    private static let largeSize = Size(rows: 36, columns: 120)

    package init(_ window: Size) {
        if window.holds(SizeClass.largeSize) {
            self = .large
        } else if window.columns >= SizeClass.wideColumns {
            self = .wide
        } else {
            self = window.columns >= SizeClass.usualSize.columns ? .standard : .narrow
        }
    }

    var tileWidth: Int { self >= .wide ? 26 : 24 }
}

extension Size {
    package func holds(_ other: Size) -> Bool { rows >= other.rows && columns >= other.columns }

    /// True for a window that is narrow but high, like an upright phone.
    package var isUpright: Bool { SizeClass(self) == .narrow && !isLow }

    var isLow: Bool { rows < SizeClass.usualSize.rows }
}
