import Canvas
import RaftCore
import ScreenContent

/// The messages of a time diagram as lines. A request is solid, in the colour of its term, and an answer is dashed and grey.
///
/// A message that ends in a later column runs along its receiver's lane until then, or for an answer along its sender's.
struct TimeStrokes {
    private struct Sides: OptionSet {
        let rawValue: UInt8

        static let up = Sides(rawValue: 1)
        static let down = Sides(rawValue: 2)
        static let left = Sides(rawValue: 4)
        static let right = Sides(rawValue: 8)
    }

    private struct Place: Hashable {
        let row: Int
        let column: Int
    }

    /// In the order of drawing. A column belongs to one stroke, so only lines that cross it are hidden.
    private var runs: [(row: Int, columns: Range<Int>, arrow: TimeDiagram.Arrow)] = []
    private var strokes: [Place: (sides: Sides, arrow: TimeDiagram.Arrow)] = [:]
    private var signs: [(text: String, place: Place, style: Style)] = []
    private let pitch: Int

    /// - Parameter pitch: The distance between two lanes.
    init(pitch: Int) { self.pitch = pitch }

    /// Adds a message.
    ///
    /// - Parameter to: The receiver's row, and the column at which the message ends or to which it has come.
    mutating func add(_ arrow: TimeDiagram.Arrow, from: (row: Int, column: Int), to: (row: Int, column: Int)) {
        guard from.row != to.row else { return }
        let step = to.row > from.row ? 1 : -1
        let origin = Place(row: from.row, column: from.column)
        if arrow.isAnswer, arrow.isLost, from.column == to.column { return signs.append(("×", origin, .fault)) }
        if arrow.isAnswer { mark(origin, .left, of: arrow) } else { signs.append(("●", origin, arrow.style)) }
        // The heads of several answers are one, so it stays beside the lane.
        let last = arrow.isAnswer ? to.row - step : to.row
        var corner = origin
        if from.column != to.column {
            let columns = max(0, from.column + 1)..<max(0, from.column + 1, to.column)
            let row = freeRow(for: arrow, from: from.row, to: to.row, along: columns)
            connect(origin, toRow: row, of: arrow)
            mark(Place(row: row, column: from.column), .right, of: arrow)
            runs.append((row, columns, arrow))
            corner = Place(row: row, column: to.column)
            guard arrow.end != nil else { return signs.append((Direction.right.head(of: arrow), corner, arrow.style)) }
            mark(corner, .left, of: arrow)
        }
        connect(corner, toRow: last, of: arrow)
        let direction: Direction = step > 0 ? .down : .up
        let head = arrow.isLost ? "×" : direction.head(of: arrow)
        signs.append((head, Place(row: last, column: to.column), arrow.isLost ? .fault : arrow.style))
    }

    /// Returns the row along which a late message runs. If the gap beside the lane is full, messages share the first one.
    private func freeRow(for arrow: TimeDiagram.Arrow, from: Int, to: Int, along columns: Range<Int>) -> Int {
        let (lane, other) = arrow.isAnswer ? (from, to) : (to, from)
        // The row right below a lane has its tallies, so it comes last.
        let rows = other > lane ? ((2..<pitch) + [1]).map { lane + $0 } : (1..<pitch).map { lane - $0 }
        let reach = columns.lowerBound - 1..<columns.upperBound + 1
        let isFree = { row in !runs.contains { $0.row == row && $0.columns.overlaps(reach) } }
        return rows.first(where: isFree) ?? rows[0]
    }

    private mutating func mark(_ place: Place, _ sides: Sides, of arrow: TimeDiagram.Arrow) {
        strokes[place] = (sides.union(strokes[place]?.sides ?? []), arrow)
    }

    private mutating func connect(_ place: Place, toRow end: Int, of arrow: TimeDiagram.Arrow) {
        for row in min(place.row, end)..<max(place.row, end) {
            mark(Place(row: row, column: place.column), .down, of: arrow)
            mark(Place(row: row + 1, column: place.column), .up, of: arrow)
        }
    }

    /// Draws the lines over the lanes. On a leader's bar, they keep its fill.
    func draw(on canvas: inout Canvas) {
        func write(_ text: String, at place: Place, _ style: Style) {
            guard Rect(row: 0, column: 0, size: canvas.size).contains(row: place.row, column: place.column) else {
                return
            }
            let below = canvas[place.row, place.column].style
            canvas.write(
                text, row: place.row, column: place.column, style: below.isFilled && style != .fault ? below : style)
        }
        for run in runs.filter({ $0.arrow.isAnswer }) + runs.filter({ !$0.arrow.isAnswer }) {
            canvas.fill(run.arrow.isAnswer ? "╌" : "─", row: run.row, columns: run.columns, style: run.arrow.style)
        }
        for (place, stroke) in strokes {
            let isCorner = !stroke.sides.isDisjoint(with: [.left, .right])
            let joinsRun = isCorner && runs.contains { $0.row == place.row && $0.columns.contains(place.column) }
            let sides = joinsRun ? stroke.sides.union([.left, .right]) : stroke.sides
            write(TimeStrokes.line(sides, isDashed: stroke.arrow.isAnswer), at: place, stroke.arrow.style)
        }
        for sign in signs { write(sign.text, at: sign.place, sign.style) }
    }

    private static func line(_ sides: Sides, isDashed: Bool) -> String {
        switch sides {
        case [.down, .right]: "╭"
        case [.down, .left]: "╮"
        case [.up, .right]: "╰"
        case [.up, .left]: "╯"
        case [.up, .down, .right]: "├"
        case [.up, .down, .left]: "┤"
        case [.down, .left, .right]: "┬"
        case [.up, .left, .right]: "┴"
        case [.up, .down, .left, .right]: "┼"
        default: isDashed ? "╎" : "│"
        }
    }
}

extension Direction {
    fileprivate func head(of arrow: TimeDiagram.Arrow) -> String { arrow.isAnswer ? hollowArrow : self.arrow }
}

extension TimeDiagram.Arrow {
    fileprivate var style: Style { isAnswer ? .faint : Style(Ink(term), isBold: true) }
}
