import RaftCore
import RaftEvents

/// Finds out by a leader's heartbeats whether the nodes follow the cluster's clock. Its changes of rate leave their
/// distance in the cluster's time as it was, unless the nodes have a clock of their own.
struct HeartbeatPace {
    private struct Sample {
        var rate: Double
        var leader: NodeID
        var intervals: [Interval] = []

        /// The usual distance; `nil` if too few heartbeats were seen.
        var median: Interval? {
            intervals.count < HeartbeatPace.enough ? nil : intervals.sorted()[intervals.count / 2]
        }
    }

    private static let enough = 8
    private static let most = 31

    private var present = Sample(rate: 1, leader: NodeID(1))
    private var earlier: Sample?
    private var last: (node: NodeID, peer: NodeID, at: Instant)?

    /// Notes that the cluster's clock has another rate.
    mutating func change(toRate rate: Double) {
        if present.median != nil { earlier = present }
        (present, last) = (Sample(rate: rate, leader: present.leader), nil)
    }

    /// Notes a leader's message. Only the distance between two heartbeats counts, because clients make a leader send
    /// more. Returns true if the nodes have their own clock.
    mutating func note(_ message: RecordedMessage, at now: Instant) -> Bool {
        let (node, peer) = (message.from, message.to)
        if node != present.leader {
            (present, earlier, last) = (Sample(rate: present.rate, leader: node), nil, nil)
        }
        guard message.kind == .append, message.entries == nil else {
            last = nil
            return false
        }
        guard let last, last.peer == peer else {
            if self.last == nil { self.last = (node, peer, now) }
            return false
        }
        self.last = (node, peer, now)
        present.intervals.append(now - last.at)
        if present.intervals.count > HeartbeatPace.most { present.intervals.removeFirst() }
        guard let new = present.median, let old = earlier?.median, let rate = earlier?.rate, old > .zero, new > .zero
        else {
            return false
        }
        // Of the change that an own clock would cause, a busy machine causes a part.
        let (own, seen) = (present.rate / rate, Double(new.nanoseconds) / Double(old.nanoseconds))
        return own >= 2 && seen > own * 0.7 || own <= 0.5 && seen < own / 0.7
    }
}
