import RaftCore
import Synchronization

/// The seats of a cluster of phones, which the cluster and the audience's server share. They are closed while no such
/// cluster runs.
package final class PhoneSeats: Sendable {
    private struct State {
        var seats: [PhoneSeat] = []
        /// The number of the cluster that uses the seats.
        var cluster = 0
        var onChange: @Sendable () -> Void = {}

        func index(of browser: String) throws(SeatError) -> Int {
            guard let index = seats.firstIndex(where: { $0.holder == browser }) else { throw .noSeat }
            return index
        }
    }

    private let state = Mutex(State())

    package static let count = 5
    /// The shortest time between two turns of a phone, and the number of these after which a turn without inputs ends.
    private static let (pause, pausesMax) = (Duration.milliseconds(20), 15)

    package init() {}

    /// The browser in each seat, from n1 on; empty while the seats are closed.
    package var holders: [String?] { state.withLock { $0.seats.map(\.holder) } }

    // MARK: - The cluster's side

    /// Opens the seats for a new cluster, with empty disks. The phones of the cluster before keep their seats.
    ///
    /// - Parameter onChange: Called when a phone has ended a turn, or has left.
    package func open(onChange: @escaping @Sendable () -> Void) -> Lease {
        state.withLock { state in
            let holders = state.seats.map(\.holder)
            state.seats = Array(repeating: PhoneSeat(), count: PhoneSeats.count)
            for (index, holder) in holders.enumerated() { state.seats[index].give(to: holder) }
            (state.cluster, state.onChange) = (state.cluster + 1, onChange)
            return Lease(seats: self, number: state.cluster)
        }
    }

    /// Frees a node's seat for another phone. Returns false if it has no phone.
    package func free(_ node: NodeID) -> Bool {
        state.withLock { state in
            let index = Int(node.rawValue) - 1
            guard state.seats.indices.contains(index), state.seats[index].holder != nil else { return false }
            state.seats[index].give(to: nil)
            return true
        }
    }

    /// A cluster's access to the seats. It has no effect once another cluster has opened them.
    package struct Lease: Sendable {
        fileprivate let seats: PhoneSeats
        fileprivate let number: Int

        private func with<Value: Sendable>(_ node: NodeID, _ body: (inout PhoneSeat) -> Value) -> Value? {
            seats.state.withLock { state in
                guard state.cluster == number, !state.seats.isEmpty else { return nil }
                return body(&state.seats[Int(node.rawValue) - 1])
            }
        }

        /// Starts a node from its disk. Returns whether the disk has anything.
        package func start(_ node: NodeID) -> Bool { with(node) { $0.start() } ?? false }
        package func stop(_ node: NodeID, wipes: Bool) { with(node) { $0.stop(wipes: wipes) } }
        package func unwipe(_ node: NodeID) { with(node) { $0.unwipe() } }
        package func pause(_ node: NodeID, _ isPaused: Bool) { with(node) { $0.isPaused = isPaused } }
        package func isRunning(_ node: NodeID) -> Bool { with(node) { $0.isRunning } ?? false }
        package func isPresent(_ node: NodeID) -> Bool { with(node) { $0.isPresent(at: .now) } ?? false }
        package func write(_ line: String, to node: NodeID) -> Bool { with(node) { $0.write(line) } ?? false }
        package func takeMessages(of node: NodeID) -> [String] { with(node) { $0.takeMessages() } ?? [] }

        package func close() {
            seats.state.withLock { if $0.cluster == number { $0 = State(cluster: number) } }
        }
    }

    // MARK: - The phones' side

    /// Gives a browser the first free seat, unless it has one.
    package func take(by browser: String) throws {
        try state.withLock { state in
            if state.seats.contains(where: { $0.holder == browser }) { return }
            guard let free = state.seats.firstIndex(where: { $0.holder == nil })
            else { throw SeatError.noneFree }
            state.seats[free].give(to: browser)
        }
    }

    /// Ends a phone's turn, and waits for its next one; `nil` if the phone leaves.
    package func turn(after result: TurnResult, of browser: String) async throws -> PhoneTurn? {
        // A phone can't guess the number, so it can't end a turn before it has got it.
        let ticket = Int.random(in: 1..<1 << 50)
        try state.withLock { state in
            let index = try state.index(of: browser)
            // Under the lock, so that the cluster is still open.
            defer { state.onChange() }
            if result.isAway == true { return state.seats[index].leave() }
            try state.seats[index].finish(with: result, next: ticket, at: .now)
        }
        for pause in 1...PhoneSeats.pausesMax where result.isAway != true {
            try await Task.sleep(for: PhoneSeats.pause)
            let turn = try state.withLock { state in
                try state.seats[state.index(of: browser)].turn(ticket, isDue: pause == PhoneSeats.pausesMax, at: .now)
            }
            if let turn { return turn }
        }
        return nil
    }
}
