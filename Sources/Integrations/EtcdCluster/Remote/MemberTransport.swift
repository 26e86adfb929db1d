import HTTP
import NIOCore

/// Sends HTTP requests to members: unencrypted, with TLS, or as a user.
protocol MemberTransport: Sendable {
    /// The event loop on which responses arrive.
    var loop: any EventLoop { get }

    /// Sends a request to a member. Fails with an `HTTPClientError`.
    func ask(
        _ request: HTTPRequest, of member: NodeAddress, within timeout: TimeAmount
    ) -> EventLoopFuture<HTTPResponse>
}

extension HTTPClient: MemberTransport {}
