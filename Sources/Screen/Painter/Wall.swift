import Canvas
import Picture
import RaftCore

/// The walls of a partition, and the territory of each side between them.
///
/// The wall between two sides is straight where the cards leave room for that, or goes around a single card. Otherwise
/// each point belongs to the side of the nearest card.
struct Wall {
    /// The border of a side's territory.
    private enum Fence {
        /// The points whose product with `normal` is below `limit`.
        case straight(normal: Point, limit: Double)
        case box(x: ClosedRange<Double>, y: ClosedRange<Double>)

        func contains(_ point: Point) -> Bool {
            switch self {
            case .straight(let normal, let limit): point.dot(normal) < limit
            case .box(let x, let y): x.contains(point.x) && y.contains(point.y)
            }
        }
    }

    private let size: Size
    /// The side of each half cell, row by row; empty without a partition.
    private var sides: [UInt8] = []

    /// - Parameter seated: The nodes on the ring's seats.
    init(between sides: [Picture.Side], seated: [NodeID], on ring: Ring) {
        size = ring.size
        guard sides.count > 1 else { return }
        let owners = seated.map { node in sides.firstIndex { $0.nodes.contains(node) } ?? 0 }
        let side = (sides.count == 2 ? Wall.twoSides(of: owners, ring) : nil) ?? Wall.nearestSide(of: owners, ring)
        self.sides.reserveCapacity(2 * size.rows * size.columns)
        for y in 0..<2 * size.rows {
            for x in 0..<size.columns { self.sides.append(UInt8(side(Point(x: Double(x) + 0.5, y: Double(y) + 0.5)))) }
        }
    }

    /// Returns the index of the side whose territory has a cell.
    func side(row: Int, column: Int) -> Int { sides.isEmpty ? 0 : Int(side(x: column, y: 2 * row)) }

    func covers(row: Int, column: Int) -> Bool { isWall(x: column, y: 2 * row) || isWall(x: column, y: 2 * row + 1) }

    /// Returns a way between two cards of the same side that stays off the wall, if it can.
    func detour(_ path: Path) -> Path {
        guard !sides.isEmpty else { return path }
        let own = side(row: path.from.centre.row, column: path.from.centre.column)
        guard side(row: path.to.centre.row, column: path.to.centre.column) == own else { return path }
        let steps = max(1, Int(path.length / 2))
        for distance in [0.0, 2, -2, 4, -4, 6, -6, 9, -9] {
            let bent = Path(
                from: path.from, to: path.to, bend: Point(x: path.across.x * distance, y: path.across.y * distance))
            let isClear = (0...steps).allSatisfy { step in
                let point = bent.point(at: Double(step) / Double(steps))
                return (0..<size.rows).contains(point.row) && side(row: point.row, column: point.column) == own
                    && !covers(row: point.row, column: point.column)
            }
            if isClear { return bent }
        }
        return path
    }

    /// Draws the wall, and returns its cells.
    func draw(on canvas: inout Canvas, isASCII: Bool, isPreview: Bool) -> [(row: Int, column: Int)] {
        guard !sides.isEmpty else { return [] }
        var cells: [(row: Int, column: Int)] = []
        for row in 0..<size.rows {
            for column in 0..<size.columns {
                let isTop = isWall(x: column, y: 2 * row)
                let isBottom = isWall(x: column, y: 2 * row + 1)
                guard isTop || isBottom else { continue }
                let block = isASCII ? "#" : !isBottom ? "▀" : !isTop ? "▄" : "█"
                let outline = isASCII ? ":" : "░"
                canvas.fill(isPreview ? outline : block, row: row, columns: column..<column + 1, style: Style(.red))
                cells.append((row, column))
            }
        }
        return cells
    }

    private func side(x: Int, y: Int) -> UInt8 {
        sides[min(max(0, y), 2 * size.rows - 1) * size.columns + min(max(0, x), size.columns - 1)]
    }

    private func isWall(x: Int, y: Int) -> Bool {
        guard !sides.isEmpty else { return false }
        let own = side(x: x, y: y)
        return own != side(x: x - 1, y: y) || own != side(x: x, y: y - 1) || own != side(x: x - 1, y: y - 1)
    }

    // MARK: - Territories

    /// Fences off the smaller of two sides. Returns the side of each point; `nil` if there is no room for a fence.
    ///
    /// - Parameter owners: The side of each seat, 0 or 1.
    private static func twoSides(of owners: [Int], _ ring: Ring) -> ((Point) -> Int)? {
        let smaller = 2 * owners.count { $0 == 0 } <= owners.count ? 0 : 1
        let own = zip(owners, ring.seats).filter { $0.0 == smaller }.map { $0.1 }
        let others = zip(owners, ring.seats).filter { $0.0 != smaller }.map { $0.1 }
        let fence =
            straight(between: own, and: others, normals: uprightNormals)
            ?? (own.count == 1 ? box(around: own[0], beside: others, in: ring.size) : nil)
            ?? straight(between: own, and: others, normals: slantedNormals)
        return fence.map { fence in { fence.contains($0) ? smaller : 1 - smaller } }
    }

    /// Gives each point to the nearest card, which keeps the walls as far from the cards as possible.
    private static func nearestSide(of owners: [Int], _ ring: Ring) -> (Point) -> Int {
        { point in
            var nearest = (side: 0, distance: Double.infinity)
            for (side, seat) in zip(owners, ring.seats) {
                // A wall is drawn below and to the right of its border. The ring is wide, so columns count half.
                let offset = Point(x: point.x + 0.5, y: point.y + 0.5) - seat.centre
                let across = max(0, abs(offset.x) - Double(seat.size.columns) / 2 - 1) / 2
                let down = max(0, abs(offset.y) - Double(seat.size.rows))
                let distance = across * across + down * down
                if distance < nearest.distance { nearest = (side, distance) }
            }
            return nearest.side
        }
    }

    private static let uprightNormals = [Point(x: 1, y: 0), Point(x: 0, y: 1)]

    /// The normals of slopes whose steps in cells are regular.
    private static let slantedNormals: [Point] = [0.5, 1, 1.5, 2, 2.5, 3, 3.5, 4, 5, 6, 7, 8, 10].flatMap {
        (run: Double) in
        let length = (1 + run * run).squareRoot()
        return [Point(x: 1 / length, y: run / length), Point(x: -1 / length, y: run / length)]
    }

    /// Returns the straight fence with the most room on both sides; `nil` if none has room.
    private static func straight(between own: [Rect], and others: [Rect], normals: [Point]) -> Fence? {
        var best: (room: Double, fence: Fence?) = (0, nil)
        for normal in normals + normals.map({ Point(x: -$0.x, y: -$0.y) }) {
            let near = own.flatMap { $0.corners }.map { $0.dot(normal) }.max() ?? 0
            let far = others.flatMap { $0.corners }.map { $0.dot(normal) }.min() ?? 0
            // The wall itself takes half a cell, and needs a free column on each side.
            let needed = 4 * abs(normal.x) + 1.5 * abs(normal.y)
            guard far - near >= needed, far - near > best.room else { continue }
            // A horizontal wall fills exactly one row.
            let limit = normal.x == 0 ? 2 * ((near + far - 0.01) / 4).rounded(.down) + 1 : ((near + far) / 2).rounded()
            best = (far - near, .straight(normal: normal, limit: normal.x * normal.y == 0 ? limit : (near + far) / 2))
        }
        return best.fence
    }

    /// Returns a fence around a card that is open towards the nearest edges; `nil` if other cards are too near.
    private static func box(around card: Rect, beside others: [Rect], in size: Size) -> Fence? {
        func isFree(_ rect: Rect) -> Bool {
            others.allSatisfy { $0.gap(to: rect).rows >= 0 || $0.gap(to: rect).columns >= 1 }
        }
        for (rows, columns) in [(2, 5), (1, 5), (2, 3), (1, 3)] {
            var top = card.row - rows
            var bottom = card.rows.upperBound + rows
            var left = card.column - columns
            var right = card.columns.upperBound + columns
            var rect: Rect { Rect(row: top, column: left, rows: bottom - top, columns: right - left) }
            let middle = Rect(row: 0, column: 0, size: size).centre
            let before = (top, bottom, left, right)
            if abs(card.centre.x - middle.x) > 2 {
                if card.centre.x < middle.x { left = -3 } else { right = size.columns + 3 }
                if !isFree(rect) { (top, bottom, left, right) = before }
            }
            guard isFree(rect) else { continue }
            if card.row == 0 { top = -3 }
            if card.rows.upperBound == size.rows { bottom = size.rows + 3 }
            return .box(x: Double(left + 1)...Double(right - 1), y: Double(2 * top + 1)...Double(2 * bottom - 1))
        }
        return nil
    }
}
