import RaftCore

/// An operation on one node, or on its links to other nodes.
package enum Intervention: Hashable, Sendable {
    /// Starts the node from its disk.
    case start
    /// Stops the node with a crash of this kind.
    case stop(CrashKind)
    /// Restores the disk that was wiped last.
    case unwipe
    /// Makes the stopped node the only member of a new cluster.
    case salvage
    /// Suspends the node. Its memory and connections stay.
    case pause
    /// Ends a pause.
    case resume
    /// Starts an election, as a TimeoutNow message does (thesis §3.10).
    case campaign
    case snapshot
    /// Makes the node, a leader, append this many empty entries.
    case appendNoops(Int)
    /// Makes the node, a leader, add and remove members.
    case changeMembers(adding: NodeSet, removing: NodeSet)
    /// Makes the node, a leader, transfer its leadership.
    case transfer(to: NodeID)
    /// Stops the election timer from expiring, or lets it expire again.
    case holdTimer(Bool)
    /// Sets the moment at which the election timer expires.
    case setTimer(Instant)
    /// Lets the election timer expire after this time.
    case startTimer(Interval)
    /// Sets how the node's disk behaves.
    case disk(DiskCondition)
    case link(to: NodeID, LinkChange)
    /// Delivers, drops or duplicates messages that wait on the link to another node.
    case messages(MessageAction, to: NodeID, LinkMessages)
}

/// A change of one direction of a link.
package enum LinkChange: Codable, Hashable, Sendable {
    /// Cuts the link, and loses the messages that wait on it.
    case cut
    /// Restores the link.
    case heal
    /// Sets the range from which each message's delay is drawn.
    case latency(ClosedRange<Interval>)
    /// Sets the share of messages that are lost, from 0 to 1.
    case loss(Double)
    /// Holds all messages until ``release``.
    case hold
    /// Delivers the held messages, and holds no more.
    case release
}

/// The behaviour of a node's disk.
package enum DiskCondition: String, Hashable, Sendable, Codable, CaseIterable {
    case ok
    /// Writes don't complete until the disk recovers.
    case stall
    /// Writes fail because no space is left.
    case full
    /// Every write fails.
    case fail
}

/// An action on messages in flight.
package enum MessageAction: String, Hashable, Sendable, CaseIterable {
    /// Delivers the messages now, despite any delay.
    case deliver
    /// Drops the messages.
    case drop
    /// Delivers each message twice.
    case duplicate
}

/// Selects messages that wait on a link.
package enum LinkMessages: Hashable, Sendable {
    /// The message with this number.
    case numbered(UInt64)
    /// The oldest messages, this many.
    case oldest(Int)
}

extension LinkState {
    /// Applies a change to the link's state.
    package mutating func apply(_ change: LinkChange) {
        switch change {
        case .cut: isCut = true
        case .heal: isCut = false
        case .latency(let range): (latencyMin, latencyMax) = (range.lowerBound, range.upperBound)
        case .loss(let share): loss = share
        case .hold: isHeld = true
        case .release: isHeld = false
        }
    }
}
