import Canvas
import ScreenContent
import TextColumns

/// Draws a node as a tile. Each field has the same place in every role:
///
///     │n5 CANDIDATE    term 2│
///     │log 3         commit 3│
///     │votes n4 n5 ○┃○ ○ ━━━━│
struct TilePainter {
    static let rows = 3

    private let card: Picture.Card
    private let isSelected: Bool
    private let isASCII: Bool
    private let look: CardLook

    private static let termDigits = 4

    init(_ card: Picture.Card, isSelected: Bool, isASCII: Bool) {
        self.card = card
        self.isSelected = isSelected
        self.isASCII = isASCII
        look = CardLook(card)
    }

    func draw(at place: Rect, on canvas: inout Canvas) {
        let inside = place.columns.dropFirst().dropLast()
        for row in place.rows {
            canvas.fill(row: row, columns: inside, style: row == place.row ? look.title : look.body)
        }
        drawEdges(of: place, on: &canvas)
        if isSelected { canvas.markSelection(row: place.row, column: place.column) }

        let term = " term " + card.termText.lastDigits(TilePainter.termDigits)
        canvas.writeRight(term, row: place.row, before: inside.upperBound, style: look.term)
        let title = title(columns: inside.count - term.width)
        canvas.write(title.text, row: place.row, column: inside.lowerBound, style: look.title)
        drawIndices(row: place.row + 1, columns: inside, on: &canvas)

        var status = inside
        if let role = title.displacedRole {
            canvas.write(role, row: place.row + 2, column: inside.lowerBound, style: look.body)
            status = inside.dropFirst(role.width + 1)
        }
        CardStatus(card: card, value: look.body, label: look.label).draw(
            row: place.row + 2, columns: status, on: &canvas)
    }

    /// Returns the node's number, name and role. If a name leaves the role no room, the role begins the third line.
    private func title(columns: Int) -> (text: String, displacedRole: String?) {
        let who = "\(card.id)" + (card.name.map { " " + $0 } ?? "")
        if let whole = card.role.words.map({ "\(who) \($0)" }).fitting(columns) { return (whole, nil) }
        return (who.cut(to: columns), card.role.words.last)
    }

    private func drawIndices(row: Int, columns: Range<Int>, on canvas: inout Canvas) {
        let digits = (columns.count - "log  commit ".count) / 2
        let last: StyledText = [("log ", look.label), (card.lastText.lastDigits(digits), look.body)]
        let commit: StyledText = [("commit ", look.label), (card.commitText.lastDigits(digits), look.body)]
        canvas.write(last, row: row, column: columns.lowerBound, limit: last.width)
        canvas.write(commit, row: row, column: columns.upperBound - commit.width, limit: commit.width)
    }

    private func drawEdges(of place: Rect, on canvas: inout Canvas) {
        var signs = isASCII ? (left: "[", right: "]") : (left: "│", right: "│")
        if card.role == .down { signs = ("╎", "╎") }
        func edge(on style: Style) -> Style { Style(look.term.ink, on: style.fill).asPart(.edge) }
        for row in place.rows {
            let isFirst = row == place.row
            canvas.write(signs.left, row: row, column: place.column, style: edge(on: isFirst ? look.title : look.body))
            canvas.writeRight(
                signs.right, row: row, before: place.columns.upperBound,
                style: edge(on: isFirst ? look.term : look.body))
        }
    }
}

extension String {
    /// Returns a number in at most `count` columns. A longer one keeps its last digits, which are the ones that change.
    fileprivate func lastDigits(_ count: Int) -> String { self.count <= count ? self : "…" + suffix(count - 1) }
}
