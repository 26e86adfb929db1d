import Canvas
import Picture
import RaftCore

// The nodes side by side, where the pane Clients leaves no room for their ring: each with its role, its term and its
// commit index.

extension Painter {
    private func place(ofCard index: Int, in strip: Rect) -> Rect {
        let width = min(20, (strip.size.columns - 1) / max(1, picture.cards.count))
        return Rect(row: strip.row, column: 1 + index * width, rows: strip.size.rows, columns: width - 1)
    }

    func drawStrip(_ strip: Rect, on canvas: inout Canvas) {
        for (index, card) in picture.cards.enumerated() {
            let place = place(ofCard: index, in: strip)
            let isLeader = card.role == .leader
            let style =
                card.role.isFault ? .fault : Style(Ink(card.term ?? .zero), isBold: isLeader).filled(if: isLeader)
            let word = (card.role.words.last ?? "").drop { !$0.isLetter }
            let roles =
                card.role.words + [word, word.prefix(4) + ".", word.prefix(4), word.prefix(1)].map { String($0) }
            let term = card.term.map { "\($0)" } ?? "?"
            let commit = card.commit.map { "\($0)" } ?? (card.role == .unknown ? "?" : "–")
            let lines =
                [roles.map { "\(card.id) \($0)" }]
                + (place.size.rows > 2
                    ? [["term \(term)", "t\(term)"], ["commit \(commit)", "c\(commit)", commit]]
                    : [["t\(term) commit \(commit)", "t\(term) c\(commit)", "t\(term)"]])
            for (row, forms) in zip(place.rows, lines) {
                canvas.fill(row: row, columns: place.columns, style: style)
                canvas.write(forms.fitting(place.size.columns) ?? "", row: row, column: place.column, style: style)
            }
            if card.id == options.selected { canvas.markSelection(of: card.id, row: place.row, column: place.column) }
        }
    }

    func node(inStripAt row: Int, column: Int) -> NodeID? {
        guard let strip = layout.strip else { return nil }
        let index = picture.cards.indices.first { place(ofCard: $0, in: strip).contains(row: row, column: column) }
        return index.map { picture.cards[$0].id }
    }
}
