import Canvas
import ClusterControl
import Dashboard
import DashboardState
import EffectRunner
import Effort
import Futures
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing

/// The boards of lectures as a lecturer types them: from Ongaro's slides for the Raft user study, MIT's 6.5840, and
/// Kleppmann's notes on distributed systems.
struct BoardTests {
    private static let mit = "S1: 3; S2: 3 3 4; S3 (leader): 3 3 5 first=10 term=6"

    private func open(_ board: String, seed: UInt64 = 1) -> SimulatedSession {
        let session = SimulatedSession(seed: seed, nodes: 3, isPaced: true)
        session.type(":futures \(board)\n")
        session.wait { session.activeLesson?.ending != nil }
        session.wait(2)
        return session
    }

    /// Returns the previous index of each different request that a follower has got, and whether it has accepted it.
    private func answers(of follower: Int, in session: SimulatedSession) -> [String] {
        var answers: [String] = []
        for event in session.model.run.derived.timeline.dropFirst(session.model.run.prologueEnd) {
            switch event.kind {
            case .node(NodeID(follower), _, .raft(.appendRejected(let rejected))):
                if answers.last != "no \(rejected.previous.index)" { answers.append("no \(rejected.previous.index)") }
            case .node(NodeID(follower), _, .raft(.appended(let appended))):
                answers.append("yes \(appended.first.previous)")
            default: break
            }
        }
        return answers
    }

    private func heading(of session: SimulatedSession) -> [Int] {
        let line = session.screen.split(separator: "\n").first { $0.hasPrefix(" Logs ") } ?? ""
        return line.prefix { $0 != "c" }.matches(of: /\d+/).compactMap { Int($0.0) }
    }

    @Test("Ongaro 22 and 23: a leader that has just won goes back from 11, and one follower loses 4 to 11", .long)
    func justWon() {
        let session = open("1,1,1,4,4,5,5,6,6,6 1,1,1,4 1,1,1,2,2,2,3,3,3,3,3 leader=1 term=7")
        #expect(session.present.rate == 0 && session.screen.contains("n1 has just won term 7."))
        #expect(heading(of: session) == Array(1...11) && !session.screen.contains(/x←|no-op/), "\(session.screen)")
        session.type(" ", every: 40)
        #expect(answers(of: 2, in: session) == (5...10).reversed().map { "no \($0)" } + ["yes 4"])
        #expect(answers(of: 3, in: session) == (4...10).reversed().map { "no \($0)" } + ["yes 3"])
        #expect(!session.screen.contains("has just won"), "the introduction makes room")
    }

    @Test("Kleppmann: B can win now, and its first election wins term 4", .long)
    func kleppmann() {
        let session = open("A: 1 1; B: 1 2 2 2; C: 1 2 3")
        #expect(session.screen.contains("Timers are held. To start an election, select a node, and press t."))
        session.type("2t", every: 20)
        #expect(session.leader == 2 && session.present.leader?.term == Term(4))
        #expect(answers(of: 3, in: session) == ["no 4", "no 3", "yes 2"])
    }

    @Test("MIT: the nodes have the board's names and indices, and the write is entry 13", .long)
    func indices() {
        let session = open(BoardTests.mit)
        #expect(
            heading(of: session) == [10, 11, 12] && session.screen.contains(/n2 S2 +\[t3\]\[t3\]≠t4≠/),
            "\(session.screen)")
        #expect(session.screen.contains("n3 S3 ★ LEADER"))
        session.type("= ")
        for _ in 1...60 {
            session.wait(1)
            #expect(!session.screen.contains("… …"), "the earlier entries take one mark: \(session.screen)")
        }
        #expect(session.present.nodes.allSatisfy { $0.log.last == LogIndex(13) && $0.store[Array("x".utf8)] != nil })
        #expect(answers(of: 2, in: session).prefix(2) == ["no 12", "yes 11"])
        #expect(answers(of: 1, in: session).prefix(3) == ["no 12", "no 11", "yes 10"])
        session.type("D")
        #expect(session.screen.contains("n1 S1"))
        session.type("O")
        #expect(session.screen.contains(/index +10 +11 +12 +13\s/), "\(session.screen)")
    }

    @Test(
        "logs at the prompt keep their names after logs, and in quotes",
        arguments: ["logs S1: 5 6 7 S2: 5 8", "Server S1: 5 6 7 S2: 5 8", "futures \"S1: 5 6 7 S2: 5 8\""])
    func guessed(line: String) throws {
        guard case .futures(let board)? = try PromptLine(parsing: line, nodes: 5) else { throw CommandError(line) }
        #expect(board.rows.map(\.name) == ["S1", "S2"] && board.logs.map(\.count) == [3, 2])
    }

    @Test("a mistake after logs has the same message as after futures")
    func mistake() {
        let errors = ["logs", "futures"].map { word in
            #expect(throws: ScriptError.self) { try PromptLine(parsing: word + " S1: 5 x S2: 5", nodes: 5) }
        }
        #expect(errors[0] == errors[1])
    }

    @Test("figure 7 at the prompt is that lesson", arguments: ["figure 7", "Fig. 7"])
    func figure(line: String) throws {
        #expect(try PromptLine(parsing: line, nodes: 5) == .lesson("figure-7"))
    }

    @Test("a short log keeps a command in sight, and older skipped retries give it their room")
    func shortLog() {
        let session = SimulatedSession(nodes: 3)
        session.command("incr c 1", "incr c 1 retry", "incr c 1 retry", "incr c 1 retry")
        #expect(session.model.screen.pane(.logs).contains(/t1 c\+1.*retry: skipped/), "\(session.screen)")
    }

    @Test("Ongaro 14: both followers get entry 5, and one of them refuses")
    func lastEntry() {
        let session = open("1,1,1,2,3 1,1,1,2 1,1,1,1 leader=1")
        #expect(session.screen.matches(of: /entry 5 after 4 \(term 2\)/).count == 2, "\(session.screen)")
        for _ in 1...2 { session.press(.right, andWait: 1) }
        #expect(answers(of: 2, in: session) == ["yes 4"] && answers(of: 3, in: session) == ["no 4"])
    }

    @Test("Ongaro 11: all eight columns are in sight, and the entries up to 7 are committed")
    func committed() {
        let session = open("1,1,1,2,3,3,3,3 1,1,1,2,3 1,1,1,2,3,3,3,3 1,1 1,1,1,2,3,3,3 leader=1")
        #expect(heading(of: session) == Array(1...8) && session.present.leader?.commit == LogIndex(7))
        #expect(session.model.moment.picture.cards[0].factWords.contains("copies ●●○┃○○"))
        let agreed = open("1,2 1,2 1,2 1,2 1 leader=1")
        #expect(agreed.model.moment.picture.cards[0].factWords.contains("heard ●●●┃●●"), "\(session.screen)")
    }

    @Test("Ongaro 13: two logs of a larger cluster get a third node, which is marked")
    func excerpt() {
        let session = open("1,1,1,2,3,3 1,1,1,2,3,4")
        #expect(session.screen.contains("can't exist in a cluster of 2 nodes") && session.screen.contains("n3 added"))
        #expect(open("1,1 1").present.nodes.count == 2)
        #expect(open("1,1,1 1,1,2,2,2 1,1,3").present.nodes.count == 3)
    }

    @Test("MIT: in the time diagram of one write, the leader commits, and the round that only says so is left out")
    func diagram() throws {
        let session = open("- - - leader=1")
        session.type("= ")
        session.wait(15)
        session.type("D")
        let diagram = try #require(session.model.moment.timeDiagram)
        let commit = try #require(diagram.marks.last)
        #expect(commit.node == NodeID(1) && commit.words == ["commit 1"])
        #expect(!diagram.arrows.contains { !$0.isAnswer && $0.start.index > commit.moment.index })
    }

    @Test("twelve entries are in sight at 80 columns, with names, long terms and seven nodes", .long)
    func width() {
        let log = "10,10,10,11,11,11,12,12,12,13,13,13"
        let boards = [
            "\(log) \(log) 10 names=Alice,Bob,Carol first=50", Array(repeating: log, count: 7).joined(separator: " "),
        ]
        for board in boards { #expect(heading(of: open(board)).count == 12, "\(open(board).screen)") }
    }

    @Test("commands accept the typed names, and keys and values stay as they are", .long)
    func names() {
        let session = open("S0: 1; S1: 1; S2: 1")
        session.command("timeout s0")
        session.wait(10)
        session.command("set S1 S2 via S0")
        session.wait(10)
        session.command("kill S1", "cut S0>S2")
        #expect(session.present[NodeID(1)]?.store[Array("S1".utf8)] == Array("S2".utf8))
        #expect(
            session.present[NodeID(2)]?.isRunning == false && session.present.link(from: NodeID(1), to: NodeID(3)).isCut
        )
    }

    @Test(
        "a lost election says why, and what to press", .long,
        arguments: [
            ("1,1 1,2,2,2 1,2,3 terms=3,2,3", "2", "n2 lost term 3: n1 and n3 had voted in it. To try again, press t."),
            ("1,1 1,2,2,2 1,2,3", "1", "n1 lost term 4: n2 and n3 have newer logs. Try another node."),
            ("1 1 1 terms=1,5,5", "1", "n1 lost term 2: n2 and n3 were in a later term. To try again, press t."),
        ])
    func defeat(board: String, candidate: String, sentence: String) {
        let session = open(board)
        session.type(candidate + "t", every: 8)
        #expect(session.screen.contains(sentence), "\(session.screen)")
    }

    @Test("a node that can't lead opens without a leader, and the answer says why")
    func noLeader() {
        let session = open("1,1 1,2,2,2 1,2,3 leader=1")
        #expect(
            session.activeLesson?.ending?.text.hasPrefix(
                "n1 can't lead term 4 with these logs: n2 and n3 have newer logs") == true)
        #expect(session.leader == 0)
    }

    @Test("a saved board comes back with its leader, its names and its indices", .long)
    func saved() throws {
        let session = open(BoardTests.mit)
        session.press(.right, andWait: 1)
        session.type("= ")
        session.wait(60)
        let text = session.model.run.savedScript(savedAt: "now")
        #expect(text.contains("boot 1 term=") && !text.contains("futures"))
        let replay = SimulatedSession(opening: try Script(parsing: text, nodes: nil), seed: 2, isRestoring: true)
        replay.wait { replay.activeLesson == nil }
        #expect(replay.present.nodes.map(\.log.terms) == session.present.nodes.map(\.log.terms), "\(text)")
        #expect(replay.leader == 3 && heading(of: replay) == [10, 11, 12, 13] && replay.screen.contains("n3 S3"))
        #expect(!replay.model.run.notice.isTrouble, "\(replay.screen)")
    }

    @Test(
        "random boards run as they are typed: with their logs and their leader, and each node that can win now wins",
        .long)
    func random() {
        var counts: [String: Int] = [:]
        for seed in Effort.rounds(60, thorough: 1_500) {
            var generator = Generator(seed: seed)
            let board = randomBoard(&generator)
            let staged = StagedBoard(board)
            guard staged.origin.verdict == .yes else { continue }
            let line = String(board.line.dropFirst("futures ".count))
            let session = open(line, seed: seed)
            let logs = session.present.nodes.map { Array($0.log.terms.dropFirst(Int(board.omitted))) }
            #expect(logs == staged.origin.given.logs && session.failures.isEmpty, "\(line): \(session.failures)")
            #expect(!session.model.run.notice.isTrouble, "\(line): \(session.model.run.notice.text)")
            counts[staged.leader.map { "leader: \($0.verdict)" } ?? "no leader", default: 0] += 1
            if staged.isLed, let leader = staged.leader {
                checkLeader(leader, of: staged.origin.given, in: session)
                session.type(" ", every: 1)
            }
            let outlook = try? session.model.moment.outlook()
            let winners = logs.indices.filter { outlook?.chance(of: $0) == .now }
            if !staged.isLed, let node = winners.dropFirst(Int(generator.below(3))).first ?? winners.first {
                session.type("\(node + 1)t")
                #expect(session.wait(atMost: 20) { session.leader == node + 1 }, "\(line): n\(node + 1) hasn't won")
                counts["election", default: 0] += 1
            }
            session.type(":speed 1\n")
            session.wait(1)
            #expect(session.model.run.audit.findings.isEmpty, "\(line)")
        }
        #expect(["no leader", "leader: yes", "leader: no", "election"].allSatisfy { counts[$0] ?? 0 > 2 }, "\(counts)")
    }

    private func checkLeader(_ given: GivenLeader, of board: Board, in session: SimulatedSession) {
        let state = session.present
        guard let leader = state.leader, leader.id == given.node, leader.term == given.term, state.rate == 0 else {
            return _ = Issue.record("\(board.line): \(session.screen)")
        }
        let followers = state.nodes.filter { $0.id != leader.id }
        let acknowledged = followers.filter { $0.log.end.term == leader.term }
        #expect(acknowledged.allSatisfy { leader.peers[$0.id]?.match == $0.log.last }, "\(board.line)")
        let counts = state.nodes.map { $0.log.end.term == leader.term ? $0.log.last : .zero }.sorted(by: >)
        #expect(leader.commit == counts[board.majority - 1], "\(board.line)")
        let requests = state.inFlight.all.map(\.sent.message)
        #expect(requests.allSatisfy { $0.kind == .append }, "\(board.line)")
        let running = followers.filter(\.isRunning)
        #expect(running.allSatisfy { node in requests.contains { $0.to == node.id } }, "\(board.line)")
        guard leader.log.end.term == leader.term, !running.isEmpty,
            !followers.contains(where: { $0.log.end == leader.log.end })
        else { return }
        #expect(requests.contains { $0.entryRange.contains(leader.log.last) }, "\(board.line)")
    }

    /// Returns logs that fork from each other, as those of exams do.
    private func randomBoard(_ random: inout Generator) -> Board {
        var logs: [[Term]] = [[Term(1)]]
        var term: UInt64 = 1
        for _ in 1..<[2, 3, 3, 5][Int(random.below(4))] {
            let model = logs[Int(random.below(UInt64(logs.count)))]
            var log = Array(model.prefix(1 + Int(random.below(UInt64(model.count + 2)))))
            for _ in 0..<random.below(3) {
                term += 1 + random.below(2)
                log += repeatElement(Term(term), count: 1 + Int(random.below(3)))
            }
            logs.insert(log, at: Int(random.below(UInt64(logs.count + 1))))
        }
        var board = Board(logs.map { Board.Row(log: $0) })
        board.omitted = [0, 0, 9, 99][Int(random.below(4))]
        if random.chance(0.2) { board.rows[0].isDown = true }
        if random.chance(0.7) {
            let newest = logs.indices.max {
                (logs[$0].last ?? .zero, logs[$0].count) < (logs[$1].last ?? .zero, logs[$1].count)
            }
            board.leader = random.chance(0.3) ? newest : Int(random.below(UInt64(logs.count)))
            if random.chance(0.2) { board.leaderTerm = Term(term + 2) }
        }
        return board
    }
}
