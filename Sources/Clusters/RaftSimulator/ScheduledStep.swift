import KeyValue
import RaftCore
import RaftReplica

/// A scheduled step of a simulated world. `run` is the number of a node's run: what was scheduled in an earlier run is
/// ignored.
enum ScheduledStep: Sendable {
    /// A message arrives.
    case delivery(Message, number: UInt64)
    /// A removal notice arrives.
    case notice(PeerNotice, server: Int)
    /// A node has read the messages that arrived together.
    case read(server: Int, run: UInt64)
    /// A node's deadline may have passed.
    case wake(server: Int, run: UInt64)
    /// A node's disk was opened, closed or restored. It is `indirect`, because it would make all cases large.
    indirect case handled(server: Int, Replica.DiskOperation)
    /// A node's disk completed a sync.
    case synced(server: Int, run: UInt64)
    /// A node's snapshot is written.
    case snapshotWritten(server: Int, run: UInt64)
    /// A node's present task with snapshot files is done.
    case snapshotTask(server: Int, run: UInt64)
    /// A client's request arrives at a node.
    case request(ClientRequest, server: Int, client: Int)
    /// A node handles the requests that it has gathered.
    case requests(server: Int)
    /// A request arrives that another node has forwarded.
    case forwarded(ClientRequest, server: Int, from: Requester, ClusterID)
    /// The leader's reply to a forwarded request arrives at the node that forwarded it, or that node stops waiting
    /// for it.
    case leaderReply(Reply, server: Int, run: UInt64)
    /// A reply arrives at its client.
    case reply(Reply, client: Int)
    /// A client's deadline may have passed, or its next call is due.
    case client(Int)
    /// A write of the load may be due.
    case load
    /// A node became the leader, and may be asked to change the members.
    case elected(server: Int)
    /// The next random fault is due.
    case fault
    /// A paused node resumes, and a slow or hanging disk recovers.
    case repair(server: Int, run: UInt64)
    /// A stopped node restarts.
    case restart(server: Int)

    /// Whether it also happens while the clock is frozen. The network, the disks and clients' requests continue
    /// then; timers and faults don't.
    var isTimeless: Bool {
        switch self {
        case .delivery, .read, .handled, .synced, .snapshotWritten, .snapshotTask, .request, .requests, .forwarded,
            .leaderReply, .reply, .notice:
            true
        case .wake, .client, .load, .elected, .fault, .repair, .restart: false
        }
    }
}
