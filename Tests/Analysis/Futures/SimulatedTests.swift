import ClusterControl
import Effort
import Futures
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Testing

/// Checks the answers and their scripts on simulated nodes.
struct SimulatedTests {
    private func cluster(nodes: Int, seed: UInt64) -> SimulatedCluster {
        SimulatedCluster(
            .init(
                nodes: nodes, seed: seed,
                latency: seed % 2 == 0 ? .zero ... .zero : .milliseconds(10) ... .milliseconds(30)))
    }

    /// Plays a script that must pass without a refusal. Returns the last state.
    private func play(_ text: String, seed: UInt64 = 1) throws -> ClusterState {
        let script = try Script(parsing: text, nodes: nil)
        var scriptSimulation = ScriptSimulation(script)
        let outcome = scriptSimulation.play(on: cluster(nodes: script.nodes ?? 3, seed: seed))
        let failures = scriptSimulation.player.hints + scriptSimulation.player.checks.compactMap(\.actual)
        try #require(
            outcome == .passed(expectations: scriptSimulation.player.checks.count) && failures.isEmpty,
            "\(outcome) \(failures)\n\(text)")
        return scriptSimulation.auditedState.clusterState
    }

    private func playAll(of origin: Origin, seed: UInt64) throws {
        let (board, outlook) = (origin.board, Outlook(origin.board))
        #expect(board.brokenRule == nil && board.missingVotes == nil, "\(board.line)")
        if origin.verdict == .yes {
            let nodes = try play(origin.script(), seed: seed).nodes
            #expect(
                nodes.map(\.log.terms) == board.logs && nodes.map(\.term) == board.rows.map(\.term), "\(board.line)")
        }
        for node in board.rows.indices {
            let leader = try play(outlook.script(electing: node), seed: seed).leader?.id
            #expect(leader == (outlook.chance(of: node) == .never ? nil : NodeID(node + 1)))
        }
        for entry in board.entries where outlook.fate(of: entry) == .open {
            for isCommitted in [true, false] {
                let nodes = try play(outlook.script(for: entry, isCommitted: isCommitted), seed: seed).nodes
                #expect(nodes.allSatisfy { ($0.log.term(at: entry.index) == entry.term) == isCommitted })
            }
        }
    }

    @Test(
        "the scripts for known questions do what they say", .long,
        arguments: [
            QuestionTests.figure7, "1,2 1,2 1,2 1 1,3", "5,6,7 5,8 5,8", "2,2,5 2,2,5 - 2,4,4 3,3", "2,4,7 - 5 5 3",
            "1,2 1,2,3 1,2,3 1,4",
            "1 1 - terms=4,1,0",
        ])
    func known(logs: String) throws {
        let origin = Origin(try Board(parsing: logs))
        #expect(origin.verdict == .yes)
        for seed: UInt64 in 1...2 { try playAll(of: origin, seed: seed) }
    }

    @Test("the scripts for random logs do what they say", .long)
    func scripts() throws {
        for seed in Effort.rounds(40, thorough: 600) {
            var random = Generator(seed: seed)
            var board = Board.random(nodes: 2 + Int(random.below(6)), terms: 7, &random)
            for node in board.rows.indices { board.rows[node].isDown = random.chance(0.15) }
            try playAll(of: Origin(board), seed: seed)
        }
    }

    /// Returns elections and writes that partitions and power cuts interrupt.
    private func turmoil(nodes: Int, _ random: inout Generator) -> String {
        (1...14).map { _ in
            let (node, other) = (1 + random.below(UInt64(nodes)), 1 + random.below(UInt64(nodes)))
            let fault =
                random.chance(0.1) ? "snapshot \(other)" : random.chance(0.5) ? "power \(other)" : "isolate \(other)"
            return """
                revive all
                heal
                \(fault)
                timeout \(node)
                sleep \(45 + random.below(40))ms
                \(random.chance(0.6) ? "isolate \(node)" : "")
                set x 1 via \(node) as c\(random.next()) &
                sleep \(random.below(80))ms
                power \(node)

                """
        }.joined()
    }

    @Test(
        "no simulated state is impossible, and after a restart leaders have all safe entries and no doomed one", .long)
    func fates() throws {
        var counts: [String: Int] = [:]
        for seed in Effort.rounds(60, thorough: 2_000) {
            var random = Generator(seed: seed)
            let nodes = seed % 2 == 0 ? 3 : 5
            let cluster = cluster(nodes: nodes, seed: 2 * seed + 1)
            let start = "futures" + String(repeating: " -", count: nodes) + "\noption entries-per-message 1\n"
            var before = ScriptSimulation(
                try Script(
                    parsing: start + turmoil(nodes: nodes, &random) + "power all\nsleep 1s\nrevive all", nodes: nil))
            _ = before.play(on: cluster) { _, state in
                #expect((try? Board(disksOf: state.clusterState))?.brokenRule == nil, "\(seed)")
            }
            let outlook = Outlook(try Board(disksOf: before.auditedState.clusterState))
            let fates = outlook.board.entries.map { (entry: $0, fate: outlook.fate(of: $0)) }
            if outlook.board.omitted == 0 { counts[Origin(outlook.board).verdict.rawValue, default: 0] += 1 }
            var after = ScriptSimulation(
                try Script(parsing: turmoil(nodes: nodes, &random), nodes: nodes), given: before.auditedState)
            _ = after.play(on: cluster) { event, state in
                guard case .node(_, _, .raft(.roleChanged)) = event.kind, let log = state.clusterState.leader?.log
                else { return }
                for (entry, fate) in fates where fate != .open && entry.index > log.base.index {
                    #expect(
                        (log.term(at: entry.index) == entry.term) == (fate == .safe), "\(seed): \(outlook.board.line)")
                    counts[fate.rawValue, default: 0] += 1
                }
            }
        }
        #expect(counts["no"] == nil && ["yes", "safe", "doomed"].allSatisfy { counts[$0] ?? 0 > 10 }, "\(counts)")
    }

    @Test(
        "there is no verdict where the model doesn't hold",
        arguments: [
            ("wipe 1", "wiped"), ("wipe 1\nrevive 1", "wiped"), ("add 4", "members"),
            ("rule logMatching off", "switched off"),
        ])
    func noVerdict(commands: String, reason: String) throws {
        let state = try play("cluster 3\nset x 1\nwait converged\n" + commands)
        #expect(#expect(throws: BoardError.self) { try Board(disksOf: state) }?.description.contains(reason) == true)
    }

    @Test("entries that only a majority's memory has aren't safe, and long logs begin at a committed entry")
    func disks() throws {
        let start = "futures - - -\ntimeout 1\nwait leader 1\n"
        let stalled = Outlook(
            try Board(
                disksOf: play(start + "disk 2 stall\ndisk 3 stall\nset x 1 via 1 &\nsleep 100ms\nexpect last 2 = 1")))
        #expect(stalled.board.entries.map(stalled.fate) == [.open])
        let long = Outlook(
            try Board(disksOf: play(start + "kill 3\n" + String(repeating: "incr x via 1\n", count: 30))))
        #expect(long.board.entries.map(\.index.rawValue) == Array(11...30) && long.chance(of: 2) == .never)
    }
}
