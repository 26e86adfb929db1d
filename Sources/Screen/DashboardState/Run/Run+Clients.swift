import Basics
import RaftCore
import RaftEvents
import ScreenContent

// The pane Clients: when it appears, and its way into the past.

extension Run {
    /// True while a load or HTTP clients run in the present.
    package var hasTraffic: Bool { derived.recent.demand.hasTraffic(at: presentNow) }

    /// HTTP traffic that ends sooner leaves nothing to discuss, unless it has met a fault.
    private static let briefTrafficMax = Interval.seconds(10)

    /// Opens the pane when traffic begins. It stays after the traffic, so that a class can discuss it. In a lesson, only
    /// the lesson's own traffic opens it.
    package mutating func followTraffic() {
        let hasTraffic = derived.recent.demand.hasLastingTraffic(at: presentNow)
        guard hasTraffic != hadTraffic else { return }
        hadTraffic = hasTraffic
        guard hasTraffic else { return closeChartAfterBriefTraffic() }
        let isWanted = activeLesson.map { $0.isSilent || $0.showsClients } ?? !activity.isTask
        guard isWanted, !viewport.showsClients else { return }
        viewport.showClients(true)
        chartOpenedByHTTP = present.load == nil ? presentNow : nil
    }

    private mutating func closeChartAfterBriefTraffic() {
        guard let start = chartOpenedByHTTP.take(), presentNow - start < Run.briefTrafficMax else { return }
        let isInUse = past != nil || viewport.focus == .clients || present.hasTrafficWrites
        if !isInUse, !incidents.contains(where: { $0 >= start }) { viewport.showClients(false) }
    }

    /// True if single events at the moment on the screen are too many to walk through.
    package var isAmidTraffic: Bool {
        let demand = shownRecent.demand
        return demand.hasLastingTraffic(at: now) || viewport.showsClients && present.hasTrafficWrites
    }

    /// The time that nodes get to report a fault's effects, before its moment is shown.
    private static let settling = Interval.milliseconds(5)
    /// Incidents that are closer to the moment on the screen belong to it.
    private static let closeness = Interval.milliseconds(50)

    /// The times of the faults, repairs and outages that are still kept, in ascending order. An outage that begins with a
    /// fault has no time of its own.
    private var incidents: [Instant] {
        guard let first = derived.firstMoment else { return [] }
        let marks = derived.service.marks(since: first).map { $0.at }
        let open = derived.recent.demand.outage(at: presentNow).map { [$0] } ?? []
        let starts = (derived.service.outages(since: first) + open).map { $0.start }.filter { start in
            start >= first && !marks.contains { abs(($0 - start).seconds) < ServiceLog.slotLength.seconds }
        }
        return (marks + starts).sorted()
    }

    /// Shows the cluster just after a time. Returns false if that moment is no longer kept.
    package mutating func showMoment(at time: Instant) -> Bool {
        guard let first = derived.firstMoment, time >= first || derived.timeline.startIndex == 0 else {
            return false
        }
        guard time <= presentNow else {
            returnToPresent()
            return true
        }
        let timeline = derived.timeline
        let end = min(presentNow, time + Run.settling)
        showMoment(after: timeline.indices.partitionPoint { timeline[$0].at > end } - 1)
        let shown = max(now, end)
        past?.now = shown
        return true
    }

    /// Goes to the previous fault, repair or outage. Returns false if none is kept.
    package mutating func goToEarlierIncident() -> Bool {
        let limit = past?.now
        guard let time = incidents.last(where: { time in limit.map { time + Run.closeness < $0 } ?? true }) else {
            return false
        }
        return showMoment(at: time)
    }

    /// Goes to the next one, or else to the present.
    package mutating func goToLaterIncident() {
        guard let shown = past?.now, let time = incidents.first(where: { $0 > shown + Run.closeness }),
            showMoment(at: time)
        else {
            return returnToPresent()
        }
    }
}
