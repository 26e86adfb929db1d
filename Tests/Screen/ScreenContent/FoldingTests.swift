import Canvas
import Effort
import RaftCore
import RaftEvents
import Testing

@testable import Drawing
@testable import ScreenContent

/// How long logs fold into bands.
struct FoldingTests {
    private func slots(of logs: Picture.Logs, width: Int) -> [LogLayout.Slot] {
        LogLayout(logs, held: nil, in: 0..<width, hasCommits: true).slots
    }

    /// Three nodes with `x←2` at index 3, `x←3` at index 4, and so on.
    private func session(entries: Int) throws -> ObservedCluster {
        var session = try ObservedCluster.led(nodes: 3)
        for value in 2..<entries {
            try session.perform("set x \(value) via 1 as c\(value)")
            session.pass(.milliseconds(5))
        }
        session.pass(.seconds(1))
        return session
    }

    @Test(
        "under random faults, each index is in one slot, and no band hides a difference without a mark", .long,
        arguments: 1...8)
    func truth(seed: UInt64) throws {
        var session = ObservedCluster(seed: seed)
        var bands = 0
        try session.run("load 20/s")
        for step in 1...150 {
            session.wander()
            let nodes = session.state.nodes
            let last = nodes.map(\.log.last.rawValue).max() ?? 0
            let logs = session.picture { $0.chosenEntry = step % 4 == 0 ? LogIndex(last / 2 + 1) : nil }.logs
            for width in [30, 56, 180] {
                let slots = slots(of: logs, width: width)
                #expect(slots.flatMap { $0.first.rawValue...$0.last.rawValue } == Array(1..<last + 1))
                #expect(slots.allSatisfy { $0.columns.upperBound <= width })
                for slot in slots where slot.isBand {
                    bands += 1
                    check(slot, of: logs, nodes, hasRoom: width == 180)
                }
            }
        }
        #expect(bands > 0)
    }

    private func check(_ band: LogLayout.Slot, of logs: Picture.Logs, _ nodes: [NodeState], hasRoom: Bool) {
        let indices = (band.first.rawValue...band.last.rawValue).map { LogIndex($0) }
        var termsByLook: [String: [Term?]] = [:]
        for (row, node) in zip(logs.rows, nodes) {
            let cell = row.cell(folding: band.places)
            #expect(cell != .mixed || !hasRoom)
            guard let shown = cell.entry else { continue }
            let terms = indices.map(node.log.term)
            #expect(terms.first == shown.firstTerm && terms.last == shown.term)
            #expect(shown.firstTerm == shown.term || !hasRoom)
            #expect(indices.allSatisfy { (node.isRunning && $0 <= node.commit) == shown.isCommitted })
            #expect(termsByLook.updateValue(terms, forKey: shown.terms) ?? terms == terms)
        }
    }

    @Test("logs that fit never fold, and a wider pane has more commands")
    func widths() throws {
        let logs = try session(entries: 12).picture.logs
        #expect(slots(of: logs, width: 140).map(\.label) == (1...12).map(String.init))
        #expect(slots(of: logs, width: 84).map(\.label) == ["1–5"] + (6...12).map(String.init))
        #expect(slots(of: logs, width: 56).map(\.label) == ["1–9", "10", "11", "12"])
    }

    @Test("in a narrow pane, the newest command gives way before a log's end vanishes in a band")
    func narrowPane() throws {
        var session = try session(entries: 8)
        for line in ["isolate 3", "set a 1 via 1 as c20", "set b 1 via 1 as c21", "set temperature 21 via 1 as c22"] {
            try session.perform(line)
            session.pass(.milliseconds(100))
        }
        #expect(slots(of: session.picture.logs, width: 32).map(\.label) == ["1–8", "9–10", "11"])
    }

    @Test("a long log has no more columns than a short one, and its oldest commands can be reached", .long)
    func length() throws {
        let long = try session(entries: 1_200)
        #expect(long.picture.logs.columns.count == (try session(entries: 100)).picture.logs.columns.count)
        let scrolled = long.picture { $0.chosenEntry = LogIndex(7) }.logs
        #expect(scrolled.rows.allSatisfy { $0.cells[6].entry?.words == "x←6" })
    }
}
