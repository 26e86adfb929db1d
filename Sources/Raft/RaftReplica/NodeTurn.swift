import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

/// One turn of a real node. Its changes can be repeated on a copy of the replica. Its outputs show what happens in the
/// sockets and on the disk without that.
package final class NodeTurn: Sendable {
    package enum Change: Sendable {
        case step(Replica.Input, at: Instant)
        case other(@Sendable (inout Replica) -> Void)
    }

    package enum Output: Sendable {
        case message(Message, number: UInt64)
        case notice(PeerNotice, to: NodeID)
        indirect case reply(Reply, to: Requester)
        indirect case sync(Sync)
        indirect case draft(SnapshotDraft)
        indirect case task(SnapshotTask)
        indirect case operation(Replica.DiskOperation)
    }

    /// The writes that share one sync, and the disk's condition when they began.
    package struct Sync: Sendable {
        package let writes: [Write]
        package let clusterID: ClusterID?
        package let identity: Identity?
        package let condition: DiskCondition
    }

    package let node: NodeID
    package let changes: [Change]
    package let outputs: [Output]
    package let end: Instant

    package init(of node: NodeID, _ changes: [Change], _ actions: Replica.Actions, disk: DiskCondition, end: Instant) {
        // The driver reuses the arrays of `actions`, so none of them is kept.
        var outputs = actions.messages.map { Output.message($0.message, number: $0.number) }
        for (notice, peer) in actions.notices { outputs.append(.notice(notice, to: peer)) }
        for (reply, requester) in actions.replies { outputs.append(.reply(reply, to: requester)) }
        if actions.hasWrites {
            let writes = actions.writes.map { $0 }
            let sync = Sync(writes: writes, clusterID: actions.clusterID, identity: actions.identity, condition: disk)
            outputs.append(.sync(sync))
        }
        if let draft = actions.draft { outputs.append(.draft(draft)) }
        if let task = actions.task { outputs.append(.task(task)) }
        if let operation = actions.diskOperation { outputs.append(.operation(operation)) }
        self.node = node
        self.changes = changes
        self.outputs = outputs
        self.end = end
    }

    /// Repeats the turn on a replica in the state before it.
    package func replay(on replica: inout Replica, into actions: inout Replica.Actions) {
        for change in changes {
            switch change {
            case .step(let input, let time): replica.step(input, at: time)
            case .other(let body): body(&replica)
            }
        }
        replica.endTurn(at: end, into: &actions)
    }

    // MARK: - Memory

    /// The approximate memory of a turn, a request, a reply or a write without its contents.
    private static let overhead = 160

    /// The approximate memory that the turn takes. A command counts when it arrives and when it is written, because the
    /// log and the store each have its value.
    var bytes: Int {
        var bytes = NodeTurn.overhead
        bytes += changes.capacity * MemoryLayout<Change>.stride + outputs.capacity * MemoryLayout<Output>.stride
        for case .step(let input, _) in changes { bytes += NodeTurn.bytes(of: input) }
        for output in outputs {
            switch output {
            case .message, .notice: break
            case .sync(let sync):
                for write in sync.writes { bytes += 2 * NodeTurn.overhead + DataSize(write.entries).bytes }
            case .reply, .draft, .task, .operation: bytes += NodeTurn.overhead
            }
        }
        return bytes
    }

    private static func bytes(of input: Replica.Input) -> Int {
        switch input {
        case .message(let message, _):
            switch message.body {
            case .append(let append): DataSize(append.entries).bytes
            case .snapshot(let chunk): chunk.bytes.count
            default: 0
            }
        case .requests(let requests, _, _): requests.reduce(0) { $0 + bytes(of: $1) }
        case .forwarded(let request, _, _): bytes(of: request)
        case .opened(let disk, _): DataSize(disk.recovered.entries).bytes + DataSize(disk.machine).bytes
        case .taskDone(.snapshotArrived(let arrived)?): DataSize(arrived.machine).bytes
        case .taskDone(.raft(.snapshot(.read(let part, _)))?): part.bytes.count
        default: 0
        }
    }

    private static func bytes(of request: ClientRequest) -> Int {
        if case .write(let command) = request.kind { overhead + command.operation.bytes } else { overhead }
    }
}
