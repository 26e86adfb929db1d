import ClusterControl
import DashboardState
import Drawing
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

// The clock's speed: the user's choice, and what overrides it on one cluster.

extension Model {
    /// The speed of the cluster on the screen. A change lasts as long as the override, if there is one.
    package internal(set) var speed: ClockSpeed {
        get { run.speed(given: setup) }
        set { if run.speedOverride == nil { setup.speed = newValue } else { run.speedOverride?.speed = newValue } }
    }

    /// A task refuses commands for the clock.
    var takesSpeed: Bool { !run.activity.isTask }

    /// Records a rate that the user has asked for.
    mutating func choose(rate: Double) {
        if run.awaitsFirstLeader { run.speedOverride = nil }
        speed.rate = rate
        run.rateOfPast = nil
    }

    /// Makes the moment on the screen move slower or faster. In the past, the cluster's own clock keeps its speed.
    mutating func changeSpeed(_ change: Shorthand) {
        guard moment.isPast else { return order(change) }
        do {
            guard case .speed(let rate) = try change.command(in: run.clusterState, speed: moment.shownSpeed.rate) else {
                return
            }
            run.rateOfPast = rate
            if !run.isPlaying { say("the past will play at \(RateText.text(of: rate))×") }
        } catch { reject(error) }
    }

    /// Carries out `speed auto`.
    mutating func resumeAutomaticPace() {
        if let paceRefusal = moment.paceRefusal { return reject(paceRefusal) }
        order(.speed(PlayerPacing.defaultPace))
        guard takesSpeed else { return }
        speed.isAutomatic = true
        say("speed auto \(moment.symbols.arrow) the clock slows down while something happens")
    }

    mutating func beginRealTimeForTraffic() {
        run.speedOverride = SpeedOverride(for: .traffic, ClockSpeed(rate: 1, isAutomatic: setup.speed.isAutomatic))
        effects.append(.perform(.speed(speed.rate)))
    }

    /// Returns to the user's speed if this is the reason for the override.
    mutating func endOverride(for reason: SpeedOverride.Reason) {
        guard run.speedOverride?.reason == reason else { return }
        run.speedOverride = nil
        effects.append(.perform(.speed(speed.rate)))
    }

    /// Follows an event that concerns the speed.
    mutating func followSpeed(at event: Event) {
        switch event.kind {
        case .began:
            // After a reset, slow motion begins with the first leader, as at the start.
            let hasSlowMotion = speed.isAutomatic && isFreeUseOfOwnNodes
            guard hasSlowMotion || run.speedOverride?.reason == .traffic else { return }
            run.speedOverride = SpeedOverride(for: .firstElection, speed)
        // In a replay, this is the replay's rate, not the recorded one. Lessons and tasks have their own rates.
        case .clock(let rate) where rate > 0 && !run.activity.isScript && !run.activity.isTask: speed.rate = rate
        case .command(let done) where done.command == .load(nil): endOverride(for: .traffic)
        default: break
        }
    }

    /// Slows down once the first leader is elected, so that events can be followed by eye.
    mutating func slowDownForLeader() {
        guard run.awaitsFirstLeader, present.leader != nil else { return }
        // The election is over, so slow motion would only delay the start.
        if present.rate > 0 { run.pace = Pace() }
        endOverride(for: .firstElection)
    }
}
