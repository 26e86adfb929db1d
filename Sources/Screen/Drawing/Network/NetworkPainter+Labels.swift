import Canvas
import RaftCore
import ScreenContent
import TextColumns

// The words in the network that only an observer knows.

extension NetworkPainter {
    /// Labels each side of a wall, in its own territory if there is room, or else on the wall.
    mutating func drawSideLabels() {
        for (index, side) in picture.sides.enumerated().sorted(by: { $0.element.nodes.count < $1.element.nodes.count })
        {
            guard side.hasMajority != nil else { continue }
            let centres = side.nodes.compactMap { tiles[$0]?.centre }
            let count = Double(max(1, centres.count))
            let anchor = Point(x: centres.reduce(0) { $0 + $1.x } / count, y: centres.reduce(0) { $0 + $1.y } / count)
            let forms = side.labels
            let places = forms.compactMap { form in
                let size = Size(
                    rows: form.lines.count, columns: form.lines.map { $0.width }.max() ?? 0)
                let place = room.place(for: size, near: anchor, reach: room.size.columns / 2) { row, column, use in
                    if use == .wall { return side.tally.isMajority || form.lines.count > 1 ? nil : 4 }
                    guard wall.side(row: row, column: column) == index else { return nil }
                    // Right above or below a tile, the label would look like a part of it.
                    let cell = Rect(row: row, columns: column..<column + 1)
                    let touchesTile = tiles.values.contains {
                        $0.gap(to: cell).rows <= 0 && $0.gap(to: cell).columns < 0
                    }
                    let linkCost: Double = use == .line ? 1 : 0
                    let tileCost: Double = touchesTile ? 2 : 0
                    return linkCost + tileCost
                }
                return place.map { (lines: form.lines, rect: $0.rect, cost: $0.cost + form.cost) }
            }
            guard var place = places.min(by: { $0.cost < $1.cost }) else { continue }
            // On the wall, the label is a part of it.
            let isOnWall = place.rect.rows.contains { row in place.rect.columns.contains { room[row, $0] == .wall } }
            let usualStyle: Style = side.hasMajority == false ? .fault : .plain.bold
            let style = isOnWall ? Style.fault.filled : usualStyle
            for line in place.lines {
                write(line.centred(in: place.rect.size.columns), at: place.rect.takeTop(1), style: style)
            }
        }
    }

    /// Marks each cut link on its line. The mark names the link while there are few.
    mutating func drawCutMarks() {
        let links = picture.links.filter { $0.there == .cut || $0.back == .cut }
        for link in links {
            guard let path = path(from: link.one, to: link.other) else { continue }
            let name = link.cutName
            let texts = (links.count <= 3 ? [" \(name) cut ", name] : []) + [" cut ", "cut"]
            for text in texts {
                guard let place = place(width: text.width, on: path, at: 0.5) else { continue }
                write(text, at: place, style: .fault.filled)
                cutPlaces.append((link, place))
                break
            }
        }
    }

    /// Notes beside an old leader what it doesn't know.
    mutating func drawMissedTerms() {
        for card in picture.cards {
            guard let term = card.missedTerm, let rect = tiles[card.id] else { continue }
            // The messages of the sentence need the room.
            if picture.messages.contains(where: { $0.content.hasWords && [$0.from, $0.to].contains(card.id) }) {
                continue
            }
            let own = wall.side(of: rect)
            let forms = [
                ["\(card.id) hasn't heard of term \(term)"], ["\(card.id) hasn't heard", "of term \(term)"],
                ["\(card.id) hasn't", "heard of", "term \(term)"],
            ]
            for lines in forms {
                let size = Size(rows: lines.count, columns: lines[0].width + 2)
                // If the leader's side has no room, the note goes on the other side of the wall.
                let place = room.place(for: size, near: rect.centre, reach: room.size.columns / 4) { row, column, use in
                    guard use != .wall else { return nil }
                    let linkCost: Double = use == .line ? 8 : 0
                    let sideCost: Double = wall.side(row: row, column: column) == own ? 0 : 2
                    return linkCost + sideCost
                }
                guard var place = place?.rect else { continue }
                for line in lines { write(line.centred(in: size.columns), at: place.takeTop(1), style: .faint) }
                break
            }
        }
    }

    /// Says why the ring has no messages, if the cluster doesn't reveal them.
    mutating func drawNoteOnMessages() {
        let note = "messages can't be seen"
        guard !picture.showsMessages, picture.cards.count > 1 else { return }
        let corner = Point(row: 0, column: 1 + note.count / 2)
        let place = room.place(for: Size(rows: 1, columns: note.count), near: corner, reach: room.size.columns / 2) {
            _, _, use in use == .wall ? nil : 0
        }
        if let place { write(note, at: place.rect, style: .faint) }
    }
}

extension Picture.Link {
    /// The name of a link that is cut: `n1–n3` for both ways, and `n3→n1` for one.
    var cutName: String {
        if there == back { return "\(one)–\(other)" }
        return there == .cut ? "\(one)→\(other)" : "\(other)→\(one)"
    }
}

extension Picture.Side {
    /// The forms of the side's label, each with its cost.
    fileprivate var labels: [(lines: [String], cost: Double)] {
        // A space on each side keeps a label apart from the wall.
        let padded = " \(verdict) "
        return [
            ([padded] + tally.lines(isNamed: false), 0), (["\(padded)\(tally.marks[1]) "], 6), ([padded], 16),
            ([verdict], 24),
        ]
    }
}
