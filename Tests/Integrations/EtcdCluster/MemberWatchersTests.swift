import TestSupport
import ClusterTime
import NIOCore
import NIOPosix
import Platform
import RaftCore
import Testing

@testable import EtcdCluster

/// A shell takes the place of etcd, and the test writes its log.
@Suite("watching etcd's members") struct MemberWatchersTests {
    private let node = NodeID(1)

    @Test("a member's entries are passed on in their order, whatever else is observed in between")
    func order() async throws {
        let directory = try TemporaryDirectory()
        let place = directory.path + "-members"
        for path in [place, place + "/n1", place + "/n1/member"] { #expect(mkdir(path, 0o700) == 0) }
        #expect(symlink(directory.path, place + "/n1/member/wal") == 0)
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let processes = try MemberProcesses(EtcdProgram(path: "/bin/sh", version: "3.5.1"), loop: loop, removing: place)
        defer { processes.end() }
        let inbox = SightingInbox()
        let (node, log) = (node, directory)
        try await loop.submit {
            let pulse = Pulse(loop: loop, processes: processes, tick: .milliseconds(100), clock: ClusterClock(rate: 1))
            let client = EtcdClient(FakeMembers(loop: loop, .three), timeout: .seconds(1))
            let watchers = MemberWatchers(loop: loop, client: client, directory: place, pulse: pulse, inbox: inbox)
            let member = MemberPlan(node: node, port: 1)
            try watchers.start(member, arguments: ["-c", "exec sleep 600"], log: place + "/n1.log")

            var writer = LogWriter()
            var end = try log.create("0000000000000000-0000000000000000.wal", writer.start())
            for index in stride(from: UInt64(1), to: 9, by: 2) {
                try end.write(writer.entry(index))
                watchers.handle([.sent(MemberWatchersTests.acknowledgement(of: index), due: nil)])
                watchers.beginRound()
                try end.write(writer.entry(index + 1))
                watchers.settle()
            }
            watchers.end()
        }.get()
        let entries = inbox.take().flatMap { sighting, _ -> [UInt64] in
            guard case .log(_, let records) = sighting else { return [] }
            return records.compactMap { if case .entry(let entry) = $0 { entry.index } else { nil } }
        }
        #expect(entries == Array(1...8))
    }

    private static func acknowledgement(of index: UInt64) -> WireMessage {
        var message = RaftMessage(type: .appendResponse)
        message.index = index
        return WireMessage(number: index, from: NodeID(1), to: NodeID(2), message: message, bytes: [])
    }
}
