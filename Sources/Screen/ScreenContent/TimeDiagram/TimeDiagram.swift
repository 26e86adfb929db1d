import RaftCore

/// The latest part of a cluster's history as a space-time diagram, without cells or pixels. It ends at one moment.
///
/// Timeline indices give the order of all its parts. Messages that change nothing are left out.
package struct TimeDiagram: Sendable {
    /// The nodes in ascending order.
    package let lanes: [Lane]
    /// The messages, in the order in which they were sent.
    package let arrows: [Arrow]
    package let marks: [Mark]
    /// The clients' calls, without those of a load.
    package let calls: [Call]
    /// The timeline index at which the diagram begins. Phases and calls may begin before it.
    package let start: Int
    package let now: Instant
    /// The time without a message or mark from which on the cluster counts as idle.
    package let idleTime: Interval
    /// The user's names for the nodes.
    package var names: [NodeID: String] = [:]

    package struct Moment: Hashable, Sendable {
        package let index: Int
        package let at: Instant
    }

    package struct Lane: Sendable {
        package let node: NodeID
        /// Each phase lasts until the next one.
        package let phases: [Phase]
    }

    /// A time in which a node has the same role and term.
    package struct Phase: Hashable, Sendable {
        package let start: Moment
        package let role: Role
        package let term: Term
    }

    package enum Role: Hashable, Sendable {
        case follower, candidate, leader, paused, down, halted
        /// The node hasn't started yet, or doesn't reveal its state.
        case unknown
    }

    package struct Arrow: Hashable, Sendable {
        package let number: UInt64
        package let from: NodeID
        package let to: NodeID
        package let term: Term
        package let isAnswer: Bool
        package let isRefusal: Bool
        /// The message in words, in several lengths, the longest first.
        package internal(set) var words: [String]
        package let start: Moment
        /// The arrival or the loss; `nil` while the message is on its way.
        package internal(set) var end: Moment?
        package internal(set) var isLost = false
        /// The timeline index from which on the message is known to matter.
        var shownFrom = 0
        /// For an answer that has arrived: its receiver's count of votes or copies.
        package internal(set) var tally: Count?
    }

    package struct Count: Hashable, Sendable {
        /// The tally in several lengths, the longest first.
        package let words: [String]
        /// True if the answer wasn't needed for a majority.
        package let hadMajority: Bool
    }

    /// A commit, a fault or another turning point.
    package struct Mark: Hashable, Sendable {
        /// `nil` if it concerns the whole cluster.
        package let node: NodeID?
        /// The words in several lengths, the longest first.
        package let words: [String]
        package let isFault: Bool
        package let moment: Moment
    }

    package struct Call: Hashable, Sendable {
        package let number: UInt64
        package let client: String
        package let isRead: Bool
        package let request: String
        /// The node that was asked, or that has answered.
        package internal(set) var node: NodeID?
        package let start: Moment
        /// `nil` while the client waits.
        package internal(set) var end: Moment?
        package internal(set) var outcome = Picture.Outcome.waiting
    }
}

extension TimeDiagram.Phase {
    /// Its description in several lengths, the longest first. A follower needs none.
    package var words: [String] {
        switch role {
        case .candidate: ["CANDIDATE t\(term)", "t\(term)"]
        case .leader: ["★ LEADER t\(term)", "★ t\(term)"]
        case .paused: ["paused"]
        case .down: ["down"]
        case .halted: ["HALTED"]
        case .follower, .unknown: []
        }
    }
}
