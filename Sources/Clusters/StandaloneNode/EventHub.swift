import NodeForHTTP
import RaftCore
import RaftEvents
import Synchronization

/// Publishes events to subscribers. A subscriber that is too slow is disconnected, because a stream with gaps would be
/// of no use to it.
package final class EventHub: Sendable {
    private struct Reader {
        let node: NodeID
        let continuation: AsyncStream<[EventBatch]>.Continuation
    }

    private struct State {
        var readers: [Int: Reader] = [:]
        var last = 0
        var isOver = false
    }

    private let state = Mutex(State())
    /// Called with true when a subscriber is added, and with false when the last one has left. The hub is locked during
    /// the call, so that the calls have the order of the changes. So the function must not use the hub.
    private let changed: @Sendable (Bool) -> Void

    /// How many unread elements a subscriber's stream can hold. Each call of ``emit(_:)`` adds at most one.
    private static let backlogMax = 1_024

    package init(changed: @escaping @Sendable (Bool) -> Void = { _ in }) { self.changed = changed }

    /// Returns the events from now on that concern `node` or the whole cluster, in order.
    func listen(to node: NodeID) -> AsyncStream<[EventBatch]> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: [EventBatch].self, bufferingPolicy: .bufferingOldest(EventHub.backlogMax))
        let number = state.withLock { state -> Int? in
            guard !state.isOver else { return nil }
            state.last += 1
            state.readers[state.last] = Reader(node: node, continuation: continuation)
            changed(true)
            return state.last
        }
        guard let number else {
            continuation.finish()
            return stream
        }
        continuation.onTermination = { [weak self] _ in self?.forget(number) }
        return stream
    }

    /// Publishes events. The subscribers of one node share the same batches.
    package func emit(_ events: [Event]) {
        guard !events.isEmpty else { return }
        let readers = state.withLock { $0.readers }
        for (node, readers) in Dictionary(grouping: readers.values, by: \.node) {
            let rows = EventBatch.rows(of: events.filter { $0.concerns(node) })
            guard !rows.isEmpty else { continue }
            for reader in readers {
                if case .dropped = reader.continuation.yield(rows) { reader.continuation.finish() }
            }
        }
    }

    /// Ends all subscriptions, and accepts no more.
    package func end() {
        let readers = state.withLock { state in
            state.isOver = true
            return state.readers
        }
        for reader in readers.values { reader.continuation.finish() }
    }

    private func forget(_ number: Int) {
        state.withLock { state in
            state.readers[number] = nil
            if state.readers.isEmpty { changed(false) }
        }
    }
}

extension Event {
    /// Whether the event concerns `node` or the whole cluster.
    fileprivate func concerns(_ node: NodeID) -> Bool {
        switch kind {
        case .node(let one, _, _): one == node
        case .sent(let sent): sent.message.from == node
        case .delivered(let delivered): delivered.to == node
        case .lost(let lost): lost.from == node
        case .link(let link): link.from == node
        case .printed(let printed): printed.node == nil || printed.node == node
        case .began, .clock, .stepped, .settings, .load, .called, .attempted, .returned, .foreignWrite, .command,
            .violation, .dropped:
            true
        }
    }
}
