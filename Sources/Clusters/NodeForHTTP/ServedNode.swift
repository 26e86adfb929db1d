import KeyValue
import RaftCore
import RaftEvents

/// A node as its HTTP server uses it. The node may be alone in its process, or one of several.
package protocol ServedNode: Sendable {
    var id: NodeID { get }

    /// Handles clients' requests, or forwards them to the leader, until each has a result or times out.
    func start(_ calls: [ServedCall])

    /// The node's status; `nil` while it is down.
    func status() async -> ServedStatus?

    /// Returns true while the node starts, and is still reading its disk.
    func isReadingDisk() async -> Bool

    /// The node's faults that last until a command undoes them. If the node is stopped, that is one of them.
    func faults() async -> [LastingFault]

    /// Returns the node's events from now on, in order, starting with its complete state. The stream ends if the reader
    /// is too slow, and when the node's process or cluster shuts down, but not when a command stops the node.
    func eventStream() -> AsyncStream<[EventBatch]>

    /// Carries out a command that concerns this node and its links, such as `cut 1-2` (``Command``).
    ///
    /// - Parameter awaitsEffect: If false, the result is ``OrderResult/done`` as soon as the node has begun.
    func perform(line: String, awaitsEffect: Bool) async -> OrderResult
}

/// The result of a command to a ``ServedNode``.
package enum OrderResult: Hashable, Sendable {
    case done
    /// The command has taken effect, and has had this further effect.
    case doneWithNote(String)
    /// The command has had no effect, for this reason.
    case failed(String)
    /// The command has had no effect so far, for this reason, but may still have one.
    case undecided(String)
}

/// A client's request to a ``ServedNode``.
package struct ServedCall: Sendable {
    package let request: Request
    /// An idempotency key: a write is applied once for each key, and a repeated one gets the first result.
    package let key: String?
    /// Receives the result, on any thread. ``ClientResult/notLeader(_:)`` means that there is no leader and nothing was
    /// appended, ``ClientResult/unknown`` that the write may or may not be applied.
    package let completion: @Sendable (ClientResult) -> Void

    package init(_ request: Request, once key: String?, completion: @escaping @Sendable (ClientResult) -> Void) {
        self.request = request
        self.key = key
        self.completion = completion
    }
}

extension ServedNode {
    package func call(_ request: Request, once key: String?) async -> ClientResult {
        await withCheckedContinuation { continuation in
            start([ServedCall(request, once: key) { continuation.resume(returning: $0) }])
        }
    }
}

/// A fault that lasts until a command undoes it.
package struct LastingFault: Hashable, Sendable {
    /// The command that causes it, such as `pause 2`.
    package var command: String
    /// The command that undoes it.
    package var undo: String

    package init(command: String, undo: String) {
        self.command = command
        self.undo = undo
    }
}

/// The status of a node.
package struct ServedStatus: Hashable, Sendable {
    package var term: Term
    package var state: NodeKeyframe
    /// The leader's HTTP address as `host:port`; `nil` if there is no leader or its address is unknown.
    package var leaderAddress: String?
    /// Whether the node's vote counts. That of a halted or excluded node doesn't. After its disk was replaced, it
    /// doesn't until the node is removed from the cluster and added again.
    package var isVoter: Bool
    package var clusterID: ClusterID
    package var counters: NodeCounters
    package var firstMembers: FirstMembers = FirstMembers()
    package var problems: [NodeProblem] = []
    /// The voters that keep up with this leader, with itself; `nil` unless the node is a standalone leader.
    package var answeringVoters: [NodeID]?
    /// The whole seconds for which the disk has completed none of the waiting writes; `nil` unless it hangs.
    package var diskHangSeconds: Int?

    package init(
        term: Term, state: NodeKeyframe, leaderAddress: String? = nil, isVoter: Bool = true,
        clusterID: ClusterID = ClusterID(), counters: NodeCounters = .init()
    ) {
        self.isVoter = isVoter && state.halted == nil && state.excluded == nil
        self.clusterID = clusterID
        self.term = term
        self.state = state
        self.leaderAddress = leaderAddress
        self.counters = counters
    }
}
