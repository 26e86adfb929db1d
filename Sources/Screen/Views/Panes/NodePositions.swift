import Canvas
import Platform
import RaftCore

/// The nodes' positions on an ellipse: the first at the top, the others clockwise. Columns are counted within the
/// frame.
struct NodePositions {
    private(set) var positions: [NodeID: (row: Double, column: Double)] = [:]
    let inside: Size

    init(nodes: [NodeID], inside: Size, isSmall: Bool) {
        (self.inside, self.isSmall) = (inside, isSmall)
        let angles = nodes.indices.map { 2 * Double.pi * Double($0) / Double(nodes.count) - Double.pi / 2 }
        let rows = NodePositions.spread(angles.map { sin($0) }, over: 0...Double(inside.rows - 1))
        let columns = NodePositions.spread(angles.map { cos($0) }, over: 4...Double(inside.columns - 5))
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

    typealias Point = (row: Double, column: Double)

    /// The distances up to which a tap reaches the middle of a node's name, and a link, in columns.
    private static let reach = (node: 4.0, link: 2.5)

    /// A cell is twice as high as wide.
    private static func distance(_ one: Point, _ other: Point) -> Double {
        let (rows, columns) = (2 * (one.row - other.row), one.column - other.column)
        return (rows * rows + columns * columns).squareRoot()
    }

    func node(near point: Point) -> NodeID? {
        let distances = positions.map { (distance: Self.distance($0.value, point), node: $0.key) }
        return distances.filter { $0.distance < Self.reach.node }.min { $0 < $1 }?.node
    }

    /// Returns the ends of the nearest link. Where links cross, the one whose middle is nearer wins, because the mark
    /// of a cut stands there.
    func link(near tapped: Point, among links: [(NodeID, NodeID)]) -> (NodeID, NodeID)? {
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
