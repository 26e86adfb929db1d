import KeyValue
import NIOCore
import RaftCore

// The dashboard's own clients.

extension EtcdCluster {
    func startCall(_ request: Request, as name: String, at nodes: [NodeID], via: NodeID?) -> UInt64 {
        lastCall += 1
        let call = ClientCall(client: name, call: lastCall, request: request, via: via)
        observer.begin(call)
        let addresses = nodes.map { plan.member($0).address }
        client.perform(request, atFirstListeningOf: addresses).hop(to: watchers.eventLoop)
            .whenSuccess { [watchers] answer in
                let result = ClientReturn(
                    client: name, call: call.call, result: answer.result, revision: answer.header?.revision)
                watchers.value.put(.answered(result, revision: answer.revision))
            }
        return call.call
    }

    /// Handles the result of a call.
    func end(_ answer: ClientReturn, revision: UInt64?) {
        observer.end(answer, revision: revision)
        continueLoad(after: answer)
    }
}
