import ClusterControl
import ClusterTime
import NIOCore
import NIOPosix
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import EtcdCluster

let (n1, n2, n3) = (NodeID(1), NodeID(2), NodeID(3))

/// Members behind proxies. The tests send and receive for them. Node 1 has the member ID 0xa1, and so on.
final class ProxiedMembers {
    /// The sockets on which the members listen.
    private var members: [NodeID: TestSocket] = [:]
    private let ports = [n1: FreePort.any(), n2: FreePort.any()]
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let proxies: NIOLoopBound<PeerProxies>
    private let journal: NIOLoopBound<Journal>
    /// The ends of streams, which stay open as long as the stage.
    private var streams: [TestSocket] = []

    /// The reports so far, if the expected ones don't arrive.
    private struct Missing: Error { var reports: [ProxyReport] }

    /// The proxies' reports. Confined to the loop.
    private final class Journal {
        var reports: [ProxyReport] = []
        var waiting: [(isDone: ([ProxyReport]) -> Bool, promise: EventLoopPromise<[ProxyReport]>)] = []

        func wake() {
            waiting.removeAll { waiter in
                guard waiter.isDone(reports) else { return false }
                waiter.promise.succeed(reports)
                return true
            }
        }
    }

    init() throws {
        let loop = group.next()
        (journal, proxies) = try loop.submit {
            let journal = NIOLoopBound(Journal(), eventLoop: loop)
            let proxies = PeerProxies(loop: loop, clock: ClusterClock(rate: 1), seed: 1) { reports in
                journal.value.reports += reports
                journal.value.wake()
            }
            return (journal, NIOLoopBound(proxies, eventLoop: loop))
        }.wait()
        for (node, port) in ports {
            let member = try TestSocket.listener()
            members[node] = member
            try open(node, port: port, forwardsTo: member.port)
        }
    }

    /// Opens a proxy.
    func open(_ node: NodeID, port: Int, forwardsTo memberPort: Int = 1) throws {
        try group.next().flatSubmit { [proxies] in
            proxies.value.open(node, port: port, forwardsTo: memberPort)
        }.wait()
    }

    deinit {
        try? group.next().flatSubmit { [proxies] in proxies.value.close() }.wait()
        try? group.syncShutdownGracefully()
    }

    /// Runs `action` with the proxies, on their loop.
    @discardableResult
    func on<Result: Sendable>(_ action: @escaping @Sendable (PeerProxies) throws -> Result) throws -> Result {
        try group.next().submit { [proxies] in try action(proxies.value) }.wait()
    }

    /// Waits until the reports are as expected, and returns them. Fails after ten seconds.
    @discardableResult
    func reports(when isDone: @escaping @Sendable ([ProxyReport]) -> Bool) throws -> [ProxyReport] {
        try group.next().flatSubmit { [journal] in
            let promise = journal.eventLoop.makePromise(of: [ProxyReport].self)
            journal.value.waiting.append((isDone, promise))
            journal.value.wake()
            journal.eventLoop.scheduleTask(in: .seconds(10)) { promise.fail(Missing(reports: journal.value.reports)) }
            return promise.futureResult
        }.wait()
    }

    func port(of node: NodeID) -> Int { ports[node] ?? 0 }

    /// Connects to a member's peer port like another member.
    func dial(_ node: NodeID) throws -> TestSocket { try TestSocket(to: port(of: node)) }

    /// Accepts a connection that the proxy has opened to a member.
    func accept(at node: NodeID) throws -> TestSocket { try #require(members[node]).accept() }

    /// Kills a member.
    func kill(_ node: NodeID) { members.removeValue(forKey: node)?.close() }

    /// The headers of a member's request to another.
    func headers(from node: NodeID, to other: NodeID) -> String {
        """
        Host: 127.0.0.1:\(port(of: other))\r
        X-Server-From: a\(node.rawValue)\r
        X-Raft-To: a\(other.rawValue)\r
        X-Etcd-Cluster-Id: 77\r
        X-Peerurls: http://127.0.0.1:\(port(of: node))\r\n
        """
    }

    /// Opens a stream of messages from one member to another. The receiver connects.
    func openStream(from sender: NodeID, to receiver: NodeID, _ kind: String) throws -> (TestSocket, TestSocket) {
        let reading = try dial(sender)
        try reading.write(
            "GET /raft/stream/\(kind)/a\(receiver.rawValue) HTTP/1.1\r\n\(headers(from: receiver, to: sender))\r\n")
        let writing = try accept(at: sender)
        #expect(try writing.readHead().first == "GET /raft/stream/\(kind)/a\(receiver.rawValue) HTTP/1.1")
        try writing.write("HTTP/1.1 200 OK\r\nX-Server-Version: 3.4.23\r\nTransfer-Encoding: chunked\r\n\r\n")
        #expect(try reading.readHead().first == "HTTP/1.1 200 OK")
        streams += [writing, reading]
        return (writing, reading)
    }
}

extension [ProxyReport] {
    /// The messages that were sent.
    var sent: [WireMessage] { compactMap { if case .sent(let message, _) = $0 { message } else { nil } } }
    /// The numbers of the messages that were delivered.
    var delivered: [UInt64] { compactMap { if case .delivered(let message) = $0 { message.number } else { nil } } }
    /// The messages that were lost.
    var lost: [MessageLost] { compactMap { if case .lost(let message) = $0 { message } else { nil } } }
}
