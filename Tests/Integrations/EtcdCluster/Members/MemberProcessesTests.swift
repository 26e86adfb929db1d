import TestSupport
import Essentials
import NIOCore
import NIOPosix
import Platform
import RaftCore
import Testing

@testable import EtcdCluster

/// A shell takes the place of etcd.
@Suite("the members' processes") final class MemberProcessesTests {
    private let home: TemporaryDirectory
    private var directory: String { home.path }
    private let processes: MemberProcesses
    private let (first, second) = (NodeID(1), NodeID(2))

    init() throws {
        home = try TemporaryDirectory()
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        processes = try MemberProcesses(EtcdProgram(path: "/bin/sh", version: "3.5.1"), loop: loop, removing: home.path)
    }

    deinit { processes.end() }

    private func start(_ node: NodeID, _ script: String) throws -> EventLoopFuture<MemberExit> {
        try processes.start(node, arguments: ["-c", script], log: "\(directory)/\(node).log")
    }

    @Test("an untested version of etcd is marked as such") func version() {
        #expect(EtcdProgram.version(in: "etcd Version: 3.6.1\nGit SHA: e8732fb5f\n") == "3.6.1")
        #expect(EtcdProgram.name(version: "3.7.0") == "etcd 3.7.0 (not tried)")
        #expect(EtcdProgram.name(version: "3.6.1") == "etcd 3.6.1")
        #expect(throws: EtcdFailure.self) { try EtcdProgram(path: "/bin/echo") }
        #expect(throws: EtcdFailure.self) { try EtcdProgram(path: self.directory + "/missing") }
    }

    @Test("a member that ends reports the reason") func exit() async throws {
        let end = try await start(first, #"echo '{"level":"fatal","msg":"m","error":"no port"}'; exit 3"#).get()
        #expect(end.status == 3 && end.reason == "m: no port" && end.signal == nil)
        #expect(!processes.isRunning(first))
    }

    @Test("a killed member can be started again at once", arguments: [false, true]) func kill(isPaused: Bool)
        async throws
    {
        let end = try start(first, "exec sleep 600")
        #expect(throws: EtcdFailure.self) { _ = try self.start(self.first, "true") }
        if isPaused { processes.pause([first]) }
        processes.kill([first, second])
        #expect(try await end.get().signal == SIGKILL)
        #expect(try await start(first, "exit 4").get().status == 4)
    }

    @Test("at the end all members and their directory are gone") func end() async throws {
        let ends = [try start(first, "exec sleep 600"), try start(second, "exec sleep 600")]
        processes.pause([second])
        processes.end()
        for end in ends { #expect(try await end.get().signal == SIGKILL) }
        #expect(access(directory, F_OK) != 0)
        #expect(throws: EtcdFailure.self) { _ = try self.start(self.first, "true") }
    }

    @Test("a member inherits only its output from this process") func inheritance() async throws {
        let socket = socket(AF_INET, System.streamSocket, 0)
        defer { close(socket) }
        // Descriptor 3 is the pipe that shows when the process has ended.
        let end = try await start(first, "ls /proc/$$/fd | tr '\\n' ' '; exit 1").get()
        #expect(end.reason?.hasPrefix("0 1 2 3") == true && end.reason?.contains(" \(socket) ") == (socket == 3))
    }

    @Test("variables for etcd and proxies are removed from its environment") func environment() {
        let variables = ["ETCD_NAME": "x", "http_proxy": "x", "NO_PROXY": "x", "PATH": "/bin"]
        let left = EtcdProgram.environment(from: variables)
        #expect(
            left["PATH"] == "/bin" && left["ETCD_NAME"] == nil && left["http_proxy"] == nil && left["NO_PROXY"] == nil)
    }
}

@Suite("the end of a member's process") struct MemberExitTests {
    @Test("the reason quotes etcd's own error") func reasons() {
        let inUse = "listen tcp 127.0.0.1:2379: bind: address already in use"
        let fatal = """
            {"level":"warn","ts":"…","msg":"failed to start etcd","error":"\(inUse)"}
            {"level":"fatal","ts":"…","msg":"discovery failed","error":"\(inUse)"}

            """
        #expect(MemberExit.reason(in: fatal) == inUse)
        let unknownFlag = "flag provided but not defined: -nix"
        #expect(MemberExit.reason(in: unknownFlag + "\nUsage:\n\n  etcd [flags]\n") == unknownFlag)
        let panic = """
            {"level":"info","ts":"…","msg":"starting"}
            panic: tocommit(23) is out of range [lastIndex(22)]. Was the raft log corrupted, truncated, or lost?

            goroutine 125 [running]:
            """
        #expect(MemberExit.reason(in: panic)?.hasPrefix("panic: tocommit(23)") == true)
        #expect(MemberExit.reason(in: "") == nil)
    }

    @Test("a killed member has no reason") func killed() {
        let end = MemberExit(9, log: "x")
        #expect(end.signal == 9 && end.status == nil && end.reason == nil)
    }
}
