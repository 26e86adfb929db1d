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
            // A label has the same place with and without its verdict.
            let widest = side.working * 2 > side.voters ? "majority" : "no majority"
            let verdict = side.verdict.isEmpty ? "" : side.verdict
            let forms: [(lines: [String], width: Int, cost: Double)] = [
                ([side.share + (verdict.isEmpty ? "" : ": \(verdict)")], side.share.width + widest.width + 2, 0),
                ([side.share, verdict], widest.width, 6),
                ([verdict.isEmpty ? side.share : verdict], widest.width, 20),
            ]
            let places = forms.compactMap { form in
                let size = Size(
                    rows: form.lines.count, columns: max(form.width, form.lines.map { $0.width }.max() ?? 0))
                let place = room.place(for: size, near: anchor, reach: 30) { row, column, use in
                    use == .wall
                        ? (side.working * 2 > side.voters ? nil : 1.5)
                        : wall.side(row: row, column: column) != index ? nil : use == .line ? 6 : 0
                }
                return place.map { (lines: form.lines, rect: $0.rect, cost: $0.cost + form.cost) }
            }
            guard var place = places.min(by: { $0.cost < $1.cost }) else { continue }
            // On the wall, the label is a part of it.
            let isOnWall = place.rect.rows.contains { row in place.rect.columns.contains { room[row, $0] == .wall } }
            let style = isOnWall ? Style.fault.reversed : side.hasMajority == false ? .fault : .plain.bold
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
                write(text, at: place, style: .fault.reversed)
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
                    use == .wall ? nil : (use == .line ? 8 : 0) + (wall.side(row: row, column: column) == own ? 0 : 2)
                }
                guard var place = place?.rect, place.gap(to: rect).rows <= 1, place.gap(to: rect).columns <= 8 else {
                    continue
                }
                for line in lines { write(line.centred(in: size.columns), at: place.takeTop(1), style: .plain) }
                break
            }
        }
    }

    /// Names the signs that have no words, in a free corner.
    mutating func drawLegend() {
        guard picture.cards.count > 1 else { return }
        let isHeld = picture.links.contains { $0.there == .held || $0.back == .held }
        let hasLeader = picture.cards.contains { $0.role == .leader }
        let routine = ["► heartbeat", options.isASCII ? "+ answer" : "▷ answer"]
        let signs = (hasLeader ? routine : []) + (isHeld ? ["‖ held"] : [])
        let isPolling = picture.messages.contains {
            [.sign(.preVote), .sign(.preVoteGranted), .sign(.preVoteRefused)].contains($0.content)
        }
        let hasOthers = picture.messages.contains { $0.content == .sign(.other) }
        let passing = (isPolling ? ["? pre-vote  ✓ yes  ✗ no"] : []) + (hasOthers ? ["• other message"] : [])
        let row = signs.isEmpty ? [] : [signs.joined(separator: "  ")]
        let forms = picture.showsMessages ? [row + passing, row, signs] : [["messages", "can't be seen"]]
        for lines in forms {
            let size = Size(rows: lines.count, columns: lines.map { $0.width }.max() ?? 0)
            let corners = [0, room.size.rows - size.rows].flatMap { row in
                [1, room.size.columns - size.columns - 1].map { Rect(row: row, column: $0, size: size) }
            }
            let free = corners.first { corner in
                room.isApart(corner)
                    && corner.rows.allSatisfy { row in
                        (corner.column - 1...corner.columns.upperBound).allSatisfy { room[row, $0] == .free }
                    }
            }
            guard var place = free else { continue }
            for line in lines { write(line, at: place.takeTop(1), style: .faint) }
            return
        }
    }
}
