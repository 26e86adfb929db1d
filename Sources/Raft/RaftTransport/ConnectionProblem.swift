import NIOCore
import NIOPosix
import Platform

/// The reason why a node has no connection to a peer.
package enum ConnectionProblem: Hashable, Sendable {
    /// The address can't be reached, for this reason.
    case unreachable(String)
    /// The other end has closed the connection without an answer.
    case unanswered
    /// An HTTP server answers at the address.
    case http
    /// The peer runs a version before 0.7.0.
    case outdated
    /// The peer's list of nodes lacks this one.
    case unlisted
    case otherSecret
    /// The peer has rejected the connection for another reason, which includes the remedy.
    case rejected(String)

    /// True if a node runs at the peer's address, and refuses to work with this one.
    package var isRejection: Bool {
        switch self {
        case .unreachable, .unanswered, .http: false
        case .outdated, .unlisted, .otherSecret, .rejected: true
        }
    }

    init(connecting error: any Error) {
        let attempts = (error as? NIOConnectionError)?.connectionErrors
        if attempts?.isEmpty == true {
            self = .unreachable("unknown host name")
        } else if let failure = (attempts?.first?.error ?? error) as? IOError {
            self = .unreachable(String(cString: strerror(failure.errnoCode)).lowercased())
        } else {
            self = .unreachable("no answer")
        }
    }
}
