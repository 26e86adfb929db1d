import Canvas
import ClusterControl
import Moment
import RaftCore
import RaftEvents

/// The nodes on a ring, the links between them, and the messages in flight.
struct ClusterPane: View {
    let moment: Moment

    /// The pane's title, with the range of the links' latencies and the highest loss of any link.
    private var clusterTitle: String {
        let links = clusterState.links.values
        let slowest = links.map { $0.latencyMax }.max() ?? .zero
        let quickest = links.map { $0.latencyMin }.min() ?? .zero
        let loss = links.map { $0.loss }.max() ?? 0
        let latency = slowest > .zero ? ", \(DurationText.text(of: quickest...max(quickest, slowest)))" : ""
        return "Cluster" + latency + (loss > 0 ? ", up to \(PercentText.text(of: loss)) lost" : "")
    }

    func draw(_ size: Size) -> Canvas {
        var canvas = moment.framed(.cluster, size, title: clusterTitle, note: clusterLegend(columns: size.columns - 4))
        let ring = ring(inside: canvas.inside)
        drawLinks(ring, on: &canvas)
        let marks = drawLinkMarks(ring, on: &canvas)
        drawMessages(ring, beside: marks, on: &canvas)
        for node in clusterState.nodes { drawNode(node, ring, on: &canvas) }
        return canvas
    }

    func ring(inside: Size) -> NodePositions {
        NodePositions(nodes: clusterState.nodes.map { $0.id }, inside: inside, isSmall: inside.rows < 13)
    }

    /// Draws the links that aren't cut. Each half of a line stands for the messages from the node at its end.
    private func drawLinks(_ ring: NodePositions, on canvas: inout Canvas) {
        guard !symbols.isASCII else { return }
        for node in clusterState.nodes {
            for other in clusterState.nodes
            where other.id != node.id && !clusterState.link(from: node.id, to: other.id).isCut {
                guard hasLine(from: node, to: other), let start = ring.positions[node.id],
                    let end = ring.positions[other.id]
                else { continue }
                let middle = ((start.column + end.column) / 2, (start.row + end.row) / 2)
                let line = Braille.line(
                    from: (start.column * 2 + 1, start.row * 4 + 2), to: (middle.0 * 2 + 1, middle.1 * 4 + 2), step: 3)
                for cell in line { canvas.write(cell.dots, row: 1 + cell.row, column: 1 + cell.column, style: .faint) }
            }
        }
    }

    /// True if an intact link is drawn. With more than five nodes, only the leader's are: all would be unreadable.
    func hasLine(from node: NodeState, to other: NodeState) -> Bool {
        node.isRunning && other.isRunning
            && (clusterState.nodes.count <= 5 || node.role == .leader || other.role == .leader)
    }

    private func drawNode(_ node: NodeState, _ ring: NodePositions, on canvas: inout Canvas) {
        guard let (name, row, column) = name(of: node, ring) else { return }
        let style = symbols.appearance(of: node).style
        canvas.write(name, row: row, column: column, style: node.id == viewport.selected ? style.underlined : style)
        // A tall pane has room for the term and, of a running node, the commit index.
        guard !ring.isSmall else { return }
        let below = "t\(node.term)" + (node.isRunning ? " c\(node.commit)" : "")
        let isLast = row >= ring.inside.rows
        canvas.write(below, row: row + (isLast ? -1 : 1), column: column, style: .faint)
    }

    /// Returns a node's name with its sign, and its position in the pane.
    func name(of node: NodeState, _ ring: NodePositions) -> (text: String, row: Int, column: Int)? {
        guard let position = ring.positions[node.id] else { return nil }
        let text = "[\(symbols.appearance(of: node).sign) \(node.id)]"
        return (text, 1 + Int(position.row), 1 + Int(position.column) - Glyph.width(of: text) / 2)
    }

    /// Returns the node whose name covers a cell of the pane. A tap also reaches a node or a link near that cell.
    func target(row: Int, column: Int, in size: Size, isTap: Bool) -> MouseTarget? {
        let ring = ring(inside: Size(rows: size.rows - 2, columns: size.columns - 2))
        let named = clusterState.nodes.last { node in
            name(of: node, ring).map {
                $0.row == row && ($0.column..<$0.column + Glyph.width(of: $0.text)).contains(column)
            } ?? false
        }
        let point = (row: Double(row - 1), column: Double(column - 1))
        if let node = named?.id ?? (isTap ? ring.node(near: point) : nil) { return .node(node, .cluster) }
        guard isTap else { return nil }
        let drawn = clusterState.nodes.flatMap { one in
            clusterState.nodes.filter { $0.id > one.id && (hasLine(from: one, to: $0) || moment.isCut(one.id, $0.id)) }
                .map { (one.id, $0.id) }
        }
        return ring.link(near: point, among: drawn).map { .link($0, $1) }
    }
}

extension Moment {
    /// Returns whether a link is cut in either direction.
    package func isCut(_ one: NodeID, _ other: NodeID) -> Bool {
        clusterState.link(from: one, to: other).isCut || clusterState.link(from: other, to: one).isCut
    }
}
