import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

/// The parts of the screen that must stay still, and the keys that must not surprise.
struct CalmTests {
    private static let sizes = [
        Size(rows: 24, columns: 80), Size(rows: 30, columns: 100), Size(rows: 40, columns: 120),
    ]

    @Test("through a write, a crash and a partition, fields, pace and keys keep their places", .long, arguments: sizes)
    func places(size: Size) {
        let session = SimulatedSession(size: size, isPaced: true)
        session.wait(1)
        let parts = [" term ", " commit ", " safe ", "slow motion", "> console", "X kill leader", "& clients"]
        var places: [String: Set<[Int]>] = [:]
        for keys in ["=", "X", "||", "=", "H"] {
            session.type(keys, every: 0.5)
            for _ in 1...15 {
                session.wait(1)
                let rows = session.screen.split(separator: "\n", omittingEmptySubsequences: false)
                for part in parts + (size.columns >= 120 ? ["Space freeze", "R again"] : []) {
                    let row = rows.firstIndex { $0.contains(part) }
                    let column = row.flatMap { row in
                        rows[row].firstRange(of: part).map { rows[row][..<$0.lowerBound].count }
                    }

                    places[part, default: []].insert([row ?? -1, column ?? -1])
                }
            }
        }
        #expect(places.filter { $0.value.count > 1 || $0.value == [[-1, -1]] }.isEmpty)
    }

    @Test("a hint leaves the history its rows, and goes by itself", .long)
    func hint() {
        let session = SimulatedSession(isPaced: true)
        session.type("=", every: 10)
        session.type("M", every: 0.5)
        let rows = session.screen.split(separator: "\n").suffix(4)
        #expect(rows.first?.hasPrefix(" Now on:") == true && rows.count { $0.contains(/^ \d\.\d\d\s/) } == 2)
        session.wait(12)
        #expect(!session.screen.contains("Now on:") && session.screen.contains("History"))
    }

    @Test("no line of the history is cut off", .long, arguments: [40, 60, 80])
    func wholeLines(columns: Int) {
        let session = SimulatedSession(size: Size(rows: 16, columns: columns), isPaced: true)
        var cut: Set<Substring> = []
        for keys in ["=", "X", "||", "=", "H"] {
            session.type(keys, every: 0.5)
            for _ in 1...15 {
                session.wait(1)
                cut.formUnion(
                    session.screen.split(separator: "\n").filter { $0.contains(/^ \d\.\d\d .*(…|shows this)/) })
            }
        }
        #expect(cut.isEmpty)
    }

    @Test("| | leaves the other side a working majority, whichever follower is down", .long, arguments: 1...4)
    func partition(distance: Int) {
        let session = SimulatedSession()
        let old = session.leader
        session.command("kill \((old - 1 + distance) % 5 + 1)", "cut \((old + 1) % 5 + 1)-\((old + 2) % 5 + 1)")
        session.type("|", every: 0.5)
        let preview = session.model.moment.picture
        session.type("|", every: 0.5)
        let picture = session.model.moment.picture
        #expect(preview.sides.map(\.nodes) == picture.sides.map(\.nodes) && picture.sides.count == 2)
        #expect(preview.links.map(\.isFaulty) == picture.links.map(\.isFaulty))
        #expect(session.wait(atMost: 10) { ![0, old].contains(session.leader) }, "\(session.screen)")
    }

    @Test("| | doesn't count on a node whose links lose all messages", .long, arguments: 1...4)
    func partitionWithLoss(distance: Int) {
        let session = SimulatedSession()
        let old = session.leader
        session.command("loss \((old - 1 + distance) % 5 + 1) 100%")
        session.type("||", every: 0.5)
        #expect(session.wait(atMost: 10) { ![0, old].contains(session.leader) }, "\(session.screen)")
    }

    @Test("e explains a lost election by its refusals, and not by the election after it")
    func lostElection() {
        let session = SimulatedSession(nodes: 3)
        session.command("hold-timer 1 2 3", "transfer 1", "kill 3", "set x 1", "kill 1", "revive 3")
        session.command("hold-timer 3", "option stay-candidate on", "timeout 3", "timeout 2")
        session.type("L")
        for _ in 1...20 where session.model.screen.chosenLine?.contains("n3 lost") != true { session.press(.up) }
        session.type("e", every: 0.5)
        #expect(
            session.screen.contains(/n3 lost term[^\n]*\n([^\n]*\n)?[^\n]*because n2 said no to n3/),
            "\(session.screen)")
    }

    @Test("c ends at another digit, and after a few seconds", arguments: [(0.5, 3), (6, 2)])
    func cutEnds(pause: Double, next: Int) {
        let session = SimulatedSession(isPaced: true)
        session.type("1c2", every: 0.5)
        session.wait(pause)
        session.type("\(next)x", every: 0.5)
        #expect(session.present.links.values.count(where: \.isCut) == 2)
        #expect(session.present.nodes.filter { !$0.isRunning }.map(\.id) == [NodeID(next)])
    }

    @Test("idle links have no line until c offers them")
    func idleLinks() {
        let session = SimulatedSession()
        session.command("hold-timer 1 2 3 4 5", "kill leader", "freeze")
        func hasLines() -> Bool { session.screen.unicodeScalars.contains { (0x2801...0x28ff).contains($0.value) } }
        #expect(!hasLines())
        session.type("c", every: 0.5)
        #expect(hasLines())
    }

    @Test("a double click on a line of the enlarged history reaches nothing behind it", .long, arguments: 4...10)
    func doubleClick(row: Int) {
        for column in [14, 24, 40, 56] {
            let session = SimulatedSession()
            for _ in 1...3 { session.command("kill 5", "set k 1", "revive 5") }
            session.type("L", every: 0.5)
            for _ in 1...2 { session.press(.mouse(Mouse(.press, row: row, column: column)), andWait: 0.15) }
            #expect(session.model.moment.isPast && !session.model.run.isWhatIf && !session.model.run.showsNodeActions)
        }
    }

    @Test(
        "Alt in a half-typed line keeps the line, and leaves the cluster alone", .long,
        arguments: Effort.sample(of: [".", "x", "X", "=", "q"]))
    func alt(letter: Character) {
        let session = SimulatedSession()
        session.type(">set name alice", every: 0.1)
        var decoder = KeyDecoder()
        for key in decoder.decode([0x1b] + letter.utf8, at: session.time) { session.press(key, andWait: 1) }
        #expect(session.line == "set name alice" && session.present.rate > 0 && !session.present.hasFaults)
    }

    @Test("e explains the bold line, or the chosen one, in the history's words")
    func explanation() {
        let session = SimulatedSession()
        session.type("X", every: 2)
        session.type("e", every: 0.5)
        #expect(session.screen.contains(/n\d won term 2[^#]*because n\d got n\d's vote\.[^#]*timed out, and asked/))
        #expect(!session.screen.contains("#"), "\(session.screen)")
        session.press(.escape)
        session.type("L")
        session.press(.home)
        let history = session.model.moment.history
        session.type("e", every: 0.5)
        #expect(
            session.screen.contains("›\(history.lines[0].time)  \(history.text(of: history.lines[0]).prefix(15))"),
            "\(session.screen)")
    }

    @Test("the frames tell the present, the past and a what-if apart")
    func frames() {
        let session = SimulatedSession(size: Size(rows: 40, columns: 120))
        session.type("=", every: 1)
        var hasDoubleSides: Bool { session.screen.contains(/\n║.*║/) }
        #expect(!hasDoubleSides)
        session.press(.left, andWait: 0.5)
        #expect(hasDoubleSides && session.screen.contains(" PAST "))
        session.type("X", every: 1)
        #expect(hasDoubleSides && session.screen.contains(" WHAT IF "))
    }

    @Test("faults that a resume has restored are in the headline, and not in the history")
    func resume() {
        let session = SimulatedSession()
        session.command("kill \(session.leader % 5 + 1)")
        session.send(.resumed(Resumption()))
        #expect(session.screen.contains("is down") && !session.screen.contains("was killed"))
        session.press(.home)
        #expect(!session.screen.contains("was killed"))
    }

    @Test("the help's first page has the key that isolates a node")
    func isolateInHelp() {
        let session = SimulatedSession()
        session.type("?")
        #expect(session.screen.contains(/\si +Cut all links of n1/))
    }
}
