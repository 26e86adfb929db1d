import Canvas
import DashboardState
import Drawing
import EffectRunner
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Testing
import TestSupport

@testable import Dashboard

/// The pane Store with keys and values as applications have them.
struct StorePaneTests {
    private static let sizes = [
        Size(rows: 24, columns: 80), Size(rows: 40, columns: 120), Size(rows: 55, columns: 200),
    ]

    /// Returns three nodes that n1 leads.
    private func start(_ size: Size = sizes[0]) -> SimulatedSession {
        let session = SimulatedSession(nodes: 3, size: size)
        session.command("transfer 1")
        return session
    }

    private func set(_ key: String, _ value: String, in session: SimulatedSession) {
        session.command("set \(Word.quoted(Bytes(key.utf8))) \(Word.quoted(Bytes(value.utf8)))")
    }

    private func enlarge(in session: SimulatedSession) {
        for key in [Key.tab, .tab, .character("+")] { session.press(key) }
    }

    /// Returns the rows of the enlarged pane: the key's name and each node's cell, with `_` after an underlined one.
    private func table(in session: SimulatedSession) throws -> [[String]] {
        let canvas = session.model.view()
        let area = try #require(BodyView(session.model.moment).picture.layout.inside(.store))
        let headings = area.columns.filter { canvas[area.row, $0].text == "n" }
        let cells = zip([area.column] + headings, headings + [area.columns.upperBound])
        return area.rows.dropFirst().map { row in
            cells.map { start, end in
                let text = (start..<end).map { canvas[row, $0].text }.joined().split { " ›".contains($0) }.joined(
                    separator: " ")
                return text + (canvas[row, start].style.isUnderlined ? "_" : "")
            }
        }.filter { !$0[0].isEmpty }
    }

    @Test(
        "keys look different, equal values look equal, and a value that is behind is marked", .long,
        arguments: RealData.allCases, sizes)
    func realData(kind: RealData, size: Size) throws {
        for seed in Effort.rounds(2, thorough: 20) {
            let session = start(size)
            let (keys, values) = (kind.texts(8, seed: seed), kind.texts(9, seed: seed + 100))
            for (key, value) in zip(keys, values) { set(key, value, in: session) }
            session.command("isolate 3")
            set(keys[3], values[8], in: session)
            let store = try #require(BodyView(session.model.moment).picture.layout.inside(.store))
            let canvas = session.model.view()
            #expect(store.rows.count { row in store.columns.contains { canvas[row, $0].style.isUnderlined } } == 1)
            enlarge(in: session)
            let rows = try table(in: session)
            #expect(Set(rows.map { $0[0] }).count == 8 && rows.allSatisfy { $0[1] == $0[2] }, "\(session.screen)")
            let behind = rows.filter { $0[3] != $0[1] }
            #expect(
                behind.count == 1 && behind[0][3].hasSuffix("_") && behind[0][3] != behind[0][1] + "_",
                "\(session.screen)")
        }
    }

    @Test("a key that is in sight keeps its column when it is written", .long, arguments: sizes)
    func columns(size: Size) throws {
        for seed in Effort.rounds(3, thorough: 30) {
            let session = start(size)
            var random = Generator(seed: seed)
            let values = ["1", "100", "alice", "1767225600123", "eu-west-1", "你好"]
            func anyValue() -> String { values[Int(random.below(UInt64(values.count)))] }
            func starts() throws -> [String: Int] {
                let logs = session.model.moment.picture.logs
                let layout = StoreLayout(logs, in: 0..<size.columns / 4 - 4)
                return layout.columns.reduce(into: [:]) { $0[logs.keys[$1.place].name] = $1.columns.lowerBound }
            }
            for key in ["a", "region", "b", "user:1001:email", "lock", "c", "ts"] { set(key, anyValue(), in: session) }
            for _ in 1...12 {
                let before = try starts()
                let key = before.keys.sorted()[Int(random.below(UInt64(before.count)))]
                set(key, anyValue(), in: session)
                #expect(try starts()[key] == before[key] && Set(starts().keys) == Set(before.keys), "\(session.screen)")
            }
        }
    }

    @Test("on the screen, a write changes its value and nothing else in Store")
    func holdsStill() {
        let session = start(Self.sizes[1])
        session.command("set bob 50", "set alice 100", "set eve 5", "set bob 70")
        #expect(session.storeTable.prefix(3) == ["bob=70", "alice=100", "eve=5"], "\(session.screen)")
    }

    @Test("three short keys stay in place in a small window while their values grow")
    func growingValues() {
        let session = start()
        session.command("set a 1", "set b 2", "set c 3", "set a 100", "set b 200", "set c 300")
        #expect(
            session.screen.contains("Store a   b   c") && session.screen.contains("100 200 300"), "\(session.screen)")
    }

    @Test("a long value shows its own end, and the place where a stale copy differs", .long)
    func longValues() throws {
        let session = start(Self.sizes[2])
        let padding = String(repeating: "é ", count: 300)
        set("doc", "[\(padding)old\(padding)END]", in: session)
        session.command("isolate 3")
        set("doc", "[\(padding)new\(padding)END]", in: session)
        #expect(session.screen.contains("stale"), "\(session.screen)")
        enlarge(in: session)
        let row = try #require(try table(in: session).first)
        #expect(row[1].contains("new") && row[1].hasSuffix("END]") && row[3].contains("old"), "\(row)")
    }

    @Test("the enlarged pane is sorted, and keeps its place during writes and a resize", .long)
    func place() throws {
        let session = start()
        for number in (10...69).reversed() { set("k\(number)", "1", in: session) }
        enlarge(in: session)
        func names() throws -> [String] { try table(in: session).map { $0[0] } }
        #expect(try names().prefix(2) == ["k10", "k11"])
        session.press(.pageDown)
        let page = try names()
        for key in ["a", "k10", "k69", page[2], "z"] { set(key, "2", in: session) }
        #expect(try names() == page)
        session.send(.resized(Size(rows: 30, columns: 100)))
        #expect(try names().starts(with: page))
        session.press(.end)
        session.send(.resized(Size(rows: 50, columns: 100)))
        #expect(try names().last == "z")
        session.press(.up)
        #expect(try names().last == "k69")
    }

    @Test("only in the enlarged pane, / filters keys")
    func filter() throws {
        let session = start()
        session.command("set user:1 a", "set order:user b", "set User:2 c")
        enlarge(in: session)
        session.type("/user*\n")
        #expect(try table(in: session).map { $0[0] } == ["User:2", "user:1"])
        #expect(session.screen.contains(#"2 keys with "user*", of 3"#) && session.model.run.viewport.filter.isEmpty)
        session.press(.escape)
        session.type("/vote\n")
        #expect(session.model.run.viewport.filter == "vote" && session.model.run.viewport.keyList.filter.isEmpty)
    }

    @Test(
        "Enter shows the chosen key and each of its values whole",
        arguments: Effort.sample(of: [Size(rows: 24, columns: 50)] + sizes))
    func whole(size: Size) {
        let session = start(size)
        let (key, values) = (RealData.path.texts(1, seed: 1)[0] + "/and/more", RealData.json.texts(2, seed: 1))
        session.command("set ! 1")
        set(key, values[0], in: session)
        session.command("isolate 3")
        set(key, values[1], in: session)
        enlarge(in: session)
        for key in [Key.down, .enter] { session.press(key) }
        let text = session.screen.filter { !" \n›─┃▌".contains($0) }
        #expect(
            text.contains((key + "n1, n2" + values[1] + "n3: stale" + values[0]).filter { $0 != " " }),
            "\(session.screen)")
    }

    @Test("a click on a row of the enlarged pane opens its key")
    func click() throws {
        let session = start()
        session.command("set a 1", "set b 2")
        enlarge(in: session)
        let area = try #require(BodyView(session.model.moment).picture.layout.inside(.store))
        session.press(.mouse(Mouse(.press, row: area.row + 2, column: area.column + 12)))
        #expect(session.model.overlays.top?.traits.page == .key(Bytes("b".utf8)))
    }

    @Test("store separates nodes whose difference is beyond the first keys, and names that key", .long)
    func storeCommand() {
        let session = start()
        for number in 10...30 { set("k\(number)", "1", in: session) }
        session.command("set x 1", "isolate 3", "set x 2")
        let lines = session.model.present.storeLines(isForScript: false) { "\($0)" }
        #expect(lines.map { String($0.prefix(11)) } == ["n1, n2: x=2", "n3: x=1 k10"])
    }

    @Test("a lock's loser learns the holder, and a task refuses setnx")
    func lock() {
        let session = start()
        session.command("setnx lock alice", "set lock bob nx as bob")
        #expect(session.screen.contains("setnx lock bob: held by alice"), "\(session.screen)")
        session.type(">set issue see #12\n")
        #expect(session.screen.contains("# begins a comment here"), "\(session.screen)")
        session.press(.escape)
        session.command("lesson no-answer")
        session.awaitMove()
        session.command("setnx lock alice")
        #expect(session.screen.contains("A task's rules don't cover setnx"), "\(session.screen)")
    }
}
