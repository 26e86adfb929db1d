import Canvas
import DashboardState

/// The signs that pages and bars draw with. No meaning depends on colour alone. Signs that some terminals draw as emoji are
/// avoided.
package struct Symbols {
    package let isASCII: Bool

    package init(isASCII: Bool) { self.isASCII = isASCII }

    var separator: String { isASCII ? "|" : "│" }
    package var nextMark: String { isASCII ? ">" : "▸" }
    package var selection: String { isASCII ? ">" : "›" }
    package var arrow: String { isASCII ? "->" : "→" }
    package var tick: String { isASCII ? "ok" : "✓" }
    var cross: String { isASCII ? "x" : "✗" }
    package var ellipsis: String { isASCII ? "..." : "…" }
    var barLine: String { isASCII ? "-" : "─" }
    var star: String { isASCII ? "*" : "★" }

    /// Returns the sign and the style of a mark on the timeline bar.
    package func sign(of mark: TimelineMarks.Kind) -> (String, Style) {
        switch mark {
        case .fault: ("■", Style(.red))
        case .violation: ("!", .fault.filled)
        }
    }

    /// The timeline's mark for the start of a what-if.
    package var whatIf: String { isASCII ? "Y" : "»" }
}
