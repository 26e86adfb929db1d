import Canvas
import RaftCore
import ScreenContent

@testable import Drawing

/// The network's cells in one frame, read as a viewer reads them: words that are close together form one label.
package struct NetworkFrame {
    private let picture: Picture
    private let canvas: Canvas
    private let cards: [NodeID: Rect]
    private let selected: NodeID?
    private let wall: Wall

    /// `nil` if the window has no room for a ring.
    package init?(_ painter: Painter) {
        guard let ring = painter.layout.ring else { return nil }
        var network = NetworkPainter(painter.picture, ring, painter.options)
        picture = painter.picture
        canvas = network.paint()
        cards = network.tiles
        wall = network.wall
        selected = painter.options.selected
    }

    package var flaws: [String] { cardFlaws + labels.compactMap(flaw(of:)) }

    private var cardFlaws: [String] {
        picture.cards.compactMap { card in
            guard let place = cards[card.id] else { return "a card is missing" }
            var alone = Canvas(place.size)
            TilePainter(card, isSelected: card.id == selected, isASCII: false)
                .draw(at: Rect(row: 0, column: 0, size: place.size), on: &alone)
            for row in place.rows {
                let columns = place.column - 1...place.columns.upperBound
                if columns.contains(where: { wall.covers(row: row, column: $0) }) { return "a wall runs into a card" }
                if text(in: Rect(row: row, columns: place.columns)) != alone.row(row - place.row).map(\.text).joined() {
                    return "a label covers a card"
                }
            }
            return nil
        }
    }

    private func flaw(of label: [Rect]) -> String? {
        let words = label.map(text(in:)).joined().prefix { $0 != "(" }.letters
        if messageTexts.contains(where: { [words, String(words.dropLast("held".count))].contains($0.letters) }) {
            let isFilled = canvas[label[0].row, label[0].centre.column].style.isFilled
            return isFilled ? "a message is filled like a node" : nil
        }
        return otherTexts.contains { $0.letters == words } ? nil : "labels touch"
    }

    private var messageTexts: [String] {
        picture.messages.flatMap { message -> [String] in
            guard case .words(let forms) = message.content else { return [] }
            return forms.map { $0.cut(to: 22) }
        }
    }

    private var otherTexts: [String] {
        let sides = picture.sides.flatMap { side in
            let tallies = [true, false].map { side.tally.lines(isNamed: $0).joined() } + side.tally.marks
            return tallies.map { side.verdict + $0 } + [side.verdict]
        }
        let notes = picture.cards.compactMap { card in card.missedTerm.map { "\(card.id) hasn't heard of term \($0)" } }
        let cuts = picture.links.filter(\.isFaulty).flatMap { ["\($0.one) \($0.other)", "\($0.other) \($0.one)"] }
            .flatMap { [$0, $0 + " cut"] }
        return sides + notes + cuts + ["cut", "held", "messages can't be seen"]
    }

    // MARK: - Finding labels

    /// The lines of each label. Lines belong together if they touch, also at a corner.
    private var labels: [[Rect]] {
        var labels: [[Rect]] = []
        for line in (0..<canvas.size.rows).flatMap(lines(in:)) {
            func touches(_ label: [Rect]) -> Bool {
                label.contains { line.gap(to: $0).rows <= 0 && line.gap(to: $0).columns <= 0 }
            }
            labels = labels.filter { !touches($0) } + [labels.filter(touches).flatMap { $0 } + [line]]
        }
        return labels
    }

    /// Returns the texts of a row outside the cards. Two free cells end a text.
    private func lines(in row: Int) -> [Rect] {
        let taken = cards.values.filter { $0.rows.contains(row) }.map(\.columns)
        var spans: [Range<Int>] = []
        for column in 0..<canvas.size.columns where canvas[row, column].isWriting && !isTab(row, column) {
            guard !taken.contains(where: { $0.contains(column) }) else { continue }
            let continues = spans.last.map { column - $0.upperBound < 2 } ?? false
            spans.append((continues ? spans.removeLast().lowerBound : column)..<column + 1)
        }
        return spans.map { Rect(row: row, columns: $0) }.filter { !text(in: $0).letters.isEmpty }
    }

    /// A client's tab is a part of its tile. That of a client without a node is apart from everything.
    private func isTab(_ row: Int, _ column: Int) -> Bool {
        let tabs = picture.clients.compactMap { $0.node.flatMap { cards[$0]?.tab } }
        return canvas[row, column].style.fill == .tab || tabs.contains { $0.contains(row: row, column: column) }
    }

    private func text(in line: Rect) -> String { line.columns.map { canvas[line.row, $0].text }.joined() }
}

extension Canvas.Cell {
    /// False for an empty cell, the dots of a link, and the blocks of a wall.
    fileprivate var isWriting: Bool {
        guard text != " ", let code = text.unicodeScalars.first?.value else { return style.isFilled }
        return !(0x2800...0x28ff).contains(code) && !(0x2580...0x259f).contains(code)
    }
}

extension StringProtocol {
    fileprivate var letters: String { String(filter { $0.isLetter || $0.isNumber }) }
}
