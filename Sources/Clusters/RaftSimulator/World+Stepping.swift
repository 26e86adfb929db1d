import ClusterTime
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

// Simulation while the clock is frozen.

extension World {
    /// Simulates the next scheduled step that takes no cluster time, or, if there is none, the next ordered step. Returns
    /// false if neither is left.
    mutating func continueFrozen() -> Bool {
        if stepTimeless() { return true }
        guard let left = stepsLeft else { return false }
        guard left > 0 else {
            stepsLeft = nil
            return false
        }
        simulateOrderedStep()
        return true
    }

    /// Simulates the next scheduled step that takes no cluster time (``ScheduledStep/isTimeless``). Returns false if
    /// there is none.
    private mutating func stepTimeless() -> Bool {
        // Drop timers and the like. ``rescheduleAllWakes()`` schedules them again when the clock continues.
        while let (_, step) = queue.removeNext() {
            guard step.isTimeless else { continue }
            simulate(step)
            return true
        }
        return false
    }

    /// Advances the clock to the next message or deadline of a node, and carries it out. If a client's deadline comes
    /// earlier, wakes the client instead, which doesn't count as a step.
    private mutating func simulateOrderedStep() {
        guard let due = nextDue else {
            stepsLeft = 0
            return emit(.stepped(ClockStepped()))
        }
        if let client = clientDue(by: due.at) { return wakeDueClient(client) }
        stepsLeft? -= 1
        now = max(now, due.at)
        emit(.stepped(due.event))
        handle(.due(due), on: index(of: due.node))
    }

    /// The next message or deadline of any node.
    private var nextDue: Due? { servers.compactMap { $0.replica.due }.min() }

    private func clientDue(by moment: Instant) -> Int? {
        clients.indices.filter { clients[$0].client.deadline.map { $0 <= moment } ?? false }
            .min { clients[$0].client.deadline ?? .zero < clients[$1].client.deadline ?? .zero }
    }

    private mutating func wakeDueClient(_ index: Int) {
        now = max(now, clients[index].client.deadline ?? now)
        clients[index].wake = now
        wakeClient(index)
    }

    /// Schedules the deadlines of all nodes, clients and the load, because the clock continues.
    mutating func rescheduleAllWakes() {
        for index in servers.indices { rescheduleWake(index) }
        for index in clients.indices {
            clients[index].wake = nil
            scheduleWake(ofClient: index)
        }
        loadWake = nil
        continueLoad()
    }
}
