import TestSupport
import Essentials
import RaftCore
import Testing

@testable import EtcdCluster

@Suite("the plan of an etcd cluster") struct PlanTests {
    private let plan = EtcdPlan(port: 23_900, token: "t", members: [NodeID(1), NodeID(2), NodeID(3)])

    @Test("members know each other by the proxies' ports, and listen on others") func arguments() throws {
        var options = EtcdOptions(timing: try EtcdTiming(pace: 0.1), flags: ["--snapshot-count", "10"])
        let arguments = plan.arguments(for: NodeID(2), directory: "/d", options: options)
        func value(_ name: String) -> String? { arguments.firstIndex(of: name).map { arguments[$0 + 1] } }
        #expect(
            value("--initial-cluster")
                == "n1=http://127.0.0.1:23911,n2=http://127.0.0.1:23912,n3=http://127.0.0.1:23913")
        #expect(value("--initial-advertise-peer-urls") == "http://127.0.0.1:23912")
        #expect(value("--listen-peer-urls") == "http://127.0.0.1:23922")
        #expect(value("--listen-client-urls") == "http://127.0.0.1:23902")
        #expect(value("--data-dir") == "/d/n2" && value("--initial-cluster-state") == "new")
        #expect(value("--heartbeat-interval") == "300" && value("--election-timeout") == "1500")
        #expect(arguments.suffix(2) == ["--snapshot-count", "10"])
        #expect(!arguments.contains { $0.hasPrefix("--pre-vote") })
        options.preVote = false
        #expect(plan.arguments(for: NodeID(2), directory: "/d", options: options).contains("--pre-vote=false"))
    }

    @Test("all ports of a cluster are different") func ports() {
        let ports = EtcdPlan.ports(from: 20_000)
        #expect(Set(ports).count == 27 && ports.allSatisfy { 20_000..<20_100 ~= $0 })
    }

    @Test("a pace scales the paper's times, within etcd's limits") func timing() throws {
        let paper = try EtcdTiming(pace: 1)
        #expect(paper.heartbeat == 30 && paper.election == 150)
        #expect(paper.latency == .milliseconds(10) ... .milliseconds(30))
        #expect(try EtcdTiming(pace: 0.003).election == 50_000)
        for pace in [0, 0.0029, 7, -1, .nan, .infinity] {
            #expect(throws: EtcdFailure.self) { try EtcdTiming(pace: pace) }
        }
    }
}

@Suite("the directory of an etcd cluster") struct EtcdDirectoryTests {
    private let directory: TemporaryDirectory
    private var path: String { directory.path }

    init() throws { directory = try TemporaryDirectory() }

    private func open(size: Int? = nil) throws -> EtcdDirectory { try EtcdDirectory(path: path, size: size) }

    @Test("a saved cluster keeps its ports and members") func kept() throws {
        var plan = try open(size: 2).plan
        #expect(plan.members == [NodeID(1), NodeID(2)])
        #expect(try open().plan == plan)
        plan.members.append(NodeID(3))
        try open().save(plan)
        #expect(try open(size: 3).plan == plan)
        #expect(throws: EtcdFailure.self) { try self.open(size: 2) }
    }

    @Test("only one dashboard at a time can use a directory") func locked() throws {
        let first = try open()
        #expect(throws: EtcdFailure.self) { try self.open() }
        withExtendedLifetime(first) {}
    }

    @Test("a directory with unknown files is rejected") func strange() throws {
        try Data("x".utf8).write(to: URL(filePath: path + "/notes"))
        #expect(throws: EtcdFailure.self) { try self.open() }
        try Data("{}".utf8).write(to: URL(filePath: path + "/cluster.json"))
        #expect(throws: EtcdFailure.self) { try self.open() }
    }

    @Test("no other cluster gets a cluster's ports, even while none of its members runs") func reserved() throws {
        let other = try TemporaryDirectory()
        let first = try open()
        let range = first.plan.port..<first.plan.port + 100
        let new = #expect(throws: EtcdFailure.self) { try EtcdDirectory(path: other.path, size: nil, range: range) }
        #expect(new?.description == "no free ports from \(first.plan.port) on")
        try FileManager.default.copyItem(atPath: path + "/cluster.json", toPath: other.path + "/cluster.json")
        let kept = #expect(throws: EtcdFailure.self) { try EtcdDirectory(path: other.path, size: nil) }
        #expect(kept?.description.hasPrefix("another cluster has the ports from \(first.plan.port) on") == true)
        withExtendedLifetime(first) {}
    }

    @Test("the error for a port in use names the port") func takenPort() throws {
        let port = try open().plan.member(NodeID(2)).advertisedPort
        let other = try TestSocket.listener(port: port)
        let failure = #expect(throws: EtcdFailure.self) { try self.open() }
        #expect(failure?.description.contains("\(port)") == true)
        withExtendedLifetime(other) {}
    }
}
