import Canvas
import Picture

// Each client as a tag at the card of the node that it asks.

extension NetworkPainter {
    private static let tagWidthMax = 26

    mutating func drawClients() {
        for client in picture.clients {
            let card = client.node.flatMap { cards[$0] }
            // The lines above the answer, the best form first. No size depends on the answer, so a tag stays in place.
            let title = "client: \(client.request)"
            let forms: [(lines: [String], width: Int)] = [
                ([title], min(title.width + 2, NetworkPainter.tagWidthMax)), (["client", client.request], 11),
                ([client.request], 11), ([], 20),
            ]
            func best(by search: (Size) -> (rect: Rect, cost: Double)?) -> (lines: [String], rect: Rect, cost: Double)?
            {
                forms.enumerated().compactMap { rank, form in
                    search(Size(rows: form.lines.count + 1, columns: form.width)).map {
                        (lines: form.lines, rect: $0.rect, cost: $0.cost + 2 * Double(rank * rank))
                    }
                }.min { $0.cost < $1.cost }
            }
            let touching = card.flatMap { card in best { tagPlace(for: $0, at: card) } }
            // Only a full network has no room. The headline or the history still shows the call then.
            guard let best = touching ?? best(by: { freePlace(for: $0, near: card) }) else { continue }
            var place = best.rect
            for line in best.lines {
                // A write's tag keeps its end, because the value there distinguishes two clients.
                // A read's tag keeps its beginning, because the key matters more than the mode.
                let line = client.isRead ? line : line.abbreviated(to: best.rect.size.columns)
                write(line.centred(in: best.rect.size.columns), at: place.takeTop(1), style: .plain.filled)
            }
            if best.lines.isEmpty { write(" client ", at: place.takeLeft(8), style: .plain.filled) }
            var answer = client.words.fitting(place.size.columns) ?? client.words[0]
            if case .answered(let text) = client.outcome, answer.width > place.size.columns {
                answer = text.abbreviated(to: place.size.columns)
            }
            write(answer.centred(in: place.size.columns), at: place, style: style(of: client.outcome))
        }
    }

    private func style(of outcome: Picture.Outcome) -> Style {
        switch outcome {
        case .waiting: Style(.grey).filled
        case .answered, .redirected: .plain.bold.filled
        case .stale, .failed: .fault.filled
        }
    }

    /// Returns the free place that is nearest to a card, if possible on its side of the wall. Without a card, it is nearest
    /// to the middle.
    private func freePlace(for size: Size, near card: Rect?) -> (rect: Rect, cost: Double)? {
        let target = (card ?? Rect(row: 0, column: 0, size: room.size)).centre
        let own = wall.side(row: target.row, column: target.column)
        return room.place(for: size, near: target, reach: room.size.columns / 2) { row, column, use in
            if use == .wall { return nil }
            return card == nil || wall.side(row: row, column: column) == own ? 0 : 4
        }
    }

    /// Returns the best free place that touches a card: on its side of the wall, away from other cards and from links.
    private func tagPlace(for size: Size, at card: Rect) -> (rect: Rect, cost: Double)? {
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
            room.isFree($0) && room.isApart($0) && wall.side(row: $0.centre.row, column: $0.centre.column) == own
        }
        return places.map { rect in
            let lines = rect.rows.reduce(0) { sum, row in sum + rect.columns.count { room[row, $0] == .line } }
            let touched = cards.values.count { rect.gap(to: $0).rows <= 0 && rect.gap(to: $0).columns <= 1 }
            // Messages cross the middle, also where a wall leaves no line.
            let middle = Rect(row: 0, column: 0, size: room.size).centre
            let distance = rect.centre.distance(to: card.centre) - rect.centre.distance(to: middle)
            return (rect: rect, cost: Double(3 * lines + 12 * touched) + distance / 4)
        }.min { $0.cost < $1.cost }
    }
}
