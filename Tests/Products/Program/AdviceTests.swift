import Effort
import Foundation
import Testing

/// Accidents with nodes' disks. Each test follows the program's advice literally, and must lose no acknowledged write.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct AdviceTests {
    private let nodes: NodeProcesses
    private static let advice = "move the node's directory away and restart it"

    init() throws { nodes = try NodeProcesses() }

    private func replaceDisk(of node: Int) throws {
        nodes.kill(node)
        try FileManager.default.moveItem(atPath: nodes.path("n\(node)"), toPath: nodes.path("away-\(node)"))
        try nodes.start(node)
    }

    private func removeAndAdd(_ node: Int) throws {
        try nodes.order("remove \(node)")
        try nodes.order("add \(node)")
        try nodes.wait(forStatusOf: node, toContain: #""voter": true"#)
    }

    @Test("a damaged log is replaced, while the only other holder of a write is down", .long)
    func damage() throws {
        try nodes.found()
        nodes.kill(3)
        try nodes.set("a", "precious" + String(repeating: "\0", count: 2_048), at: 1)
        try nodes.set("b", "precious", at: 1)
        nodes.kill(1, 2)
        let file = URL(filePath: nodes.path("n2/log-00000001"))
        var bytes = try Data(contentsOf: file)
        bytes[try #require(bytes.firstRange(of: Data("precious".utf8))).lowerBound] ^= 1
        try bytes.write(to: file)
        let errors = try Program.run(nodes.arguments(of: 2), status: 2).errors
        #expect(errors.contains("Don't restore a copy") && errors.contains(Self.advice))
        try replaceDisk(of: 2)
        try nodes.start(3)
        #expect(nodes.ask(3, "PUT /kv/c", "1").status == 503)
        try nodes.start(1)
        try removeAndAdd(2)
        nodes.kill(1)
        #expect(try nodes.get("b", at: 3) == "precious")
    }

    @Test(
        "a disk of an earlier cluster is kept out, and so is one of a node that ran alone", .long,
        arguments: [false, true])
    func otherFounding(isAlone: Bool) throws {
        if isAlone { try nodes.start(3, isAlone: true) } else { try nodes.found() }
        try nodes.set("x", "last year", at: 3)
        try nodes.wait(forStatusOf: 3, toContain: "founding")
        try nodes.set("y", "the founding is on disk now", at: 3)
        try nodes.swapDisk(of: 3, shelving: "last-year")
        nodes.kill(1, 2)
        for name in ["n1", "n2"] where !isAlone { try FileManager.default.removeItem(atPath: nodes.path(name)) }
        try nodes.found()
        try nodes.set("x", "this year", at: 1)
        try nodes.swapDisk(of: 3, shelving: "this-year", mounting: "last-year")
        try nodes.start(3)
        let cause = isAlone ? "without --peers" : "disk of another cluster"
        try nodes.wait(forStatusOf: 3, toContain: cause)
        let answer = nodes.ask(3, "GET /get?key=x")
        #expect(answer.status == 503 && answer.body.contains(cause) && answer.body.contains(Self.advice))
        try nodes.wait("the warning") { try nodes.log(of: 3).contains(cause) }
        #expect(try nodes.log(of: 3).contains("although --peers") == isAlone)
        #expect(try Program.run(["status", nodes.addresses], status: nil).output.contains("n3    excluded"))
        try replaceDisk(of: 3)
        try removeAndAdd(3)
        #expect(try nodes.get("x", at: 3) == "this year")
    }

    private func restartEmpty(_ node: Int) throws {
        nodes.kill(node)
        try FileManager.default.removeItem(atPath: nodes.path("n\(node)"))
        try nodes.start(node)
    }

    @Test("a node that comes back empty gives up its vote, while the only other holder of a write is down")
    func lostDisk() throws {
        try nodes.found()
        nodes.kill(2)
        try nodes.set("x", "precious", at: 1)
        nodes.kill(1, 3)
        try nodes.start(2)
        try restartEmpty(3)
        try nodes.wait(forStatusOf: 3, toContain: "n3 came back empty")
        try nodes.wait("the advice") { try nodes.log(of: 3).contains("type remove 3 and then add 3") }
        try nodes.start(1)
        try removeAndAdd(3)
        nodes.kill(1)
        #expect(try nodes.get("x", at: 3) == "precious")
    }

    @Test(
        "after two of three nodes have come back empty, the third is salvaged, and they join without an option", .long)
    func twoLostDisks() throws {
        try nodes.found()
        nodes.kill(3)
        try nodes.set("x", "precious", at: 1)
        nodes.kill(2)
        for node in 2...3 {
            try restartEmpty(node)
            try nodes.wait(forStatusOf: node, toContain: "came back empty")
        }
        try nodes.wait("the advice") {
            try Program.run(["status", nodes.addresses], status: nil).errors.contains("have lost their disks")
        }
        nodes.kill(1, 2, 3)
        try Program.run(["salvage", nodes.path("n1"), "--force"])
        try nodes.start(1)
        for node in 2...3 { try restartEmpty(node) }
        try nodes.order("add 2 3")
        for node in 2...3 { try nodes.wait(forStatusOf: node, toContain: #""voter": true"#) }
        #expect(try nodes.get("x", at: 3) == "precious")
    }

    @Test("a second process with a copied disk is reported, and stopping it loses nothing")
    func copiedDisk() throws {
        try nodes.found()
        try nodes.set("x", "1", at: 1)
        nodes.kill(3)
        try nodes.startCopy(of: 3)
        try nodes.start(3)
        try nodes.wait("the advice") { try nodes.log(of: 1).contains("stop the one with the copied disk") }
        nodes.kill(4)
        try nodes.set("y", "2", at: 3)
        #expect(try nodes.get("x", at: 3) == "1" && nodes.get("y", at: 1) == "2")
    }

    @Test("a directory of another cluster or in use is refused, and the advice names no empty one")
    func wrongDirectory() throws {
        try nodes.found()
        nodes.kill(3)
        try nodes.set("x", "1", at: 1)
        let second = nodes.arguments(of: 3).map { $0 == "3" ? "1" : $0 }.dropLast(2)
        #expect(try Program.run(Array(second), status: 2).errors.hasSuffix("stop that process first\n"))
        nodes.kill(1)
        let errors = try Program.run(nodes.arguments(of: 1) + ["--cluster", "typo"], status: 2).errors
        #expect(errors.hasSuffix("correct --id, --cluster or --data-dir\n"))
        try nodes.start(1)
        #expect(try nodes.get("x", at: 1) == "1")
    }

    @Test("a removed node says so, until it is added again")
    func removed() throws {
        try nodes.start(1, 2, 3)
        try nodes.set("x", "1", at: 3)
        try nodes.order("remove 3")
        try nodes.wait(forStatusOf: 3, toContain: "was removed")
        try nodes.wait(forStatusOf: 3, toContain: #""voter": false"#)
        let answer = nodes.ask(3, "GET /get?key=x")
        #expect(answer.status == 503 && answer.body.contains("run add 3"))
        try nodes.order("add 3")
        #expect(try nodes.get("x", at: 3) == "1")
    }

    @Test("a node that was removed and stopped is no problem, although its peers still have its address")
    func removedAndStopped() throws {
        try nodes.found()
        nodes.kill(3)
        try nodes.order("remove 3")
        let members = nodes.addresses.split(separator: ",").prefix(2).joined(separator: ",")
        try nodes.wait("a clean status") { try Program.run(["status", "--strict", members], status: nil).status == 0 }
        #expect(try nodes.status().errors.contains("all members have other addresses: leave it out"))
        try nodes.start(3)
        try nodes.wait(forStatusOf: 3, toContain: "was removed")
    }

    @Test("a survivor is salvaged, the old majority stays apart, and the others join with empty disks", .long)
    func salvage() throws {
        try nodes.found()
        try nodes.set("x", "1", at: 1)
        let disk = nodes.path("n1")
        #expect(try Program.run(["salvage", disk, "--force"], status: 2).errors.contains("in use"))
        nodes.kill(1)
        let before = try Program.run(["log", disk]).output
        let preview = try Program.run(["salvage", disk]).output
        for warning in ["are lost", "become committed", "keeps serving", "Nothing was changed"] {
            #expect(preview.contains(warning))
        }
        let clusterID = try #require(before.firstMatch(of: /founding ([0-9a-f]+)/)).1
        #expect(preview.contains("has the cluster ID \(clusterID)."))
        #expect(try Program.run(["log", disk]).output == before)
        try Program.run(["salvage", disk + "/", "--force"])
        #expect(
            try Program.run(["log", disk + ".before-salvage-1"]).output.replacing(".before-salvage-1", with: "")
                == before)
        try nodes.start(1)
        try nodes.set("x", "old cluster", at: 2)
        #expect(try nodes.get("x", at: 1) == "1")
        try nodes.wait(forStatusOf: 2, toContain: "founding")
        #expect(try Program.run(["status", nodes.addresses], status: 1).errors.contains("founded separately"))
        nodes.kill(2, 3)
        for node in 2...3 {
            try replaceDisk(of: node)
            try nodes.order("add \(node)")
            try nodes.wait(forStatusOf: node, toContain: #""voter": true"#)
        }
        #expect(try nodes.get("x", at: 3) == "1")
    }
}
