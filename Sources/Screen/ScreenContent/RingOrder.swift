import RaftCore

/// The order of the nodes around the ring.
package enum RingOrder {
    /// The number of nodes up to which the best order is searched.
    private static let searchedMax = 9

    /// Returns an order in which the nodes of each group sit next to each other. As many nodes as possible keep the seat
    /// that they have in ascending order.
    package static func seats(for groups: [NodeSet]) -> [NodeID] {
        let home = groups.flatMap { $0 }.sorted()
        guard groups.count > 1 else { return home }
        guard home.count <= searchedMax else { return groups.flatMap { $0 } }
        var best: (kept: Int, seats: [NodeID]) = (-1, home)
        place(groups.filter { $0.count > 1 }[...], in: home.map { _ in nil }, home: home) { seats in
            let kept = zip(seats, home).count { $0 == $1 }
            if kept > best.kept { best = (kept, seats) }
        }
        return best.seats
    }

    /// Tries each free arc of the ring for each group. Nodes that are alone get the remaining seats.
    private static func place(
        _ groups: ArraySlice<NodeSet>, in seats: [NodeID?], home: [NodeID], found: ([NodeID]) -> Void
    ) {
        guard let group = groups.first else {
            let alone = NodeSet(home).subtracting(NodeSet(seats.compactMap { $0 }))
            return found(seat(alone, at: seats.indices.filter { seats[$0] == nil }, in: seats, home).compactMap { $0 })
        }
        for start in seats.indices {
            let arc = (0..<group.count).map { (start + $0) % seats.count }
            guard arc.allSatisfy({ seats[$0] == nil }) else { continue }
            place(groups.dropFirst(), in: seat(group, at: arc, in: seats, home), home: home, found: found)
        }
    }

    /// Returns `seats` with the nodes at these places. A node whose own seat is among them stays there.
    private static func seat(_ nodes: NodeSet, at places: [Int], in seats: [NodeID?], _ home: [NodeID]) -> [NodeID?] {
        var seats = seats
        var movers = nodes.subtracting(NodeSet(places.map { home[$0] })).makeIterator()
        for place in places { seats[place] = nodes.contains(home[place]) ? home[place] : movers.next() }
        return seats
    }
}
