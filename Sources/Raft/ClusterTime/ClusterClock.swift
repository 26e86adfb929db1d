import Platform
import RaftCore

/// The cluster's clock: maps real time to cluster time at a given rate. Changing the rate makes a new clock that
/// continues from the old one's time.
package struct ClusterClock: Sendable {
    /// Seconds of cluster time per real second; zero while frozen.
    package private(set) var rate: Double
    private var anchor: Instant
    private var anchoredAt: Int64
    private let source: Source

    /// The clock's time source.
    private enum Source: Sendable {
        case realTime
        /// Real time that goes on while the machine is suspended. It must where nodes are on several machines: the
        /// others go on, so a leader's lease has to run out.
        case realTimeWithSuspensions
        /// Nothing: the clock's owner replaces it by a later one.
        case simulation
    }

    /// Creates a clock that starts now, at `anchor`.
    package init(rate: Double, from anchor: Instant = .zero) {
        self.init(rate: rate, from: anchor, source: .realTime)
    }

    private init(rate: Double, from anchor: Instant, source: Source) {
        self.rate = rate
        self.anchor = anchor
        self.source = source
        anchoredAt = 0
        anchoredAt = realNow
    }

    private var realNow: Int64 {
        switch source {
        case .realTime: RealTime.now
        case .realTimeWithSuspensions: RealTime.nowWithSuspensions
        case .simulation: 0
        }
    }

    /// Returns a clock that stays at `moment`, whatever its rate.
    package static func simulated(rate: Double, at moment: Instant) -> ClusterClock {
        ClusterClock(rate: rate, from: moment, source: .simulation)
    }

    /// A clock that starts at the time of day and then follows the monotonic clock, also while the machine is suspended.
    /// All processes of a machine agree on it.
    package static var timeOfDay: ClusterClock {
        var (best, least) = (ClusterClock(rate: 1, from: .zero, source: .realTimeWithSuspensions), Int64.max)
        // The time of day and the monotonic clock can't be read at the same instant. Retry until the error is below a
        // microsecond.
        for _ in 0..<100 where least > 1_000 {
            let before = best.realNow
            let now = RealTime.sinceEpoch
            let after = best.realNow
            guard after - before < least else { continue }
            least = after - before
            (best.anchor, best.anchoredAt) = (Instant(nanoseconds: now), before + least / 2)
        }
        return best
    }

    package var isFrozen: Bool { rate == 0 }

    /// The present cluster time.
    package var now: Instant {
        rate == 0 ? anchor : anchor + scaled(realNow - anchoredAt, by: rate)
    }

    /// Returns a clock that continues from now at another rate.
    package func changed(toRate rate: Double) -> ClusterClock {
        ClusterClock(rate: rate, from: now, source: source)
    }

    /// Returns a clock with the same rate and source that continues from `moment`.
    package func moved(to moment: Instant) -> ClusterClock {
        ClusterClock(rate: rate, from: moment, source: source)
    }

    /// Returns the nanoseconds of real time until `moment`, at most a year: zero if it is past, `nil` if the clock is
    /// frozen, or won't get there by itself because it is simulated.
    package func realDelay(until moment: Instant) -> Int64? {
        guard rate > 0, source != .simulation || moment <= now else { return nil }
        let delay = (Double((moment - now).nanoseconds) / rate).rounded(.up)
        return Int64(min(max(0, delay), ClusterClock.year))
    }

    private static let year = 365.0 * 86_400 * 1e9

    private func scaled(_ nanoseconds: Int64, by rate: Double) -> Interval {
        rate == 1
            ? Interval(nanoseconds: nanoseconds) : Interval(nanoseconds: Int64(Double(nanoseconds) * rate))
    }
}
