import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

extension Replica {
    /// All that a node forgets in a crash. A stop replaces it as a whole.
    package struct Memory: Sendable {
        /// The running node; `nil` while it is down.
        package internal(set) var node: Node?
        /// The facts about ``node`` that each turn needs. Reading them from the optional would copy the whole node.
        var glance: Node.Glance?
        /// Whether the node is suspended, with its memory intact.
        package internal(set) var isPaused: Bool = false

        // MARK: - The node's place in its cluster

        var idCheck = ClusterIDCheck()
        /// Whether ``Replica/diskIdentity`` has yet to be written.
        var isIdentityUnsaved = false
        /// `nil` once a standalone node follows a leader, or has seen an election of the cluster that it has founded.
        @Rare package internal(set) var founding: Founding?
        /// Another disk of this node that a better informed peer has addressed last.
        package internal(set) var addressedDisk: Incarnation?
        /// The peers that have reported a disk without this cluster's mark, and have sent no message since.
        package internal(set) var emptyPeers: NodeSet = NodeSet()
        /// The peers whose last message came from another cluster.
        package internal(set) var strangers: NodeSet = NodeSet()
        /// Whether the node has ignored a message in this run because it came from another cluster.
        package internal(set) var hasMetStrangers: Bool = false
        package internal(set) var standing: NodeStanding = .nonVoter
        var contacts = FollowerContacts()

        // MARK: - Inputs that wait

        /// Inputs that arrived while the node was paused, or waited for the viewer (the caller that takes the cluster's
        /// events).
        var deferred: [NodeInput] = []
        /// Requests that arrived together, and are handled together.
        var requests: [ClientRequest] = []
        /// Requests that may have to be forwarded to the leader, each with the time at which the client's call ends.
        var perhapsForLeader: [(request: ClientRequest, end: Instant)] = []
        var waiting = WaitingRequests()

        var hasWaitingInput: Bool { !deferred.isEmpty || !requests.isEmpty || !perhapsForLeader.isEmpty }

        // MARK: - Work for the disk

        /// Writes that wait for the disk.
        var writes: [Write] = []
        /// The sync in progress; `nil` while the disk is idle.
        var writing: Writing?
        /// The next snapshot to be written, and whether one is being written.
        @Rare var draft: SnapshotDraft?
        var isDrafting = false
        /// The next tasks with snapshot files, and whether one is in progress. They run one after the other.
        var tasks: [SnapshotTask] = []
        var isAtTask = false

        var isDiskIdle: Bool { writing == nil && !isDrafting && !isAtTask }
    }

    /// The contents of one sync.
    struct Writing: Sendable {
        /// The last of Raft's writes; `nil` if only the identity or the cluster ID has changed.
        let last: WriteNumber?
        let hasIdentity: Bool
    }
}
