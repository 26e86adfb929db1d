import Canvas

/// The cells of the network that are still free for labels and messages.
struct FreeSpace {
    enum Use: UInt8 {
        case free
        /// A link's line, which a label may cover.
        case line
        case wall
        case taken
    }

    let size: Size
    private var cells: [Use]
    private var labels: [Rect] = []

    init(_ size: Size) {
        self.size = size
        cells = Array(repeating: .free, count: size.rows * size.columns)
    }

    /// Cells outside the network are taken.
    subscript(row: Int, column: Int) -> Use {
        get { contains(row, column) ? cells[row * size.columns + column] : .taken }
        set { if contains(row, column) { cells[row * size.columns + column] = newValue } }
    }

    private func contains(_ row: Int, _ column: Int) -> Bool {
        row >= 0 && row < size.rows && column >= 0 && column < size.columns
    }

    mutating func take(_ rect: Rect) {
        for row in rect.rows {
            for column in rect.columns { self[row, column] = .taken }
        }
    }

    /// Takes the cells of a text, from which other texts keep their distance.
    mutating func take(label: Rect) {
        take(label)
        labels.append(label)
    }

    /// Whether a text has a free row or two free columns between it and each label, except the one that it belongs to.
    func isApart(_ rect: Rect, exceptFrom own: Rect? = nil) -> Bool {
        labels.allSatisfy { $0 == own || rect.gap(to: $0).rows >= 1 || rect.gap(to: $0).columns >= 2 }
    }

    /// Whether a sign would be read as a part of a label in its row.
    func isBesideLabel(_ sign: Rect) -> Bool {
        labels.contains { sign.gap(to: $0).rows < 0 && sign.gap(to: $0).columns < 2 }
    }

    /// Whether a rectangle covers nothing but lines.
    func isFree(_ rect: Rect) -> Bool {
        rect.rows.allSatisfy { row in rect.columns.allSatisfy { self[row, $0].rawValue < Use.wall.rawValue } }
    }

    /// Returns the best place for a label near a point, and its cost; `nil` if there is none within `reach` columns.
    ///
    /// - Parameter cost: Returns the cost of covering a cell, in columns of distance; `nil` if it must not be covered.
    func place(
        for label: Size, near point: Point, reach: Int, belongingTo own: Rect? = nil,
        cost: (_ row: Int, _ column: Int, Use) -> Double?
    ) -> (rect: Rect, cost: Double)? {
        let ideal = Rect(label, around: point)
        var best: (rect: Rect, cost: Double)?
        for row in ideal.row - reach / 2...ideal.row + reach / 2 where row >= 0 && row + label.rows <= size.rows {
            candidates: for column in ideal.column - reach...ideal.column + reach {
                let rect = Rect(row: row, column: column, size: label)
                var sum = rect.centre.distance(to: point)
                for row in rect.rows {
                    for column in rect.columns {
                        let use = self[row, column]
                        guard sum < best?.cost ?? .infinity, use != .taken, let more = cost(row, column, use) else {
                            continue candidates
                        }
                        sum += more
                    }
                }
                if sum < best?.cost ?? .infinity, isApart(rect, exceptFrom: own) { best = (rect, sum) }
            }
        }
        return best
    }
}
