import Foundation
import RaftCore
import RaftStorage
import Testing

extension NodeProcesses {
    /// Starts all nodes, and waits until each serves as a voter.
    func found(options: [String] = []) throws {
        for node in all { try start(node, options: options) }
        for node in all { try wait("n\(node) to serve") { ask(node, "GET /health").status == 200 } }
    }

    /// Waits until each node has stored that the others have a log. Only then is an empty node of 0.8.0 safe.
    func waitUntilLogsAreKnown() throws {
        for node in all {
            let disk = try DirectoryDisk(readingOnly: path("n\(node)"))
            try wait("n\(node) to know its peers") {
                let owners = try Identity.read(from: disk)?.knownLogs.owners ?? []
                return owners.count { $0.id != NodeID(node) } == all.count - 1
            }
        }
    }

    /// Kills a node, moves its directory to `shelved`, and puts the directory `mounted` in its place.
    func swapDisk(of node: Int, shelving shelved: String, mounting mounted: String? = nil) throws {
        kill(node)
        try FileManager.default.moveItem(atPath: path("n\(node)"), toPath: path(shelved))
        if let mounted { try FileManager.default.moveItem(atPath: path(mounted), toPath: path("n\(node)")) }
    }

    /// Waits until a node leads, and returns it.
    func leader() throws -> Int {
        var leader: Int?
        try wait("a leader") {
            leader = all.first { ask($0, "GET /metrics").body.contains("\nraft_is_leader 1") }
            return leader != nil
        }
        return try #require(leader)
    }

    /// Makes the present disk of a node the one that counts. A command that a falling leader has accepted may be lost, so
    /// each is repeated until the members have changed.
    func removeAndAdd(_ node: Int) throws {
        for (command, count) in [("remove", all.count - 1), ("add", all.count)] {
            try wait("\(command) \(node)") {
                let leader = try leader()
                let answer = ask(leader, "POST /fault", "\(command) \(node)")
                let isDone = answer.status == 200 || answer.body.contains("it changes nothing")
                return isDone && ask(leader, "GET /metrics").body.contains("\nraft_members \(count)\n")
            }
        }
        try waitUntilWell()
    }

    func status(_ options: String...) throws -> Program.Ending {
        try Program.run(["status", addresses] + options, status: nil)
    }

    func waitUntilWell() throws { try wait("status --strict to pass") { try status("--strict").status == 0 } }
}
