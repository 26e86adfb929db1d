import Canvas
import Platform

/// The seats of the cards on an ellipse, clockwise from the top.
struct Ring {
    /// The size of the whole network.
    let size: Size
    let seats: [Rect]

    /// The sizes of cards, the largest first, each with the room that it needs between neighbours, and the share of the
    /// network's width that it may take.
    private static let cardSizes: [(card: Size, gap: Size, share: Double)] = [
        (Size(rows: 4, columns: 26), Size(rows: 3, columns: 14), 0.22),
        (Size(rows: 4, columns: 22), Size(rows: 2, columns: 6), 0.29),
        (Size(rows: 4, columns: 20), Size(rows: 2, columns: 6), 0.28),
        (Size(rows: 3, columns: 18), Size(rows: 2, columns: 9), 0.3),
        (Size(rows: 3, columns: 14), Size(rows: 2, columns: 6), 0.4),
        (Size(rows: 2, columns: 19), Size(rows: 1, columns: 6), 0.3),
        (Size(rows: 2, columns: 14), Size(rows: 1, columns: 4), 0.4),
        (Size(rows: 1, columns: 16), Size(rows: 1, columns: 6), 0.25),
    ]

    /// The ring with the largest cards that fit; `nil` if none fit.
    init?(seats count: Int, in size: Size) {
        guard count > 0, size.rows >= min(count + 1, 6) else { return nil }
        self.size = size
        // An even number of cards has two at the top, because a screen is wider than high.
        let start = count.isMultiple(of: 2) ? -0.5 : 0
        let directions = (0..<count).map { seat in
            let angle = 2 * Double.pi * (Double(seat) + start) / Double(count)
            return Point(x: sin(angle), y: -cos(angle))
        }
        // In a narrow network, the ring has to be more like a rectangle.
        let outward = directions.map {
            Point(x: abs($0.x) < 0.01 ? 0 : (0.6 * $0.x + ($0.x < 0 ? -0.4 : 0.4)), y: $0.y)
        }
        // In a low one, the cards at the sides have to move up beside the first.
        let upward = directions.map { Point(x: $0.x, y: $0.y - 0.2 * $0.x * $0.x) }
        for (card, gap, share) in Ring.cardSizes {
            // High cards would leave a low network no room for messages.
            let rowsMin = card.rows > 3 ? 15 : card.rows
            guard rowsMin <= size.rows, Double(card.columns) <= share * Double(size.columns) else { continue }
            let rings = [directions, upward, outward].map { Ring.seats(of: card, at: $0, in: size) }
            guard let seats = rings.first(where: { Ring.isSpacious($0, gap) }) else { continue }
            self.seats = seats
            return
        }
        return nil
    }

    private static func isSpacious(_ seats: [Rect], _ gap: Size) -> Bool {
        seats.indices.allSatisfy { index in
            seats[..<index].allSatisfy { other in
                let free = seats[index].gap(to: other)
                return free.rows >= gap.rows || free.columns >= gap.columns
            }
        }
    }

    private static func seats(of card: Size, at directions: [Point], in size: Size) -> [Rect] {
        // A very wide ring would have long, flat links. Few cards need less width.
        let widest = (directions.count <= 4 ? 7 : 9) * size.rows + card.columns
        let width = min(size.columns - (directions.count <= 4 ? size.columns / 10 : 2), max(78, widest))
        let left = (size.columns - width) / 2
        let columns = spread(directions.map { $0.x }, over: width - card.columns)
        let rows = spread(directions.map { $0.y }, over: size.rows - card.rows)
        return zip(rows, columns).map { Rect(row: $0, column: left + $1, size: card) }
    }

    /// Scales numbers so that they go from 0 to `last`. Equal numbers go to the middle.
    private static func spread(_ numbers: [Double], over last: Int) -> [Int] {
        let least = numbers.min() ?? 0
        let range = (numbers.max() ?? 0) - least
        return numbers.map { range < 0.01 ? last / 2 : Int((($0 - least) / range * Double(last) + 0.001).rounded()) }
    }
}
