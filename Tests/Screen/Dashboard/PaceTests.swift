import EffectRunner
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard
@testable import DashboardState

/// The automatic pace, in simulated time.
struct PaceTests {
    private func isOrdinary(_ rate: Double) -> Bool { abs(rate - 0.1) < 0.002 }

    @Test(
        "a write takes three to five seconds, with a sentence for each phase", .long, arguments: [3, 5],
        ["=", ":set x 1\n"])
    func write(nodes: Int, keys: String) {
        for seed in Effort.rounds(25, thorough: 200) {
            var film = Film(nodes: nodes, seed: seed)
            film.type("", andWait: 2)
            let (leader, count) = (film.leader, film.sentences.count)
            film.type(keys)
            let seconds = film.wait { $0.model.present.acknowledgedWrites == 1 }
            #expect((3...5).contains(seconds), "seed \(seed)")
            film.type("", andWait: 8)
            let expected = [
                keys == "=" || leader == 1
                    ? "set x 1 reached the leader n\(leader)." : "n1 redirected set x 1 to n\(leader).",
                "n\(leader) sent x←1.", "stored x←1.", "had x←1: a majority, so committed.",
                "n\(leader) answered set x 1: ok.",
            ]
            let shown = film.sentences[count...].map(\.text)
            #expect(shown.elementsEqual(expected) { $0.contains($1) }, "seed \(seed): \(shown)")
        }
    }

    @Test(
        "three of four elections have one candidate, half take at most ten seconds, and the voters are named", .long,
        arguments: [3, 5], ["", "M"])
    func election(nodes: Int, mode: String) throws {
        var (single, quick) = (0, 0)
        for seed in 1...60 as ClosedRange<UInt64> {
            var film = Film(nodes: nodes, seed: seed)
            film.type(mode, andWait: 3)
            let old = try #require(film.model.present.leader)
            let start = film.model.run.derived.timeline.endIndex
            film.type("X")
            if film.wait(until: { ($0.model.present.leader?.term ?? .zero) > old.term }) <= 10 { quick += 1 }
            let new = try #require(film.model.present.leader)
            if film.campaigners(since: start) == [new.id] { single += 1 }
            guard new.term == old.term.next else {
                #expect(film.sentences.contains { $0.text.hasPrefix("Split vote") }, "seed \(seed): \(film.sentences)")
                continue
            }
            film.wait(atMost: 3) { $0.sentence.hasPrefix("\(new.id) won term \(new.term) ") }
            let named = film.model.present.nodes.filter { film.sentence.contains("\($0.id)") }
            #expect(named.count == nodes / 2 + 1 && named.allSatisfy { $0.vote == new.id }, "\(film.sentence)")
        }
        #expect(single >= 45 && quick > 30)
    }

    @Test("the first election of the default seed has one candidate", arguments: 3...5)
    func firstElection(nodes: Int) {
        #expect(Film(nodes: nodes, seed: ClusterTiming.textbook.seed).campaigners(since: 0).count == 1)
    }

    @Test(
        "in the first minute, nine in ten sentences stay for a second per twenty characters", .long, arguments: [3, 5])
    func readable(nodes: Int) {
        for seed in Effort.rounds(10, thorough: 50) {
            var film = Film(nodes: nodes, seed: seed)
            let first = film.sentences.count
            for keys in ["", "=", "X", ":get x\n", "u", "M"] { film.type(keys, andWait: 20) }
            for keys in ["||", "\(film.leader)@", "=", "H"] { film.type(keys, andWait: 20) }
            let shown = film.sentences[first...]
            let unread = zip(shown, shown.dropFirst()).filter { $1.at - $0.at < max(1, Double($0.text.count) / 20) }
            #expect(shown.count > 30 && unread.count * 10 <= shown.count, "seed \(seed): \(unread.map(\.0))")
            #expect(shown.count { $0.text.hasSuffix("do I still lead?") } == 1, "seed \(seed)")
        }
    }

    @Test(
        "a healed partition dwells on the overwritten entry and its client, also after minutes", .long,
        arguments: [1, 12])
    func overwritten(laterWrites: Int) {
        var film = Film()
        let old = film.leader
        film.type("||", andWait: 20)
        film.type("\(old)@", andWait: 10)
        #expect(film.screen.contains("x←1 waits: the replaced leader n\(old) knows of 2 copies, and can't get 3. +"))
        for _ in 1...laterWrites { film.type("=", andWait: 20) }
        film.type("H")
        film.wait { $0.sentence.contains("removed its conflicting entry 2, x←1") }
        #expect(film.model.moment.picture.clients.contains { $0.request == "set x 1" && $0.words[0] == "→ no answer" })
        #expect(film.screen.contains("removed its conflicting entry 2, x←1") && film.type("", andWait: 3).isEmpty)
        film.type("", andWait: 10)
        let answer = laterWrites == 1 ? "set x 1 at n\(old) got no answer." : "1 without an answer"
        #expect(film.model.moment.history.lines.contains { $0.news.text.contains(answer) })
    }

    @Test("the start has no slow motion")
    func start() {
        var film = Film()
        #expect(film.time < 2.5 && isOrdinary(film.rate(over: 5)) && film.screen.contains("slow motion"))
        film.type(":reset\n")
        film.wait { $0.leader > 0 || $0.model.slowdown > 1 }
        #expect(isOrdinary(film.rate(over: 5)) && film.screen.contains("slow motion"))
    }

    @Test(
        "writes that have piled up aren't told one by one", .long,
        arguments: [(":load 1000/s 64\n", ":load off\n"), (" ========", " ")])
    func backlog(first: String, second: String) {
        var film = Film()
        film.type(first, andWait: 4)
        film.type(second, andWait: 8)
        #expect(isOrdinary(film.rate(over: 5)) && film.model.present.openCalls.isEmpty, "\(film.sentences)")
    }

    @Test("entries that a snapshot overwrites are named, too", .long)
    func overwrittenBySnapshot() {
        var film = Film()
        for keys in ["||", "\(film.leader)@", "@", "=", ":snapshot leader\n"] { film.type(keys, andWait: 20) }
        let shown = film.type("H", andWait: 30)
        #expect(
            shown.contains { $0.contains("removed its conflicting entries 2 to 3, including x←1 and x←2") }, "\(shown)")
    }

    @Test(
        "what repeats without news runs at 1/10", .long,
        arguments: [
            ":partition 1,2 | 3,4 | 5\n", "M:partition 1,2 | 3,4 | 5\n:kill leader\n", "M:partition 1,2 | 3,4 | 5\n=",
            "M:partition 1,2 | 3,4 | 5\n:set x 1\n", "M:partition 1,2 | 3,4 | 5\n:get x\n", ":load 200/s\n", "||",
        ])
    func repeats(keys: String) {
        var film = Film()
        film.type(keys, andWait: 25)
        let rate = film.rate(over: 20)
        #expect(isOrdinary(rate), "\(rate): \(film.sentences)")
    }

    @Test("a burst of calls runs at 1/10, and the next single write is slow again")
    func burst() {
        var film = Film()
        for number in 1...5 { film.type(":set k \(number)\n", andWait: 1) }
        #expect(film.model.present.acknowledgedWrites == 5)
        film.type("", andWait: 4)
        film.type("=")
        #expect(film.wait { $0.model.present.acknowledgedWrites == 6 } >= 3)
    }

    @Test("a write hurries while the next command is typed, so that a read finds it")
    func typingAhead() {
        var film = Film()
        film.type(":set x 1\n", andWait: 0.3)
        for key in ":get x\n" { film.type(String(key), andWait: 0.2) }
        film.type("", andWait: 1.5)
        #expect(film.model.moment.picture.clients.first?.outcome == .answered("1"))
    }

    @Test("a frozen clock shows the lines that were waiting, and a fault's line comes at once")
    func keys() {
        var film = Film()
        film.type("=", andWait: 0.3)
        #expect(film.sentence.hasPrefix("set x 1 reached"))
        #expect(film.type(" ", andWait: 10) == ["n\(film.leader) sent x←1."])
        #expect(film.type("X", andWait: 0.3).count == 1)
    }

    @Test("brackets scale the pace up to real time, a speed fixes the rate, and speed auto returns", .long)
    func speeds() {
        var film = Film()
        let steps: [(keys: String, label: String, seconds: ClosedRange<Double>)] = [
            ("]", "at most 1/3×", 0.4...1.5), ("]", "LIVE 1×", 0...0.07), ("[[", "slow motion", 3...5),
            ("[", "at most 1/30×", 6...13),
            (":speed 1/10\n", "LIVE 1/10×", 0.2...0.7), ("[", "LIVE 1/30×", 0.6...2),
            (":speed auto\n", "slow motion", 3...5),
        ]
        for (number, step) in steps.enumerated() {
            film.type(step.keys, andWait: 15)
            #expect(film.screen.contains(step.label), "\(film.screen)")
            film.type("=")
            let seconds = film.wait { $0.model.present.acknowledgedWrites > number }
            #expect(step.seconds.contains(seconds), "\(step.label)")
            #expect(film.wait(atMost: 5) { $0.screen.contains("committed.") } < 4, "\(step.label)")
        }
    }

    @Test("snapshots and changes of members have their sentences", .long)
    func snapshotsAndMembers() {
        var film = Film(nodes: 3)
        film.type("=", andWait: 10)
        let shown = film.type(":snapshot all\n", andWait: 5) + film.type(":add 4\n", andWait: 40)
        for words in ["took snapshots", "send n4 a snapshot", "n4 installed", "the new list of voters: n1,n2,n3,n4"] {
            #expect(shown.contains { $0.contains(words) }, "\(words): \(shown)")
        }
    }

    @Test("the client is at the node that it asks, and gets its ok only after the commit", .long, arguments: 1...5)
    func client(node: Int) {
        var film = Film()
        film.type(":transfer \(node)\n", andWait: 15)
        film.type(":set x 1\n", andWait: 1)
        #expect(
            film.model.moment.picture.clients.map { "\($0.node?.description ?? "") \($0.words[0])" } == [
                "n\(node) waits"
            ])
        #expect(film.screen.contains("waits"), "\(film.screen)")
        film.wait { $0.model.moment.picture.clients.first?.outcome == .answered("ok") }
        #expect(film.model.present.leader.map { $0.commit == $0.log.last } == true)
        film.type("", andWait: 12)
        #expect(film.model.moment.picture.clients.isEmpty)
    }

    @Test("the first line doesn't say linearizable while an earlier stale read is on the screen", .long)
    func staleRead() {
        var film = Film()
        let old = film.leader
        for keys in ["=", "||", "=", ":get x leader via \(old)\n"] { film.type(keys, andWait: 20) }
        #expect(film.screen.contains("Stale read"))
        film.type(":get x via leader\n", andWait: 10)
        #expect(film.screen.contains("had stale read") && !film.screen.contains("linearizable"), "\(film.screen)")
    }
}
