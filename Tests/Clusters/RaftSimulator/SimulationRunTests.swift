import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

/// A few seeds of simulated worlds. The release binary runs many more.
struct SimulationRunTests {
    @Test("worlds with random faults keep every property, and recover", arguments: [1, 3, 5])
    func passes(nodes: Int) {
        for seed in Effort.sample(of: 1...8 as ClosedRange<UInt64>) {
            var simulationRun = SimulationRun(seed: seed, nodes: nodes, duration: .seconds(8))
            let verdict = simulationRun.run()
            #expect(verdict == .passed, "seed \(seed), \(nodes) nodes")
        }
    }

    @Test("clients also use setnx, with both of its answers", .long)
    func setIfAbsent() {
        var answers: Set<String> = []
        for seed in Effort.rounds(8, thorough: 200) {
            var run = SimulationRun(seed: seed, nodes: 3, duration: .seconds(8), keepsEvents: true)
            #expect(run.run() == .passed, "seed \(seed)")
            var calls: Set<UInt64> = []
            for event in run.takeEvents() {
                if case .called(let call) = event.kind, case .write(.setIfAbsent) = call.request {
                    calls.insert(call.call)
                }
                if case .returned(let answer) = event.kind, calls.contains(answer.call) {
                    answers.insert(answer.result.name)
                }
            }
        }
        #expect(answers.isSuperset(of: ["ok", "mismatch"]))
    }

    @Test("the same seed gives the same events, and another seed gives others", .long)
    func sameSeed() {
        func events(_ seed: UInt64) -> [Event] {
            var simulationRun = SimulationRun(seed: seed, nodes: 3, duration: .seconds(3), keepsEvents: true)
            var events: [Event] = []
            while true {
                let verdict = simulationRun.step()
                events += simulationRun.takeEvents()
                if verdict != nil { return events }
            }
        }
        let first = events(5)
        #expect(first.count > 500)
        #expect(first == events(5))
        #expect(first != events(6))
    }

    @Test("a copy of a world continues with the same events as the original")
    func branches() {
        var simulationRun = SimulationRun(seed: 3, nodes: 3, duration: .seconds(3), keepsEvents: true)
        for _ in 0..<300 { _ = simulationRun.step() }
        var branch = simulationRun
        var (one, other): ([Event], [Event]) = ([], [])
        for _ in 0..<300 {
            _ = simulationRun.step()
            one += simulationRun.takeEvents()
        }
        for _ in 0..<300 {
            _ = branch.step()
            other += branch.takeEvents()
        }
        #expect(one == other)
        #expect(!one.isEmpty)
    }

    @Test(
        "an audit of the emitted events has the same finding as the world's own audit",
        arguments: [Rule.voteOncePerTerm, .truncateOnlyOnConflict])
    func auditOfTrace(rule: Rule) throws {
        var simulationRun = SimulationRun(seed: 1, nodes: 5, duration: .seconds(20), without: [rule], keepsEvents: true)
        var audit = Audit()
        while true {
            let verdict = simulationRun.step()
            for event in simulationRun.takeEvents() { audit.check(event.kind, sequence: event.sequence) }
            guard let verdict else { continue }
            let finding = try #require(audit.firstFinding)
            #expect(verdict == .broken(finding))
            return
        }
    }

    @Test("a leader is elected even if a sync takes longer than the election timeout", .long, arguments: [false, true])
    func slowDisks(preVote: Bool) {
        var profile = FaultProfile()
        profile.settings.options.preVote = preVote
        profile.sync = .milliseconds(400) ... .milliseconds(450)
        for seed in 1...20 as ClosedRange<UInt64> {
            var world = World(seed: seed, nodes: 5, profile: profile, keepsEvents: true)
            var isLed = false
            while !isLed, world.now < .zero + .seconds(20) {
                let known = world.events.count
                world.step()
                isLed = world.events[known...].contains {
                    if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind {
                        change.role == .leader
                    } else {
                        false
                    }
                }
            }
            #expect(isLed, "seed \(seed)")
        }
    }

    @Test(
        "a cluster that is founded under faults doesn't split, and survives its accident", .long, arguments: [3, 4, 5])
    func accidents(nodes: Int) {
        for seed in Effort.rounds(60, thorough: 1_000) {
            var simulationRun = SimulationRun(seed: seed, nodes: nodes, duration: .milliseconds(1), withAccident: true)
            #expect(simulationRun.run() == .passed, "seed \(seed)")
        }
    }

    private static let operatorsDefects: [World.Sabotage] = [.keptClusterID, .unawaitedFounders, .countedEmptyDisk]

    @Test(
        "the operator loses a committed entry if nodes forget which cluster or disk they have", .long,
        arguments: operatorsDefects)
    func divergence(kind: World.Sabotage) {
        let isFound = (1...300 as ClosedRange<UInt64>).contains { seed in
            var run = SimulationRun(
                seed: seed, nodes: 5, duration: .milliseconds(1), sabotage: [kind], withAccident: true)
            return if case .stuck(let reason) = run.run() { reason.contains("committed different entries") } else {
                false
            }
        }
        #expect(isFound)
    }

    /// Each with a part of the verdict that it must cause.
    private static let volumeDefects: [World.Sabotage: String] = [
        .ignoredOldDisk: "doesn't work on its right disk", .borrowedAcknowledgement: "its disk was replaced",
        .forgottenPromise: "runs on an outdated copy", .unaddressedEntries: "its disk was replaced",
        .unaddressedVotes: "Leader Completeness", .forgottenHalt: "has forgotten its halt",
        .unprobedVoters: "the cluster has stopped",
    ]

    @Test("the operator's mistakes with volumes reveal each missing safeguard", .long, arguments: volumeDefects)
    func volumes(kind: World.Sabotage, verdict: String) {
        let isFound = (1...100 as ClosedRange<UInt64>).contains { seed in
            var run = SimulationRun(
                seed: seed, nodes: 5, duration: .milliseconds(1), sabotage: [kind], withAccident: true)
            return if case .stuck(let reason) = run.run() { reason.contains(verdict) } else { false }
        }
        #expect(isFound)
    }

    @Test(
        "the simulator finds each other defect that no safety rule covers", .long,
        arguments: World.Sabotage.allCases.filter { !operatorsDefects.contains($0) && volumeDefects[$0] == nil })
    func sabotage(kind: World.Sabotage) {
        let isFound = (1...100 as ClosedRange<UInt64>).contains { seed in
            var simulationRun = SimulationRun(
                seed: seed, nodes: 5, duration: .seconds(15), sabotage: [kind], withAccident: true)
            return simulationRun.run() != .passed
        }
        #expect(isFound)
    }
}
