import KeyValue
import RaftCore

/// Something that happened on one node.
package enum NodeEvent: Hashable, Sendable {
    /// An event of its Raft state machine.
    case raft(Observation)
    /// It started from its disk.
    indirect case started(NodeStarted)
    case stopped(NodeStopped)
    /// Its wiped disk was restored.
    case unwiped
    /// Its disk was changed, so that it is the only member of a new cluster.
    case salvaged
    /// It found out that it takes no part in the cluster; with `nil`, that it does again.
    case excluded(Exclusion?)
    /// It ignores the messages of this node, whose log has another cluster ID.
    case ignores(NodeID)
    /// Its process was suspended. Memory and connections stay.
    case paused
    /// Its process continues after a pause.
    case resumed
    /// Its election timer can't expire any more.
    case timerHeld
    /// Its election timer can expire again.
    case timerFreed
    case disk(DiskCondition)
    /// It can't start, or its disk failed. The reason is the error and its remedy, in one sentence.
    case failed(reason: String)
    /// It closed a connection, because the other end rejected it, sent invalid data or didn't answer. The reason names
    /// the other end.
    case hungUp(reason: String)
    /// It applied an entry to its state machine.
    case applied(Applied)
    /// It started, finished, discarded or restored a snapshot (paper §7).
    case snapshot(SnapshotStep)
    /// Its own report on what isn't part of Raft, like its version.
    indirect case reported(NodeReport)
    /// Its full state. From here on, the node can be followed without its earlier events.
    indirect case state(NodeKeyframe)

    /// Whether an operator must act, because the node can't recover by itself.
    package var isForOperator: Bool {
        switch self {
        case .raft(.halted), .raft(.diskHung), .raft(.diskLost), .excluded(.some), .ignores: true
        default: false
        }
    }
}

extension NodeEvent {
    /// Whether the event begins or ends a time in which the node was out of reach, so its actions weren't
    /// observed.
    var isOutOfSight: Bool {
        switch self {
        case .started(let started): started.isSeenAgain == true
        case .stopped(let stopped): stopped.unreachable != nil
        default: false
        }
    }
}

/// A node started from its disk.
package struct NodeStarted: Hashable, Sendable, Codable {
    /// The disk's incarnation.
    package var incarnation: Incarnation
    /// The candidate that it voted for in this term.
    package var vote: NodeID?
    /// The terms of the entries in the log on disk.
    package var log: [TermRun]
    /// The last position before the log's first entry; `nil` if the log is complete.
    package var base: LogPosition?
    /// The last entry covered by the snapshot on disk; `nil` if there is no snapshot.
    package var snapshot: LogPosition?
    /// The members according to the log; `nil` if they haven't changed since the cluster started.
    package var members: Configuration?
    /// A description of each incomplete write that was removed from the disk. A crash had interrupted it.
    package var repairs: [String]
    /// The port that it listens on, on 127.0.0.1; `nil` in a simulation.
    package var port: Int?
    /// True if the node is only known to be reachable again, and may have run all the time; otherwise `nil`.
    package var isSeenAgain: Bool?
    /// The last entries of the log; `nil` if it is empty, or if they are unknown.
    package var entries: [ObservedEntry]?

    package init(
        incarnation: Incarnation, vote: NodeID?, log: [TermRun], base: LogPosition? = nil,
        snapshot: LogPosition? = nil, members: Configuration? = nil, repairs: [String] = [], port: Int? = nil
    ) {
        self.members = members
        self.base = base
        self.snapshot = snapshot
        self.incarnation = incarnation
        self.vote = vote
        self.log = log
        self.repairs = repairs
        self.port = port
    }
}

/// Consecutive entries of the same term.
package struct TermRun: Hashable, Sendable, Codable {
    package var term: Term
    package var count: Int

    package init(term: Term, count: Int) {
        self.term = term
        self.count = count
    }
}

package struct NodeStopped: Hashable, Sendable, Codable {
    package var how: CrashKind
    /// Why the node is assumed to be down: the reason that it can't be reached. `nil` if it reported the stop itself.
    package var unreachable: String?
    /// Whether it stopped by itself because it was removed from the cluster.
    package var hasLeft: Bool?
    /// True if its process answers, but sends this viewer no events. Its state is unknown then.
    package var isUnseen: Bool?

    package init(how: CrashKind, unreachable: String? = nil, hasLeft: Bool? = nil, isUnseen: Bool? = nil) {
        self.isUnseen = isUnseen
        self.how = how
        self.unreachable = unreachable
        self.hasLeft = hasLeft
    }
}

/// How a node is stopped.
package enum CrashKind: String, Hashable, Sendable, Codable {
    /// The process is killed: memory is lost, written data stays.
    case kill
    /// The power fails: data that wasn't synced is lost too.
    case power
    /// The process is killed, and the disk wiped.
    case wipe
}

/// A step of a node's snapshot (paper §7).
package struct SnapshotStep: Hashable, Sendable, Codable {
    package var stage: Stage
    /// The last entry that the snapshot covers.
    package var last: LogPosition
    /// Its size in bytes; `nil` while it is unknown.
    package var size: Int?
    /// A hash of the content. Snapshots up to the same entry must have the same hash.
    package var digest: UInt64?

    package enum Stage: String, Hashable, Sendable, Codable {
        /// The state is frozen for the snapshot, which is written in the background.
        case began
        /// The snapshot is on disk.
        case taken
        /// The snapshot was discarded because the leader sent a newer one.
        case overtaken
        /// The snapshot exceeds the size limit and isn't on disk.
        case tooLarge = "too-large"
        /// The state machine was restored from the leader's snapshot.
        case restored
    }

    package init(stage: Stage, last: LogPosition, size: Int? = nil, digest: UInt64? = nil) {
        self.stage = stage
        self.last = last
        self.size = size
        self.digest = digest
    }
}

/// A node applied an entry to its state machine.
package struct Applied: Hashable, Sendable {
    package var index: LogIndex
    /// The key that the entry changes; `nil` for an entry without a command.
    package var key: Bytes?
    /// The key's value afterwards; `nil` if the key doesn't exist then.
    package var value: Bytes?
    /// The client that sent the command; `nil` if the command doesn't name one.
    package var client: String?
    /// The client's sequence number for the command.
    package var sequence: UInt64?
    /// Whether the entry was skipped because it repeats a write that is already applied.
    package var isDuplicate: Bool
    /// The store's revision after the change; `nil` for stores that don't count revisions.
    package var revision: UInt64?
    /// The number of keys in the store, if an observer has just read only some of them; otherwise `nil`.
    package var storeCount: Int?

    package init(
        index: LogIndex, key: Bytes? = nil, value: Bytes? = nil, client: String? = nil, sequence: UInt64? = nil,
        isDuplicate: Bool = false, revision: UInt64? = nil
    ) {
        self.revision = revision
        self.index = index
        self.key = key
        self.value = value
        self.client = client
        self.sequence = sequence
        self.isDuplicate = isDuplicate
    }
}

/// The full state of a node. Of its log, it contains only the terms, and of its store only the first keys.
package struct NodeKeyframe: Hashable, Sendable, Codable {
    /// The incarnation of its disk.
    package var incarnation: Incarnation
    package var role: RoleName
    /// The candidate that it voted for in this term.
    package var vote: NodeID?
    /// The leader of this term; `nil` if the node doesn't know it.
    package var leader: NodeID?
    package var commit: LogIndex
    /// The last applied entry.
    package var applied: LogIndex
    /// The last entry on disk.
    package var durable: LogIndex
    /// The terms of its log's entries.
    package var log: [TermRun]
    /// The last position before the log's first entry; `nil` if the log is complete.
    package var base: LogPosition?
    /// The last entry covered by the snapshot on disk; `nil` if there is no snapshot.
    package var snapshot: LogPosition?
    /// The members according to its log.
    package var members: Configuration?
    /// Its election timer; `nil` for a leader.
    package var timer: TimerSet?
    /// The replication progress of each follower; empty unless the node leads.
    package var peers: [Progressed]
    /// The first ``storeMax`` keys of its store.
    package var store: [Pair]
    /// The number of keys in its store.
    package var storeCount: Int
    /// The store itself, if ``store`` has only a part of it. It shares the node's memory, and never leaves the process.
    package var wholeStore: Store?
    /// The broken invariant that has halted it, in a sentence; `nil` while it works. c260ec8 doesn't write it.
    package var halted: String?
    /// The reason why it takes no part in the cluster; `nil` if it does, as far as it knows.
    package var excluded: Exclusion?

    private enum CodingKeys: CodingKey {
        case incarnation, role, vote, leader, commit, applied, durable, log, base, snapshot, members, timer, peers
        case store, storeCount, halted, excluded
    }

    package struct Pair: Hashable, Sendable {
        package var key: Bytes
        package var value: Bytes

        package init(key: Bytes, value: Bytes) {
            self.key = key
            self.value = value
        }
    }

    /// The largest number of keys in ``store``.
    package static let storeMax = 64

    package init(
        incarnation: Incarnation, role: RoleName, vote: NodeID?, leader: NodeID?, commit: LogIndex, applied: LogIndex,
        durable: LogIndex, log: [TermRun], base: LogPosition? = nil, snapshot: LogPosition? = nil,
        members: Configuration? = nil, timer: TimerSet?, peers: [Progressed], store: [Pair], storeCount: Int
    ) {
        self.base = base
        self.snapshot = snapshot
        self.members = members
        self.incarnation = incarnation
        self.role = role
        self.vote = vote
        self.leader = leader
        self.commit = commit
        self.applied = applied
        self.durable = durable
        self.log = log
        self.timer = timer
        self.peers = peers
        self.store = store
        self.storeCount = storeCount
    }
}
