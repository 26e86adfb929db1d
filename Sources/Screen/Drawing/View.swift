import Canvas
import DashboardState
import RaftAudit
import RaftCore
import RaftEvents

/// A part of the screen. It draws a moment, and can't change anything.
package protocol View {
    var moment: Moment { get }
}

extension View {
    package var clusterState: ClusterState { moment.clusterState }
    package var activeLesson: ActiveLesson? { moment.run.activeLesson }
    package var isScript: Bool { moment.activity.isScript }
    package var symbols: Symbols { moment.symbols }
    package var timeline: Timeline { moment.run.derived.timeline }
    var viewport: Viewport { moment.run.viewport }
    var audit: Audit { moment.run.shownAudit }
    var now: Instant { moment.run.now }

    /// Returns the time until a moment; zero if it has passed.
    func milliseconds(until moment: Instant) -> String { "\(max(.zero, moment - now).nanoseconds / 1_000_000) ms" }
}

extension Moment {
    package var symbols: Symbols { Symbols(isASCII: setup.isASCII) }

    /// Whether the terminal has the minimum size.
    package var isLargeEnough: Bool { size.holds(SizeClass.leastSize) }
}
