import ClusterControl
import Effort
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Testing
import TestSupport

/// A saved transcript repeats what was done to a cluster.
@Suite(.long, .timeLimit(.minutes(10)))
struct TranscriptsPlayed {
    /// Scripts that can't be typed by hand: they start with prepared disks, or depend on moments shorter than a
    /// transcript's pauses.
    private static let delicate = [
        "disk-aba", "figure-8", "figure-8-broken", "members-2015", "members-2015-broken", "members-give-up",
        "members-one-at-a-time", "members-wiped", "when",
    ]

    private static let names = TestScripts.names.filter { !delicate.contains(String($0.dropLast(".raft".count))) }

    @Test("a transcript repeats the same commands in the same order, whatever the seed", arguments: names)
    func again(name: String) throws {
        let script = try Script(parsing: TestScripts.text(of: name), nodes: 5)
        for seed in 1...2 as ClosedRange<UInt64> {
            let first = play(script, seed: seed)
            let again = play(try Script(parsing: first.text, nodes: nil), seed: seed + 100)
            guard case .passed = again.outcome else {
                Issue.record("\(name), seed \(seed): \(again.outcome)\n\(first.text)")
                continue
            }
            #expect(again.commands.map(\.text) == first.commands.map(\.text), "seed \(seed)\n\(first.text)")
        }
    }

    @Test(
        "a transcript makes the same nodes leaders again, so that the node numbers in its commands still fit",
        arguments: 1...20 as ClosedRange<UInt64>)
    func leaders(seed: UInt64) throws {
        let script = try Script(
            parsing: """
                cluster 5
                latency 10ms..30ms
                wait leader
                sleep 300ms
                set x 1
                kill leader
                sleep 1s
                get x
                undo
                sleep 300ms
                isolate leader
                set x 2 &
                sleep 2s
                heal
                sleep 200ms
                partition 1,2 | 3,4,5
                sleep 2s
                set x 3
                """, nodes: nil)
        let first = play(script, seed: seed)
        let again = play(try Script(parsing: first.text, nodes: nil), seed: seed + 100)
        #expect(again.commands == first.commands, "\(first.text)")
    }

    private func play(_ script: Script, seed: UInt64) -> Played {
        Played(PlayedScript(of: script, on: SimulatedCluster(.init(nodes: script.nodes ?? 5, seed: seed))))
    }
}

/// The commands and the transcript of a played script.
private struct Played {
    /// A command, and the leader at that time.
    struct Given: Equatable {
        var text: String
        var leader: NodeID?
    }

    let outcome: Player.Outcome
    private(set) var commands: [Given] = []
    private var transcript = Transcript()
    private var auditedState = AuditedState()

    /// Commands that aren't compared: they only help the same nodes to lead, set the cluster up, or control its clock.
    private static let unimportant = ["hold-timer", "free-timer", "speed", "freeze", "thaw", "option", "latency"]

    init(_ performance: PlayedScript) {
        outcome = performance.outcome
        for event in performance.events { take(event) }
        auditedState.finish()
    }

    var text: String {
        let broken = Set(auditedState.audit.findings.map(\.property)).sorted { $0.rawValue < $1.rawValue }
        return transcript.text(titled: "again", savedAt: "today", breaking: broken)
    }

    private mutating func take(_ event: Event) {
        if case .began = event.kind { commands = [] }
        auditedState.apply(event)
        transcript.apply(event, given: auditedState.clusterState)
        guard case .command(let done) = event.kind, !done.text.contains("#"),
            !Played.unimportant.contains(String(done.text.prefix { $0 != " " }))
        else { return }
        let text = done.text.hasSuffix(" &") ? String(done.text.dropLast(2)) : done.text
        commands.append(Given(text: text, leader: auditedState.clusterState.leader?.id))
    }
}
