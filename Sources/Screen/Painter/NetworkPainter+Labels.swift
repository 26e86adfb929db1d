import Canvas
import Picture
import RaftCore

// The words in the network that only an observer knows.

extension NetworkPainter {
    /// Labels each side of a wall, in its own territory if there is room, or else on the wall.
    mutating func drawSideLabels() {
        for (index, side) in picture.sides.enumerated().sorted(by: { $0.element.nodes.count < $1.element.nodes.count })
        {
            let centres = side.nodes.compactMap { cards[$0]?.centre }
            let count = Double(max(1, centres.count))
            let anchor = Point(x: centres.reduce(0) { $0 + $1.x } / count, y: centres.reduce(0) { $0 + $1.y } / count)
            let forms = side.labels
            let places = forms.compactMap { form in
                let size = Size(
                    rows: form.lines.count, columns: max(form.width, form.lines.map { $0.width }.max() ?? 0))
                let place = room.place(for: size, near: anchor, reach: 30) { row, column, use in
                    use == .wall
                        ? (side.tally.isMajority || form.lines.count > 1 ? nil : 1.5)
                        : wall.side(row: row, column: column) != index ? nil : use == .line ? 6 : 0
                }
                return place.map { (lines: form.lines, rect: $0.rect, cost: $0.cost + form.cost) }
            }
            guard var place = places.min(by: { $0.cost < $1.cost }) else { continue }
            // On the wall, the label is a part of it.
            let isOnWall = place.rect.rows.contains { row in place.rect.columns.contains { room[row, $0] == .wall } }
            let style = isOnWall ? Style.fault.filled : side.hasMajority == false ? .fault : .plain.bold
            for line in place.lines {
                write(line.centred(in: place.rect.size.columns), at: place.rect.takeTop(1), style: style)
            }
        }
    }

    /// Marks each cut link on its line. The mark names the link while there are few.
    mutating func drawCutMarks() {
        let links = picture.links.filter { $0.there == .cut || $0.back == .cut }
        for link in links {
            let (from, to) = link.there == .cut ? (link.one, link.other) : (link.other, link.one)
            guard let path = path(from: from, to: to) else { continue }
            let name = link.there == link.back ? "\(from)–\(to)" : "\(from)→\(to)"
            let short = link.there == link.back ? "✕" : path.direction.arrow + "✕"
            let texts = (links.count <= 3 ? [" ✕ \(name) cut ", "✕ \(name)", "✕\(name)"] : []) + [" \(short) ", short]
            for text in texts {
                guard let place = place(width: text.width, on: path, at: 0.5) else { continue }
                write(text, at: place, style: .fault.filled)
                break
            }
        }
    }

    /// Notes beside an old leader what it doesn't know.
    mutating func drawMissedTerms() {
        for card in picture.cards {
            guard let term = card.missedTerm, let rect = cards[card.id] else { continue }
            // The messages of the sentence need the room.
            if picture.messages.contains(where: { $0.content.hasWords && [$0.from, $0.to].contains(card.id) }) {
                continue
            }
            let own = wall.side(row: rect.centre.row, column: rect.centre.column)
            let forms = [
                ["\(card.id) hasn't heard of term \(term)"], ["\(card.id) hasn't heard", "of term \(term)"],
                ["\(card.id) hasn't", "heard of", "term \(term)"],
            ]
            for lines in forms {
                let size = Size(rows: lines.count, columns: lines[0].width)
                let reach = (size.columns + rect.size.columns) / 2 + 8
                // Where the leader's side has no room, the note is just behind the wall.
                let place = room.place(for: size, near: rect.centre, reach: reach) { row, column, use in
                    let gap = Rect(row: row, columns: column..<column + 1).gap(to: rect)
                    guard use != .wall, gap.rows <= size.rows, gap.columns < 8 + size.columns else { return nil }
                    return (use == .line ? 8 : 0) + (wall.side(row: row, column: column) == own ? 0 : 2)
                }
                guard var place = place?.rect else { continue }
                for line in lines { write(line.centred(in: size.columns), at: place.takeTop(1), style: .plain) }
                break
            }
        }
    }

    /// Names the signs that have no words. The legend has one corner, and isn't drawn while a wall crosses it.
    mutating func drawLegend() {
        // The note on a replaced leader at the top needs the corner.
        let hasNote = picture.cards.contains { $0.missedTerm != nil && cards[$0.id]?.row == 0 }
        guard picture.cards.count > 1, !hasNote else { return }
        let answer = options.isASCII ? "+ answer" : "▷ answer"
        let legends = [["► heartbeat or request", "\(answer)  ✕ lost"], ["► request", answer, "✕ lost"]]
        let seats = Array(cards.values)
        for lines in picture.showsMessages ? legends : [["messages", "can't be seen"]] {
            let size = Size(rows: lines.count, columns: lines.map { $0.width }.max() ?? 0)
            let corners = [0, room.size.rows - size.rows].map { Rect(row: $0, column: 1, size: size) }
            let free = corners.first { corner in
                seats.allSatisfy { corner.gap(to: $0).rows >= 0 || corner.gap(to: $0).columns >= 2 }
            }
            guard var place = free else { continue }
            let isCrossed = place.rows.contains { row in
                (place.column - 1...place.columns.upperBound).contains { room[row, $0] == .wall }
            }
            guard !isCrossed else { return }
            for line in lines { write(line, at: place.takeTop(1), style: .faint) }
            return
        }
    }
}

extension Picture.Side {
    /// The forms of the side's label, each with its cost. A label has the same size with and without its secrets.
    fileprivate var labels: [(lines: [String], width: Int, cost: Double)] {
        let verdictWidth = (tally.isMajority ? "majority" : "no majority").width
        let missing = tally.showsNeed ? 0 : " needs 3".width
        func label(_ lines: [String], cost: Double) -> (lines: [String], width: Int, cost: Double) {
            ([verdict] + lines, lines.reduce(verdictWidth) { max($0, $1.width + missing) }, cost)
        }
        let bare = tally.lines(isNumbered: false)
        let oneLine = (verdict.isEmpty ? "" : "\(verdict): ") + bare.joined(separator: ", ")
        let oneLineWidth = bare.reduce(verdictWidth) { $0 + $1.width + missing + 2 }
        return [
            label(tally.lines(isNumbered: true), cost: 0), label(bare, cost: 12), ([oneLine], oneLineWidth, 14),
            ([verdict + " " + tally.marks[1]], verdictWidth + 1 + tally.marks[1].width, 22),
            ([verdict.isEmpty ? tally.marks[1] : verdict], verdictWidth, 30),
        ]
    }
}
