import Canvas
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

/// The marks on the screen when a property is broken.
struct FaultTests {
    /// Whether the first cell with `text` is marked, in the first row that contains `start`.
    private func isMarked(_ text: String, inRowWith start: String, _ dashboard: TestDashboard) -> Bool? {
        let canvas = dashboard.model.view()
        for row in 0..<canvas.size.rows {
            let line = canvas.row(row).map(\.text).joined()
            guard line.contains(start) else { continue }
            return canvas.row(row).contains { $0.text == text && $0.style.ink == .red && $0.style.isFilled }
        }
        return nil
    }

    @Test("a broken property freezes the cluster, is named, and marks the entry on the faulty node")
    func entry() throws {
        var dashboard = TestDashboard(3)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.write(1...3)
        #expect(isMarked("1", inRowWith: "n1 ★ ▐", dashboard) == false)
        dashboard.emit(
            .node(NodeID(2), Term(1), .applied(Applied(index: LogIndex(2), key: "z".bytes, value: "9".bytes))))
        #expect(dashboard.effects == [.perform(.freeze)])
        #expect(dashboard.screen.contains("NOT SAFE"))
        #expect(dashboard.screen.contains("state-machine-safety: n2"))
        #expect(isMarked("1", inRowWith: "n2   ▐", dashboard) == true)
        #expect(isMarked("1", inRowWith: "n1 ★ ▐", dashboard) == false)
        dashboard.type("!")
        dashboard.press(.escape, .left, .left, .left)
        #expect(isMarked("1", inRowWith: "n2   ▐", dashboard) == false, "it was well before")
        #expect(!dashboard.screen.contains("NOT SAFE"))
    }

    @Test("the notice of a violation ends with its cluster")
    func noticeAfterReset() {
        var dashboard = TestDashboard(3)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.write(1...3)
        dashboard.emit(
            .node(NodeID(2), Term(1), .applied(Applied(index: LogIndex(2), key: "z".bytes, value: "9".bytes))))
        #expect(dashboard.model.run.notice.text.hasPrefix("state-machine-safety: n2"))
        dashboard.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        #expect(dashboard.model.run.notice.text.isEmpty)
    }

    @Test("a running server that takes a new incarnation hasn't started again", arguments: [false, true])
    func newIncarnation(wasKilled: Bool) {
        var dashboard = TestDashboard(3)
        dashboard.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        var sighting = NodeStarted(incarnation: .first, vote: nil, log: [])
        sighting.isSeenAgain = true
        dashboard.emit(.node(NodeID(2), .zero, .started(sighting)))
        if wasKilled { dashboard.emit(.node(NodeID(2), .zero, .stopped(NodeStopped(how: .kill)))) }
        dashboard.emit(.node(NodeID(2), .zero, .started(NodeStarted(incarnation: Incarnation(7), vote: nil, log: []))))
        let history = dashboard.model.moment.history
        let lines = history.lines.map { history.text(of: $0) }
        #expect(lines.contains { $0.contains("started again") } == wasKilled, "\(lines)")
    }

    @Test("a call with an impossible result is marked in the list of calls")
    func call() {
        var dashboard = TestDashboard(3, rows: 40, columns: 120)
        dashboard.act { $0.elect(NodeID(1)) }
        let key = "x".bytes
        for (number, value) in [(1, "1"), (2, "2")] as [(UInt64, String)] {
            dashboard.emit(
                .called(ClientCall(client: "c1", call: number, request: .write(.set(key: key, value: value.bytes)))))
            dashboard.emit(.returned(ClientReturn(client: "c1", call: number, result: .ok)))
        }
        dashboard.emit(.called(ClientCall(client: "c1", call: 3, request: .get(key: key, .readindex))))
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 3, result: .value("1".bytes))))
        dashboard.type("a+")
        #expect(dashboard.screen.contains("BROKEN: linearizability"))
        let lines = dashboard.screen.split(separator: "\n")
        #expect(lines.count { $0.contains("!c1") } == 1)
        #expect(lines.first { $0.contains("!c1") }?.contains("get x") == true)
    }
}
