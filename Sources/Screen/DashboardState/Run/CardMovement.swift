import RaftCore

/// The order of the picture's cards, and their way to other seats.
package struct CardMovement: Sendable {
    private(set) var seats: [NodeID] = []
    /// The earlier seats, and the share of the way that the cards have come; `nil` while they rest.
    package private(set) var way: (from: [NodeID], share: Double)?
    private var start: Int64 = 0

    /// The duration in real time, so that a glide can be followed at any speed of the cluster.
    private static let nanoseconds: Int64 = 600_000_000

    /// Moves the cards towards these seats, at a real time in nanoseconds.
    package mutating func move(to wanted: [NodeID], at time: Int64, isVisible: Bool) {
        if wanted != seats {
            way = NodeSet(wanted) == NodeSet(seats) && isVisible ? (seats, 0) : nil
            seats = wanted
            start = time
        }
        way?.share = Double(time - start) / Double(CardMovement.nanoseconds)
        if time - start >= CardMovement.nanoseconds { way = nil }
    }
}
