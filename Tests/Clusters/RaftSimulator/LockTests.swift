import ClusterControl
import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Testing

/// Sixteen clients want one lock while nodes and links fail. Once all is repaired, each repeats its request.
private struct Race {
    private let cluster: SimulatedCluster
    private var state = ClusterState()
    private var random: Generator
    private(set) var events: [Event] = []
    /// The answers to each client's first request, and to its retry.
    private(set) var answers: [String: [ClientResult]] = [:]

    static let clients = (1...16).map { "worker-\($0)" }

    init(seed: UInt64) throws {
        cluster = SimulatedCluster(.init(nodes: 5, seed: seed, latency: .milliseconds(1) ... .milliseconds(30)))
        random = Generator(seed: seed)
        cluster.start()
        pass(milliseconds: 500)
        try perform("option snapshot-every 4")
        for client in Race.clients {
            try perform("setnx lock \(client) as \(client) &")
            pass(milliseconds: random.below(40))
            // A fault that makes no sense at this moment is rejected, such as reviving a running node.
            try? perform(randomFault())
        }
        pass(milliseconds: 6_000)
        for repair in ["heal", "loss 0%"] + (1...5).flatMap({ ["revive \($0)", "resume \($0)"] }) {
            try? perform(repair)
        }
        pass(milliseconds: 2_000)
        for client in Race.clients { try perform("setnx lock \(client) as \(client) retry &") }
        pass(milliseconds: 6_000)
    }

    private mutating func randomFault() -> String {
        let node = 1 + random.below(5)
        let faults = [
            "kill leader", "power \(node)", "revive \(node)", "revive \(node)", "pause \(node)", "resume \(node)",
            "isolate leader", "partition 1,2 | 3,4,5", "heal", "heal", "loss 20%", "timeout \(node)",
        ]
        return faults[Int(random.below(UInt64(faults.count)))]
    }

    private mutating func perform(_ line: String) throws {
        try cluster.perform(Command.reading(line, nodes: 5), given: state)
    }

    private mutating func pass(milliseconds: UInt64) {
        let end = cluster.now + .milliseconds(Int64(milliseconds))
        while cluster.now < end {
            cluster.waitForEvents(until: end)
            for event in cluster.takeEvents() {
                state.apply(event)
                events.append(event)
                if case .returned(let answer) = event.kind { answers[answer.client, default: []].append(answer.result) }
            }
        }
    }
}

struct LockTests {
    private func brokenProperty(in events: [Event]) -> Property? {
        var audit = Audit()
        for event in events { audit.check(event.kind, sequence: event.sequence) }
        audit.finish()
        return audit.firstFinding?.property
    }

    @Test("one client gets the lock, its retry says so, and all others learn its name", .long)
    func race() throws {
        var unawareWinners = 0
        for seed in Effort.rounds(40, thorough: 1_000) {
            let race = try Race(seed: seed)
            let winners = Race.clients.filter { race.answers[$0]?.contains(.ok) == true }
            try #require(winners.count == 1, "seed \(seed)")
            let lost = ClientResult.mismatch(Bytes(winners[0].utf8))
            for client in Race.clients {
                let answers = race.answers[client] ?? []
                let expected = client == winners[0] ? .ok : lost
                #expect(answers.count == 2 && answers.last == expected, "seed \(seed), \(client)")
                #expect(answers.allSatisfy { $0 == expected || !$0.isAnswer }, "seed \(seed), \(client)")
            }
            #expect(brokenProperty(in: race.events) == nil, "seed \(seed)")
            if race.answers[winners[0]]?.first == .unknown { unawareWinners += 1 }
        }
        #expect(unawareWinners > 0, "no winner needed its retry")
    }

    @Test("a second winner that is planted in the events is flagged", .long)
    func twoWinners() throws {
        for seed in Effort.rounds(10, thorough: 200) {
            let race = try Race(seed: seed)
            let loser = try #require(Race.clients.last { race.answers[$0]?.last != .ok })
            let planted = race.events.map { event in
                guard case .returned(var answer) = event.kind, answer.client == loser, answer.result.isAnswer else {
                    return event
                }
                var event = event
                answer.result = .ok
                event.kind = .returned(answer)
                return event
            }
            #expect(brokenProperty(in: planted) != nil, "seed \(seed)")
        }
    }
}
