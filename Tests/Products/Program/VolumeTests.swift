import Effort
import Foundation
import TestSupport
import Testing

/// Node processes that start without their volumes, and later with them.
@Suite(.long, .serialized, .timeLimit(.minutes(10)))
struct VolumeTests {
    private let nodes: NodeProcesses

    init() throws { nodes = try NodeProcesses() }

    /// Starts a follower without its volume, which is then called `volume`. Returns the follower.
    private func forgetVolume() throws -> Int {
        try nodes.found()
        let follower = try nodes.leader() % 3 + 1
        try nodes.swapDisk(of: follower, shelving: "volume")
        try nodes.start(follower)
        try nodes.wait(forStatusOf: follower, toContain: "lacks its volume")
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
        let health = nodes.ask(follower, "GET /health")
        #expect(health.status == 503 && health.body.contains("it has no vote"), "\(health)")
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
        #expect(nodes.ask(node, "GET /health").status == 503)
        let status = try nodes.status("--strict")
        #expect(status.status == 1 && status.errors.contains(cause) && !status.errors.contains("any 1 of"))
        try nodes.wait("the advice of watch") {
            try Program.run(["watch", "--plain", nodes.addresses], input: "status\n").output.contains(remedy)
        }
        try nodes.removeAndAdd(node)
    }

    @Test("two nodes in the wrong directory found no second cluster, and their disks bring the first one back")
    func wrongDirectory() throws {
        try nodes.found()
        try nodes.set("x", "precious", at: 1)
        nodes.kill(1)
        for node in 2...3 { try nodes.swapDisk(of: node, shelving: "volume-\(node)") }
        try nodes.start(2, 3)
        // A problem is logged after three seconds, which is enough for many elections.
        try nodes.wait("n2 to wait") { try nodes.log(of: 2).contains("n2 is empty, and waits for n1, because") }
        let refusal = nodes.ask(2, "GET /kv/x")
        #expect(refusal.status == 503 && refusal.body.contains("waits for n1"), "\(refusal)")
        #expect(try nodes.status().errors.contains("no node that answers has a log: start n1"))
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("\(Program.path) watch \(nodes.addresses)", until: "n2 and n3 are empty")
        try nodes.start(1)
        try nodes.wait("the advice") { try nodes.status().errors.contains("restart them with the right ones") }
        try nodes.wait("the survivor's reason") { nodes.ask(1, "GET /health").body.contains("n2 came back empty") }
        try nodes.swapDisk(of: 2, shelving: "empty", mounting: "volume-2")
        try nodes.start(2)
        #expect(try nodes.get("x", at: 2) == "precious")
    }

    @Test("emptied nodes give no vote to a survivor with a disk of 0.5.0, which doesn't list their logs")
    func olderSurvivor() throws {
        let released = try ReleasedTests.unpack("disks.tar.gz", of: .eighth, with: "gzip -dc | tar -x")
        func mount(_ node: Int) throws {
            try FileManager.default.copyItem(
                atPath: released.path + "/processes/n\(node)", toPath: nodes.path("n\(node)"))
        }
        try mount(1)
        try nodes.start(1, 2, 3)
        try nodes.wait("the advice") { try nodes.status().errors.contains("most members have lost their disks") }
        try nodes.swapDisk(of: 2, shelving: "empty")
        try mount(2)
        try nodes.start(2)
        #expect(try nodes.get("hello", at: 2) == "world")
    }

    @Test("first members that start one by one, and crash in between, all become voters")
    func firstStart() throws {
        try nodes.start(3, 1)
        nodes.kill(3)
        try nodes.start(2)
        try nodes.wait(forStatusOf: 2, toContain: "waits for n3,")
        for command in ["wipe 2", "undo"] { #expect(nodes.ask(2, "POST /fault", command).status == 200) }
        try nodes.start(3)
        nodes.kill(1)
        try nodes.start(1)
        try nodes.waitUntilWell()
    }

    @Test("a wiped node that has started again names its old directory, and moving that back works")
    func wipedAndStarted() throws {
        try nodes.found()
        try nodes.set("x", "precious", at: 3)
        for command in ["wipe 3", "revive 3"] { #expect(nodes.ask(3, "POST /fault", command).status == 200) }
        try nodes.wait(forStatusOf: 3, toContain: "n3.wiped-1")
        try nodes.swapDisk(of: 3, shelving: "empty", mounting: "n3.wiped-1")
        try nodes.start(3)
        try nodes.waitUntilWell()
    }

    @Test("status points to heal if all nodes are wiped, and heal accepts a disk that was moved back by hand")
    func allWiped() throws {
        try nodes.found()
        try nodes.set("x", "precious", at: 1)
        for node in nodes.all { #expect(nodes.ask(node, "POST /fault", "wipe \(node)").status == 200) }
        #expect(try nodes.status().errors.contains("no node runs: undo the faults with raft-tui heal"))
        try FileManager.default.moveItem(atPath: nodes.path("n3.wiped-1"), toPath: nodes.path("n3"))
        try Program.run(["heal", nodes.addresses, "--secret-file", nodes.path("secret")])
        try nodes.waitUntilWell()
        #expect(try nodes.get("x", at: 3) == "precious")
    }

    @Test("an empty disk from another founding is the one that gets the blame")
    func otherMark() throws {
        // The first election is half a minute away.
        for node in nodes.all { try nodes.start(node, options: ["--election-timeout", "30s"]) }
        for node in nodes.all { try nodes.wait(forStatusOf: node, toContain: "founding") }
        for node in nodes.all {
            try nodes.wait("the marks") { !nodes.ask(node, "GET /status").body.contains("problems") }
        }
        for node in nodes.all { try nodes.swapDisk(of: node, shelving: "marked-\(node)") }
        try nodes.found()
        try nodes.swapDisk(of: 1, shelving: "volume", mounting: "marked-1")
        try nodes.start(1)
        try nodes.wait("the advice") {
            try nodes.status().errors.contains("n1 has an empty disk from another founding")
        }
    }

    @Test("heal brings wiped disks back, also that of a node that was down, and after later faults")
    func healedWipes() throws {
        try nodes.found()
        try nodes.set("x", "precious", at: 1)
        for (node, command) in [(1, "wipe 1"), (1, "cut 1-3"), (2, "kill 2"), (2, "wipe 2")] {
            #expect(nodes.ask(node, "POST /fault", command).status == 200)
        }
        #expect(try nodes.status().output.contains("wipe 2"))
        let healed = try Program.run(["heal", nodes.addresses, "--secret-file", nodes.path("secret")]).output
        #expect(healed.contains("n1 has its wiped disk back") && healed.hasSuffix("healed: revive 2\n"), "\(healed)")
        try nodes.waitUntilWell()
        #expect(try nodes.get("x", at: 2) == "precious")
    }
}
