import NIOPosix
import Platform
import RaftEvents
import RealNode
import Synchronization

/// Publishes the events of a standalone node on a thread of its own, which sleeps while there are no events.
final class EventPump: Sendable {
    private let events: EventQueue
    private let hub: EventHub
    private let isOver = Atomic<Bool>(false)

    /// Starts to pass `events` to `hub`.
    init(_ events: EventQueue, to hub: EventHub) {
        self.events = events
        self.hub = hub
        NIOThreadPool.runOnNewThread { [self] in run() }
    }

    /// Ends the thread, and all subscriptions with it.
    func stop() {
        isOver.store(true, ordering: .releasing)
        events.signal()
    }

    private func run() {
        var dropped = 0
        while !isOver.load(ordering: .acquiring) {
            RealTime.wait(forReadable: [events.descriptor])
            events.acknowledgeSignal()
            let (taken, newlyDropped, _) = events.take()
            dropped += newlyDropped
            if dropped > 0, let last = taken.last {
                events.emit([.dropped(count: dropped)], at: last.at)
                dropped = 0
            }
            hub.emit(taken)
        }
        hub.end()
    }
}
