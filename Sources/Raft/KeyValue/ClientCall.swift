import RaftCore

/// A client sends a request.
package struct ClientCall: Hashable, Sendable {
    package var client: String
    /// The call's number, which the ``ClientReturn`` repeats.
    package var call: UInt64
    package var request: Request
    /// The only node that the client asks; `nil` if it follows redirects to the leader.
    package var via: NodeID?
    /// Whether the client retries its last write, under the same sequence number.
    package var isRetry: Bool
    /// True if the client never repeats a write at a node that hasn't replied to it. That suits only a client whose
    /// requests can't get lost. Traces don't record it.
    package var isPatient: Bool = false
    /// The time after which the client gives up; `nil` for its usual timeout. Traces don't record it.
    package var timeout: Interval?

    package init(client: String, call: UInt64, request: Request, via: NodeID? = nil, isRetry: Bool = false) {
        self.client = client
        self.call = call
        self.request = request
        self.via = via
        self.isRetry = isRetry
    }
}

/// A client that looks for the leader by itself sends its request to a node (paper §8).
package struct ClientAttempt: Hashable, Sendable, Codable {
    package var client: String
    package var call: UInt64
    package var to: NodeID
    /// The node that has just named ``to`` as the leader; `nil` if none has.
    package var redirectedBy: NodeID?

    package init(client: String, call: UInt64, to: NodeID, redirectedBy: NodeID? = nil) {
        self.client = client
        self.call = call
        self.to = to
        self.redirectedBy = redirectedBy
    }
}

/// A client receives the result of a call.
package struct ClientReturn: Hashable, Sendable {
    package var client: String
    package var call: UInt64
    package var result: ClientResult
    /// The store's revision to which the result refers; `nil` for stores that don't count revisions.
    package var revision: UInt64?
    /// The node that has answered; `nil` if none has, or if it is unknown.
    package var node: NodeID?

    package init(client: String, call: UInt64, result: ClientResult, revision: UInt64? = nil, node: NodeID? = nil) {
        self.node = node
        self.client = client
        self.call = call
        self.result = result
        self.revision = revision
    }
}
