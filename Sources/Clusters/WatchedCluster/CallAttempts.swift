import HTTP
import KeyValue
import NIOCore

/// Sends a client's request to one node after another, until one returns a result.
struct CallAttempts: Sendable {
    let client: HTTPClient
    let request: Request
    let httpRequest: HTTPRequest
    let deadline: NIODeadline

    /// The time limit for all attempts together.
    static let timeout = TimeAmount.seconds(6)
    /// The time limit for one attempt. The node has a time limit of its own, which should expire first.
    private static let attemptTimeout = TimeAmount.seconds(4)

    /// Sends the request to `addresses` in turn, and returns the first result.
    func send(to addresses: [NodeAddress]) -> EventLoopFuture<ClientResult> {
        send(to: addresses[...], mayBeDone: false, last: .error("no node is reachable"))
    }

    /// - Parameters:
    ///   - mayBeDone: Whether a node may have applied the write without answering.
    ///   - last: The result of the last attempt.
    private func send(
        to addresses: ArraySlice<NodeAddress>, mayBeDone: Bool, last: ClientResult
    ) -> EventLoopFuture<ClientResult> {
        let rest = deadline - .now()
        guard let address = addresses.first, rest > .zero else {
            return client.loop.makeSucceededFuture(mayBeDone ? .unknown : last)
        }
        let others = addresses.dropFirst()
        return client.ask(httpRequest, of: address, within: min(rest, CallAttempts.attemptTimeout)).flatMap { answer in
            let result = ClientResult(answer, to: request)
            guard !result.isAnswer else { return client.loop.makeSucceededFuture(result) }
            // This node has done nothing: another one may succeed.
            if answer.status == 503 { return send(to: others, mayBeDone: mayBeDone, last: result) }
            return client.loop.makeSucceededFuture(mayBeDone ? .unknown : result)
        }.flatMapError { error in
            let trouble = error as? HTTPClientError ?? .broken("\(error)")
            if case .unreachable(let reason) = trouble {
                let last = ClientResult.error("\(address.authority) doesn't answer: \(reason)")
                return send(to: others, mayBeDone: mayBeDone, last: last)
            }
            // The node may have received the request. A write can be retried, because its idempotency key stays the
            // same.
            return send(
                to: others, mayBeDone: mayBeDone || !request.isRead, last: request.isRead ? .unknown : last)
        }
    }
}
