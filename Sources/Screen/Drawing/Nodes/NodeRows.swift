import Canvas
import RaftCore

/// The rows of a table with a heading, a row for each node, and a wall between two groups. If not all fit, the selected
/// node is among those that do, and the last row names the others.
struct NodeRows {
    enum Item: Hashable {
        case node(NodeID)
        /// The wall before the group with this index.
        case wall(Int)

        var isWall: Bool { if case .wall = self { true } else { false } }
    }

    /// The visible items, each with its first row.
    let items: [(row: Int, item: Item)]
    private let hidden: NodeSet
    private let selected: NodeID?
    private let area: Rect
    private let height: Int

    init(_ groups: [[NodeID]], selected: NodeID?, in area: Rect, height: Int = 1) {
        self.selected = selected
        self.area = area
        self.height = height
        var all = groups.enumerated().flatMap { ($0 > 0 ? [Item.wall($0)] : []) + $1.map(Item.node) }
        // Walls give way before a node does.
        let walls = groups.count - 1
        let hasWalls = (all.count - walls) * height + walls < area.size.rows
        if !hasWalls { all = groups.joined().map(Item.node) }
        let room = hasWalls ? all.count : max(0, area.size.rows - 1) / height
        let count = all.count <= room ? all.count : max(0, room - 1)
        let chosen = selected.flatMap { all.firstIndex(of: .node($0)) } ?? 0
        let visible = all.prefix(max(count, chosen + 1)).suffix(count)
        var row = area.row + 1
        items = visible.map { item in
            defer { row += item.isWall ? 1 : height }
            return (row, item)
        }
        hidden = NodeSet(groups.joined().filter { !visible.contains(.node($0)) })
    }

    func item(at row: Int) -> Item? {
        items.last { ($0.row..<$0.row + ($0.item.isWall ? 1 : height)).contains(row) }?.item
    }

    func node(at row: Int) -> NodeID? { if case .node(let node)? = item(at: row) { node } else { nil } }

    /// Marks the selected node, and names the nodes that have no row.
    func drawMarks(on canvas: inout Canvas) {
        if let selected, let row = items.first(where: { $0.item == .node(selected) })?.row {
            canvas.markSelection(row: row, column: area.column)
        }
        guard !hidden.isEmpty, let row = area.rows.last else { return }
        let notes = ["… \(hidden.count) more: \(hidden)", "… \(hidden.count) more"]
        canvas.write(notes.fitting(area.size.columns - 1) ?? "", row: row, column: area.column + 1, style: .faint)
    }
}

extension Canvas {
    /// Marks the selected node or pane, in the cell before its name. The cell keeps its background.
    package mutating func markSelection(row: Int, column: Int) {
        guard Rect(row: 0, column: 0, size: size).contains(row: row, column: column) else { return }
        write("›", row: row, column: column, style: self[row, column].style.asPart(.text).bold)
    }

    /// Draws the first row of a pane without a frame.
    package mutating func drawRule(titled title: String, above area: Rect) {
        fill("─", row: area.row, columns: area.columns, style: Style(.shade))
        write(" \(title) ", row: area.row, column: area.column, style: .plain.bold)
    }
}
