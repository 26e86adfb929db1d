import KeyValue
import NIOCore
import NodeForHTTP
import Synchronization

/// Carries calls from one event loop to the node, and their results back. Waking another thread takes a system call, so
/// all calls of one turn of the loop travel together.
final class CallBatcher: Sendable {
    typealias Completion = @Sendable (ClientResult) -> Void

    let loop: any EventLoop
    private let node: any ServedNode
    private let calls = Mutex<[ServedCall]>([])
    private let results = Mutex<[Finished]>([])

    private struct Finished {
        let result: ClientResult
        let completion: Completion
    }

    init(on loop: any EventLoop, for node: any ServedNode) { (self.loop, self.node) = (loop, node) }

    /// Starts a call. `completion` runs on ``loop``.
    func call(_ request: Request, once key: String?, completion: @escaping Completion) {
        let call = ServedCall(request, once: key) { self.finish(Finished(result: $0, completion: completion)) }
        let isFirst = calls.withLock { calls in
            calls.append(call)
            return calls.count == 1
        }
        if isFirst { loop.execute { self.node.start(self.calls.withLock { exchange(&$0, with: []) }) } }
    }

    private func finish(_ finished: Finished) {
        let isFirst = results.withLock { results in
            results.append(finished)
            return results.count == 1
        }
        guard isFirst else { return }
        loop.execute { for one in self.results.withLock({ exchange(&$0, with: []) }) { one.completion(one.result) } }
    }
}
