import Canvas

/// The way from one tile to another.
struct Path {
    let from: Rect
    let to: Rect
    /// The distance of the way's middle from the straight line.
    private var bend = Point(x: 0, y: 0)

    /// The bends that a way tries, in columns. A positive one leads away from the ring's centre.
    private static let bends: [Double] = [0] + [1.5, 3, 4.5, 6, 9, 13, 18].flatMap { [$0, -$0] }
    /// The number of columns or rows between two tiles in which a message can be seen to move.
    private static let visibleMin = Size(rows: 2, columns: 7)
    private static let steps = 32

    /// Takes the smallest bend that avoids the other tiles and the wall, and leaves room for a message.
    init(from: Rect, to: Rect, among tiles: [Rect], _ wall: Wall, in size: Size) {
        self.from = from
        self.to = to
        let network = Rect(row: 0, column: 0, size: size)
        let others = tiles.filter { $0 != from && $0 != to }
        let outwards: Double = (point(at: 0.5) - network.centre).dot(across) < 0 ? -1 : 1
        var best = (bend: bend, flaws: Int.max)
        for distance in Path.bends where best.flaws > 0 {
            bend = Point(x: across.x * distance * outwards, y: across.y * distance * outwards)
            let flaws = flaws(in: network, among: others, wall)
            if flaws < best.flaws { best = (bend, flaws) }
        }
        bend = best.bend
    }

    private init(from: Rect, to: Rect, bend: Point) {
        self.from = from
        self.to = to
        self.bend = bend
    }

    /// The same way in the other direction.
    var back: Path { Path(from: to, to: from, bend: bend) }

    var length: Double { from.centre.distance(to: to.centre) }

    /// Returns the point at this share of the way from centre to centre.
    func point(at share: Double) -> Point {
        let straight = from.centre.moved(to: to.centre, by: share)
        let part = 4 * share * (1 - share)
        return Point(x: straight.x + bend.x * part, y: straight.y + bend.y * part)
    }

    /// The straight pieces that the way is drawn with.
    var pieces: [(start: Point, end: Point)] {
        let count = bend == Point(x: 0, y: 0) ? 1 : 8
        return (0..<count).map { (point(at: Double($0) / Double(count)), point(at: Double($0 + 1) / Double(count))) }
    }

    /// The direction at right angles to the straight line, with length 1.
    var across: Point {
        let way = to.centre - from.centre
        return Point(x: -way.y / max(1, length), y: way.x / max(1, length))
    }

    /// Returns the shares between which a label of one row and this width touches neither tile.
    func span(for width: Int) -> ClosedRange<Double> {
        for columns in [width + 2, 1] {
            let free = Path.shares.filter { share in
                let label = Rect(Size(rows: 1, columns: columns), around: point(at: share))
                return !label.overlaps(from) && !label.overlaps(to)
            }
            if let first = free.first, let last = free.last { return first...last }
        }
        return 0.5...0.5
    }

    var direction: Direction {
        let way = to.centre - from.centre
        let isAboveOther = from.gap(to: to).columns < -from.size.columns / 3
        if !isAboveOther, abs(way.x) >= abs(way.y) * 1.1 { return way.x > 0 ? .right : .left }
        return way.y > 0 ? .down : .up
    }

    private static let shares: [Double] = (0...steps).map { Double($0) / Double(steps) }

    /// Counts the points that are hidden or on another side, and the columns that a message lacks.
    private func flaws(in network: Rect, among others: [Rect], _ wall: Wall) -> Int {
        let own = wall.side(of: from)
        let crossesWall = own != wall.side(of: to)
        let points = Path.shares.map(point).filter { !from.contains($0) && !to.contains($0) }
        let hidden = points.count { point in
            let isAstray = wall.side(row: point.row, column: point.column) != own
            let isAtWall = !crossesWall && (isAstray || wall.covers(row: point.row, column: point.column))
            return isAtWall || !network.contains(point) || others.contains { $0.contains(point) }
        }
        guard let first = points.first, let last = points.last else { return Path.steps }
        let hasFreeRows = from.gap(to: to).rows >= Path.visibleMin.rows
        let lack = hasFreeRows ? 0 : Path.visibleMin.columns - Int(first.distance(to: last))
        return 2 * hidden + max(0, lack)
    }
}

enum Direction {
    case left, right, up, down
}

extension ClosedRange<Double> {
    /// Returns the number at this share of the way from the lower bound to the upper one.
    func at(_ share: Double) -> Double { lowerBound + (upperBound - lowerBound) * share }
}
