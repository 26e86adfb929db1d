import Dispatch
import Synchronization

/// Writes log lines on a thread of its own, so that a reader that has stopped can't block the node.
final class LogQueue: Sendable {
    /// The number of lines that may wait. Further ones are dropped.
    static let capacity = 1_000

    private let queue = DispatchQueue(label: "log")
    private let counts = Mutex((waiting: 0, dropped: 0, unreported: 0))
    private let write: @Sendable (String) -> Bool
    private let dropNotice: @Sendable (Int) -> String

    /// - Parameter write: Writes a line, and returns whether that has worked. It may block.
    /// - Parameter dropNotice: Returns the line that reports this many dropped ones.
    init(write: @escaping @Sendable (String) -> Bool, dropNotice: @escaping @Sendable (Int) -> String) {
        (self.write, self.dropNotice) = (write, dropNotice)
    }

    var droppedCount: Int { counts.withLock { $0.dropped } }

    /// Adds a line. It is composed on the queue's thread, because the local time needs a file.
    func add(_ line: @escaping @Sendable () -> String) {
        let hasRoom = counts.withLock { counts in
            guard counts.waiting < LogQueue.capacity else { return false }
            counts.waiting += 1
            return true
        }
        guard hasRoom else { return countDrop() }
        queue.async { [self] in
            if !write(line()) { countDrop() }
            let count = counts.withLock { counts in
                counts.waiting -= 1
                return counts.waiting == 0 ? counts.unreported : 0
            }
            if count > 0, write(dropNotice(count)) { counts.withLock { $0.unreported -= count } }
        }
    }

    private func countDrop() {
        counts.withLock { counts in
            counts.dropped += 1
            counts.unreported += 1
        }
    }

    /// Waits until all lines are written, or the time is up.
    func flush(within limit: DispatchTimeInterval) {
        let done = DispatchSemaphore(value: 0)
        queue.async { done.signal() }
        _ = done.wait(timeout: .now() + limit)
    }
}
