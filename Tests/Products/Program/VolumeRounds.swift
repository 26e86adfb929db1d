import Effort
import Foundation
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Synchronization
import TestSupport
import Testing

/// HTTP clients that read and increment keys at random nodes, and the audit of their results.
private final class AuditedClients: Sendable {
    private struct State {
        var audit = ClientAudit()
        var sequence: UInt64 = 0
        /// Each round has its own key, because the audit gives up on a key with many unknown results.
        var round: UInt64 = 0
        var isOver = false
    }

    private let state = Mutex(State())
    private let group = DispatchGroup()
    private let ports: [Int]

    init(ports: [Int]) {
        self.ports = ports
        for number in 1...3 as ClosedRange<UInt64> {
            DispatchQueue.global().async(group: group) { self.work(as: number) }
        }
    }

    var checked: Int { state.withLock { $0.audit.checked } }

    func begin(_ round: UInt64) { state.withLock { $0.round = round } }

    func stop() {
        state.withLock { $0.isOver = true }
        group.wait()
    }

    var audit: ClientAudit { state.withLock { $0.audit.finished } }

    private func work(as number: UInt64) {
        var random = Generator(seed: number)
        while let round = state.withLock({ $0.isOver ? nil : $0.round }) {
            call(round, isWrite: random.chance(0.5), as: "c\(number)") { ports[Int(random.below(UInt64(ports.count)))] }
            usleep(10_000)
        }
    }

    /// Increments or reads the key of a round. A write has a name, and is repeated at the next port until it is answered.
    @discardableResult
    func call(_ round: UInt64, isWrite: Bool, as client: String, nextPort: () -> Int) -> ClientResult {
        let key = Bytes("k\(round)".utf8)
        let request: Request = isWrite ? .write(.increment(key: key, by: 1)) : .get(key: key, .readindex)
        let number = record { .called(ClientCall(client: client, call: $0, request: request)) }
        let line = isWrite ? "POST /kv/k\(round)/incr" : "GET /kv/k\(round)"
        var result = self.result(of: NodeProcesses.ask(port: nextPort(), line, once: "call-\(number)"))
        while isWrite, result == .unknown, !state.withLock(\.isOver) {
            usleep(10_000)
            result = self.result(of: NodeProcesses.ask(port: nextPort(), line, once: "call-\(number)"))
        }
        record { _ in .returned(ClientReturn(client: client, call: number, result: result)) }
        return result
    }

    private func result(of answer: (status: Int, body: String)) -> ClientResult {
        // A node may be killed between the head of its response and the body.
        let digits = answer.body.filter(\.isNumber)
        if answer.status == 200, !digits.isEmpty { return .value(Bytes(digits.utf8)) }
        return answer.status == 404 ? .notFound : .unknown
    }

    @discardableResult
    private func record(_ event: (UInt64) -> Event.Kind) -> UInt64 {
        state.withLock { state in
            state.sequence += 1
            state.audit.check(event(state.sequence), sequence: state.sequence)
            return state.sequence
        }
    }
}

/// Seeded rounds of mishaps with node processes, while clients work. The seed determines the mishaps, but not their timing.
///
/// If `EARLIER_RAFT_TUI` names a released program, the nodes begin with that. One more is upgraded before each round, so the
/// first rounds have both versions.
@Suite(.serialized, .timeLimit(.minutes(30)))
struct VolumeRounds {
    @Test(
        "after kills and mixed-up volumes, every node works, and the results are linearizable", .long,
        arguments: [3, 5])
    func rounds(count: Int) throws {
        let nodes = try NodeProcesses(count: count)
        if let earlier = ProcessInfo.processInfo.environment["EARLIER_RAFT_TUI"] {
            for node in nodes.all { nodes.earlierPrograms[node] = earlier }
        }
        try nodes.found()
        try nodes.waitUntilLogsAreKnown()
        let clients = AuditedClients(ports: nodes.all.map(nodes.httpPort))
        defer { clients.stop() }
        let rounds = Effort.rounds(6, thorough: 50)
        for round in rounds {
            clients.begin(round)
            try upgradeOne(of: nodes)
            try play(round, on: nodes, clients)
            try nodes.waitUntilWell()
        }
        for round in rounds {
            let port = nodes.httpPort(of: Int(round) % count + 1)
            try nodes.wait("the last read") { clients.call(round, isWrite: false, as: "last") { port }.isAnswer }
        }
        clients.stop()
        let audit = clients.audit
        #expect(audit.findings == [] && audit.unchecked == 0)
        print("\(count) nodes, \(rounds.count) rounds: \(audit.checked) results checked")
    }

    private func upgradeOne(of nodes: NodeProcesses) throws {
        guard let node = nodes.earlierPrograms.keys.min() else { return }
        nodes.earlierPrograms[node] = nil
        nodes.kill(node, with: SIGTERM)
        try nodes.start(node)
        try nodes.waitUntilWell()
    }

    /// A node of 0.8.0 reports its wipe as a kill.
    private func wipeAndHeal(_ node: Int, of nodes: NodeProcesses) throws {
        #expect(nodes.ask(node, "POST /fault", "wipe \(node)").status == 200)
        try Program.run(["heal", nodes.addresses, "--secret-file", nodes.path("secret")])
        try nodes.waitUntilWell()
    }

    private func play(_ round: UInt64, on nodes: NodeProcesses, _ clients: AuditedClients) throws {
        var random = Generator(seed: round, stream: UInt64(nodes.all.count))
        func awaitCalls() throws {
            let goal = clients.checked + 20
            try nodes.wait("some results") { clients.checked >= goal }
        }
        func restart(_ victims: [Int]) throws {
            for node in victims { nodes.kill(node) }
            for node in victims { try nodes.start(node) }
        }
        try awaitCalls()
        try restart(nodes.all.filter { _ in random.chance(0.3) })
        try wipeAndHeal(nodes.all.upperBound, of: nodes)
        let node = Int(random.below(UInt64(nodes.all.count))) + 1
        let (volume, empty) = ("volume-\(round)", "empty-\(round)")
        try nodes.swapDisk(of: node, shelving: volume)
        try nodes.start(node)
        try nodes.wait(forStatusOf: node, toContain: "came back empty")
        if random.chance(0.7) { try awaitCalls() }
        if random.chance(0.3) { try restart([nodes.leader()]) }
        let isReplaced = random.chance(0.4)
        if isReplaced { try nodes.removeAndAdd(node) }
        try nodes.swapDisk(of: node, shelving: empty, mounting: volume)
        try nodes.start(node)
        guard isReplaced else { return }
        try nodes.wait(forStatusOf: node, toContain: "runs on an old disk")
        #expect(try nodes.status("--strict").status == 1)
        guard random.chance(0.5) else { return try nodes.removeAndAdd(node) }
        try nodes.swapDisk(of: node, shelving: volume, mounting: empty)
        try nodes.start(node)
    }
}
