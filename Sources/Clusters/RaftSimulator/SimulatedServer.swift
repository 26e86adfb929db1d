import KeyValue
import RaftCore
import RaftReplica
import RaftStorage

/// A node of a simulated world: the same ``Replica`` as in a live cluster, with a simulated disk and clock.
struct SimulatedServer: Sendable {
    var replica: Replica
    /// The disk while it is closed. While the node runs, ``files`` holds it.
    var disk: SimulatedDisk
    /// The open files; `nil` while the node is down.
    var files: Files?
    var clock = ServerClock()
    /// The additional time that each sync, each written snapshot and each snapshot task takes.
    var extraSyncTime = Interval.zero
    /// Whether the disk failed, so data that was not synced may be lost when the node stops.
    var hasFailed = false
    /// The disk that was wiped last. `undo` can restore it.
    var wipedDisk: SimulatedDisk?
    /// The snapshot that is written, but not synced yet.
    var snapshot: (image: SnapshotImage, digest: UInt64)?
    /// The task with snapshot files that is in progress.
    var task: SnapshotTask?
    /// Client requests that have arrived and will be handled together.
    var requests: [(request: ClientRequest, from: Requester, end: Instant?)] = []
    /// Whether the node is gathering messages, to handle them together.
    var isReading = false
    /// When the node is to be woken, in the world's time.
    var wake: Instant?

    /// The files of a running node.
    struct Files: Sendable {
        var log: WriteAheadLog<SimulatedDisk>
        var snapshots = SnapshotTransferFiles<StateMachine>()
    }

    /// Creates a node that has not started yet.
    init(replica: Replica, disk: SimulatedDisk) {
        self.replica = replica
        self.disk = disk
    }

    var id: NodeID { replica.id }

    mutating func close() {
        if let files { disk = files.log.disk }
        (files, snapshot, task, isReading, wake) = (nil, nil, nil, false, nil)
    }

    /// What the node does next.
    struct Outlook {
        /// Whether it has work to do at once.
        var needsAnotherTurn: Bool
        /// When it needs to be woken, in the world's time.
        var deadline: Instant?
    }

    /// Returns what the node does next. This is `mutating` to avoid a copy of the whole node.
    mutating func outlook() -> Outlook {
        Outlook(needsAnotherTurn: replica.needsAnotherTurn, deadline: replica.deadline.map { clock.moment(of: $0) })
    }
}

/// A node's clock, which may run faster or slower than the world's.
struct ServerClock: Sendable {
    private var rate = 1.0
    private var anchor = Instant.zero
    private var local = Instant.zero

    /// Returns the node's time at a moment of the world.
    func time(at moment: Instant) -> Instant {
        rate == 1 && anchor == local
            ? moment : local + Interval(nanoseconds: Int64(Double((moment - anchor).nanoseconds) * rate))
    }

    /// Returns the world's moment at which the node's clock shows `time`, or shortly after.
    func moment(of time: Instant) -> Instant {
        rate == 1 && anchor == local
            ? time : anchor + Interval(nanoseconds: Int64((Double((time - local).nanoseconds) / rate).rounded(.up)) + 1)
    }

    /// Changes the clock's rate from `moment` on.
    mutating func change(rate: Double, at moment: Instant) {
        local = time(at: moment)
        anchor = moment
        self.rate = rate
    }
}
