import Canvas
import Effort
import RaftCore
import Testing

@testable import Drawing
@testable import ScreenContent

private let pictureSizes: [Size] = [(40, 12), (60, 18), (44, 38), (80, 24), (80, 24), (100, 30), (120, 36), (250, 70)]
    .map { Size(rows: $0.1, columns: $0.0) }

struct PainterTests {
    private func text(_ picture: Picture, _ columns: Int, _ rows: Int) -> String {
        Painter(picture, size: Size(rows: rows, columns: columns)).paint().text
    }

    @Test(
        "in every size, each node is on the screen or is counted as left out", .long,
        arguments: Effort.sample(of: 1...9))
    func sizes(count: Int) {
        var session = ObservedCluster(nodes: count, seed: UInt64(count))
        for _ in 1...12 {
            for _ in 1...12 { session.wander() }
            let picture = session.picture { $0.isStill = true }
            for size in pictureSizes {
                let painter = Painter(picture, size: size)
                let rows = painter.paint().text.split(separator: "\n", omittingEmptySubsequences: false)
                let text = rows.dropFirst(painter.layout.headline.rows.upperBound).joined()
                let hidden = picture.cards.count { card in
                    !card.role.words.contains { text.contains("\(card.id) \($0)") }
                }
                #expect(hidden == 0 || text.contains("… \(hidden) more"), "\(text)")
            }
        }
    }

    @Test(
        "every partition of three and five nodes has a wall between its sides, and a label on each", .long,
        arguments: [3, 5], [Size(rows: 20, columns: 80), Size(rows: 24, columns: 80), Size(rows: 36, columns: 120)])
    func walls(count: Int, size: Size) throws {
        for mask in 1..<1 << (count - 1) {
            var session = try ObservedCluster.led(nodes: count)
            let sides = [0, 1].map { bit in (1...count).filter { mask >> ($0 - 1) & 1 == bit }.map(String.init) }
            try session.run("partition " + sides.map { $0.joined(separator: ",") }.joined(separator: " | "))
            let painter = Painter(session.picture, size: size)
            let network = NetworkPainter(painter.picture, try #require(painter.layout.ring), painter.options)
            let text = painter.paint().text
            for (index, side) in painter.picture.sides.enumerated() {
                let centres = side.nodes.compactMap { network.tiles[$0]?.centre }
                #expect(centres.allSatisfy { network.wall.side(row: $0.row, column: $0.column) == index }, "\(text)")
            }
            #expect(text.matches(of: /majority/).count >= 2 && text.contains("no majority"), "\(text)")
        }
    }

    @Test(
        "no wall runs into a tile, however the ring is divided", .long, arguments: Effort.sample(of: 2...9),
        pictureSizes)
    func wallsAndCards(count: Int, size: Size) {
        guard let ring = Layout(size, Layout.Needs(nodes: count)).ring else { return }
        let nodes = (1...count).map { NodeID($0) }
        // Each bit stands for a wall after one seat.
        for walls in 0..<1 << count where walls.nonzeroBitCount > 1 {
            let groups = Dictionary(grouping: nodes) {
                (walls % (1 << Int($0.rawValue - 1))).nonzeroBitCount % walls.nonzeroBitCount
            }
            let sides = groups.sorted { $0.key < $1.key }.map {
                Picture.Side(
                    nodes: NodeSet($0.value), tally: Tally(Configuration(count: count), yes: []), hasMajority: nil)
            }
            let wall = Wall(between: sides, seated: nodes, on: ring)
            let isHit = ring.seats.contains { seat in
                seat.rows.contains { row in
                    (seat.column - 1...seat.columns.upperBound).contains { wall.covers(row: row, column: $0) }
                }
            }
            #expect(!isHit, "\(sides.map(\.nodes))")
            #expect(zip(nodes, ring.seats).allSatisfy { sides[wall.side(of: $1)].nodes.contains($0) })
        }
    }

    @Test("without colours, every role has a tile of its own, with edges", arguments: [false, true])
    func roles(isASCII: Bool) {
        let looks = Picture.Role.allCases.map { role in
            let card = Picture.Card(
                id: NodeID(1), name: nil, isOwn: false, role: role, term: Term(1), timer: nil, condition: nil,
                fact: nil,
                missedTerm: nil)
            var canvas = Canvas(Size(rows: TilePainter.rows, columns: 24))
            TilePainter(card, isSelected: false, isASCII: isASCII)
                .draw(at: Rect(row: 0, column: 0, size: canvas.size), on: &canvas)
            return canvas.text
        }
        #expect(looks.allSatisfy { $0.wholeMatch(of: /([│╎\[].{22}[│╎\]]\n){3}/) != nil }, "\(looks)")
        #expect(Set(looks).count == looks.count)
    }

    @Test("a box is filled, also in plain text, only on the nodes that know of the commit")
    func boxes() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("hold 2>1 3>1", "set y 7 via 1", "hold 1>2 1>3", "release 2>1")
        let text = self.text(session.picture, 80, 24)
        #expect(text.contains(/n1 ★ .*▐ *t1 y←7 *▌ +│ +1   7/), "\(text)")
        #expect(text.contains(/n2 .*\[ *t1 y←7 *\] +│stale  1   –\n/), "\(text)")
    }

    @Test("in a long log, the newest entry and the beginning of a conflict keep their words")
    func longLog() throws {
        var session = try ObservedCluster.led()
        try session.run("load 100/s", "load off", "isolate 1", "set lost 1 via 1", "timeout 2")
        try session.run("load 500/s", "get x", "load off", "set new 2 via 2")
        let text = self.text(session.picture, 80, 24)
        #expect(text.contains("t1 lost←1") && text.contains("t2 new←2") && text.contains("…"), "\(text)")
    }

    @Test("a value that doesn't fit is cut with a mark", arguments: pictureSizes)
    func cutValues(size: Size) throws {
        var session = try ObservedCluster.led(nodes: 3)
        let value = "5" + String(repeating: "0", count: 60)
        try session.run("set x \(value) via 1")
        let text = Painter(session.picture, size: size).paint().text
        for match in text.matches(of: /x[←= ](50*)(.?)/) { #expect(match.1 == value || match.2 == "…", "\(text)") }
    }

    @Test(
        "the commit mark never stands at an earlier index, and a short log isn't drawn as empty", .long,
        arguments: Effort.sample(of: pictureSizes))
    func gaps(size: Size) throws {
        var session = try ObservedCluster.led()
        try session.run(
            "kill 5", "load 100/s", "load off", "kill 4", "set a 1 via 1", "set b 1 via 1", "kill 3", "set c 1 via 1")
        let text = Painter(session.picture, size: size).paint().text
        let mark = try #require(text.firstMatch(of: /(\d+|…)[ ━]*┫/), "\(text)").1
        #expect(mark == "…" || mark == "\(session.picture.logs.committed)", "\(text)")
        #expect(text.contains(/n5 .*[…╎╰]/), "\(text)")
    }

    @Test(
        "a link within a side goes around the wall", .long, arguments: 1...5,
        [Size(rows: 24, columns: 80), Size(rows: 36, columns: 120)])
    func detours(isolated: Int, size: Size) throws {
        var session = try ObservedCluster.led()
        try session.run("isolate \(isolated)")
        let painter = Painter(session.picture, size: size)
        let network = NetworkPainter(painter.picture, try #require(painter.layout.ring), painter.options)
        for link in network.reachableLinks {
            let path = try #require(network.path(from: link.one, to: link.other))
            let points = (0...20).map { path.point(at: Double($0) / 20) }
            #expect(
                !points.contains { network.wall.covers(row: $0.row, column: $0.column) },
                "\(link)\n\(painter.paint().text)")
        }
    }

    @Test("an isolated leader that was replaced has its note", arguments: Effort.sample(of: 1...5))
    func note(leader: Int) throws {
        var session = try ObservedCluster.led()
        if leader > 1 { try session.run("transfer \(leader)") }
        try session.run("isolate \(leader)", "timeout \(leader % 5 + 1)")
        #expect(text(session.picture, 80, 24).contains("n\(leader) hasn't"), "\(text(session.picture, 80, 24))")
    }

    @Test("a cut in one direction is named on its line")
    func oneWay() throws {
        var session = try ObservedCluster.led()
        try session.run("cut 4>1")
        #expect(text(session.picture, 80, 24).contains(" n4→n1 cut "))
    }
}

extension Painter {
    /// A painter that leaves room for the history, as in free use.
    fileprivate init(_ picture: Picture, size: Size) {
        var needs = Layout.Needs(nodes: picture.cards.count)
        needs.walls = max(0, picture.sides.count - 1)
        self.init(picture, in: Layout(size, needs), options: Options())
    }
}
