import TestSupport
import Foundation
import Platform
import Testing

/// Nodes in processes of their own, as an operator runs them.
final class NodeProcesses {
    let directory: TemporaryDirectory
    let all: ClosedRange<Int>
    /// The nodes that run another program than the one under test, from their next start on.
    var earlierPrograms: [Int: String] = [:]
    private let ports: [Int]
    private var processes: [Int: pid_t] = [:]
    private static let token = "72e1fa6eb3edae89076f2103770ba10a350c06c7e86d939e8f71bbd1f5a0825d"

    init(count: Int = 3) throws {
        all = 1...count
        ports = (0..<2 * count).map { _ in FreePort.any() }
        directory = try TemporaryDirectory()
        try "a secret that is long enough for tests".write(toFile: path("secret"), atomically: false, encoding: .utf8)
    }

    deinit { for node in processes.keys { kill(node) } }

    func path(_ name: String) -> String { "\(directory.path)/\(name)" }

    var addresses: String { all.map { "127.0.0.1:\(httpPort(of: $0))" }.joined(separator: ",") }

    func arguments(of node: Int, isAlone: Bool = false) -> [String] {
        let peers = all.filter { $0 != node }.map { "\($0)=127.0.0.1:\(ports[$0 - 1])" }.joined(separator: ",")
        return [
            "node", "--id", "\(node)", "--raft", "127.0.0.1:\(ports[node - 1])", "--http",
            "127.0.0.1:\(httpPort(of: node))",
            "--data-dir", directory.path, "--secret-file", path("secret"),
        ] + (isAlone ? [] : ["--peers", peers])
    }

    /// Starts nodes, and waits until they answer.
    func start(_ nodes: Int..., options: [String] = [], isAlone: Bool = false) throws {
        for node in nodes {
            try launch(node, arguments(of: node, isAlone: isAlone) + options)
            try wait("n\(node) to start") { ask(node, "GET /status").status == 200 }
        }
    }

    /// Starts a second process from a copy of a stopped node's directory. It has the number 4 for ``kill(_:)``.
    func startCopy(of node: Int) throws {
        try FileManager.default.createDirectory(atPath: path("copy"), withIntermediateDirectories: true)
        try FileManager.default.copyItem(atPath: path("n\(node)"), toPath: path("copy/n\(node)"))
        var arguments = arguments(of: node)
        arguments[4] = "127.0.0.1:\(FreePort.any())"
        arguments[6] = "127.0.0.1:\(FreePort.any())"
        arguments[8] = path("copy")
        try launch(4, arguments)
    }

    /// Starts a process, without waiting for it.
    func launch(_ node: Int, _ arguments: [String]) throws {
        let log = open(path("\(node).log"), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        defer { close(log) }
        processes[node] = try ChildProcess.start(
            earlierPrograms[node] ?? Program.path, arguments, environment: [:], descriptors: [nil, nil, log],
            group: getpgrp())
    }

    func kill(_ nodes: Int..., with signal: Int32 = SIGKILL) {
        for node in nodes {
            guard let process = processes.removeValue(forKey: node) else { continue }
            Platform.kill(process, signal)
            waitpid(process, nil, 0)
        }
    }

    func log(of node: Int) throws -> String { try String(contentsOfFile: path("\(node).log"), encoding: .utf8) }

    /// Sends a request. The status is 0 if the node doesn't answer.
    func ask(_ node: Int, _ request: String, _ body: String = "") -> (status: Int, body: String) {
        NodeProcesses.ask(port: httpPort(of: node), request, body)
    }

    func httpPort(of node: Int) -> Int { ports[all.count + node - 1] }

    static func ask(port: Int, _ request: String, _ body: String = "", once name: String? = nil) -> (
        status: Int, body: String
    ) {
        guard let socket = try? TestSocket(to: port) else { return (0, "") }
        let key = name.map { "Idempotency-Key: \($0)\r\n" } ?? ""
        let fields = "\(key)Host: localhost\r\nAuthorization: Bearer \(token)\r\nContent-Length: \(body.utf8.count)"
        try? socket.write("\(request) HTTP/1.1\r\n\(fields)\r\n\r\n\(body)")
        guard let head = try? socket.readHead() else { return (0, "") }
        let status = head[0].split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
        let length = head.first { $0.lowercased().hasPrefix("content-length") }.flatMap { Int($0.filter(\.isNumber)) }
        let text = String(decoding: (try? socket.read(length ?? 0)) ?? [], as: UTF8.self)
        return (status, text.trimmingCharacters(in: .newlines))
    }

    /// Waits until a node has acknowledged a write.
    func set(_ key: String, _ value: String, at node: Int) throws {
        try wait("a write") { ask(node, "PUT /kv/\(key)", value).status == 200 }
    }

    /// Waits until a node answers a linearizable read.
    func get(_ key: String, at node: Int) throws -> String? {
        var answer = (status: 0, body: "")
        try wait("a read") {
            answer = ask(node, "GET /get?key=\(key)")
            return [200, 404].contains(answer.status)
        }
        return answer.status == 200 ? answer.body : nil
    }

    /// Waits until a leader has accepted a change of members.
    func order(_ command: String) throws {
        try wait(command) { processes.keys.contains { ask($0, "POST /fault", command).status == 200 } }
    }

    func wait(forStatusOf node: Int, toContain text: String) throws {
        try wait("\(text) at n\(node)") { ask(node, "GET /status").body.replacing("\" :", with: "\":").contains(text) }
    }

    func wait(_ what: String, until isDone: () throws -> Bool) throws {
        let end = Date.now.addingTimeInterval(120)
        while try !isDone() {
            try #require(Date.now < end, "waited in vain for \(what): \(all.compactMap { try? log(of: $0) })")
            usleep(20_000)
        }
    }
}
