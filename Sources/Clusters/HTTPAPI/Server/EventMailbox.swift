import DequeModule
import HTTP
import NodeForHTTP
import Synchronization

/// A queue of events for one reader.
final class EventMailbox: Sendable {
    /// Has an element when there may be events to take, or a keep-alive is due.
    let signals: AsyncStream<Void>
    private let signal: AsyncStream<Void>.Continuation
    private let state = Mutex(State())
    private let limits: ServiceLimits

    private struct State {
        var batches = Deque<EventBatch>()
        /// The number of queued events, and their approximate size in bytes.
        var events = 0
        var bytes = 0
        var isKeepAliveDue = false
    }

    /// The approximate number of bytes that ``take()`` returns at most.
    private static let takenMax = 256 << 10

    init(limits: ServiceLimits) {
        self.limits = limits
        (signals, signal) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Adds any number of events, because they are in memory already and all readers share them.
    ///
    /// - Returns: False if too many earlier events are still queued. The mailbox is closed then.
    func put(_ batches: [EventBatch]) -> Bool {
        let isBehind = state.withLock { state in
            if state.events > limits.eventsBehind || state.bytes > limits.bytesBehind { return true }
            state.batches += batches
            for batch in batches {
                state.events += batch.events.count
                state.bytes += batch.weight
            }
            return false
        }
        if isBehind { close() } else { signal.yield() }
        return !isBehind
    }

    /// Removes the oldest batches; `nil` if there are none.
    func take() -> [EventBatch]? {
        state.withLock { state in
            var taken: [EventBatch] = []
            let before = state.bytes
            while before - state.bytes < EventMailbox.takenMax, let batch = state.batches.popFirst() {
                taken.append(batch)
                state.events -= batch.events.count
                state.bytes -= batch.weight
            }
            return taken.isEmpty ? nil : taken
        }
    }

    func putKeepAlive() {
        state.withLock { $0.isKeepAliveDue = true }
        signal.yield()
    }

    /// Returns whether a keep-alive is due, once.
    func takeKeepAlive() -> Bool {
        state.withLock { state in
            defer { state.isKeepAliveDue = false }
            return state.isKeepAliveDue
        }
    }

    /// Ends the stream. The reader still receives what is queued.
    func close() { signal.finish() }
}
