import Canvas
import Dashboard
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

/// The repair of logs as a class sees it. The boards are from Ongaro's slides for the Raft user study, and from
/// Kleppmann's notes on distributed systems.
struct RepairTests {
    private static let ongaro22 = "1,1,1,4,4,5,5,6,6,6 1,1,1,4 1,1,1,2,2,2,3,3,3,3,3"

    /// A session that records each sentence with its first screen and its real time.
    private final class Film {
        let session: SimulatedSession
        private(set) var frames: [(sentence: String, screen: String, seconds: Double)] = []

        init(seed: UInt64 = 1, nodes: Int = 3, _ lines: String...) {
            // In so few rows, the pointer is in the row of its log.
            let size = Size(rows: nodes == 3 ? 20 : 24, columns: 80)
            session = SimulatedSession(seed: seed, nodes: nodes, size: size, isPaced: true)
            for line in lines { enter(line, andWait: 2) }
            session.onLook = { [unowned self] session in
                guard let text = session.model.moment.subtitle, text != frames.last?.sentence else { return }
                frames.append((text, session.screen, Double(session.time) / 1e9))
            }
        }

        func enter(_ line: String, andWait seconds: Double) {
            session.type(":\(line)\n")
            session.wait(seconds)
        }

        var sentences: [String] { frames.map(\.sentence) }

        func frame(_ words: String) throws -> (sentence: String, screen: String, seconds: Double) {
            try #require(frames.first { $0.sentence.contains(words) }, "\(sentences)")
        }
    }

    /// Returns the different previous indices of the requests to a follower until its log has changed.
    private func requests(to follower: Int, in session: SimulatedSession) -> [UInt64] {
        var indices: [UInt64] = []
        for event in session.model.run.derived.timeline {
            if case .node(NodeID(follower), _, .raft(.appended)) = event.kind { break }
            guard case .sent(let sent) = event.kind, sent.message.to == NodeID(follower),
                let index = sent.message.previous?.index.rawValue, index != indices.last
            else { continue }
            indices.append(index)
        }
        return indices
    }

    /// Returns a node's row of the logs, with single spaces.
    private func row(_ node: Int, of screen: String) -> String {
        let rows = screen.split(separator: "\n").drop { !$0.hasPrefix(" Logs ") }
        return rows.first { $0.dropFirst().hasPrefix("n\(node) ") }?.split(separator: " ").joined(separator: " ") ?? ""
    }

    @Test("on Ongaro's slides 22 and 23, nextIndex goes back from 11, and entries 4 to 11 go at once")
    func ongaro() throws {
        let film = Film("futures \(RepairTests.ongaro22)")
        film.enter("timeout 1", andWait: 40)
        #expect(requests(to: 2, in: film.session) == [10, 9, 8, 7, 6, 5, 4])
        #expect(requests(to: 3, in: film.session) == [10, 9, 8, 7, 6, 5, 4, 3])
        let story = film.sentences.drop { !$0.contains("won") }.dropFirst()
        #expect(
            Array(story.prefix(3)) == [
                "n3 said no: its entry 10 was of term 3, but n1's of term 6.",
                "n1 moved nextIndex (↑) for n3 back to 10, to compare entry 9.",
                "n3 said no again: its entry 9 differed. n1 tried entry 8 next.",
            ])
        #expect(Set(story).count == story.count, "a sentence comes twice")
        let elected = try film.frame("won").screen
        #expect(row(1, of: elected).contains("‹t6") && row(2, of: elected).contains(/none ?↑ next(Index)? 11/))
        #expect(row(3, of: elected).contains(/≠t3.*≠↑t3/))
        let matched = try film.frame("n1 sent n3 its entries 4 to 10, to go after entry 3.").screen
        let compared = try film.frame("Entry 3 matched, but n3's entry 4 conflicted with n1's.").screen
        #expect(!row(3, of: compared).contains("t2"), "the follower has made the comparison")
        #expect(row(3, of: matched).contains("=t1=↑t2×") && row(3, of: matched).count { $0 == "×" } == 8)
        #expect(
            row(3, of: try film.frame("n3 removed its 8 conflicting entries, from 4 to 11").screen).contains("4 to 11"))
        #expect(!film.session.screen.contains(/[↑‹≠]/), "\(film.session.screen)")
    }

    @Test("in Kleppmann's exercise, C refuses two of three requests")
    func kleppmann() throws {
        let film = Film("futures 1,1 1,2,2,2 1,2,3 terms=3,3,3")
        film.enter("timeout 2", andWait: 40)
        #expect(requests(to: 3, in: film.session) == [4, 3, 2])
        #expect(requests(to: 1, in: film.session) == [4, 3, 2, 1])
    }

    @Test("a follower that only lacks entries is told differently from one with a conflict")
    func gap() throws {
        let film = Film("futures 1,1,2 1,1,2 1")
        film.enter("timeout 1", andWait: 40)
        _ = try film.frame("n3 said no: it had no entry 3 to compare with n1's.")
        _ = try film.frame("n1 sent entries 2 to 3, which n3 lacked.")
        _ = try film.frame("n3 caught up.")
        #expect(!film.frames.contains { $0.sentence.contains("conflict") || row(3, of: $0.screen).contains("×") })
    }

    @Test("the longest repair takes at most 20 s", .long, arguments: 1...5 as ClosedRange<UInt64>)
    func duration(seed: UInt64) throws {
        let logs = ["3", "3", "2"].map { Array(repeating: $0, count: 20).joined(separator: ",") }
        let film = Film(seed: seed, "futures " + logs.joined(separator: " "))
        film.enter("timeout 1", andWait: 60)
        #expect(requests(to: 3, in: film.session).count == 21)
        let seconds = try film.frame("removed its").seconds - film.frame("said no").seconds
        #expect(seconds <= 20)
        // The compared column is in sight, although 20 columns don't fit.
        #expect(film.frames.filter { $0.sentence.contains("said no") }.allSatisfy { $0.screen.contains(/[≠↑]/) })
    }

    @Test("a second follower's repair adds no waiting time", .long)
    func secondFollower() throws {
        let logs = ["3", "2"].map { "1," + Array(repeating: $0, count: 19).joined(separator: ",") }
        let film = Film("futures \(logs[0]) 1 \(logs[1])")
        film.enter("timeout 1", andWait: 0)
        film.session.wait { film.sentences.contains { $0.contains("said no") } }
        #expect(film.session.wait(atMost: 24) { film.session.present.nodes.allSatisfy { $0.log.end.term == Term(3) } })
        film.session.wait(10)
        _ = try film.frame("n2 caught up.")
    }

    @Test("a node that stops before a removal is on its disk isn't shown without these entries for sure")
    func unsyncedRemoval() {
        let film = Film("futures 1,3 1,3 1,2,2", "timeout 1")
        film.session.wait { film.sentences.contains { $0.contains("to go after") } }
        for line in ["disk 3 stall", "power 3"] { film.enter(line, andWait: 5) }
        #expect(row(3, of: film.session.screen).contains("may still have entries 2 to 3"), "\(film.session.screen)")
    }

    @Test("a request that is dropped on its way leads to no sentence on a comparison")
    func dropped() throws {
        let film = Film("futures 1,3 1,3 1,2,2", "timeout 1")
        film.session.wait { film.sentences.contains { $0.contains("to go after") } }
        film.enter("kill 1", andWait: 5)
        #expect(!film.sentences.contains { $0.contains(/matched|conflict/) }, "\(film.sentences)")
    }

    @Test("without the consistency check, the sentence doesn't claim a repair")
    func withoutCheck() {
        let film = Film("futures 1,3 1,3 1,2", "rule logMatching off")
        film.enter("timeout 1", andWait: 20)
        #expect(
            film.session.screen.contains("≠t2≠") && !film.session.screen.contains("repairs"), "\(film.session.screen)")
    }

    @Test(
        "after a partition, the conflicting entries are crossed out where they are, and named when they are gone", .long
    )
    func partition() throws {
        let film = Film(nodes: 5)
        let old = film.session.leader
        film.enter("isolate \(old)", andWait: 30)
        for line in ["set x 1 via \(old)", "set y 2 via \(film.session.leader)"] { film.enter(line, andWait: 8) }
        film.enter("heal", andWait: 30)
        let conflict = try film.frame("to go after entry 1")
        #expect(row(old, of: conflict.screen).contains(/=t1 no-op=↑ ?t1 x←1 ?×/), "\(conflict.screen)")
        let removal = try film.frame("n\(old) removed its conflicting entry 2, x←1.")
        #expect(row(old, of: removal.screen).contains("removed"), "\(removal.screen)")
        #expect(removal.seconds - conflict.seconds > 3)
    }

    @Test("Shift-Left goes through every step of a repair", .long)
    func sentences() {
        let film = Film("futures \(RepairTests.ongaro22)")
        film.enter("timeout 1", andWait: 40)
        var told = ""
        for _ in 1...16 {
            film.session.press(.shiftLeft)
            told += film.session.model.moment.subtitle ?? ""
        }
        let steps =
            (3...8).map { "tried entry \($0)" } + [
                "back to 10", "its entry 10 was of term 3", "to go after entry 3", "removed its",
            ]
        #expect(steps.filter { !told.contains($0) }.isEmpty, "\(told)")
    }

    @Test("with a frozen clock, each step shows a request's previous entry or the reason of a refusal", .long)
    func stepping() {
        let film = Film("futures \(RepairTests.ongaro22)")
        film.session.type(" t")
        func screens(_ key: Key) -> String {
            (1...30).map { _ in
                film.session.press(key, andWait: 1)
                return film.session.screen
            }.joined()
        }
        for seen in [screens(.right), screens(.left) + screens(.left)] {
            let labels = ["after 10 (term 6)", "after 9 (term 6)", "n3's entry 10 is of term 3", "n2 has no entry 10"]
            #expect(labels.filter { !seen.contains($0) }.isEmpty)
        }
    }

    @Test(
        "the leader jumps, and the sentence says why, if the hint is far back or compacted", .long,
        arguments: [(30, "more than 20 entries back"), (3, "it had compacted")])
    func jump(writes: Int, reason: String) throws {
        let film = Film()
        let leader = film.session.leader
        let follower = leader % 3 + 1
        film.enter("kill \(follower)", andWait: 1)
        for value in 1...writes { film.enter("set x \(value)", andWait: 1) }
        film.session.wait(10)
        if writes < 20 { film.enter("snapshot \(leader)", andWait: 5) }
        film.enter("revive \(follower)", andWait: 30)
        _ = try film.frame(reason)
        #expect(film.session.present[NodeID(follower)]?.log.last == LogIndex(UInt64(writes + 1)))
    }

    @Test("the paper's mode and typed logs go back by one, and a saved script records that")
    func option() {
        let film = Film()
        #expect(film.session.model.run.savedScript(savedAt: "now").contains("option back-by-one on\n"))
        film.session.type("M", every: 1)
        #expect(film.session.present.settings?.backsUpByOne == false)
        film.enter("futures 1 1 1", andWait: 1)
        #expect(film.session.present.settings?.backsUpByOne == true)
        film.session.clusterManager.boardSetup = []
        film.enter("futures 1 1 1,1", andWait: 1)
        #expect(film.session.present.settings?.backsUpByOne == false)
    }
}
