import Dispatch
import Synchronization
import Testing

@testable import StandaloneNode

struct LogQueueTests {
    @Test("while the log's reader has stopped, further lines are dropped, and their number is logged afterwards")
    func stalledReader() {
        let reader = DispatchSemaphore(value: 0)
        let written = Mutex<[String]>([])
        let queue = LogQueue { line in
            if line == "1" { reader.wait() }
            written.withLock { $0.append(line) }
            return true
        } dropNotice: {
            "\($0) dropped"
        }
        for number in 1...LogQueue.capacity + 7 { queue.add { "\(number)" } }
        #expect(queue.droppedCount == 7)
        reader.signal()
        queue.flush(within: .seconds(120))
        #expect(written.withLock { $0 } == (1...LogQueue.capacity).map { "\($0)" } + ["7 dropped"])
    }
}
