import Basics
import KeyValue
import RaftCore
import RaftEvents

/// A load that gets fewer answers than it asks for, although the cluster has no outage.
package struct LoadShortfall: Sendable {
    private let load: Load
    /// The answers per second.
    private let rate: Int
    /// The number of clients that the load's rate needs at the present waiting time.
    private let neededClients: Int

    /// True if the clients wait now, which the mean of the answered calls shows only later.
    private let areAllWaiting: Bool

    private static let window = Interval.seconds(2)
    /// The share of its rate that a load must reach.
    private static let shareMin = 0.9

    /// Returns `nil` unless the last two seconds show a shortfall.
    package init?(_ state: ClusterState, _ recent: RecentEvents, _ log: ServiceLog, at now: Instant) {
        let window = LoadShortfall.window
        guard let load = state.load, let start = recent.demand.loadStart else { return nil }
        let first = now - window - ServiceLog.slotLength
        let hasOutage = recent.demand.outage(at: now) != nil || log.outages(since: first).contains { $0.start <= now }
        let calls = log.calls(during: window, before: now)
        guard start < first, !hasOutage, let wait = calls.wait else { return nil }
        // One call may fall just outside the window.
        let isShort = Double(calls.answered + 1) < LoadShortfall.shareMin * Double(load.rate) * window.seconds
        rate = log.lastSecond(before: now).answered
        guard isShort, rate < load.rate else { return nil }
        self.load = load
        areAllWaiting = state.openCalls.count { $0.owner != .user } >= load.clients
        neededClients = Int((Double(load.rate) * wait / 1_000).rounded(.up))
    }

    private var hasTooFewClients: Bool { Double(neededClients) >= LoadShortfall.shareMin * Double(load.clients) }

    package var reason: String {
        guard hasTooFewClients || areAllWaiting else { return "its clients can't send faster" }
        return load.clients.word("its only client waits", "all \(load.clients) clients wait")
    }

    /// The shortfall in several lengths, the longest first.
    package var words: [String] {
        let rates = "now \(rate.grouped)/s of \(load.rate.grouped)/s"
        // A quarter more leaves room for longer waits.
        let clients = neededClients + neededClients / 4 + 1
        let canGrow = hasTooFewClients && Load.clientCounts.contains(clients)
        let advice = canGrow ? ["\(rates): \(reason); for more: load \(load.rate)/s \(clients)"] : []
        return advice + ["\(rates): \(reason)", reason]
    }
}
