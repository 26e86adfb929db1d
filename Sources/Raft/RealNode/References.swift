import KeyValue
import NIOCore
import RaftCore
import RaftStorage
import Synchronization

/// A node's host for use by other threads, which can only run work on the host's event loop.
package struct HostReference: Sendable {
    private let host: NIOLoopBound<NodeHost>

    init(_ host: NIOLoopBound<NodeHost>) { self.host = host }

    package var eventLoop: any EventLoop { host.eventLoop }

    /// The host itself, for a caller on its loop.
    var onLoop: NodeHost { host.value }

    /// Runs `body` on the host's loop.
    package func execute(_ body: @escaping @Sendable (NodeHost) -> Void) {
        host.eventLoop.execute { [host] in body(host.value) }
    }

    /// Runs `body` on the host's loop, and returns its result.
    package func submit<Value: Sendable>(_ body: @escaping @Sendable (NodeHost) -> Value) -> EventLoopFuture<Value> {
        host.eventLoop.submit { [host] in body(host.value) }
    }

    /// Runs `body` on the host's loop. Completes when the future of `body` does.
    package func flatSubmit(_ body: @escaping @Sendable (NodeHost) -> EventLoopFuture<Void>) -> EventLoopFuture<Void> {
        host.eventLoop.flatSubmit { [host] in body(host.value) }
    }

    /// Runs `body` on the host's loop. Completes when `body` and all earlier orders have taken effect.
    @discardableResult
    package func order(_ body: @escaping @Sendable (NodeHost) -> Void) -> EventLoopFuture<Void> {
        flatSubmit { host in
            body(host)
            return host.whenSettled()
        }
    }

    /// Runs `body` on the host's loop after all earlier orders have taken effect, and returns its result.
    package func whenSettled<Value: Sendable>(
        _ body: @escaping @Sendable (NodeHost) -> Value
    ) -> EventLoopFuture<Value> {
        order { _ in }.map { [host] in body(host.value) }
    }
}

/// A node's disk as its host uses it. Work runs on the disk's own thread, in order. While that thread is idle, the host
/// can also use the disk directly. Only the host's event loop may start work.
struct DiskReference: Sendable {
    private let shelf: Shelf
    private let loop: any EventLoop
    private let power: SharedSwitch
    /// Whether snapshots are written. Switching this off cancels a snapshot in progress, because its node has stopped.
    let writesSnapshots = SharedSwitch()
    /// The thread that writes snapshots.
    let snapshots: any EventLoop
    /// The snapshot files that are being sent or received, on a thread of their own.
    let transfers: NIOLoopBoundBox<SnapshotTransferFiles<StateMachine>>
    /// The disk's directory.
    let path: String
    /// Whether the log is only in memory. Snapshots are written to files in any case.
    let isInMemory: Bool

    /// The disk, and the number of tasks that its thread has not finished.
    ///
    /// `@unchecked` is safe because other threads use the disk only while that number is zero, and only the host's loop
    /// increases it.
    private final class Shelf: @unchecked Sendable {
        let disk: DiskHost
        let pending = Atomic<Int>(0)

        init(_ disk: DiskHost) { self.disk = disk }
    }

    init(
        _ directory: NodeDirectory, loop: any EventLoop, snapshots: any EventLoop, transfers: any EventLoop,
        isInMemory: Bool
    ) {
        power = SharedSwitch()
        shelf = Shelf(DiskHost(directory: directory, power: power, isInMemory: isInMemory))
        self.loop = loop
        self.snapshots = snapshots
        self.transfers = .makeBoxSendingValue(SnapshotTransferFiles(), eventLoop: transfers)
        path = directory.path
        self.isInMemory = isInMemory
    }

    /// Cuts the disk's power at once, even during a write.
    func cutPower() { power.isOn = false }

    /// Runs `body` on the disk's thread.
    func execute(_ body: @escaping @Sendable (DiskHost) -> Void) {
        shelf.pending.add(1, ordering: .relaxed)
        loop.execute { [shelf] in
            body(shelf.disk)
            shelf.pending.subtract(1, ordering: .releasing)
        }
    }

    /// Runs `body` on the disk's thread, and returns its result on `loop`.
    func submit<Value: Sendable>(
        on loop: any EventLoop, _ body: @escaping @Sendable (DiskHost) throws -> Value
    ) -> EventLoopFuture<Value> {
        shelf.pending.add(1, ordering: .relaxed)
        return self.loop.submit { [shelf] in
            defer { shelf.pending.subtract(1, ordering: .releasing) }
            return try body(shelf.disk)
        }.hop(to: loop)
    }

    /// The disk for direct use on the host's loop; `nil` while the disk's thread has work.
    var idleDisk: DiskHost? { shelf.pending.load(ordering: .acquiring) == 0 ? shelf.disk : nil }
}

struct Weak<Object: AnyObject> {
    private(set) weak var object: Object?

    init(_ object: Object) { self.object = object }
}

/// Numbers for client calls, unique in the cluster. Thread-safe.
package final class CallNumbers: Sendable {
    private let next: Atomic<UInt64>

    package init() { next = Atomic(1) }

    /// Creates numbers for a new process of `node`. The upper 16 bits are the node's ID. The next 16 are random, so that
    /// the node's next process has other numbers.
    package init(of node: NodeID) {
        next = Atomic(UInt64(node.rawValue) << 48 | UInt64.random(in: 0...0xffff) << 32 | 1)
    }

    /// A number above all that were drawn.
    package var unused: UInt64 { next.load(ordering: .relaxed) }

    package func draw() -> UInt64 { next.add(1, ordering: .relaxed).oldValue }
}
