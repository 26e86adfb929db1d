import RaftCore

/// The earlier moments from which a cluster can continue. A moment is the number of the last event by then.
package protocol ClusterPast: AnyObject {
    /// The latest moment that was dropped to limit memory; 0 if none was.
    var forgotten: UInt64 { get }

    /// The moment that the user looks at. It stays available, even if the moments around it are dropped.
    var shown: UInt64? { get set }

    /// Returns why no branch can begin at a moment; `nil` if one can.
    ///
    /// - Parameter first: The earliest moment that may be named instead.
    func obstacle(at moment: UInt64, lookingFrom first: UInt64) -> PastObstacle?
}

/// The memory for the past of one cluster.
package enum PastLimit {
    /// The limit for the events, with the checkpoints of the history and the audit.
    package static let timelineBytes: Int = 64 << 20
    /// The limit for the nodes' checkpoints and inputs.
    package static let nodeBytes: Int = 64 << 20
    /// The largest logs and stores, of all nodes together, from which a branch can begin. Simulated disks are in memory.
    package static let dataBytes: Int = 32 << 20
}

/// The reason why no branch can begin at some moment.
package struct PastObstacle: Hashable, Sendable {
    package enum Reason: Sendable {
        case starting
        case httpCall
        case size
        case forgotten
        case gap

        /// The beginning of a sentence, which advice can follow.
        package var text: String {
            switch self {
            case .starting: "no what-if while nodes start"
            case .httpCall: "no what-if during an HTTP call"
            case .size: "no what-if above \(PastLimit.dataBytes >> 20) MiB of data"
            case .forgotten: "that moment is no longer kept"
            case .gap: "no what-if after the dashboard was blocked for minutes"
            }
        }

        package var error: CommandError {
            CommandError(
                text + (self == .size ? ": in the present, del and snapshot all free some" : ": End returns to now"))
        }
    }

    package let reason: Reason
    /// The nearest moment without an obstacle; `nil` if there is none.
    package let nearest: UInt64?

    package init(_ reason: Reason, nearest: UInt64?) {
        self.reason = reason
        self.nearest = nearest
    }
}

/// An earlier moment from which a cluster continues differently.
package struct BranchPoint: Hashable, Sendable {
    /// The number of the last event by then.
    package let sequence: UInt64
    /// The time, if it is later than that event's.
    package let time: Instant
    /// A message that must still be on its link, although its sender may have just passed it to the network.
    package var message: UInt64?

    package init(after sequence: UInt64, at time: Instant = .zero) {
        self.sequence = sequence
        self.time = time
    }
}
