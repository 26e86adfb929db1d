import Canvas
import DashboardState
import Drawing
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

/// The status bar, the key bar and the help's first page.
struct BarTests {
    private func line(_ row: Int, of session: SimulatedSession) -> String {
        session.model.view().row(row).map(\.text).joined()
    }

    @Test("the verdict is shown in every width, also in the past of a what-if", .long)
    func verdict() {
        let session = SimulatedSession()
        session.command("loss 1-2 5%")
        session.type("M=", every: 0.5)
        session.press(.left)
        session.type("X", every: 1)
        session.press(.left)
        #expect(session.model.run.isWhatIf && session.model.moment.isPast)
        for columns in SizeClass.leastSize.columns...130 {
            session.send(.resized(Size(rows: 24, columns: columns)))
            let status = line(0, of: session)
            #expect(["safe ✓", "WHAT IF", "PAST"].allSatisfy(status.contains), "\(status)")
        }
    }

    @Test("a lesson has the verdict from its first step")
    func verdictInLesson() {
        let session = SimulatedSession()
        session.replaceCluster(by: .lesson("basics", step: 1))
        session.awaitStep()
        #expect(line(0, of: session).contains(" safe "))
    }

    @Test("in free use, a key of the bar has the same place in every state", .long, arguments: [60, 80, 100, 120, 200])
    func slots(columns: Int) {
        let session = SimulatedSession(size: Size(rows: 24, columns: columns))
        var places: [String: Set<Int>] = [:]
        for keys in ["=", "X", "||", " ", " H", "&", "&"] {
            session.type(keys, every: 0.5)
            let bar = session.model.screen.footer.keyBar
            #expect(bar.upper.isEmpty)
            for (button, place) in bar.lower {
                places[button.action?.rawValue ?? "", default: []].insert(place.lowerBound)
            }
        }
        #expect(places.values.allSatisfy { $0.count == 1 }, "\(places)")
        #expect(places["kill-leader"] != nil && places["heal"] == places["partition"])
    }

    @Test("while a node is down, the key bar names the keys that revive it, and a click does")
    func revival() throws {
        let session = SimulatedSession()
        session.command("kill 3")
        let (button, columns) = try #require(
            session.model.screen.footer.keyBar.lower.first { $0.button.action == .revive })
        #expect(button.name == "3 x")
        session.press(.mouse(Mouse(.press, row: 23, column: columns.lowerBound)), andWait: 1)
        #expect(session.present[NodeID(3)]?.isRunning == true)
    }

    @Test(
        "the keys that revive a node are also in the narrowest bar, on typed logs, in a lesson and in a task", .long,
        arguments: [
            (40, ""), (80, ":futures 1 1 1\n"), (80, ":lesson commit\n"), (80, ":lesson exercise new-leader\n\n"),
        ])
    func revivalElsewhere(columns: Int, keys: String) {
        let session = SimulatedSession(size: Size(rows: 24, columns: columns))
        session.type(keys)
        session.wait(3)
        session.type("3x1", every: 1)
        #expect(session.screen.contains("3 x revive n3"), "\(session.screen)")
    }

    @Test(
        "the help's first page has all its keys and the signs at 80x24, without a cut", .long,
        arguments: ["", "b", " ", "M"])
    func help(keys: String) {
        let session = SimulatedSession()
        session.type(keys + "?", every: 0.5)
        let moment = session.model.moment
        let needed = Surface.help.buttons(at: moment).filter {
            $0.action.map(Surface.helpKeys(at: moment).needed.contains) == true
        }
        #expect(needed.count > 15 && needed.allSatisfy { session.screen.contains($0.effect) }, "\(session.screen)")
        #expect(session.screen.contains("PreVote") && !session.screen.contains("…"), "\(session.screen)")
    }

    @Test(
        "the message that the user points at has a fill, in the ring and in rows",
        arguments: Effort.sample(of: [(24, 80), (18, 80), (12, 40), (38, 44)]))
    func chosenMessage(rows: Int, columns: Int) throws {
        let session = SimulatedSession(size: Size(rows: rows, columns: columns))
        session.type("=*")
        let moment = session.model.moment
        try #require(moment.chosenMessage != nil)
        let canvas = session.model.view()
        let cells = try #require(moment.layout.panes[.cluster]).rows.flatMap { canvas.row($0) }
        let heads = cells.filter { "►◄▲▼▷◁△▽".contains($0.text) && $0.style.isFilled }
        #expect(heads.count == 1, "\(session.screen)")
    }
}
