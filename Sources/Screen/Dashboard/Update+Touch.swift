import Canvas
import ClusterControl
import Painter
import RaftCore
import RaftEvents
import Script

// A tap is a click that may miss. It also reaches the links in the pane Cluster.

extension Model {
    mutating func tap(row: Int, column: Int) {
        let target = target(row: row, column: column)
        guard target == .pane(.cluster), let area = panes.first(where: { $0.0 == .cluster })?.1 else {
            return click(row: row, column: column, on: target)
        }
        let ring = ring(inside: Size(rows: area.size.rows - 2, columns: area.size.columns - 2))
        let point = (row: Double(row - area.row - 2), column: Double(column - area.column - 1))
        if let node = ring.node(near: point) { return press(.node(node, .cluster)) }
        let drawn = clusterState.nodes.flatMap { one in
            clusterState.nodes.filter { $0.id > one.id && (hasLine(from: one, to: $0) || isCut(one.id, $0.id)) }
                .map { (one.id, $0.id) }
        }
        guard case .watching = mode, let (one, other) = ring.link(near: point, among: drawn) else {
            return press(target)
        }
        toggleLink(one, other)
    }

    mutating func toggleLink(_ one: NodeID, _ other: NodeID) {
        order(.links(isCut(one, other) ? .heal : .cut, [LinkReference(from: .node(one), to: .node(other))]))
    }

    private func isCut(_ one: NodeID, _ other: NodeID) -> Bool {
        clusterState.link(from: one, to: other).isCut || clusterState.link(from: other, to: one).isCut
    }
}

extension Model.Ring {
    fileprivate typealias Point = (row: Double, column: Double)

    /// The distances up to which a tap reaches the middle of a node's name, and a link, in columns.
    private static let reach = (node: 4.0, link: 2.5)

    /// A cell is twice as high as wide.
    private static func distance(_ one: Point, _ other: Point) -> Double {
        let (rows, columns) = (2 * (one.row - other.row), one.column - other.column)
        return (rows * rows + columns * columns).squareRoot()
    }

    fileprivate func node(near point: Point) -> NodeID? {
        let distances = positions.map { (distance: Self.distance($0.value, point), node: $0.key) }
        return distances.filter { $0.distance < Self.reach.node }.min { $0 < $1 }?.node
    }

    /// Returns the ends of the nearest link. Where links cross, the one whose middle is nearer wins, because the mark
    /// of a cut stands there.
    fileprivate func link(near tapped: Point, among links: [(NodeID, NodeID)]) -> (NodeID, NodeID)? {
        var (nearest, found): (Double, (NodeID, NodeID)?) = (Self.reach.link, nil)
        for (one, other) in links {
            for share in stride(from: 0.0, through: 1, by: 1.0 / 32) {
                guard let cell = point(from: one, to: other, share: share) else { continue }
                let distance = Self.distance((Double(cell.row), Double(cell.column)), tapped) + abs(share - 0.5)
                if distance < nearest { (nearest, found) = (distance, (one, other)) }
            }
        }
        return found
    }
}
