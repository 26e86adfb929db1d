import KeyValue
import NIOCore
import RaftCore
import RealNode

/// Clients that write without a pause: each has one open write, and starts the next when the open one is answered. They
/// share an event loop, and send writes that start together in one batch.
final class ClosedLoop {
    /// A client with its own session, so that each of its writes is applied once.
    private struct Writer {
        let session: String
        let operation: KeyValue.Operation
        var sequence: UInt64 = 0
        /// Whether a write was answered, so the cluster knows the session.
        var isKnown = false
        /// When the open write was sent, in nanoseconds.
        var start: UInt64 = 0
    }

    private let loop: any EventLoop
    private let hosts: [NodeID: HostReference]
    private let nodes: [NodeID]
    private var leader: NodeID
    private var writers: [Writer]
    private var isOver = false
    /// The earliest time at which a failure may select the next node. Without it, several failures at once would skip
    /// nodes.
    private var nextTurn = NIODeadline.now()
    private var record = Record()

    /// The measurements since the last ``takeRecord()``.
    struct Record: Sendable {
        var latencies = Latencies()
        var failures = 0
        var firstFailure: String?
    }

    /// The delay before a client's next write after a failure.
    private static let pause = TimeAmount.milliseconds(20)

    init(
        loop: any EventLoop, hosts: [NodeID: HostReference], leader: NodeID, clients: Int, valueSize: Int
    ) {
        self.loop = loop
        self.hosts = hosts
        self.leader = leader
        nodes = hosts.keys.sorted()
        let value = Bytes(repeating: UInt8(ascii: "v"), count: valueSize)
        writers = (1...clients).map { number in
            Writer(session: "w\(number)", operation: .set(key: Bytes("w\(number)".utf8), value: value))
        }
    }

    func start() { write(writers.indices.map { $0 }) }

    /// Starts no more writes.
    func end() { isOver = true }

    /// Returns the measurements since the last call.
    func takeRecord() -> Record {
        defer { record = Record() }
        return record
    }

    /// Passes replies from the nodes' event loops to this one.
    private lazy var replies = {
        let box = NIOLoopBound(self, eventLoop: loop)
        return ReplyChannel { [loop] replies in
            loop.execute { box.value.take(replies) }
        }
    }()

    private func write(_ indexes: [Int]) {
        guard !isOver, let host = hosts[leader] else { return }
        let now = NIODeadline.now().uptimeNanoseconds
        var requests: [ClientRequest] = []
        requests.reserveCapacity(indexes.count)
        for index in indexes { requests.append(next(index, at: now)) }
        host.execute { [replies, requests] in $0.submit(requests, to: replies) }
    }

    private func next(_ index: Int, at now: UInt64) -> ClientRequest {
        writers[index].sequence += 1
        writers[index].start = now
        let writer = writers[index]
        let command = SessionCommand(
            client: writer.session, sequence: writer.sequence, firstIncomplete: writer.isKnown ? writer.sequence : 1,
            operation: writer.operation)
        return ClientRequest(id: UInt64(index), kind: .write(command))
    }

    private func take(_ replies: [Reply]) {
        let now = NIODeadline.now().uptimeNanoseconds
        var answered: [Int] = []
        answered.reserveCapacity(replies.count)
        var failed: [Reply] = []
        for reply in replies {
            let index = Int(reply.id)
            if case .ok = reply.result {
                writers[index].isKnown = true
                record.latencies.add(now - writers[index].start)
                answered.append(index)
            } else {
                failed.append(reply)
            }
        }
        if !answered.isEmpty { write(answered) }
        if !failed.isEmpty { fail(failed) }
    }

    /// Handles writes that failed or have an unknown outcome. Their clients start the next after a pause, all at the
    /// same node.
    private func fail(_ replies: [Reply]) {
        guard !isOver else { return }
        record.failures += replies.count
        record.firstFailure = record.firstFailure ?? "\(replies[0].result)"
        if case .notLeader(let known?) = replies[0].result {
            leader = known
        } else if nextTurn <= .now() {
            leader = nodes.first { $0 > leader } ?? nodes[0]
            nextTurn = .now() + ClosedLoop.pause
        }
        let box = NIOLoopBound(self, eventLoop: loop)
        loop.scheduleTask(in: ClosedLoop.pause) { [indexes = replies.map { Int($0.id) }] in box.value.write(indexes) }
    }
}
