import Canvas
import ClusterControl
import Platform
import RaftCore
import RaftEvents

// The cluster pane: the nodes on a ring, the links between them, and the messages in flight.

extension Model {
    /// The pane's title, with the range of the links' latencies and the highest loss of any link.
    private var clusterTitle: String {
        let links = clusterState.links.values
        let slowest = links.map { $0.latencyMax }.max() ?? .zero
        let quickest = links.map { $0.latencyMin }.min() ?? .zero
        let loss = links.map { $0.loss }.max() ?? 0
        let latency = slowest > .zero ? ", \(DurationText.text(of: quickest...max(quickest, slowest)))" : ""
        return "Cluster" + latency + (loss > 0 ? ", up to \(PercentText.text(of: loss)) lost" : "")
    }

    func clusterPane(_ size: Size) -> Canvas {
        var canvas = framed(.cluster, size, title: clusterTitle, note: clusterLegend(columns: size.columns - 4))
        let ring = ring(inside: canvas.inside)
        drawLinks(ring, on: &canvas)
        let marks = drawLinkMarks(ring, on: &canvas)
        drawMessages(ring, beside: marks, on: &canvas)
        for node in clusterState.nodes { drawNode(node, ring, on: &canvas) }
        return canvas
    }

    func ring(inside: Size) -> Ring {
        Ring(nodes: clusterState.nodes.map { $0.id }, inside: inside, isSmall: inside.rows < 13)
    }

    /// The nodes' positions on an ellipse: the first at the top, the others clockwise. Columns are counted within the
    /// frame.
    struct Ring {
        private(set) var positions: [NodeID: (row: Double, column: Double)] = [:]
        let inside: Size

        init(nodes: [NodeID], inside: Size, isSmall: Bool) {
            (self.inside, self.isSmall) = (inside, isSmall)
            let angles = nodes.indices.map { 2 * Double.pi * Double($0) / Double(nodes.count) - Double.pi / 2 }
            let rows = Ring.spread(angles.map { sin($0) }, over: 0...Double(inside.rows - 1))
            let columns = Ring.spread(angles.map { cos($0) }, over: 4...Double(inside.columns - 5))
            for (index, node) in nodes.enumerated() {
                positions[node] = (rows[index].rounded(), columns[index].rounded())
            }
        }

        /// Scales numbers so that they fill `range`. Equal numbers go to its middle.
        private static func spread(_ numbers: [Double], over range: ClosedRange<Double>) -> [Double] {
            let (least, greatest) = (numbers.min() ?? 0, numbers.max() ?? 0)
            guard greatest - least > 0.01 else { return numbers.map { _ in (range.lowerBound + range.upperBound) / 2 } }
            return numbers.map {
                range.lowerBound + ($0 - least) / (greatest - least) * (range.upperBound - range.lowerBound)
            }
        }

        /// Whether the pane leaves out the nodes' terms and commit indices, and the messages' numbers.
        let isSmall: Bool

        /// Returns the cell at this share of the way from one node to another. It keeps a distance from both ends,
        /// where the nodes' names are.
        func point(from: NodeID, to: NodeID, share: Double) -> (row: Int, column: Int)? {
            guard let start = positions[from], let end = positions[to] else { return nil }
            let share = 0.18 + 0.64 * min(max(share, 0), 1)
            return (
                Int((start.row + (end.row - start.row) * share).rounded()),
                Int((start.column + (end.column - start.column) * share).rounded())
            )
        }
    }

    /// Draws the links that aren't cut. Each half of a line stands for the messages from the node at its end.
    private func drawLinks(_ ring: Ring, on canvas: inout Canvas) {
        guard !isASCII else { return }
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

    private func drawNode(_ node: NodeState, _ ring: Ring, on canvas: inout Canvas) {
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
    func name(of node: NodeState, _ ring: Ring) -> (text: String, row: Int, column: Int)? {
        guard let position = ring.positions[node.id] else { return nil }
        let text = "[\(symbols.appearance(of: node).sign) \(node.id)]"
        return (text, 1 + Int(position.row), 1 + Int(position.column) - Glyph.width(of: text) / 2)
    }

    /// Returns the node whose name covers this cell of the pane.
    func clusterNode(row: Int, column: Int, in size: Size) -> NodeID? {
        let ring = ring(inside: Size(rows: size.rows - 2, columns: size.columns - 2))
        return clusterState.nodes.last { node in
            name(of: node, ring).map {
                $0.row == row && ($0.column..<$0.column + Glyph.width(of: $0.text)).contains(column)
            } ?? false
        }?.id
    }
}
