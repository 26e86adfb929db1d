import KeyValue
import RaftCore

/// The origin of a request.
package struct Requester: Hashable, Sendable {
    /// The driver's number of the requester.
    package let number: Int
    /// The node that forwarded the request; `nil` if it comes from a client.
    package let peer: NodeID?

    package init(_ number: Int, peer: NodeID? = nil) {
        self.number = number
        self.peer = peer
    }
}

/// The requests that wait at a node for their replies.
///
/// Requesters number their requests as they like. Here each request gets a new number that contains its index, so that
/// its reply finds it without a search.
struct WaitingRequests: Sendable {
    /// A request with the number that the requester gave it.
    typealias Pending = (from: Requester, id: RequestID)

    private struct Slot {
        /// The waiting request; `nil` if the slot is free.
        var pending: Pending?
        /// How often the slot was used. Replies to an earlier request are ignored.
        var uses: UInt32 = 0
    }

    private var slots: [Slot] = []
    private var free: [UInt32] = []

    /// Adds a request, and returns its new number.
    mutating func add(_ id: RequestID, from requester: Requester) -> RequestID {
        let index: UInt32
        if let last = free.popLast() {
            index = last
        } else {
            index = UInt32(slots.count)
            slots.append(Slot())
        }
        let uses = slots[Int(index)].uses &+ 1
        slots[Int(index)] = Slot(pending: (requester, id), uses: uses)
        return UInt64(uses) << 32 | UInt64(index)
    }

    /// Removes and returns a request; `nil` if it was removed before.
    mutating func remove(_ number: RequestID) -> Pending? {
        let index = Int(number & 0xffff_ffff)
        guard index < slots.count, slots[index].uses == number >> 32, let pending = slots[index].pending else {
            return nil
        }
        slots[index].pending = nil
        free.append(UInt32(index))
        return pending
    }

    mutating func replaceRequesters(by new: (Requester, RequestID) -> Requester) {
        for index in slots.indices { slots[index].pending = slots[index].pending.map { (new($0.from, $0.id), $0.id) } }
    }

    /// All waiting requests, in the order of the numbers that their requesters gave them.
    var all: [Pending] { slots.compactMap { $0.pending }.sorted { $0.id < $1.id } }
}
