import NIOCore

/// Lets HTTP calls wait while a dashboard is behind. Otherwise their events would pile up in memory, and keys would wait
/// for all of them. Confined to an event loop.
final class CallGate {
    private let loop: any EventLoop
    private let events: EventQueue
    /// The oldest first.
    private var waiting: [() -> Void] = []
    /// The number of pauses since the dashboard has last caught up.
    private var pauses = 0

    private static let pause = TimeAmount.milliseconds(1)
    /// After this many pauses, calls no longer wait, because the dashboard's terminal may be blocked.
    private static let pausesMax = 1_000

    init(loop: any EventLoop, events: EventQueue) {
        self.loop = loop
        self.events = events
    }

    /// Starts a call now, or when the dashboard has caught up.
    func admit(_ start: @escaping () -> Void) {
        waiting.append(start)
        if waiting.count == 1 { startCalls() }
    }

    /// Starts all waiting calls, because the node stops.
    func open() { while !waiting.isEmpty { waiting.removeFirst()() } }

    private func startCalls() {
        while !waiting.isEmpty {
            let isBehind = events.isDashboardBehind
            if isBehind, pauses < CallGate.pausesMax {
                pauses += 1
                loop.assumeIsolated().scheduleTask(in: CallGate.pause) { self.startCalls() }
                return
            }
            if !isBehind { pauses = 0 }
            waiting.removeFirst()()
        }
    }
}
