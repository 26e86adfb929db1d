import Essentials
import HTTP
import NIOCore
import NIOHTTP1
import Synchronization

package struct EtcdUser: Sendable {
    package var name: String
    package var password: String

    package init(name: String, password: String) { (self.name, self.password) = (name, password) }
}

/// Sends requests as a user. A token identifies the user to all members. A member forgets the token when it restarts,
/// or after some minutes without use. Then a new token is requested.
final class UserTransport: MemberTransport {
    private let transport: any MemberTransport
    private let user: EtcdUser
    /// The current token, which can itself be `nil` if the cluster doesn't need one.
    private let token = Mutex<EventLoopFuture<String?>?>(nil)

    private struct Authentication: Decodable {
        let token: String
    }

    init(_ user: EtcdUser, over transport: any MemberTransport) { (self.user, self.transport) = (user, transport) }

    var loop: any EventLoop { transport.loop }

    func ask(
        _ request: HTTPRequest, of member: NodeAddress, within timeout: TimeAmount
    ) -> EventLoopFuture<HTTPResponse> {
        // Only requests to the gateway need a user.
        guard request.target.hasPrefix("/v3/") else { return transport.ask(request, of: member, within: timeout) }
        return ask(request, of: member, within: timeout, isLast: false)
    }

    private func ask(
        _ request: HTTPRequest, of member: NodeAddress, within timeout: TimeAmount, isLast: Bool
    ) -> EventLoopFuture<HTTPResponse> {
        let current = currentToken(of: member)
        return current.flatMapError { [self] error in
            forget(current)
            return loop.makeFailedFuture(error)
        }.flatMap { [self] token in
            var request = request
            request.headers["Authorization"] = token
            return transport.ask(request, of: member, within: timeout).flatMap { [self, request] answer in
                guard !isLast, UserTransport.hasExpired(answer) else { return loop.makeSucceededFuture(answer) }
                forget(current)
                return ask(request, of: member, within: timeout, isLast: true)
            }
        }
    }

    private func currentToken(of member: NodeAddress) -> EventLoopFuture<String?> {
        token.withLock { token in
            let current = token ?? authenticate(at: member)
            token = current
            return current
        }
    }

    /// Discards a token, unless there is a newer one.
    private func forget(_ old: EventLoopFuture<String?>) { token.withLock { if $0 === old { $0 = nil } } }

    /// Whether a member rejects a token that was valid before.
    static func hasExpired(_ answer: HTTPResponse) -> Bool {
        guard answer.status != 200 else { return false }
        let text = String(decoding: answer.body, as: UTF8.self)
        return text.contains("invalid auth token") || text.contains("revision of auth store is old")
    }

    private func authenticate(at member: NodeAddress) -> EventLoopFuture<String?> {
        // Names and passwords may contain any characters.
        let fields = ["name": user.name, "password": user.password]
        let body = (try? JSONEncoder().encode(fields)).map { Array($0) } ?? []
        let request = HTTPRequest(method: .POST, target: "/v3/auth/authenticate", body: body)
        return transport.ask(request, of: member, within: .seconds(5)).flatMapThrowing { answer in
            if answer.status == 200 {
                return try JSONDecoder().decode(Authentication.self, from: Data(answer.body)).token
            }
            let refusal = answer.refusal
            if (refusal as? GatewayError)?.description == "authentication is not enabled" { return nil }
            throw refusal
        }
    }
}
