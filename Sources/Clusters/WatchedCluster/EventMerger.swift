import RaftCore
import RaftEvents

/// Merges the events of several nodes into one sequence, ordered by timestamp. Each event is held back for
/// ``holdBack``, because events with earlier timestamps may still arrive.
struct EventMerger: Sendable {
    private struct Waiting: Sendable {
        /// The timestamp for sorting. It is never before the node's previous event, nor before the sending of a message
        /// that arrives or is lost.
        var at: Instant
        var order: UInt64
        /// When the event may be shown.
        var due: Instant
        var kind: Event.Kind
        /// The event's own timestamp.
        var timestamp: Instant
        /// How far the clock of its node is behind this machine's.
        var lag: Interval
        var isOwn: Bool
    }

    private var waiting: [Waiting] = []
    private var lastOrder: UInt64 = 0
    private var latest: [Int?: Instant] = [:]
    private var lags: [Int: Interval] = [:]
    /// The send times of messages in flight.
    private var sendTimes: [UInt64: Instant] = [:]
    private static let sendTimesMax = 16_384
    /// Whether events wait that this program emitted itself.
    var hasOwn: Bool { waiting.contains(where: \.isOwn) }

    /// How long each event is held back.
    static let holdBack = Interval.milliseconds(100)

    /// Adds an event.
    ///
    /// - Parameters:
    ///   - source: The index of the node's event stream; `nil` for events of this program.
    ///   - arrival: When the event arrived here.
    mutating func add(_ kind: Event.Kind, at moment: Instant, from source: Int?, arrival: Instant) {
        let lag = lag(of: source, moment, arrival)
        let local = moment + lag
        let time = max(local, latest[source] ?? local, sendTime(of: kind) ?? local)
        latest[source] = time
        if case .sent(let sent) = kind { noteSent(sent.number, at: time) }
        lastOrder += 1
        // Events of a node whose clock is ahead aren't held back longer than those of other nodes.
        let due = min(time, arrival) + EventMerger.holdBack
        waiting.append(
            Waiting(at: time, order: lastOrder, due: due, kind: kind, timestamp: moment, lag: lag, isOwn: source == nil)
        )
    }

    /// Maximum time from a node to this program. If an event seems to take longer, the clocks differ.
    private static let wayMax = Interval.milliseconds(300)

    /// Returns how far a node's clock is behind this machine's: the least time that an event seemed to take from there.
    private mutating func lag(of source: Int?, _ moment: Instant, _ arrival: Instant) -> Interval {
        guard let source else { return .zero }
        let lag = arrival - moment
        if let known = lags[source], known <= lag + EventMerger.wayMax { return known }
        let isClose = lag >= .zero && lag <= EventMerger.wayMax
        lags[source] = isClose ? .zero : lag
        return isClose ? .zero : lag
    }

    // MARK: - Messages

    /// Returns the time at which the message was sent whose arrival or loss `kind` reports; `nil` for other events. A
    /// message can't arrive before it was sent, even if the nodes' clocks differ.
    private mutating func sendTime(of kind: Event.Kind) -> Instant? {
        switch kind {
        case .delivered(let delivered): sendTimes.removeValue(forKey: delivered.number)
        case .lost(let lost): sendTimes.removeValue(forKey: lost.number)
        default: nil
        }
    }

    private mutating func noteSent(_ number: UInt64, at time: Instant) {
        if sendTimes.count >= EventMerger.sendTimesMax { sendTimes = [:] }
        sendTimes[number] = time
    }

    // MARK: - Showing

    /// When the next event is to be shown; `nil` if none is waiting.
    var due: Instant? { waiting.map(\.due).min() }

    /// Removes and returns the events that are due, in order.
    mutating func release(at now: Instant) -> [(kind: Event.Kind, at: Instant, lag: Interval, isOwn: Bool)] {
        // Events with earlier timestamps than the last due event come along, even if they aren't due.
        guard let last = waiting.filter({ $0.due <= now }).map(\.at).max() else { return [] }
        let ready = waiting.filter { $0.due <= now || $0.at < last }
        waiting.removeAll { $0.due <= now || $0.at < last }
        return ready.sorted { ($0.at, $0.order) < ($1.at, $1.order) }.map { ($0.kind, $0.timestamp, $0.lag, $0.isOwn) }
    }
}
