import Essentials
import HTTP
import KeyValue
import NIOCore
import RaftCore

/// Sends requests to members of etcd over HTTP.
struct EtcdClient: Sendable {
    let transport: any MemberTransport
    /// The time limit for a request. etcd's own is a little shorter.
    private let timeout: TimeAmount
    /// The maximum number of attempts of an increment.
    private static let tries = 5

    init(loop: any EventLoop, timing: EtcdTiming) {
        let timeout = TimeAmount.nanoseconds(timing.requestTimeout.nanoseconds) + .seconds(1)
        self.init(HTTPClient(loop: loop, reusesConnections: true), timeout: timeout)
    }

    init(_ transport: any MemberTransport, timeout: TimeAmount) {
        (self.transport, self.timeout) = (transport, timeout)
    }

    var loop: any EventLoop { transport.loop }

    /// Returns a member's Raft state. After a start, a member answers only when it has seen a leader: retry when this
    /// fails.
    func status(of member: NodeAddress) -> EventLoopFuture<RaftStatus> {
        transport.ask(HTTPRequest(target: "/debug/vars"), of: member, within: .seconds(1)).flatMapThrowing {
            answer in
            guard answer.status == 200, let status = RaftStatus(debugVariables: answer.body) else {
                throw EtcdFailure("\(member)/debug/vars has no Raft status")
            }
            return status
        }
    }

    /// Performs a client's request at the first of `members` that can be reached. Never fails, because errors are
    /// results, too.
    ///
    /// - Parameters:
    ///   - page: The page of keys to list; `nil` for other requests, or to list all keys at once.
    ///   - reason: The error if there are no members.
    func perform(
        _ request: Request, page: KeyPage? = nil, atFirstOf members: ArraySlice<NodeAddress>, orFail reason: String
    ) -> EventLoopFuture<EtcdResult> {
        guard let member = members.first else {
            return loop.makeSucceededFuture(EtcdResult(result: .error(.other(reason))))
        }
        let result = page.map { list($0, request, at: member) } ?? perform(request, at: member)
        return result.flatMap { result in
            guard result.isUnreachable, members.count > 1 else { return loop.makeSucceededFuture(result) }
            return perform(request, page: page, atFirstOf: members.dropFirst(), orFail: reason)
        }
    }

    /// Performs a client's request at the first of `members` that listens.
    ///
    /// Members that have just started don't listen yet. While none does, this asks them again, for as long as a
    /// request may take.
    func perform(_ request: Request, atFirstListeningOf members: [NodeAddress]) -> EventLoopFuture<EtcdResult> {
        perform(request, atFirstListeningOf: members, until: loop.now + timeout)
    }

    private func perform(
        _ request: Request, atFirstListeningOf members: [NodeAddress], until deadline: NIODeadline
    ) -> EventLoopFuture<EtcdResult> {
        perform(request, atFirstOf: members[...], orFail: "no node is running").flatMap { result in
            guard result.isUnreachable, loop.now < deadline else { return loop.makeSucceededFuture(result) }
            return loop.flatScheduleTask(in: .milliseconds(50)) {
                perform(request, atFirstListeningOf: members, until: deadline)
            }.futureResult
        }
    }

    private func list(_ page: KeyPage, _ request: Request, at member: NodeAddress) -> EventLoopFuture<EtcdResult> {
        ask(page.call(request.readMode ?? .readindex), of: member).map(page.result)
            .flatMapErrorThrowing { EtcdResult($0, to: request) }
    }

    /// Performs a client's request at a member. Never fails, because errors are results, too.
    ///
    /// etcd has no increments: they are a read and a conditional write. If the key changes in between, both are
    /// repeated a few times.
    func perform(_ request: Request, at member: NodeAddress) -> EventLoopFuture<EtcdResult> {
        let answer = ask(GatewayCall(request), of: member)
        if case .write(let operation) = request, case .increment = operation {
            return increment(operation, from: answer, at: member)
        }
        return answer.map { EtcdResult($0, to: request) }.flatMapErrorThrowing { EtcdResult($0, to: request) }
    }

    private func increment(
        _ operation: KeyValue.Operation, from answer: EventLoopFuture<GatewayAnswer>, at member: NodeAddress
    ) -> EventLoopFuture<EtcdResult> {
        answer.flatMap { answer in
            change(answer.kvs?.first, by: operation, at: member, triesLeft: EtcdClient.tries, header: answer.header)
        }.flatMapErrorThrowing { error in
            // Only the read can fail here: nothing was written.
            var result = EtcdResult(error, to: .write(operation))
            result.result = .error("no answer: \(error)")
            return result
        }
    }

    /// Writes the new value of a key, if the key hasn't changed since it was read.
    private func change(
        _ found: KeyRecord?, by operation: KeyValue.Operation, at member: NodeAddress, triesLeft: Int,
        header: AnswerHeader?
    ) -> EventLoopFuture<EtcdResult> {
        let (value, outcome) = operation.applied(to: found?.value)
        guard case .value = outcome, let value else {
            return loop.makeSucceededFuture(EtcdResult(result: ClientResult(outcome), header: header))
        }
        guard triesLeft > 0 else {
            let sentence = "other writes changed the key \(EtcdClient.tries) times meanwhile: retry"
            return loop.makeSucceededFuture(EtcdResult(result: .error(.other(sentence)), header: header))
        }
        let call = GatewayCall.set(operation.key, to: value, ifWrittenBy: found?.revision ?? 0)
        return ask(call, of: member).flatMap { answer in
            if answer.succeeded == true {
                let result = EtcdResult(result: .value(value), header: answer.header, didWrite: true)
                return loop.makeSucceededFuture(result)
            }
            return change(
                answer.valueFound, by: operation, at: member, triesLeft: triesLeft - 1, header: answer.header)
        }.flatMapErrorThrowing { EtcdResult($0, to: .write(operation)) }
    }

    /// Calls the gateway.
    ///
    /// - Returns: The answer; fails with a ``GatewayError`` or an `HTTPClientError`.
    func ask<Answer: Decodable & Sendable>(
        _ call: GatewayCall, of member: NodeAddress, as type: Answer.Type = GatewayAnswer.self
    ) -> EventLoopFuture<Answer> {
        transport.ask(call.httpRequest, of: member, within: timeout).flatMapThrowing { answer in
            guard answer.status == 200 else { throw answer.refusal }
            return try JSONDecoder().decode(type, from: Data(answer.body))
        }
    }
}
