import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import LiveCluster
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Testing

@testable import Dashboard

/// What-ifs and dropped messages that are saved, and played again with other latencies and timeouts.
@Suite(.timeLimit(.minutes(10)))
struct SavedWhatIfTests {
    private struct Replay {
        let outcome: Player.Outcome
        let state: ClusterState
        let refusals: [String]
        let dropped: [RecordedMessage]

        init(of text: String, on cluster: some Cluster) throws {
            var scriptSimulation = ScriptSimulation(try Script(parsing: text, nodes: nil))
            var sent: [UInt64: MessageSent] = [:]
            var numbers: [UInt64] = []
            outcome = scriptSimulation.play(on: cluster) { event, _ in
                if case .sent(let message) = event.kind { sent[message.number] = message }
                if case .lost(let lost) = event.kind, lost.reason == .dropped { numbers.append(lost.number) }
            }
            state = scriptSimulation.auditedState.clusterState
            refusals = scriptSimulation.player.hints
            dropped = numbers.compactMap { sent[$0]?.message }
        }
    }

    enum Victim: CaseIterable {
        case write, acknowledgement, preVote, voteRequest, vote, firstEntry

        /// The key that causes such messages.
        var key: String { self == .write || self == .acknowledgement ? "=" : "X" }

        func matches(_ message: RecordedMessage) -> Bool {
            switch self {
            case .write, .firstEntry: message.entryRange.contains(LogIndex(2))
            case .acknowledgement: message.match == LogIndex(2)
            case .preVote: message.kind == .voteResponse && message.isPreVote == true
            case .voteRequest: message.kind == .voteRequest && message.isPreVote == false
            case .vote: message.kind == .voteResponse && message.isPreVote == false
            }
        }
    }

    private let session = SimulatedSession(seed: 10, isPaced: true)
    private let x = Array("x".utf8)

    private var saved: String { session.model.run.savedScript(savedAt: "today", isPinned: true) }

    private func replays(seeds: UInt64, onRealNodes: Bool) throws -> [Replay] {
        let text = saved
        let simulated = try (1...seeds).map { try Replay(of: text, on: SimulatedCluster(.init(seed: $0))) }
        guard onRealNodes else { return simulated }
        let real = try LiveCluster(.init(nodes: 5))
        defer { real.close() }
        return simulated + [try Replay(of: text, on: real)]
    }

    private func killLeader(after keys: String, stepsBack: Int) {
        session.wait(3)
        session.type(keys)
        session.wait(12)
        session.type(String(repeating: "(", count: stepsBack) + "X", every: 0.4)
        session.wait(20)
    }

    @Test("the three endings of a write repeat on real nodes and with 50 seeds", .long, arguments: 1...3)
    func endings(stepsBack: Int) throws {
        killLeader(after: "=", stepsBack: stepsBack)
        try #require(session.present.leader?.store.count == (stepsBack == 3 ? 0 : 1))
        for replay in try replays(seeds: 50, onRealNodes: true) {
            try #require(replay.outcome == .passed(expectations: 1) && replay.refusals == [], "\(saved)")
            #expect(replay.state.leader?.store[x] == session.present.leader?.store[x])
            #expect(replay.state.acknowledgedWrites == session.present.acknowledgedWrites)
        }
    }

    @Test(
        "so do those of other writes, and of a client that retries", .long, arguments: ["incr x via 1", "set x 1"],
        1...3)
    func otherWrites(line: String, stepsBack: Int) throws {
        killLeader(after: ":\(line)\n", stepsBack: stepsBack)
        for replay in try replays(seeds: 5, onRealNodes: false) {
            try #require(replay.outcome == .passed(expectations: 1) && replay.refusals == [], "\(saved)")
            #expect(replay.state.leader?.store[x] == session.present.leader?.store[x])
        }
    }

    @Test("a replay drops the message that was dropped by hand", .long, arguments: Victim.allCases, [true, false])
    func drops(victim: Victim, isWhatIf: Bool) throws {
        var found: MessageSent? { session.present.inFlight.all.map(\.sent).last { victim.matches($0.message) } }
        if victim == .preVote { session.type("M") }
        session.wait(3)
        session.type(victim.key)
        session.wait { found != nil }
        let (sent, index) = (try #require(found), session.model.run.shownIndex)
        if isWhatIf {
            session.wait(10)
            session.send(.pointed(.event(index)))
        }
        session.type(":drop #\(sent.number)\n")
        if session.model.moment.isFrozen { session.type(" ") }
        session.wait(10)
        #expect(session.model.run.derived.transcript.doubt(endingIn: session.present) == nil)
        let isThorough = isWhatIf ? victim == .vote : victim == .write
        for replay in try replays(seeds: isThorough ? 50 : 8, onRealNodes: isThorough) {
            try #require(replay.outcome == .passed(expectations: isWhatIf ? 1 : 0) && replay.refusals == [], "\(saved)")
            #expect(replay.dropped.map { [$0.from, $0.to] } == [[sent.message.from, sent.message.to]])
            #expect(replay.dropped.allSatisfy(victim.matches))
        }
    }

    @Test(
        "a what-if at any event of a write or of an election repeats", .long, arguments: ["X", ":transfer 2\n"],
        ["=", ""])
    func anyEvent(fault: String, write: String) throws {
        for seed in 1...3 as ClosedRange<UInt64> {
            let session = SimulatedSession(seed: seed)
            if !write.isEmpty { session.wait(0.3) }
            let first = write.isEmpty ? 0 : session.model.run.shownIndex + 4
            session.type(write, every: 0.04)
            for index in stride(from: first, to: session.model.run.shownIndex, by: 3) {
                session.send(.pointed(.event(index)))
                guard let leader = session.model.moment.clusterState.leader, leader.id != NodeID(2) else { continue }
                session.type(fault)
                session.wait(1.5)
                let text = session.model.run.savedScript(savedAt: "today", isPinned: true)
                let replay = try Replay(of: text, on: SimulatedCluster(.init(seed: UInt64(index))))
                #expect(replay.outcome == .passed(expectations: 1) && replay.refusals == [], "\(text)")
                session.type("qq", every: 0.4)
            }
        }
    }

    @Test("a dashboard plays on if the script has frozen the clock before a wait that is over")
    func frozenWait() throws {
        let script = try Script(parsing: Script.savedMark + "\nwait leader\nfreeze\nwait leader\nthaw\n", nodes: nil)
        let session = SimulatedSession(opening: script, seed: 1, isRestoring: false)
        #expect(session.wait(atMost: 10) { session.activeLesson?.ending != nil })
    }

    @Test("a replay that ends differently fails, and names the line", .long)
    func differing() throws {
        killLeader(after: "=", stepsBack: 3)
        let lines = saved.split(separator: "\n").filter { !$0.hasPrefix("kill") }
        let replay = try Replay(of: lines.joined(separator: "\n"), on: SimulatedCluster(.init()))
        guard case .failed(let line, let reason) = replay.outcome else { throw CommandError("it has passed") }
        #expect(lines[line - 1].contains("value x != 1") && reason.contains("but"))
    }

    @Test("a script that restores a session has no pin, and a file without a what-if has none either", .long)
    func others() {
        session.type("=X", every: 1)
        session.wait(20)
        #expect(saved == session.model.run.savedScript(savedAt: "today"))
        killLeader(after: "=", stepsBack: 2)
        session.wait { session.present.leader?.store.count == 1 }
        #expect(saved.contains("\nexpect "))
        #expect(!session.model.run.savedScript(savedAt: "today").contains(/\n(when|expect|hold)\s/))
    }
}
