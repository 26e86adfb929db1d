import Effort
import Foundation
import Platform
import TestSupport
import Testing

/// Node processes that start without their volumes, and later with them.
@Suite(.long, .serialized, .timeLimit(.minutes(10)))
struct VolumeTests {
    private let nodes: NodeProcesses

    init() throws { nodes = try NodeProcesses() }

    /// Starts a follower without its volume, which is then called `volume`. Returns the follower.
    private func forgetVolume() throws -> Int {
        try nodes.startAndMeet()
        let follower = try nodes.leader() % 3 + 1
        try nodes.swapDisk(of: follower, shelving: "volume")
        try nodes.start(follower)
        try nodes.wait(forStatusOf: follower, toContain: "restart it with the volume")
        return follower
    }

    @Test("a node works again on its volume without a command, and outlives the leader", arguments: [false, true])
    func comesBack(isWritten: Bool) throws {
        let follower = try forgetVolume()
        if isWritten {
            try nodes.set("x", "1", at: follower)
            #expect(try nodes.get("x", at: follower) == "1")
        }
        #expect(try nodes.status("--strict").status == 1)
        try nodes.swapDisk(of: follower, shelving: "empty", mounting: "volume")
        try nodes.start(follower)
        try nodes.waitUntilWell()
        nodes.kill(follower % 3 + 1)
        try nodes.set("y", "2", at: follower)
    }

    @Test("a volume that was replaced says so everywhere, and the remedy works")
    func replaced() throws {
        let node = try forgetVolume()
        try nodes.removeAndAdd(node)
        try nodes.swapDisk(of: node, shelving: "latest", mounting: "volume")
        try nodes.start(node)
        let (cause, remedy) = ("n\(node) runs on an old disk", "type remove \(node) and then add \(node)")
        try nodes.wait("the warning") { try nodes.log(of: node).contains(cause) }
        try nodes.wait(forStatusOf: node, toContain: remedy)
        #expect(nodes.ask(node, "GET /metrics").body.contains("\nraft_is_voter 0"))
        let status = try nodes.status("--strict")
        #expect(status.status == 1 && status.errors.contains(cause) && !status.errors.contains("any 1 of"))
        try nodes.wait("the advice of watch") {
            try Program.run(["watch", "--plain", nodes.addresses], input: "status\n").output.contains(remedy)
        }
        try nodes.removeAndAdd(node)
    }

    /// Starts n1 so that it hangs while it reads its disk, and n2 and n3 with empty disks. Then kills n1, and repairs its disk.
    private func interruptReading() throws {
        let identity = nodes.path("n1/identity")
        try FileManager.default.moveItem(atPath: identity, toPath: nodes.path("identity"))
        try #require(mkfifo(identity, 0o600) == 0)
        try nodes.launch(1, nodes.arguments(of: 1))
        try nodes.wait(forStatusOf: 1, toContain: "still reading its disk")
        try nodes.start(2, 3)
        // A problem is logged after three seconds, and a silent peer is awaited for only one.
        for node in 2...3 {
            try nodes.wait("n\(node) to wait") { try nodes.log(of: node).contains("because n1 is still reading") }
        }
        let status = try nodes.status()
        #expect(status.status == 1 && status.errors.hasSuffix("wait until n1 has read its disk\n"), "\(status)")
        nodes.kill(1)
        try nodes.wait(forStatusOf: 2, toContain: "the disk of n1 may belong to one")
        try FileManager.default.removeItem(atPath: identity)
        try FileManager.default.moveItem(atPath: nodes.path("identity"), toPath: identity)
    }

    @Test("emptied nodes wait for a survivor that reads its disk, and the volumes bring the cluster back")
    func survivor() throws {
        try nodes.startAndMeet()
        try nodes.set("x", "precious", at: 1)
        nodes.kill(1)
        for node in 2...3 { try nodes.swapDisk(of: node, shelving: "volume-\(node)") }
        try interruptReading()
        try nodes.start(1)
        try nodes.wait("the advice") { try nodes.status().errors.contains("restart them with the volumes") }
        try nodes.swapDisk(of: 2, shelving: "empty", mounting: "volume-2")
        try nodes.start(2)
        #expect(try nodes.get("x", at: 2) == "precious")
    }

    @Test("if the survivor is too late, status says how to get its keys back, and that works")
    func lateSurvivor() throws {
        try nodes.startAndMeet()
        try nodes.set("x", "precious", at: 1)
        nodes.kill(1)
        for node in 2...3 { try nodes.swapDisk(of: node, shelving: "volume-\(node)") }
        try nodes.start(2, 3)
        try nodes.set("y", "new", at: 2)
        try nodes.start(1)
        try nodes.wait(forStatusOf: 1, toContain: "excluded")
        let status = try nodes.status("--strict")
        #expect(status.status == 1 && status.output.contains("restart them with the volumes"), "\(status)")
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("\(Program.path) watch \(nodes.addresses)", until: "n1 has the disk of another cluster")
        #expect(try !tmux.screen.contains("repairs"))
        for node in 2...3 { try nodes.swapDisk(of: node, shelving: "empty-\(node)", mounting: "volume-\(node)") }
        try nodes.start(2, 3)
        try nodes.waitUntilWell()
        #expect(try nodes.get("x", at: 2) == "precious")
    }

    @Test("emptied nodes wait for a survivor with a disk of 0.5.0, which doesn't list their logs")
    func olderSurvivor() throws {
        let released = try ReleasedTests.unpack("disks.tar.gz", of: .eighth, with: "gzip -dc | tar -x")
        try FileManager.default.copyItem(atPath: released.path + "/processes/n1", toPath: nodes.path("n1"))
        try interruptReading()
        try nodes.start(1)
        #expect(try nodes.get("hello", at: 2) == "world")
    }

    @Test("a first start that was interrupted twice still founds a cluster of all nodes")
    func firstStart() throws {
        try nodes.start(1)
        nodes.kill(1)
        try interruptReading()
        try nodes.start(1)
        try nodes.waitUntilWell()
    }
}
