import Canvas
import ClusterControl
import Drawing
import EffectRunner
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenSupport
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import ScreenContent

struct ClientsPaneTests {
    private static let large = Size(rows: 40, columns: 120)

    /// Returns a session in which the leader was killed a second ago, under traffic.
    private func failover(size: Size = large) -> SimulatedSession {
        let session = SimulatedSession(size: size)
        session.type("&X", every: 1)
        return session
    }

    @Test("one key starts traffic in real time, and brings the earlier pace back", .long)
    func trafficKey() {
        let session = SimulatedSession(isPaced: true)
        session.type("&", every: 1)
        #expect(session.present.load?.rate == 40 && session.present.rate == 1 && session.model.slowdown == 1)
        #expect(session.screen.contains(/\d\d writes acknowledged[^\n]*\n +0 lost/))
        session.type("&", every: 0.2)
        #expect(session.present.load == nil && session.present.rate == 0.1 && session.screen.contains("slow motion"))
        #expect(session.screen.contains(/Clients ─+ Esc returns to the usual screen/), "it stays for the discussion")
        session.press(.escape, andWait: 0.1)
        #expect(!session.screen.contains("Clients"))
    }

    @Test(
        "the end of the traffic brings back the earlier pace, whatever was chosen meanwhile", .long,
        arguments: ["", "[", "]", ":speed 2\n", ":speed auto\n"], ["&", ":load off\n"])
    func earlierPace(change: String, end: String) {
        let session = SimulatedSession(isPaced: true)
        session.type("]&", every: 0.3)
        session.type(change + end)
        session.wait(0.1)
        #expect(
            session.present.load == nil && session.model.speed.text == "auto 1/3" && session.present.rate == 1.0 / 3)
    }

    @Test("a what-if from before the traffic has the earlier pace, and the real nodes keep real time", .long)
    func paceOfWhatIf() {
        let session = SimulatedSession(isPaced: true)
        session.command("set x 1")
        let index = session.model.run.shownIndex
        session.type("&", every: 1)
        session.send(.pointed(.event(index)))
        session.type("x", every: 0.5)
        #expect(session.model.run.isWhatIf && session.present.load == nil && session.present.rate == 0.1)
        session.type("qq", every: 0.5)
        #expect(session.present.load != nil && session.present.rate == 1)
    }

    @Test("a typed load keeps the pace, and a lesson or a reset during the key's traffic gets the earlier one", .long)
    func pace() {
        let typed = SimulatedSession(isPaced: true)
        typed.command("load 20/s")
        #expect(typed.present.rate == 0.1 && typed.screen.contains("Clients"))
        for line in ["lesson election", "reset"] {
            let session = SimulatedSession(isPaced: true)
            session.type("&", every: 0.3)
            session.type(":\(line)\n")
            if session.model.overlays.top != nil { session.press(.enter) }
            session.wait(1)
            #expect(session.present.load == nil && session.model.setup.speed.rate == 0.1, "\(session.screen)")
        }
    }

    @Test(
        "the chart's rates and waits equal those computed from the events", .long,
        arguments: Effort.rounds(4, thorough: 20))
    func arithmetic(seed: UInt64) throws {
        let session = SimulatedSession(seed: seed, nodes: seed.isMultiple(of: 2) ? 3 : 5)
        session.command("latency 12ms")
        session.type("&%", every: 10)
        let run = session.model.run
        var starts: [UInt64: Instant] = [:]
        var answers: [(start: Instant, end: Instant)] = []
        for event in run.derived.timeline {
            if case .called(let call) = event.kind { starts[call.call] = event.at }
            guard case .returned(let answer) = event.kind, answer.result == .ok else { continue }
            answers.append((try #require(starts[answer.call]), event.at))
        }
        let chart = ServiceChart(
            run.derived.service, run.derived.recent, now: run.now, shown: nil, width: 200, zoom: 0)
        // The last column is unfinished, and has no calls yet.
        for (index, column) in chart.columns.enumerated().dropLast() {
            let waits = answers.filter { (chart.time(at: index)..<chart.time(at: index + 1)).contains($0.end) }
                .map { 1_000 * ($0.end - $0.start).seconds }
            #expect(chart.rate(at: index) == Double(4 * waits.count))
            #expect(abs((column.calls.wait ?? 0) * Double(waits.count) - waits.reduce(0, +)) < 0.001)
        }
        #expect(answers.count > 600)
    }

    @Test("an outage has its length while it lasts, and then a line in the history", .long)
    func outage() {
        let session = SimulatedSession(nodes: 3, size: Self.large)
        session.type("&", every: 0.5)
        session.type(":kill 1 2\n")
        session.wait(1.5)
        #expect(session.screen.contains("1 outage of 1.5 s"), "\(session.screen)")
        #expect(session.screen.contains("n1,n2 killed") && session.screen.contains(/n2 .*down/))
        session.command("revive 1")
        session.wait(0.5)
        #expect(session.screen.contains(/For [12]\.\d s, clients got no/))
    }

    @Test("idle time, slow links and a write that only a cut-off node has failed are no outage")
    func noOutage() {
        let session = SimulatedSession(nodes: 3)
        session.command("option checkquorum off", "isolate \(session.leader)")
        let old = session.model.present.leaders.last?.id.rawValue ?? 0
        session.command("load 1/s")
        session.wait(0.4)
        session.type(":set x 1 via \(old)\n")
        session.wait(3)
        session.command("load off", "heal", "option election-timeout 1s..2s", "latency 150ms", "set y 1")
        session.wait(1)
        let run = session.model.run
        let lengths = run.derived.service.outages(since: .zero).map(\.length.seconds)
        #expect(lengths.allSatisfy { $0 < 0.15 } && run.present.acknowledgedWrites >= 4, "\(lengths)")
    }

    @Test("clients that have given up end an outage, and no stale read does")
    func givingUp() {
        let session = SimulatedSession(nodes: 3)
        session.command("kill 1 2", "set x 1", "get x local via 3")
        session.wait(11)
        #expect(session.model.run.derived.service.outages(since: .zero).map(\.length.outageText) == ["5.0 s"])
    }

    @Test("on a phone's screen, the roles are shortened to words that can still be read", .long)
    func narrowStrip() {
        let screen = failover(size: Size(rows: 30, columns: 44)).screen
        for role in ["LEADER", "follower", "down"] { #expect(screen.contains(" \(role) "), "\(screen)") }
    }

    @Test("the pane draws at any size, in ASCII too", .long, arguments: [1, 5, 9])
    func sizes(nodes: Int) {
        let session = SimulatedSession(nodes: nodes)
        session.type("&%", every: 2)
        session.model.setup.isASCII = true
        for keys in ["a", "+", "+b", "("] {
            session.type(keys)
            for rows in [12, 13, 17, 24, 30, 40, 70] {
                for columns in [40, 59, 80, 107, 120, 220] {
                    session.send(.resized(Size(rows: rows, columns: columns)))
                    #expect(
                        session.screen.contains("Clients") && session.screen.allSatisfy(\.isASCII), "\(session.screen)")
                }
            }
        }
    }

    @Test("a click on an outage, or a and Left, lead to the fault, from where the steps reach the election", .long)
    func past() throws {
        for usesMouse in [true, false] {
            let session = failover()
            if usesMouse {
                let rows = session.screen.split(separator: "\n", omittingEmptySubsequences: false)
                let row = try #require(rows.firstIndex { $0.contains(/60\+│.* \d\.\d s/) })
                let column = try #require(rows[row].firstRange(of: " s").map { rows[row][..<$0.lowerBound].count })
                session.press(.mouse(Mouse(.press, row: row, column: column)))
            } else {
                session.type("a")
                session.press(.left)
            }
            #expect(session.model.moment.isPast && session.model.moment.clusterState.leader == nil, "\(session.screen)")
            for _ in 1...20 where session.model.moment.clusterState.leader == nil { session.type(")") }
            #expect(session.model.moment.isPast && session.model.moment.clusterState.leader != nil)
        }
    }

    @Test("an outage of a minute ago can still be opened", .long)
    func minute() {
        let session = failover()
        session.wait(65)
        session.type("a")
        session.press(.left)
        #expect(session.model.moment.isPast && session.screen.contains("killed"), "\(session.screen)")
    }

    @Test("a what-if has the chart up to its beginning, and the real nodes keep theirs", .long)
    func whatIf() {
        let session = failover()
        session.type("a")
        session.press(.left)
        session.press(.tab)
        session.press(.left)
        session.command("pause 2")
        #expect(session.model.run.isWhatIf && session.screen.contains("n2 paused"), "\(session.screen)")
        session.press(.escape, andWait: 0.1)
        session.type("qq", every: 0.5)
        let marks = session.model.run.derived.service.marks(since: .zero)
        #expect(marks.count == 1 && marks[0].words[0].hasSuffix("killed"))
    }

    @Test(
        "under traffic in a tall window, the columns of Logs and Store keep their places, and say how far a node is behind",
        .long
    )
    func steadyPanes() {
        let session = SimulatedSession(size: Size(rows: 60, columns: 120))
        session.type("&", every: 3)
        let follower = session.leader % 5 + 1
        session.command("isolate \(follower)")
        var shapes: Set<[String]> = []
        for _ in 1...10 {
            session.wait(0.05)
            let rows = session.screen.split(separator: "\n").filter { $0.contains(/\d+ of term|load-/) }
            shapes.insert(rows.map { $0.replacing(/\d/, with: "0").replacing(/[▌ ]/, with: "_") + "" })
        }
        #expect(shapes.count == 1 && shapes.first?.count == 6)
        let lag =
            (session.present.leader?.commit.rawValue ?? 0) - (session.present[NodeID(follower)]?.log.last.rawValue ?? 0)
        #expect(lag > 30 && session.screen.contains(" \(lag) behind"), "\(session.screen)")
        session.type(" ", every: 0.1)
        #expect(!session.screen.contains(/\d+ of term \d +▌/), "a frozen screen has the entries")
    }

    @Test("the enlarged pane lists the calls, and Enter explains the chosen one")
    func calls() {
        let session = SimulatedSession()
        session.command("set colour blue", "get colour")
        session.type("a+")
        #expect(session.screen.contains(/›c1 +get colour +ok blue/), "\(session.screen)")
        session.press(.down)
        #expect(session.model.screen.chosenLine?.contains("set colour blue") == true)
        session.press(.enter)
        #expect(session.screen.contains("Why") && session.screen.contains("set colour blue"))
        session.press(.escape, andWait: 0.1)
        session.type("q", every: 0.5)
        #expect(!session.hasQuit && !session.screen.contains("Clients"))
    }

    @Test("the load's rate is in a corner while the pane is closed", .long)
    func corner() {
        let session = SimulatedSession(size: Self.large)
        session.type("&", every: 1.5)
        #expect(!session.screen.contains("/s done"))
        session.type("aa", every: 0.5)
        #expect(session.screen.contains("load 40/s: 40/s done"), "\(session.screen)")
    }

    @Test("< reads the selected node's own copy of the last key, and the client's box says that it is stale")
    func staleRead() {
        let session = SimulatedSession(nodes: 3)
        let follower = session.leader % 3 + 1
        session.command("set colour blue", "isolate \(follower)", "set colour red")
        session.type("\(follower)<", every: 0.1)
        #expect(session.screen.contains("read colour at n\(follower), skipping Raft's check"), "\(session.screen)")
        #expect(
            session.screen.contains("→ blue: STALE") || session.screen.contains(/client.*\n.*STALE/),
            "\(session.screen)")
    }

    @Test("a client says that it remembers a replaced leader, and the write that it sent there gets its fate", .long)
    func remembered() {
        let session = SimulatedSession(size: Self.large)
        session.command("option checkquorum off", "set a 1")
        let old = session.leader
        session.command("isolate \(old)", "set b 1 via \(old) as c2")
        session.type(":set a 2\n")
        session.wait(0.1)
        func texts() -> [String] { session.model.run.derived.historyBuilder.history.lines.map(\.news.text) }
        #expect(texts().contains("The client remembered n\(old) as the leader, and sent it set a 2."), "\(texts())")
        session.wait(1)
        session.command("heal")
        #expect(texts().count { $0.hasPrefix("b←1 was lost") } == 1, "\(texts())")
        #expect(texts().count { $0.hasPrefix("The first a←2 didn't survive") } == 1, "\(texts())")
    }
}
