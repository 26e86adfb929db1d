import KeyValue
import RaftCore
import RaftEvents

/// An input of a ``Node``.
package enum NodeInput: Sendable {
    /// An input of the Raft state. The node itself proposes entries, reads, and reports its own snapshots.
    case raft(Input)
    /// Client requests that arrived together, and are handled together.
    case requests([ClientRequest])
    /// Take a snapshot now, and remove all entries that it includes from the log.
    case takeSnapshot
    /// The result of writing ``Effects/draft``.
    case snapshotWritten(SnapshotOutcome)
    /// A snapshot from the leader was received completely and loaded. All other results of ``Effects/snapshotTasks`` go
    /// to Raft.
    indirect case snapshotArrived(ArrivedSnapshot)
    /// The disk failed, for this reason.
    case diskFailed(String)
}

/// The work that a step leaves to the node's host. The host reuses one value for all steps.
package struct Effects: Sendable {
    package var write: Write?
    /// Messages to send now, without waiting for ``write``.
    package var messages: [Message] = []
    package var replies: [Reply] = []
    /// A snapshot to write in the background. The result comes back as ``NodeInput/snapshotWritten(_:)``.
    @Rare package var draft: SnapshotDraft?
    /// Work with snapshot files, to be done in this order.
    package var snapshotTasks: [SnapshotTask] = []
    /// The state machine that a snapshot has replaced. The host frees it on another thread, because a large one takes
    /// long.
    @Rare package var replaced: StateMachine?
    /// Events, in order. While ``isObserved`` is false, these are only rare ones, such as failures and snapshots.
    package var events: [NodeEvent] = []
    /// Whether ``events`` gets all events.
    package var isObserved: Bool

    package init(isObserved: Bool = true) { self.isObserved = isObserved }

    /// Removes all effects, but keeps the allocated memory.
    package mutating func clear() {
        write = nil
        messages.removeAll(keepingCapacity: true)
        replies.removeAll(keepingCapacity: true)
        draft = nil
        snapshotTasks.removeAll(keepingCapacity: true)
        replaced = nil
        events.removeAllKeepingLittle()
    }
}
