import NIOCore

/// Lets HTTP calls wait while the reader of the events is behind. Otherwise their events would pile up in memory, and keys
/// would wait for all of them. Confined to an event loop.
///
/// A terminal never blocks a dashboard, but a pipe can block `--plain` or `--trace`. Calls are then served until the queue
/// is full, and refused after that.
final class CallGate {
    /// Starts a call, or refuses it.
    typealias Start = (_ isAdmitted: Bool) -> Void

    private let loop: any EventLoop
    private let events: EventQueue
    /// The oldest first.
    private var waiting: [Start] = []
    /// The number of pauses since the reader has last caught up.
    private var pauses = 0

    private static let pause = TimeAmount.milliseconds(1)
    /// The numbers of pauses after which calls stop waiting for a dashboard that is behind, and for a full queue.
    private static let pausesWhileBehind = 1_000
    private static let pausesWhileFull = 10_000

    init(loop: any EventLoop, events: EventQueue) {
        self.loop = loop
        self.events = events
    }

    /// Starts a call now, or when the reader has caught up.
    func admit(_ start: @escaping Start) {
        waiting.append(start)
        if waiting.count == 1 { startCalls() }
    }

    /// Starts all waiting calls, because the node stops.
    func open() { while !waiting.isEmpty { waiting.removeFirst()(true) } }

    private func startCalls() {
        while !waiting.isEmpty {
            let isFull = events.isFull
            if !isFull, !events.isDashboardBehind {
                pauses = 0
            } else if pauses < (isFull ? CallGate.pausesWhileFull : CallGate.pausesWhileBehind) {
                pauses += 1
                loop.assumeIsolated().scheduleTask(in: CallGate.pause) { self.startCalls() }
                return
            }
            waiting.removeFirst()(!isFull)
        }
    }
}
