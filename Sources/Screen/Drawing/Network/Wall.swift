import Canvas
import RaftCore
import ScreenContent

/// The walls of a partition, and the territory of each side between them.
///
/// The network is cut into strips: one for the top tile, and one for each pair of tiles. Upright borders divide a strip
/// between its sides. They continue the border above them where they can, so that a wall has few corners.
struct Wall {
    private let size: Size
    /// The side of each cell, row by row; empty without a partition.
    private var sides: [UInt8] = []

    /// The free columns between a tile and an upright wall, if there is room.
    private static let margin = 3

    /// - Parameter seated: The nodes on the ring's seats.
    init(between sides: [Picture.Side], seated: [NodeID], on ring: Ring) {
        size = ring.size
        guard sides.count > 1, !ring.pairs.isEmpty else { return }
        let owners = seated.map { node in sides.firstIndex { $0.nodes.contains(node) } ?? 0 }
        var border = ring.hasTopTile ? addTopStrip(ring, owners) : nil
        for level in ring.pairs.indices {
            let (left, right) = ring.pairs[level]
            let next = ring.pairs.dropFirst(level + 1).first
            let end = next.map { Wall.row(between: ring.seats[left], and: ring.seats[$0.left]) } ?? size.rows
            let column = Wall.border(inPair: level, of: ring, owners, continuing: border)
            addStrip(until: end, [(owners[left], column), (owners[right], size.columns)])
            border = owners[left] == owners[right] ? nil : column
        }
    }

    /// Returns the index of the side whose territory has a cell.
    func side(row: Int, column: Int) -> Int {
        guard !sides.isEmpty else { return 0 }
        let (row, column) = (min(max(0, row), size.rows - 1), min(max(0, column), size.columns - 1))
        return Int(sides[row * size.columns + column])
    }

    func side(of place: Rect) -> Int { side(row: place.centre.row, column: place.centre.column) }

    /// Whether a cell is a part of the wall, which runs below and to the right of each border.
    func covers(row: Int, column: Int) -> Bool {
        guard !sides.isEmpty else { return false }
        let own = side(row: row, column: column)
        return own != side(row: row, column: column - 1) || own != side(row: row - 1, column: column)
            || own != side(row: row - 1, column: column - 1)
    }

    /// Draws the wall, and returns its cells.
    func draw(on canvas: inout Canvas, isPreview: Bool) -> [(row: Int, column: Int)] {
        guard !sides.isEmpty else { return [] }
        var cells: [(row: Int, column: Int)] = []
        for row in 0..<size.rows {
            for column in 0..<size.columns where covers(row: row, column: column) {
                let block = covers(row: row - 1, column: column) ? "█" : "▄"
                canvas.fill(isPreview ? "░" : block, row: row, columns: column..<column + 1, style: Style(.red))
                cells.append((row, column))
            }
        }
        return cells
    }

    // MARK: - Territories

    /// Adds rows up to `end`. Each piece is a side, with the column before which it ends.
    private mutating func addStrip(until end: Int, _ pieces: [(side: Int, end: Int)]) {
        var row: [UInt8] = []
        for piece in pieces { row += Array(repeating: UInt8(piece.side), count: piece.end - row.count) }
        while sides.count < end * size.columns { sides += row }
    }

    /// Adds the strip of the top tile. Returns the border that the first pair continues, if there is one.
    private mutating func addTopStrip(_ ring: Ring, _ owners: [Int]) -> Int? {
        let (top, pair) = (ring.seats[0], ring.pairs[0])
        let (left, right) = (ring.seats[pair.left], ring.seats[pair.right])
        // With one free row, the pair's tabs would cover a wall across the whole network.
        guard top.gap(to: left).rows < 2, let room = Wall.room(between: left, and: top) else {
            addStrip(until: Wall.row(between: top, and: left), [(owners[0], size.columns)])
            return nil
        }
        let leftBorder = room.nearest(to: top.column - 1 - Wall.margin)
        let rightBorder = (Wall.room(between: top, and: right) ?? room).nearest(
            to: top.columns.upperBound + Wall.margin)
        let pieces: [(side: Int, end: Int)] = [
            (owners[pair.left], leftBorder), (owners[0], rightBorder), (owners[pair.right], size.columns),
        ]
        addStrip(until: top.rows.upperBound, pieces)
        if owners[0] == owners[pair.left] { return rightBorder }
        return owners[0] == owners[pair.right] ? leftBorder : nil
    }

    /// Returns the border between the tiles of a pair. A new one leaves the middle to the larger side.
    private static func border(inPair level: Int, of ring: Ring, _ owners: [Int], continuing above: Int?) -> Int {
        let pair = ring.pairs[level]
        let divided = ring.pairs[level...].prefix { owners[$0.left] != owners[$0.right] }
        let rooms = divided.compactMap { room(between: ring.seats[$0.left], and: ring.seats[$0.right]) }
        guard let own = rooms.first else { return 0 }
        if let above { return own.nearest(to: above) }
        // A border that also passes between the later pairs can be straight.
        let common = rooms.reduce(own) { $0.clamped(to: $1) }
        let lead = owners.count { $0 == owners[pair.left] } - owners.count { $0 == owners[pair.right] }
        guard lead != 0 else { return common.nearest(to: ring.size.columns / 2) }
        return common.nearest(to: lead < 0 ? common.lowerBound + margin - 1 : common.upperBound - margin + 1)
    }

    /// Returns the columns in which a wall touches neither tile; `nil` if there are none.
    private static func room(between left: Rect, and right: Rect) -> ClosedRange<Int>? {
        let (first, last) = (left.columns.upperBound + 1, right.column - 2)
        return first <= last ? first...last : nil
    }

    private static func row(between upper: Rect, and lower: Rect) -> Int { (upper.rows.upperBound + lower.row - 1) / 2 }
}

extension ClosedRange<Int> {
    fileprivate func nearest(to number: Int) -> Int { Swift.min(upperBound, Swift.max(lowerBound, number)) }
}
