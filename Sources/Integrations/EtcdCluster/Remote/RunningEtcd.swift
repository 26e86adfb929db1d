import ClusterControl
import ClusterTime
import HTTP
import KeyValue
import NIOCore
import NIOPosix
import Platform
import RaftCore
import RaftEvents

/// An etcd cluster that runs already, anywhere. It is observed from outside, and changed only by confirmed commands.
///
/// Used from one thread. Only the initializer waits for the network.
package final class RunningEtcd: ObservedEtcd {
    package struct Options: Sendable {
        /// The addresses of one or more members, from which the others are found.
        package var addresses: [MemberAddress]
        /// The files for HTTPS.
        package var files = TLSFiles()
        /// The user that sends the requests; `nil` for a cluster without users.
        package var user: EtcdUser?
        /// Whether commands may change the cluster.
        package var canWrite = false
        /// Whether values are shown. If not, their lengths and digests are.
        package var showsValues = false

        package init(addresses: [MemberAddress]) { self.addresses = addresses }
    }

    let options: Options
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let client: EtcdClient
    private let polls: NIOLoopBound<MemberPolls>
    let inbox = FindingInbox()
    package let clock = ClusterClock(rate: 1)
    var observer = Observer()
    var roster: MemberList
    /// The latest state of each node that was emitted.
    var states: [NodeID: NodeKeyframe] = [:]
    var reports: [NodeID: NodeReport] = [:]
    /// Nodes that can't be reached now.
    var unreachable = NodeSet()
    /// The latest term in which a leader was seen, and an index: all entries after it are of this term. It is the index
    /// before the leader's last entry when the leader was first seen.
    var termStart = LogPosition.zero
    /// The nodes whose first status request has neither succeeded nor failed yet.
    private var untried: NodeSet
    /// The number of commands in progress.
    var openOrders = 0
    var lastCall: UInt64 = 0
    var load: LoadSchedule?
    /// A command that must be entered again, and when it was entered.
    var unconfirmed: (command: Command, at: Instant)?
    /// The next page of the keys that were listed last; `nil` if there are no more.
    var nextPage: KeyPage?
    var refusals: [CommandError] = []
    private var isClosed = false

    /// The time limits for a status request and for a client's request. etcd's own limit is 7 s.
    static let timeout = (state: TimeAmount.seconds(2), request: TimeAmount.seconds(8))

    /// Finds the members. Blocks until the given addresses have answered or timed out.
    package convenience init(_ options: Options) throws(EtcdFailure) {
        try self.init(options) { (loop) throws(EtcdFailure) in
            guard options.addresses.contains(where: \.isSecure) else {
                if !options.files.isEmpty { throw EtcdFailure("certificates need https:// in the address") }
                return HTTPClient(loop: loop, reusesConnections: true)
            }
            return try TLSTransport(loop: loop, files: options.files)
        }
    }

    /// - Parameter makeTransport: Creates the transport for an event loop.
    init(
        _ options: Options, over makeTransport: (any EventLoop) throws(EtcdFailure) -> any MemberTransport
    ) throws(EtcdFailure) {
        self.options = options
        let loop = group.next()
        var transport = try makeTransport(loop)
        if let user = options.user { transport = UserTransport(user, over: transport) }
        client = EtcdClient(transport, timeout: RunningEtcd.timeout.request)
        let stateClient = EtcdClient(transport, timeout: RunningEtcd.timeout.state)
        let version: String
        (roster, version) = try MemberSearch(client: stateClient, addresses: options.addresses).find()
        untried = NodeSet(roster.members.keys)
        let (inbox, clock) = (inbox, clock)
        do {
            polls = try loop.submit {
                NIOLoopBound(MemberPolls(client: stateClient, inbox: inbox, clock: clock), eventLoop: loop)
            }.wait()
        } catch { throw EtcdFailure("\(error)") }
        begin(version: version)
        follow()
    }

    private func begin(version: String) {
        observer.ids = roster.nodes
        // The settings of a running cluster can't be read.
        let defaults = Settings(etcd: version, heartbeat: .milliseconds(100), election: .seconds(1))
        var began = ClusterBegan(running: members, settings: SettingsChanged(defaults))
        began.engine = EtcdProgram.name(version: version)
        observer.emit(.began(began))
    }

    /// Polls the current members. A member that names no usable address counts as unreachable.
    func follow() {
        let addresses = roster.members.compactMapValues(\.address)
        polls.eventLoop.execute { [polls] in polls.value.follow(addresses) }
        for (node, member) in roster.members where member.address == nil {
            untried.remove(node)
            markUnreachable(
                node, reason: "it names no \(roster.isSecure ? "https" : "http") address for clients")
        }
    }

    // MARK: - The cluster

    package var members: [NodeID] { roster.members.keys.sorted() }

    package var hasStarted: Bool { true }

    /// Does nothing: the members run already.
    package func start() {}

    package func prepare(_ boot: Boot) throws(CommandError) { throw .alreadyStarted }

    package var isSettled: Bool { untried.isEmpty && openOrders == 0 }

    func handle(_ finding: MemberAnswer) {
        switch finding {
        case .raft(let node, let status, let requestedAt):
            untried.remove(node)
            handle(status, of: node, requestedAt: requestedAt)
        case .status(let node, let status): handle(status, of: node)
        case .lost(let node, let reason):
            untried.remove(node)
            markUnreachable(node, reason: reason)
        case .members(let list): handle(list)
        case .answered(let answer, let next): end(answer, next: next)
        case .done(let command, let failure):
            openOrders -= 1
            if let failure {
                refuse(failure)
            } else {
                observer.emit(.command(CommandDone(remark: "\(command): done")))
            }
        }
    }

    /// Disconnects. The cluster keeps running.
    package func close() {
        guard !isClosed else { return }
        isClosed = true
        polls.eventLoop.execute { [polls] in polls.value.end() }
        try? group.syncShutdownGracefully()
    }

    deinit { close() }
}
