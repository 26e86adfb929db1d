import Effort
import TestSupport
import Foundation
import Platform
import Testing

/// The dashboard over nodes in separate processes.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct WatchInTmux {
    @Test(
        "a watched leader that is killed is shown as down, another one leads, and writes from the prompt succeed", .long
    )
    func failover() throws {
        let nodes = try Nodes()
        defer { nodes.end() }
        let none = try Program.run(["status", nodes.addresses], status: 1)
        #expect(none.output.split(separator: "\n").count { $0.contains("down") } == 3)
        for number in 1...3 { try nodes.start(number) }
        try nodes.wait { $0.contains("leader") && !$0.contains("down") }
        let tmux = nodes.tmux
        try tmux.shell("clear; \(Program.path) watch \(nodes.addresses) --secret-file \(nodes.secretFile)")
        try tmux.wait("all three") { $0.contains("WATCHED") || $0.contains("leader n") }
        try tmux.type(":set x 17")
        try tmux.press("Enter")
        // The history names the node that answered only if that node's events arrive before the answer.
        let screen = try tmux.wait("the answer") { $0.contains(/set x 17( was answered)?: ok/) }
        #expect(screen.contains("safe ?") && screen.contains("start wasn't seen"))
        let leader = try #require(screen.firstMatch(of: #/leader n(\d)/#)?.1.first?.wholeNumberValue)
        nodes.kill(leader)
        try tmux.waitForSuccessor(of: "n\(leader)")
        // The end of the old leader's events can arrive after those of the election.
        try tmux.wait("the killed node") { $0.contains(" down  ") }
        try tmux.type(":get x")
        try tmux.press("Enter", until: ": 17.")
        try nodes.start(leader)
        try nodes.wait { !$0.contains("down") }
        try tmux.wait("the node again") { !$0.contains(" down  ") }
        try tmux.press("Space", until: "can't be stopped")
        try tmux.press("q")
        try tmux.waitForPrompt()
    }

    @Test("the errors for invalid addresses and for nodes that don't answer name them")
    func refusals() throws {
        for command in ["status", "watch"] {
            for (address, words) in [("https://a:1", "HTTPS"), ("a", "http://127.0.0.1:9001")] {
                let ending = try Program.run([command, address], status: 64)
                #expect(ending.errors.contains(words))
            }
        }
        let ending = try Program.run(["watch", "--plain", "http://127.0.0.1:1,http://127.0.0.1:2"], status: 2)
        #expect(ending.errors.contains("127.0.0.1:1, 127.0.0.1:2"))
    }

    @Test("a viewer that gets no events reads why, shows no node as down, and gets the next free place")
    func tooManyViewers() throws {
        let nodes = try Nodes()
        defer { nodes.end() }
        for number in 1...3 { try nodes.start(number) }
        try nodes.wait { $0.contains("leader") && !$0.contains("down") }
        let (tmux, others) = (nodes.tmux, try Tmux())
        let first = nodes.addresses.prefix { $0 != "," }
        let streams =
            "[urllib.request.build_opener(urllib.request.ProxyHandler({})).open('\(first)/events') for _ in range(16)]"
        try others.shell(
            "python3 -c \"import urllib.request; open = \(streams); input('FULL'.lower())\"", until: "full")
        try tmux.shell("\(Program.path) watch \(nodes.addresses)", until: "streams are in use")
        try tmux.wait("an unseen node") { $0.contains(" unknown  ") && !$0.contains(" down  ") }
        try others.press("Enter")
        try tmux.wait("all nodes") { !$0.contains(" unknown  ") && !$0.contains(" down  ") && $0.contains("LEADER") }
    }
}

/// Three nodes in processes of their own.
private final class Nodes {
    let tmux: Tmux
    private let ports = (0..<6).map { _ in FreePort.any() }
    /// The nodes are children of this process, so the number of one that has ended can't belong to another process, or
    /// to a thread of this one.
    private var processes: [Int: Int32] = [:]

    init() throws {
        tmux = try Tmux()
        try "a secret that is long enough for tests\n".write(toFile: secretFile, atomically: false, encoding: .utf8)
    }

    var secretFile: String { tmux.homePath + "/secret" }
    var addresses: String { (3..<6).map { "http://127.0.0.1:\(ports[$0])" }.joined(separator: ",") }

    func start(_ number: Int) throws {
        let peers = (1...3).filter { $0 != number }.map { "\($0)=127.0.0.1:\(ports[$0 - 1])" }.joined(separator: ",")
        let arguments = [
            "node", "--id", "\(number)", "--raft", "127.0.0.1:\(ports[number - 1])",
            "--http", "127.0.0.1:\(ports[number + 2])", "--peers", peers, "--data-dir", "\(tmux.homePath)/disks",
            "--secret-file", secretFile,
        ]
        processes[number] = try ChildProcess.start(
            Program.path, arguments, environment: [:], descriptors: [nil, nil, nil], group: getpgrp())
    }

    func kill(_ number: Int) {
        guard let process = processes.removeValue(forKey: number) else { return }
        Platform.kill(process, SIGKILL)
        ChildProcess.wait(for: process)
    }

    /// Queries the nodes' status until `isThere` returns true.
    func wait(until isThere: (String) -> Bool) throws {
        try tmux.wait("the nodes") { _ in
            let status = try Program.run(["status", addresses], status: nil)
            return status.status == 0 && isThere(status.output)
        }
    }

    func end() { for number in 1...3 { kill(number) } }
}
