import RaftEvents

/// The speed of a cluster's clock. It stays the same while the clock is frozen, or a lesson slows it down.
package struct ClockSpeed: Hashable, Sendable {
    /// Seconds of cluster time per second of real time.
    package var rate: Double
    /// True if the clock slows down further while something happens. Lessons have slow motion anyway.
    package var isAutomatic: Bool

    package init(rate: Double, isAutomatic: Bool = false) {
        self.rate = rate
        self.isAutomatic = isAutomatic
    }

    /// In real time and faster, there is no automatic pace.
    var hasSlowMotion: Bool { isAutomatic && rate < 1 }

    /// `auto 1/10`, `2`.
    package var text: String { (hasSlowMotion ? "auto " : "") + RateText.text(of: rate) }
}

/// The speed of one cluster, instead of the user's choice, for as long as its reason lasts.
package struct SpeedOverride: Sendable {
    package enum Reason: Sendable {
        /// In slow motion, the wait for the first leader would be long.
        case firstElection
        /// The key for traffic sets real time.
        case traffic
        /// The timeouts of phones are long enough to watch in real time.
        case phones
    }

    package let reason: Reason
    package var speed: ClockSpeed

    package init(for reason: Reason, _ speed: ClockSpeed = ClockSpeed(rate: 1)) {
        self.reason = reason
        self.speed = speed
    }
}

extension Moment {
    /// The speed of the cluster on the screen.
    package var speed: ClockSpeed { run.speed(given: setup) }

    /// The speed at which the moment on the screen moves on, in the present or in the past.
    package var shownSpeed: ClockSpeed { isPast ? run.speedOfPast(given: setup) : speed }
}

extension Run {
    package func speed(given setup: Setup) -> ClockSpeed { speedOverride?.speed ?? setup.speed }

    /// Returns the speed at which the past is played.
    package func speedOfPast(given setup: Setup) -> ClockSpeed {
        var speed = awaitsFirstLeader ? setup.speed : speed(given: setup)
        speed.rate = rateOfPast ?? speed.rate
        return speed
    }

    package var awaitsFirstLeader: Bool { speedOverride?.reason == .firstElection }
}
