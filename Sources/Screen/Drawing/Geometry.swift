import Canvas

/// A rectangle of cells.
package struct Rect: Hashable, Sendable {
    package var row: Int
    package var column: Int
    package var size: Size

    package init(row: Int, column: Int, size: Size) {
        self.row = row
        self.column = column
        self.size = size
    }

    init(row: Int, column: Int, rows: Int, columns: Int) {
        self.init(row: row, column: column, size: Size(rows: rows, columns: columns))
    }

    /// A part of one row.
    init(row: Int, columns: Range<Int>) {
        self.init(row: row, column: columns.lowerBound, rows: 1, columns: columns.count)
    }

    /// A rectangle whose centre is as near to `centre` as cells allow.
    init(_ size: Size, around centre: Point) {
        let row = (centre.y / 2 - Double(size.rows) / 2).rounded()
        let column = (centre.x - Double(size.columns) / 2).rounded()
        self.init(row: Int(row), column: Int(column), size: size)
    }

    package var rows: Range<Int> { row..<row + size.rows }
    package var columns: Range<Int> { column..<column + size.columns }

    /// The part inside a frame.
    var inset: Rect { Rect(row: row + 1, column: column + 1, rows: size.rows - 2, columns: size.columns - 2) }

    var centre: Point { Point(x: Double(column) + Double(size.columns) / 2, y: Double(2 * row + size.rows)) }

    package func contains(row: Int, column: Int) -> Bool { rows.contains(row) && columns.contains(column) }

    func contains(_ point: Point) -> Bool { contains(row: point.row, column: point.column) }

    /// Returns the free rows and columns between two rectangles. A number is negative where they overlap.
    func gap(to other: Rect) -> (rows: Int, columns: Int) {
        (
            max(other.row - rows.upperBound, row - other.rows.upperBound),
            max(other.column - columns.upperBound, column - other.columns.upperBound)
        )
    }

    func overlaps(_ other: Rect) -> Bool { rows.overlaps(other.rows) && columns.overlaps(other.columns) }

    /// Removes and returns the upper rows.
    package mutating func takeTop(_ count: Int) -> Rect {
        let top = Rect(row: row, column: column, rows: count, columns: size.columns)
        self = Rect(row: row + count, column: column, rows: size.rows - count, columns: size.columns)
        return top
    }

    /// Removes and returns the columns on the left.
    package mutating func takeLeft(_ count: Int) -> Rect {
        let left = Rect(row: row, column: column, rows: size.rows, columns: count)
        self = Rect(row: row, column: column + count, rows: size.rows, columns: size.columns - count)
        return left
    }
}

/// A position in columns and half rows. A cell is twice as high as wide, so both axes have the same scale.
struct Point: Hashable, Sendable {
    var x: Double
    var y: Double

    init(x: Double, y: Double) {
        self.x = x
        self.y = y
    }

    /// The centre of a cell.
    init(row: Int, column: Int) { self.init(x: Double(column) + 0.5, y: Double(2 * row + 1)) }

    var row: Int { Int((y / 2).rounded(.down)) }
    var column: Int { Int(x.rounded(.down)) }

    static func - (one: Point, other: Point) -> Point { Point(x: one.x - other.x, y: one.y - other.y) }

    func dot(_ other: Point) -> Double { x * other.x + y * other.y }

    func distance(to other: Point) -> Double { (self - other).dot(self - other).squareRoot() }

    /// Returns the point at this share of the way to `end`.
    func moved(to end: Point, by share: Double) -> Point {
        Point(x: x + (end.x - x) * share, y: y + (end.y - y) * share)
    }
}
