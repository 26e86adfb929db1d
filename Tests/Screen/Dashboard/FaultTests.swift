import TestSupport
import Canvas
import KeyValue
import ScreenContent
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard
@testable import DashboardState

/// The marks on the screen when a property is broken.
struct FaultTests {
    /// Whether the first cell with `text` is marked, in the first row that contains `start`.
    private func isMarked(_ text: String, inRowWith start: String, _ stage: Stage) -> Bool? {
        let canvas = stage.model.view()
        for row in 0..<canvas.size.rows {
            let line = canvas.row(row).map(\.text).joined()
            guard line.contains(start) else { continue }
            return canvas.row(row).contains { $0.text == text && $0.style.ink == .red && $0.style.isFilled }
        }
        return nil
    }

    @Test("a broken property freezes the cluster, is named, and marks the entry on the faulty node")
    func entry() throws {
        var stage = Stage(3)
        stage.act { $0.elect(NodeID(1)) }
        stage.write(1...3)
        #expect(isMarked("1", inRowWith: "n1 ★ ▐", stage) == false)
        stage.emit(.node(NodeID(2), Term(1), .applied(Applied(index: LogIndex(2), key: "z".bytes, value: "9".bytes))))
        #expect(stage.effects == [.perform(.freeze)])
        #expect(stage.screen.contains("NOT SAFE"))
        #expect(stage.screen.contains("state-machine-safety: n2"))
        #expect(isMarked("1", inRowWith: "n2   ▐", stage) == true)
        #expect(isMarked("1", inRowWith: "n1 ★ ▐", stage) == false)
        stage.type("!")
        stage.press(.escape, .left, .left, .left)
        #expect(isMarked("1", inRowWith: "n2   ▐", stage) == false, "it was well before")
        #expect(!stage.screen.contains("NOT SAFE"))
    }

    @Test("the notice of a violation ends with its cluster")
    func noticeAfterReset() {
        var stage = Stage(3)
        stage.act { $0.elect(NodeID(1)) }
        stage.write(1...3)
        stage.emit(.node(NodeID(2), Term(1), .applied(Applied(index: LogIndex(2), key: "z".bytes, value: "9".bytes))))
        #expect(stage.model.run.notice.text.hasPrefix("state-machine-safety: n2"))
        stage.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        #expect(stage.model.run.notice.text.isEmpty)
    }

    @Test("a running server that takes a new incarnation hasn't started again", arguments: [false, true])
    func newIncarnation(wasKilled: Bool) {
        var stage = Stage(3)
        stage.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        var sighting = NodeStarted(incarnation: .first, vote: nil, log: [])
        sighting.isSeenAgain = true
        stage.emit(.node(NodeID(2), .zero, .started(sighting)))
        if wasKilled { stage.emit(.node(NodeID(2), .zero, .stopped(NodeStopped(how: .kill)))) }
        stage.emit(.node(NodeID(2), .zero, .started(NodeStarted(incarnation: Incarnation(7), vote: nil, log: []))))
        let history = stage.model.moment.history
        let lines = history.lines.map { history.text(of: $0) }
        #expect(lines.contains { $0.contains("started again") } == wasKilled, "\(lines)")
    }

    @Test("a call with an impossible result is marked in the list of calls")
    func call() {
        var stage = Stage(3, rows: 40, columns: 120)
        stage.act { $0.elect(NodeID(1)) }
        let key = "x".bytes
        for (number, value) in [(1, "1"), (2, "2")] as [(UInt64, String)] {
            stage.emit(
                .called(ClientCall(client: "c1", call: number, request: .write(.set(key: key, value: value.bytes)))))
            stage.emit(.returned(ClientReturn(client: "c1", call: number, result: .ok)))
        }
        stage.emit(.called(ClientCall(client: "c1", call: 3, request: .get(key: key, .readindex))))
        stage.emit(.returned(ClientReturn(client: "c1", call: 3, result: .value("1".bytes))))
        stage.type("a+")
        #expect(stage.screen.contains("BROKEN: linearizability"))
        let lines = stage.screen.split(separator: "\n")
        #expect(lines.count { $0.contains("!c1") } == 1)
        #expect(lines.first { $0.contains("!c1") }?.contains("get x") == true)
    }
}
