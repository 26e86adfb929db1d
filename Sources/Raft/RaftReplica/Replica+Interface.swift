import ClusterTime
import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

extension Replica {
    /// An input of a ``Replica``.
    ///
    /// Large cases that are rare are `indirect`, because each input is copied several times.
    package enum Input: Sendable {
        /// A message arrived. `number` identifies it in events.
        case message(Message, number: UInt64)
        case notice(PeerNotice)
        /// Client requests. Those of one turn are handled together. `forwardingUntil` is set if the client knows only
        /// this node: the node then forwards requests that need the leader, until the client's call ends at that time.
        case requests([ClientRequest], from: Requester, forwardingUntil: Instant? = nil)
        /// A request that another node has forwarded, with the cluster ID of that node's log.
        case forwarded(ClientRequest, from: Requester, ClusterID)
        /// The leader's reply to a forwarded request.
        case leaderReply(Reply)
        /// ``Replica/deadline`` has been reached.
        case time
        /// Carry out only this due action. The command `step` asks for it while the clock is stopped.
        case due(Due)
        /// The disk has written and synced the last ``Actions/writes``.
        case written
        /// The result of writing ``Actions/draft``.
        case snapshotWritten(SnapshotOutcome)
        /// ``Actions/task`` is finished, with this result for the node.
        indirect case taskDone(NodeInput?)
        /// The disk is open, and the node starts. `port` is the port on which it listens; `nil` in the simulator.
        indirect case opened(OpenedDisk, port: Int?)
        /// ``Actions/diskOperation`` has ended, or failed for this reason. The interventions that waited for its end
        /// are carried out now.
        case diskOperationEnded(failure: String?)
        /// The disk failed, for this reason.
        case diskFailed(String)
        case intervention(Intervention)
        indirect case settings(Settings)
        /// The cluster's clock was stopped or started.
        case clock(isFrozen: Bool)
        /// Whether every turn waits from now on until its events were seen by the viewer: the caller that takes the
        /// cluster's events.
        case holdTurns(Bool)
        /// The viewer has seen the events of this turn.
        case seen
        /// Check all invariants of the node.
        case check
    }

    /// The driver's work at the end of a turn: first the events, then the messages, then the rest. The driver reuses
    /// one value for all turns.
    package struct Actions: Sendable {
        /// The events to emit. They come first, so that an event precedes those that it causes on other nodes.
        package var events: [Event.Kind] = []
        /// Messages to send now. They go before the writes, because the network round trip takes longer than the local
        /// sync.
        package var messages: [(message: Message, number: UInt64)] = []
        package var notices: [(notice: PeerNotice, to: NodeID)] = []
        /// Writes that share one sync. ``Input/written`` follows.
        package var writes: [Write] = []
        /// A new cluster ID, to be written in one frame with ``writes``, even if there are none.
        package var clusterID: ClusterID?
        /// A changed identity, which must be durable before ``writes`` begin.
        @Rare package var identity: Identity?
        /// A snapshot to write in the background. ``Input/snapshotWritten(_:)`` follows.
        @Rare package var draft: SnapshotDraft?
        /// A task with snapshot files. ``Input/taskDone(_:)`` follows.
        @Rare package var task: SnapshotTask?
        /// An operation on the whole disk. ``Input/diskOperationEnded(failure:)`` follows.
        @Rare package var diskOperation: DiskOperation?
        /// Requests to forward to the leader. ``Input/leaderReply(_:)`` follows.
        package var forwarded: [ForwardedRequest] = []
        /// Replies, each with its requester. The driver sends them ``Reply/complete``.
        package var replies: [(reply: Reply, to: Requester)] = []
        /// A state machine that is no longer needed. Free it on another thread, because a large one takes long.
        @Rare package var replaced: StateMachine?

        package init() {}

        /// Whether the driver must write to the log.
        package var hasWrites: Bool { !writes.isEmpty || clusterID != nil || identity != nil }

        /// Whether there is nothing to do yet. Work for the disk is added only when the turn ends.
        var isEmpty: Bool {
            events.isEmpty && messages.isEmpty && replies.isEmpty && forwarded.isEmpty && replaced == nil
                && diskOperation == nil && notices.isEmpty
        }

        /// Removes all actions, but keeps the allocated memory.
        mutating func clear() {
            events.removeAllKeepingLittle()
            messages.removeAll(keepingCapacity: true)
            if !notices.isEmpty { notices = [] }
            writes.removeAll(keepingCapacity: true)
            (clusterID, identity) = (nil, nil)
            replies.removeAll(keepingCapacity: true)
            forwarded.removeAll(keepingCapacity: true)
            (draft, task, replaced, diskOperation) = (nil, nil, nil, nil)
        }
    }

    /// A client's request to be forwarded to the leader.
    package struct ForwardedRequest: Sendable {
        package var request: ClientRequest
        package var leader: NodeID
        package var clusterID: ClusterID
        /// The time at which the client's call ends.
        package var end: Instant
    }

    /// An operation on a whole disk.
    package enum DiskOperation: Sendable {
        /// Open the disk. A new one gets this identity. ``Input/opened(_:port:)`` follows.
        case open(Identity)
        /// Close the disk, and leave it as a crash of this kind does.
        case close(CrashKind)
        /// Restore the disk that was wiped last.
        case restore
        /// Carry out a ``Salvage``, with this random number.
        case salvage(random: UInt64)
    }
}
