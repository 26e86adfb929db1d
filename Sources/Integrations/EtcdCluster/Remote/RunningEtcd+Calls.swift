import ClusterTime
import KeyValue
import NIOCore
import Platform
import RaftCore
import RaftEvents

// Clients' calls to a running cluster. Its data is read only if a command asks for it.

extension RunningEtcd {
    func startCall(_ request: Request, as name: String, at nodes: [NodeID], via: NodeID?) -> UInt64 {
        lastCall += 1
        let call = lastCall
        observer.emit(.called(ClientCall(client: name, call: call, request: shown(request), via: via)))
        let (addresses, page, inbox, clock) = (addresses(of: nodes), page(for: request), inbox, clock)
        client.perform(request, page: page, atFirstOf: addresses[...], orFail: "no member answers")
            .whenSuccess { answer in
                let result = ClientReturn(client: name, call: call, result: answer.result)
                inbox.put((.answered(result, next: answer.nextPage), clock.now))
            }
        return call
    }

    /// Returns the page of keys to request: the next one if the same prefix is listed again, otherwise the first. `nil`
    /// if the request doesn't list keys.
    private func page(for request: Request) -> KeyPage? {
        guard case .keys(let prefix, _, _) = request else { return nil }
        defer { nextPage = nil }
        return nextPage.flatMap { $0.prefix == prefix ? $0 : nil } ?? KeyPage(prefix: prefix)
    }

    /// Returns the request as events show it.
    func shown(_ request: Request) -> Request { options.showsValues ? request : HiddenValues.hidden(request) }

    /// Handles the result of a call.
    func end(_ answer: ClientReturn, next: KeyPage?) {
        if let next { nextPage = next }
        var answer = answer
        if !options.showsValues { answer.result = HiddenValues.hidden(answer.result) }
        if case .error(let reason) = answer.result {
            answer.result = .error(.other(MemberSearch.reason(reason.description)))
        }
        observer.emit(.returned(answer))
        continueLoad(after: answer)
    }
}
