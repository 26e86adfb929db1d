import Effort
import Foundation
import Synchronization
import TestSupport
import Testing

/// Four clients that write until their node is gone.
private final class Writers: Sendable {
    let statuses = Mutex<[Int]>([])
    let group = DispatchGroup()

    init(to port: Int) {
        for _ in 1...4 { DispatchQueue.global().async(group: group) { self.write(to: port) } }
    }

    private func write(to port: Int) {
        while true {
            let status = NodeProcesses.ask(port: port, "POST /kv/n/incr").status
            if status == 0 { return }
            statuses.withLock { $0.append(status) }
        }
    }
}

/// Node processes that are started in the wrong way, and what `status`, `/health` and their logs say.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct OperatorTests {
    private let nodes: NodeProcesses

    init() throws { nodes = try NodeProcesses() }

    /// Waits until `status` reports something. Returns its exit status.
    @discardableResult
    private func awaitDiagnosis(_ text: String) throws -> Int {
        var status = 0
        try nodes.wait(text) {
            let ending = try Program.run(["status", nodes.addresses], status: nil)
            status = Int(ending.status)
            return ending.errors.contains(text)
        }
        return status
    }

    /// A long wait for answers, so that a busy machine doesn't make a peer look unreachable.
    private let patient = ["--election-timeout", "3s"]

    @Test("empty nodes found no cluster beside a node that ran alone, and join it when they are added")
    func growing() throws {
        try nodes.start(1, isAlone: true)
        try nodes.set("x", "precious", at: 1)
        try nodes.start(2, options: patient)
        try awaitDiagnosis("n1 rejects n2: restart n1 with n2,n3 in --peers, and then type add 2")
        nodes.kill(1)
        try nodes.start(1)
        try nodes.start(3, options: patient)
        try nodes.wait(forStatusOf: 3, toContain: "n3 runs, but isn't a member")
        try nodes.set("y", "1", at: 1)
        #expect(try awaitDiagnosis("n2 runs, but isn't a member") == 0)
        #expect(try nodes.status("--strict").errors.contains("not in order: n2, n3\n"))
        let health = nodes.ask(3, "GET /health")
        #expect(health.status == 503 && health.body.contains("type add 3"))
        try nodes.order("add 2 3")
        #expect(try nodes.get("x", at: 3) == "precious")
        try nodes.wait("health") { nodes.ask(3, "GET /health").status == 200 }
    }

    @Test("status fails while two clusters serve, and an exclusion ends with the other cluster")
    func twoClusters() throws {
        try nodes.found()
        try nodes.swapDisk(of: 1, shelving: "volume")
        try nodes.set("x", "theirs", at: 2)
        try nodes.start(1, isAlone: true)
        try nodes.set("x", "mine", at: 1)
        #expect(try awaitDiagnosis("founded separately") == 1)
        nodes.kill(1)
        try nodes.start(1)
        try nodes.wait(forStatusOf: 1, toContain: "excluded")
        nodes.kill(2, 3)
        for name in ["n2", "n3"] { try FileManager.default.removeItem(atPath: nodes.path(name)) }
        try nodes.start(2, 3)
        #expect(try nodes.get("x", at: 1) == "mine")
    }

    @Test("a node that was once started with other members, and wrote nothing, takes those of its command line")
    func otherMembers() throws {
        try nodes.start(1, options: ["--peers", "7=127.0.0.1:\(FreePort.any())"], isAlone: true)
        nodes.kill(1)
        try nodes.found()
        try nodes.set("x", "1", at: 1)
        nodes.kill(1)
        try nodes.start(1)
        #expect(try nodes.get("x", at: 1) == "1")
    }

    @Test("status and the log name an address that can't be reached, and a secret's byte order mark", .long)
    func connections() throws {
        try nodes.start(1)
        try nodes.start(3, options: ["--raft", "127.0.0.1:\(FreePort.any())"])
        let text = "n1 can't reach n3 at \(nodes.arguments(of: 3)[4])"
        try awaitDiagnosis(text)
        #expect(try !Program.run(["status", nodes.addresses], status: nil).errors.contains("reach n2"))
        try (Data([0xef, 0xbb, 0xbf]) + Data(contentsOf: URL(filePath: nodes.path("secret")))).write(
            to: URL(filePath: nodes.path("marked")))
        try nodes.start(2, options: ["--secret-file", nodes.path("marked")])
        try awaitDiagnosis("that of n2 begins with a byte order mark")
        try nodes.wait("the warning") {
            try nodes.log(of: 1).contains("different secrets") && nodes.log(of: 1).contains(text)
        }
        #expect(try nodes.log(of: 1).ranges(of: text).count == 1)
    }

    @Test("peers may have names, a piped command waits for the cluster, and a stopping leader hands over", .long)
    func routine() throws {
        for node in 1...3 {
            // Only the lowercase name is read as an address, so this one is resolved.
            let peers = try #require(nodes.arguments(of: node).last).replacing("127.0.0.1", with: "LocalHost")
            try nodes.start(node, options: ["--peers", peers] + patient)
        }
        try nodes.set("x", "1", at: 1)
        let leader = try #require((1...3).first { nodes.ask($0, "GET /metrics").body.contains("\nraft_is_leader 1") })
        let watch = "\(Program.path) watch --plain --secret-file \(nodes.path("secret")) \(nodes.addresses)"
        #expect(try Program.command(["sh", "-c", "echo 'expect leader \(leader)' | \(watch)"]).output.contains("yes"))
        let other = leader % 3 + 1
        let lines = "remove \(other)\\nadd \(other)\\nexpect members \(leader) = 1,2,3\\n"
        let output = try Program.command(["sh", "-c", "printf '\(lines)' | \(watch)"]).output
        #expect(output.contains("yes") && !output.contains("error"), "\(output)")
        nodes.kill(leader, with: SIGTERM)
        #expect(try nodes.log(of: leader).contains("leadership handed over"))
    }

    @Test("the clients of a leader that gets SIGTERM are never told that the result is unknown", .long)
    func plannedStop() throws {
        try nodes.start(1, 2, 3, options: ["--election-timeout", "1s"])
        var acknowledged = 0
        for _ in 1...5 {
            for node in 1...3 { try nodes.set("x", "1", at: node) }
            let leader = try #require(
                (1...3).first { nodes.ask($0, "GET /metrics").body.contains("\nraft_is_leader 1") })
            let writers = Writers(to: nodes.httpPort(of: leader))
            try nodes.wait("some writes") { writers.statuses.withLock { $0.count } > 20 }
            nodes.kill(leader, with: SIGTERM)
            writers.group.wait()
            let statuses = writers.statuses.withLock { $0 }
            #expect(Set(statuses).isSubset(of: [200, 503]))
            try nodes.start(leader, options: ["--election-timeout", "1s"])
            // The system resets a connection that the node hasn't accepted yet. Such a request must have no effect.
            acknowledged += statuses.count { $0 == 200 }
            #expect(try nodes.get("n", at: leader) == "\(acknowledged)")
        }
    }

    @Test("with --strict, status and watch fail while a node is down, or a command is refused", .long)
    func strict() throws {
        try nodes.start(1, 2, 3)
        try nodes.wait("a healthy cluster") {
            try Program.run(["status", "--strict", nodes.addresses], status: nil).status == 0
        }
        nodes.kill(3)
        try nodes.wait("a majority") { try Program.run(["status", nodes.addresses], status: nil).status == 0 }
        #expect(
            try Program.run(["status", "--strict", nodes.addresses], status: 1).errors.contains("not in order: n3"))
        let output = try Program.run(["watch", "--plain", nodes.addresses], input: "remove 3\n").output
        #expect(output.hasSuffix("ended with 1 refusal or problem\n"), "\(output)")
        try Program.run(["watch", "--plain", "--strict", nodes.addresses], input: "remove 3\n", status: 1)
    }

    @Test("the salvage of a cluster's only member is a new beginning, also after damage")
    func salvage() throws {
        func founding() -> Substring? {
            nodes.ask(1, "GET /status").body.split(separator: "\n").first { $0.contains("founding") }
        }
        try nodes.start(1, isAlone: true)
        for value in ["kept", "damaged"] { try nodes.set("x", value, at: 1) }
        let before = founding()
        nodes.kill(1)
        let file = URL(filePath: nodes.path("n1/log-00000001"))
        var bytes = try Data(contentsOf: file)
        bytes[try #require(bytes.firstRange(of: Data("damaged".utf8))).lowerBound] ^= 1
        try bytes.write(to: file)
        try FileManager.default.createDirectory(atPath: nodes.path("n1/lost+found"), withIntermediateDirectories: true)
        #expect(try Program.run(["salvage", nodes.path("n1"), "--force"]).output.contains("All writes after entry"))
        try nodes.start(1, isAlone: true)
        #expect(try nodes.get("x", at: 1) == "kept" && founding() != before)
    }

    @Test("a node with --replaces founds no cluster, even with all its peers")
    func replacement() throws {
        try nodes.start(1, 2)
        try nodes.start(3, options: ["--replaces"])
        try nodes.wait(forStatusOf: 1, toContain: "n3 founds no cluster, because it was once started with --replaces")
    }

    @Test("empty nodes found no cluster beside a node that rejects them")
    func rejection() throws {
        try nodes.start(1, options: ["--cluster", "other"], isAlone: true)
        try nodes.start(2, 3, options: patient)
        for node in 2...3 { try awaitDiagnosis("rejects n\(node): n1 belongs to another cluster") }
        // Until n3 has answered, n2 rightly says that it waits for its first members.
        try nodes.wait("n2 to name the rejection") {
            nodes.ask(2, "GET /health").body.contains("n1 belongs to another cluster")
        }
    }

    @Test("a hanging disk shows everywhere, and no other node can be stopped or removed then", .long)
    func hangingDisk() throws {
        try nodes.start(1, 2, 3, options: ["--election-timeout", "1s"])
        try awaitDiagnosis("any 1 of n1,n2,n3 can be stopped")
        #expect(nodes.ask(3, "POST /fault", "disk 3 stall").status == 200)
        try nodes.set("x", "1", at: 1)
        try awaitDiagnosis("the disk of n3 hangs")
        try awaitDiagnosis("only n3 can be stopped")
        #expect(nodes.ask(3, "GET /health").body.contains("hangs"))
        #expect(!nodes.ask(3, "GET /metrics").body.contains("\nraft_disk_hang_seconds 0"))
        try nodes.wait("the warning") { try nodes.log(of: 3).contains("the disk of n3 hangs") }
        try nodes.wait("the refusal") {
            (1...2).contains { nodes.ask($0, "POST /fault", "remove 2").body.contains("the cluster would stop") }
        }
        try nodes.order("remove 3")
        try nodes.set("x", "2", at: 2)
    }

    @Test("status names a change that waits, and giving it up keeps the old voters", .long)
    func givenUpChange() throws {
        let nowhere = ",4=127.0.0.1:\(FreePort.any())"
        try nodes.found()
        nodes.kill(3)
        try nodes.set("x", "1", at: 1)
        for node in 1...2 {
            nodes.kill(node)
            try nodes.start(
                node,
                options: [
                    "--peers", try #require(nodes.arguments(of: node).last) + nowhere, "--election-timeout", "1s",
                ])
        }
        try nodes.order("add 4 remove 2")
        try awaitDiagnosis("the change 'add 4 remove 2' waits for n4: to give it up, type remove 4")
        try Program.run(["watch", "--plain", nodes.addresses], input: "")
        try nodes.wait("two of three voters to count") {
            try Program.run(["status", nodes.addresses], status: nil).status == 0
        }
        try nodes.wait("the answer") {
            (1...2).contains { nodes.ask($0, "POST /fault", "remove 4").body.contains("cancels the removal of n2") }
        }
        try nodes.set("x", "2", at: 2)
    }

    @Test("a restarted node answers a local read with the keys that it has, and reports no others as absent")
    func localRead() throws {
        try nodes.found()
        nodes.kill(3)
        try nodes.set("early", "1", at: 2)
        #expect(try nodes.get("early", at: 2) == "1")
        #expect(nodes.ask(2, "POST /fault", "snapshot 2").status == 200)
        try nodes.set("late", "1", at: 2)
        nodes.kill(1, 2)
        try nodes.start(2)
        func statuses() -> [Int] {
            ["/kv/early", "/kv/late", "/kv/absent", "/kv"].map { nodes.ask(2, "GET \($0)?read=local").status }
        }
        #expect(statuses() == [200, 503, 503, 503])
        try nodes.start(1)
        try nodes.wait("the whole store") { statuses() == [200, 200, 404, 200] }
    }

    @Test("with only the leader's address, status judges the other nodes by the leader's word")
    func oneAddress() throws {
        try nodes.start(1, 2, 3)
        func passes(_ options: String...) throws -> Bool {
            try nodes.addresses.split(separator: ",").contains {
                try Program.run(["status", String($0)] + options, status: nil).status == 0
            }
        }
        try nodes.wait("a healthy cluster") { try passes("--strict") }
        nodes.kill(3)
        try nodes.wait("a cluster that serves without n3") { try !passes("--strict") && passes() }
    }

    @Test("health names a cut link of a waiting node, and the pause of a member", .long)
    func faultsAsCauses() throws {
        try nodes.start(1)
        #expect(nodes.ask(1, "POST /fault", "cut 1-3").status == 200)
        #expect(nodes.ask(1, "GET /health").body.contains("its links are cut"))
        #expect(nodes.ask(1, "POST /fault", "undo").status == 200)
        try nodes.start(2, 3)
        try nodes.waitUntilWell()
        #expect(nodes.ask(2, "POST /fault", "pause 2").status == 200)
        #expect(nodes.ask(2, "GET /health").body.contains("undo 'pause 2' with raft-tui heal"))
    }

    @Test("a paused node can't be added, and the remedy is to resume it")
    func addingPaused() throws {
        let lines = "wait leader\nsleep 1s\nremove 3\nsleep 1s\npause 3\nadd 3\n"
        try lines.write(toFile: nodes.path("script.raft"), atomically: false, encoding: .utf8)
        let ending = try Program.run(["run", "--simulated", "--nodes", "3", nodes.path("script.raft")], status: nil)
        #expect(ending.output.contains("n3 is paused, so it can't receive the log: run resume 3"), "\(ending)")
    }

    @Test("status names an HTTP port in --peers")
    func httpPortAsPeer() throws {
        try nodes.start(2)
        try nodes.start(1, options: ["--peers", "2=127.0.0.1:\(nodes.httpPort(of: 2))"], isAlone: true)
        try awaitDiagnosis("use the --raft address of n2, not its --http address")
    }

    @Test("a leader refuses a transfer to a node that isn't a member")
    func transferToStranger() throws {
        try nodes.start(1, isAlone: true)
        try nodes.set("x", "1", at: 1)
        let answer = nodes.ask(1, "POST /fault", "transfer 9")
        #expect(answer.status == 400 && answer.body.contains("n9 can't lead"), "\(answer)")
        #expect(nodes.ask(1, "POST /fault", "transfer 1").status == 200)
    }

    @Test("a node listens on a host name, and its peers redirect clients to the name that it advertises")
    func names() throws {
        for node in 1...3 {
            let raft = nodes.arguments(of: node)[4].replacing("127.0.0.1", with: "LocalHost")
            try nodes.start(node, options: ["--raft", raft, "--advertise", "node-\(node).example"])
        }
        for node in 1...2 { try nodes.wait(forStatusOf: node, toContain: ".example:") }
    }

    @Test("watch accepts the number of a member after a gap")
    func gap() throws {
        for (node, peer) in [(1, 3), (3, 1)] {
            try nodes.start(node, options: ["--peers", "\(peer)=\(nodes.arguments(of: peer)[4])"], isAlone: true)
        }
        try nodes.set("x", "precious", at: 1)
        let addresses = [1, 3].map { nodes.arguments(of: $0)[6] }.joined(separator: ",")
        let watch = "echo 'pause 3' | \(Program.path) watch --plain --secret-file \(nodes.path("secret")) \(addresses)"
        _ = try Program.command(["sh", "-c", watch])
        try nodes.wait("the pause") { try nodes.log(of: 3).contains("pause 3") }
    }
}
