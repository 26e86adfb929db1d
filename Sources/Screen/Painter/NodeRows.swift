import Canvas
import Picture
import RaftCore

/// The rows of a table with a heading and a row for each node. If not all nodes fit, the selected one is among those
/// that do, and the last row names the others.
package struct NodeRows {
    private let nodes: [NodeID]
    private let selected: NodeID?
    private let area: Rect
    private let height: Int
    private let visible: Range<Int>

    package init(_ cards: [Picture.Card], selected: NodeID?, in area: Rect, height: Int = 1) {
        nodes = cards.map { $0.id }
        self.selected = selected
        self.area = area
        self.height = height
        let room = (area.size.rows - 1) / height
        let count = nodes.count <= room ? nodes.count : max(0, room - 1)
        let end = min(nodes.count, max(count, (cards.firstIndex { $0.id == selected } ?? 0) + 1))
        visible = end - count..<end
    }

    package func node(at row: Int) -> NodeID? {
        row > area.row ? nodes[visible].dropFirst((row - area.row - 1) / height).first : nil
    }

    /// - Parameter drawRow: Draws the node at a place among the cards, with its name in the area's second column.
    package func draw(on canvas: inout Canvas, drawRow: (_ place: Int, _ row: Int, inout Canvas) -> Void) {
        for (offset, place) in visible.enumerated() {
            let row = area.row + 1 + offset * height
            drawRow(place, row, &canvas)
            if nodes[place] == selected { canvas.markSelection(of: nodes[place], row: row, column: area.column + 1) }
        }
        canvas.noteHidden(NodeSet(nodes).subtracting(NodeSet(nodes[visible])), atEndOf: area)
    }
}

extension Canvas {
    /// Highlights the name of the selected node, which begins at this cell.
    mutating func markSelection(of node: NodeID, row: Int, column: Int) {
        write("›\(node)", row: row, column: column - 1, style: .plain.bold.filled)
    }

    mutating func noteHidden(_ nodes: NodeSet, atEndOf area: Rect) {
        guard !nodes.isEmpty, let row = area.rows.last else { return }
        let notes = ["… \(nodes.count) more: \(nodes)", "… \(nodes.count) more"]
        write(notes.fitting(area.size.columns - 1) ?? "", row: row, column: area.column + 1, style: .faint)
    }

    /// Draws the first row of a pane without a frame.
    package mutating func drawRule(titled title: String, above area: Rect) {
        fill("─", row: area.row, columns: area.columns, style: Style(.shade))
        write(" \(title) ", row: area.row, column: area.column, style: .plain.bold)
    }
}
