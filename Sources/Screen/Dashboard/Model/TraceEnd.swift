import Canvas
import DashboardState
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent

/// The dashboard's state after the last event of a trace. `replay` computes it while it reads the trace. The key End
/// then only copies it.
package struct TraceEnd: Sendable {
    /// This model applies the events, and is never drawn.
    private var model = Model(
        Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits(), activity: .trace)
    private var batch: [Event] = []

    private static let batchMax = 100

    package init() {}

    /// Adds the trace's next event. A replay has a clock of its own, so the recorded one doesn't count.
    package mutating func add(_ event: Event) {
        if case .clock = event.kind { return }
        batch.append(event)
        if batch.count == TraceEnd.batchMax { flush() }
    }

    /// Applies the events that are still missing. Call this after the last one.
    package mutating func flush() {
        if let now = batch.last?.at { _ = model.update(.events(batch, now: now)) }
        batch = []
    }

    /// The number of the event that has first broken a property.
    package var firstViolation: UInt64? {
        var audit = run.derived.auditedState.audit
        audit.finish()
        return audit.firstFinding(besides: [])?.sequence
    }

    fileprivate var run: Run { model.run }
}

extension Model {
    /// Takes over all that follows from the events. The user's view stays as it is.
    mutating func jump(to end: TraceEnd) {
        let later = end.run
        run.derived = later.derived
        run.presentNow = later.presentNow
        run.reportedFindings = later.reportedFindings
        run.staleReads = later.staleReads
        run.unseenSkip = later.unseenSkip
        run.pace = Pace()
    }
}
