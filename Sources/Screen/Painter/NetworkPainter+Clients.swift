import Canvas
import Picture

// Each client as a tag at the card of the node that it asks.

extension NetworkPainter {
    /// The least and the greatest width of a tag of two rows. It doesn't depend on the answer, so the tag stays in place.
    private static let tagWidths = 14...24

    mutating func drawClients() {
        for client in picture.clients {
            guard let card = cards[client.node] else { continue }
            let title = " client: \(client.request) "
            let least = NetworkPainter.tagWidths.lowerBound
            let widest = min(max(title.width, least), NetworkPainter.tagWidths.upperBound)
            let sizes = [Size(rows: 2, columns: widest), Size(rows: 2, columns: least), Size(rows: 1, columns: 22)]
            let places = sizes.enumerated().compactMap { rank, size in
                place(for: size, at: card).map { (rect: $0.rect, cost: $0.cost + 6 * Double(rank)) }
            }
            guard var place = places.min(by: { $0.cost < $1.cost })?.rect else { continue }
            let width = place.size.columns
            if place.size.rows > 1 {
                let text = [title, "client \(client.request)"].fitting(width) ?? client.request
                write(text.centred(in: width), at: place.takeTop(1), style: .plain.reversed)
            } else {
                write(" client ", at: place.takeLeft(8), style: .plain.reversed)
            }
            let answer = client.words.fitting(place.size.columns) ?? client.words[0]
            write(answer.centred(in: place.size.columns), at: place, style: style(of: client.outcome))
        }
    }

    private func style(of outcome: Picture.Outcome) -> Style {
        switch outcome {
        case .waiting: Style(.grey, isReversed: true)
        case .answered: .plain.bold.reversed
        case .stale, .failed: .fault.reversed
        }
    }

    /// Returns the best free place that touches a card: on its side of the wall, away from other cards and from links.
    private func place(for size: Size, at card: Rect) -> (rect: Rect, cost: Double)? {
        let own = wall.side(row: card.centre.row, column: card.centre.column)
        let beside = [card.column - size.columns - 1, card.columns.upperBound + 1].flatMap { column in
            (card.row - size.rows + 1..<card.rows.upperBound).map { Rect(row: $0, column: column, size: size) }
        }
        let stacked = [card.row - size.rows, card.rows.upperBound].flatMap { row in
            (card.column - size.columns + 4...card.columns.upperBound - 4).map {
                Rect(row: row, column: $0, size: size)
            }
        }
        let places = (beside + stacked).filter {
            room.isFree($0) && wall.side(row: $0.centre.row, column: $0.centre.column) == own
        }
        return places.map { rect in
            let lines = rect.rows.reduce(0) { sum, row in sum + rect.columns.count { room[row, $0] == .line } }
            let touched = cards.values.count { rect.gap(to: $0).rows <= 0 && rect.gap(to: $0).columns <= 1 }
            let distance = rect.centre.distance(to: card.centre)
            return (rect: rect, cost: Double(3 * lines + 12 * touched) + distance / 4)
        }.min { $0.cost < $1.cost }
    }
}
