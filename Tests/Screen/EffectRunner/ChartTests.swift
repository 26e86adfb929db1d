import Canvas
import ClusterControl
import EffectRunner
import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenSupport
import Script
import Testing
import TextColumns

@testable import Dashboard
@testable import DashboardState
@testable import Drawing
@testable import ScreenContent

struct ChartTests {
    private static let sizes = [(24, 80), (30, 100), (35, 120), (36, 120), (40, 120), (50, 200)].map {
        Size(rows: $0, columns: $1)
    }

    private func place(in session: SimulatedSession) throws -> ChartPlace {
        try #require(BodyView(session.model.moment).picture.clients?.place, "\(session.screen)")
    }

    private func cells(_ session: SimulatedSession, row: Int, _ columns: Range<Int>) -> String {
        let line = session.screen.split(separator: "\n", omittingEmptySubsequences: false)[row]
        return String(line.dropFirst(columns.lowerBound).prefix(columns.count))
    }

    private func lane(of node: Int, in session: SimulatedSession) throws -> String {
        let place = try place(in: session)
        return cells(session, row: try #require(place.lanes.rows.first { $0.node == NodeID(node) }).row, place.plot)
    }

    @Test(
        "from 80x24 on, the answers have five rows, and each node has its lane and its numbers", .long,
        arguments: sizes, [1, 3, 5])
    func rows(size: Size, nodes: Int) throws {
        let session = SimulatedSession(nodes: nodes, size: size)
        session.type("&", every: 1)
        let leader = try #require(session.present.leader)
        let numbers = ["\(leader.log.last)", "\(leader.commit)"]
        let words = session.screen.split(separator: "\n").dropFirst().flatMap { $0.split { !$0.isNumber } }
        #expect(
            numbers.allSatisfy { words.contains($0[...]) } && session.screen.contains("n\(session.leader) ★ LEADER"))
        for keys in ["", ">"] {
            session.type(keys)
            let place = try place(in: session)
            #expect(place.answers.count >= 5 && place.lanes.rows.count == nodes, "\(session.screen)")
        }
    }

    @Test("from 120x40 on, the chart doesn't move the ring", arguments: sizes.suffix(2), 1...9)
    func ringStays(size: Size, nodes: Int) {
        var needs = Layout.Needs(nodes: nodes)
        let usual = Layout(size, needs)
        needs.hasClients = true
        for prefersLogs in nodes <= 5 ? [false, true] : [false] {
            needs.prefersLogs = prefersLogs
            let withChart = Layout(size, needs)
            #expect(usual.hasRing && withChart.hasClients)
            #expect(withChart.ring?.seats == usual.ring?.seats && withChart.network == usual.network)
        }
    }

    @Test("an outage is a hole of its length, below the label of its fault", .long, arguments: sizes)
    func hole(size: Size) throws {
        let session = SimulatedSession(nodes: 3, size: size)
        session.type("&", every: 2)
        session.type(":kill 1 2\n")
        session.wait(3)
        session.command("revive 1")
        session.wait(1)
        let outage = try #require(session.model.run.derived.service.outages(since: .zero).first)
        let place = try place(in: session)
        let floor = Array(cells(session, row: place.answers.upperBound - 1, place.plot))
        let hole = floor.indices.filter { floor[$0] == "▁" }
        #expect(abs(Double(hole.count) / 4 - outage.length.seconds) < 0.25, "\(session.screen)")
        let columns = place.plot.dropFirst(hole[0]).prefix(hole.count)
        let words = place.answers.dropLast().map { cells(session, row: $0, columns) }.joined(separator: " ")
        #expect(words.split(separator: " ").joined(separator: " ") == "no answer for \(outage.length.outageText)")
        let above = columns.lowerBound - 1..<columns.lowerBound + 1
        #expect(place.faults.contains { cells(session, row: $0, above).contains("■") }, "\(session.screen)")
    }

    @Test("under chaos, each fault has its sign in its column", .long, arguments: 1...4)
    func labels(seed: Int) throws {
        let session = SimulatedSession(seed: UInt64(seed), size: ChartTests.sizes[seed % 2 * 4])
        session.type("&%")
        for _ in 1...6 {
            session.wait(2.1)
            let (run, place) = (session.model.run, try place(in: session))
            let chart = ServiceChart(
                run.derived.service, run.derived.recent, now: run.now, shown: nil, width: place.plot.count, zoom: 0)
            let rows = place.faults.map { Array(cells(session, row: $0, place.plot).padded(to: place.plot.count)) }
            let faults = chart.marks.filter { $0.kind == .fault }.map { chart.column(at: $0.at) }
            #expect(faults.allSatisfy { column in rows.contains { $0[column] == "■" } }, "\(session.screen)")
        }
    }

    @Test("the words of a harmless fault aren't just above the length of a later outage", .long)
    func foreignLabel() throws {
        let session = SimulatedSession()
        session.type("&", every: 3)
        let leader = session.leader
        session.command("kill \(leader % 5 + 1)")
        session.wait(0.5)
        session.command("transfer \((leader + 1) % 5 + 1)")
        let place = try place(in: session)
        let length = try #require(
            Array(cells(session, row: place.answers.lowerBound, place.plot)).firstIndex { $0.isNumber })
        let above = cells(session, row: place.faults.upperBound - 1, place.plot.dropFirst(length))
        #expect(session.screen.contains("killed") && above.allSatisfy { $0 == " " }, "\(session.screen)")
    }

    @Test("a cut-off leader keeps its lane, and the entries that it removes get one line with their number", .long)
    func twoLeaders() throws {
        let session = SimulatedSession()
        session.type("M&", every: 1)
        let old = session.leader
        session.type("||", every: 0.1)
        session.wait(6)
        #expect(try lane(of: old, in: session).contains("★ LEADER, cut off"), "\(session.screen)")
        #expect(try lane(of: session.leader, in: session).contains("★ LEADER, term"), "\(session.screen)")
        let node = try #require(session.present[NodeID(old)])
        let conflict = try #require(session.present.leader.flatMap { node.log.firstConflict(with: $0.log) })
        let count = conflict.distance(to: node.log.last) + 1
        session.type("H", every: 1)
        let lines = session.model.run.derived.historyBuilder.history.lines.map(\.news.text).filter {
            $0.contains("removed")
        }
        #expect(lines == ["n\(old) removed its \(count) conflicting entries, from \(conflict) to \(node.log.last)."])
    }

    @Test("three presses of Left reach the fault, with the chart, its cursor and the entries", .long, arguments: sizes)
    func left(size: Size) throws {
        let session = SimulatedSession(size: size)
        session.type("&X", every: 3)
        for _ in 1...3 { session.press(.left) }
        let moment = session.model.moment
        #expect(moment.isPast && moment.history.lines.last?.news.isFault == true, "\(session.screen)")
        let place = try place(in: session)
        #expect(place.answers.count >= 5 && cells(session, row: place.answers.lowerBound + 1, place.plot).contains("┃"))
        #expect(cells(session, row: place.lanes.axisRow, place.plot).contains(moment.run.now.historyTime))
        #expect(moment.layout.panes[.logs] != nil && session.screen.contains("t1 load-"), "\(session.screen)")
        for _ in 1...3 { session.press(.right) }
        #expect(!session.model.moment.isPast)
    }

    @Test("in the details, Left goes by single events, and no older line is named for them", .long)
    func leftInDetails() {
        let session = SimulatedSession()
        // With equal latencies, the followers append an entry at the same time.
        session.command("latency 5ms")
        session.type("&X", every: 3)
        session.type("b")
        for _ in 1...5 { session.press(.left) }
        #expect(session.model.run.presentNow - session.model.run.now < .milliseconds(500))
        session.type("bD", every: 1)
        #expect(session.model.moment.lens == .time)
        for _ in 1...12 {
            session.press(.left)
            #expect(session.model.run.notice.text.isEmpty)
        }
    }

    @Test("going back under traffic warns that the moment will be lost, and Right says when it is", .long)
    func forgotten() {
        let session = SimulatedSession()
        session.command("load 400/s")
        session.type("X", every: 1)
        session.press(.left)
        #expect(session.screen.contains(":freeze freezes it"), "\(session.screen)")
        session.wait(atMost: 120) { session.model.run.derived.timeline.startIndex > session.model.run.shownIndex }
        session.press(.right)
        #expect(session.screen.contains("no longer kept"), "\(session.screen)")
    }

    @Test("the chart moves while all nodes are down, and shows the unfinished column at every zoom", .long)
    func unfinished() {
        let session = SimulatedSession()
        session.type("&", every: 5)
        let run = session.model.run
        for zoom in ServiceChart.zooms.indices.dropFirst(3) {
            let chart = ServiceChart(
                run.derived.service, run.derived.recent, now: run.now, shown: nil, width: 40, zoom: zoom)
            #expect((30...42).contains(chart.rate(at: chart.columns.count - 1)))
        }
        session.command("kill all")
        #expect(session.model.moment.isMoving)
    }

    @Test("in slow motion, HTTP calls that are seconds apart are no traffic", .long)
    func slowHTTP() {
        let session = SimulatedSession(isPaced: true)
        writeOverHTTP(8, every: 20, in: session)
        #expect(!session.model.run.hasTraffic && !session.model.run.viewport.showsClients)
    }

    @Test("the status bar shows chaos, and in slow motion % names the key for real time")
    func chaos() {
        let session = SimulatedSession(isPaced: true)
        session.type("%")
        #expect(session.screen.contains("faults are rare in slow motion: & gives real time"), "\(session.screen)")
        #expect(session.screen.prefix(80).contains("chaos on"))
        session.type("%&%")
        #expect(!session.screen.contains("rare") && session.screen.prefix(80).contains("chaos on"))
        session.type("%")
        #expect(!session.screen.prefix(80).contains("chaos on"))
    }

    @Test("a load that misses its rate says why, and the command that it offers reaches the rate", .long)
    func shortfall() throws {
        let session = SimulatedSession(nodes: 3)
        session.command("latency 30ms", "load 600/s")
        session.wait(3)
        let advice = try #require(
            session.screen.firstMatch(of: /of 600\/s: all 16 clients wait; for more: (load [^─]+)\s/))
        session.type(":\(advice.1)\n")
        session.wait(3)
        #expect(session.screen.contains(/(59\d|60\d) answers\/s/) && !session.screen.contains("of 600/s"))
    }

    @Test("in Store and in its list, the user's keys come before those of the traffic", .long)
    func userKeys() {
        let session = SimulatedSession()
        session.command("set zebra 1")
        session.type("&", every: 3)
        session.type("&", every: 0.5)
        session.press(.escape, andWait: 0.1)
        let first = session.model.moment.picture.logs.keys.first
        #expect(first?.name == "zebra" && first?.rank == 0)
        let withoutEvents = StoreComparison(session.present, RecentEvents())
        #expect(withoutEvents.firstKeys.first == Bytes("zebra".utf8), "as after a resume")
        session.model.run.viewport.enlarge(.store)
        #expect(BodyView(session.model.moment).picture.keyList?.chosenKey == Bytes("zebra".utf8))
    }

    /// Sends writes under the name of an HTTP server's client.
    private func writeOverHTTP(_ count: Int, every pause: Double, in session: SimulatedSession) {
        for number in 1...count {
            let write = Request.write(.set(key: Bytes("k".utf8), value: Bytes("\(number)".utf8)))
            _ = try? session.clusterManager.cluster?.perform(
                .client(ClientCommand(write, client: "n1-1")), given: session.present)
            session.wait(pause)
        }
    }

    @Test("a burst of HTTP writes leaves the chart closed, and only long traffic keeps it open", .long)
    func burst() {
        let session = SimulatedSession()
        for (count, opens, stays) in [(10, false, false), (40, true, false), (130, true, true)] {
            writeOverHTTP(count, every: 0.1, in: session)
            #expect(session.model.run.viewport.showsClients == opens)
            session.wait(3)
            #expect(session.model.run.viewport.showsClients == stays)
        }
    }

    @Test("Left skips the calls of HTTP traffic", .long)
    func leftOverHTTP() {
        let session = SimulatedSession()
        writeOverHTTP(30, every: 0.1, in: session)
        session.type(":pause \(session.leader % 5 + 1)\n")
        writeOverHTTP(30, every: 0.1, in: session)
        session.press(.left)
        let lines = session.model.moment.history.lines
        #expect(lines.suffix(3).contains { $0.news.isFault }, "\(session.screen)")
    }
}
