import Canvas
import DashboardState
import EffectRunner
import Effort
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard
@testable import Drawing

/// The places of all parts of the screen, in random windows and situations.
struct LayoutTests {
    private let usual = Size(rows: 24, columns: 80)

    @Test(
        "nothing overlaps, and each node shows its role, term and indices, in every window", .long,
        arguments: Effort.rounds(60, thorough: 600))
    func places(seed: UInt64) {
        var random = Generator(seed: seed)
        func draw(_ range: ClosedRange<Int>) -> Int { range.lowerBound + Int(random.below(UInt64(range.count))) }
        let count = Int(seed % 9) + 1
        let session = SimulatedSession(seed: seed, nodes: count)
        if seed.isMultiple(of: 4) {
            let lesson = Lesson.all[draw(0...Lesson.all.count - 1)]
            session.replaceCluster(by: .lesson(lesson.name, step: 1))
            for _ in 0...draw(0...4) where session.awaitStep() { session.press(.pageDown) }
            session.awaitStep()
        } else {
            let groups = Dictionary(grouping: 1...count) { _ in draw(0...2) }.sorted { $0.key < $1.key }
            let partition = groups.map { $0.value.map(String.init).joined(separator: ",") }.joined(separator: " | ")
            session.command("set x 1", "partition \(partition)", "kill \(draw(1...count))")
            session.type(["=", "=", "&", "b"][draw(0...3)], every: 0.3)
        }
        for hasConsole in [false, true] {
            if hasConsole { session.type(">") }
            let sizes = (0..<8).map { _ in Size(rows: draw(12...60), columns: draw(40...200)) }
            for size in sizes + [usual, SizeClass.leastSize] {
                session.send(.resized(size))
                #expect(flaws(of: session.model).isEmpty, "\(flaws(of: session.model))\n\(session.screen)")
            }
        }
    }

    @Test(
        "five nodes are tiles at 80x24, in every state of free use",
        arguments: Effort.sample(of: ["=", "X", "||", "i", " ", "3"]))
    func usualWindow(keys: String) {
        let session = SimulatedSession()
        let ring = session.model.moment.layout.ring?.seats
        session.type(keys, every: 0.3)
        #expect(ring != nil && session.model.moment.layout.ring?.seats == ring, "\(session.screen)")
    }

    @Test("with the console at 80x24, five nodes are still tiles, and History says who has won")
    func historyBesideConsole() {
        let session = SimulatedSession(isPaced: true)
        session.type(">kill leader\n")
        session.wait(atMost: 60) { session.present.leader?.term == Term(2) }
        #expect(session.wait(atMost: 5) { session.screen.contains("won term 2") }, "\(session.screen)")
        #expect(session.model.moment.layout.ring != nil && session.screen.contains("> kill leader"))
    }

    @Test("opening the console doesn't move the ring, unless History needs one of its rows", arguments: [3, 5])
    func console(nodes: Int) {
        var needs = Layout.Needs(nodes: nodes)
        for size in (24...60).flatMap({ rows in [80, 100, 120, 200].map { Size(rows: rows, columns: $0) } }) {
            needs.hasConsole = false
            let closed = Layout(size, needs)
            needs.hasConsole = true
            let open = Layout(size, needs)
            let isInPlace = open.network == closed.network && open.ring?.seats == closed.ring?.seats
            #expect(open.hasPlace(for: .history) && (isInPlace || open.strip.size.rows == 1 && open.hasRing), "\(size)")
        }
    }

    private func flaws(of model: Model) -> [String] {
        let moment = model.moment
        let layout = moment.layout
        let window = Rect(row: 1, column: 0, rows: moment.size.rows - 1, columns: moment.size.columns)
        let parts = [layout.text, layout.headline, layout.counter, layout.strip, layout.console] + layout.panes.values
        let canvas = model.view()
        var flaws = overlaps(among: parts, in: window)
        guard moment.lens == nil, let cluster = layout.inside(.cluster) else { return flaws }
        let painter = BodyView(moment).picture.painter
        if let ring = layout.ring {
            let network = Rect(row: 0, column: 0, size: ring.size)
            flaws += overlaps(among: ring.seats + ring.seats.map(\.tab), in: network)
        }
        let tiles = layout.ring.map { NetworkPainter(painter.picture, $0, painter.options).tiles }
        for card in painter.picture.cards {
            let tile = tiles?[card.id].map {
                Rect(row: $0.row + layout.network.row, column: $0.column + layout.network.column, size: $0.size)
            }
            let row = painter.rows?.rows.items.first { $0.item == .node(card.id) }?.row
            guard let place = tile ?? row.map({ Rect(row: $0, columns: cluster.columns) }) else {
                if cluster.size.rows > painter.picture.cards.count { flaws.append("\(card.id) is hidden in vain") }
                continue
            }
            let hasIndices = tile != nil || moment.sizeClass >= .standard
            let fields = [card.termText] + (hasIndices ? [card.lastText, card.commitText] : [])
            if !shows(card, fields, in: place, of: canvas) { flaws.append("\(card.id) lacks a field") }
        }
        return flaws
    }

    private func overlaps(among parts: [Rect], in area: Rect) -> [String] {
        let parts = parts.filter { $0.size.rows > 0 }
        return parts.indices.compactMap { index in
            let part = parts[index]
            let isInside =
                part.rows.clamped(to: area.rows) == part.rows && part.columns.clamped(to: area.columns) == part.columns
            return isInside && !parts[..<index].contains(where: part.overlaps) ? nil : "\(part) overlaps"
        }
    }

    /// Whether a place has a node's number and role, and then these fields in their order.
    private func shows(_ card: Picture.Card, _ fields: [String], in place: Rect, of canvas: Canvas) -> Bool {
        let text = place.rows.map { row in place.columns.map { canvas[row, $0].text }.joined() }.joined(separator: " ")
        let numbers = text.split { " │╎›".contains($0) }.map(String.init).filter { Int($0) != nil || $0 == "–" }
        return text.contains("\(card.id) ") && card.role.words.contains(where: text.contains)
            && numbers.starts(with: fields)
    }
}
