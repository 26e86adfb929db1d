import Canvas
import Picture
import RaftCore

// Messages on their links.

extension NetworkPainter {
    /// The width above which the words of a message are shortened.
    private static let wordsMax = 22
    /// The share of a held link at which its messages wait.
    private static let heldShare = 0.3

    mutating func drawMessages() {
        var placed: [(message: Picture.Message, rect: Rect)] = []
        var waiting: Set<[NodeID]> = []
        for message in picture.messages {
            // On a held link, heartbeats would only hide what matters.
            if message.progress == .held, message.content.isRoutine, waiting.contains([message.from, message.to]) {
                continue
            }
            // Equal messages of one node that end at a wall are named once.
            let isRepeated =
                message.isBlocked
                && placed.contains { other, _ in
                    other.isBlocked && other.from == message.from && other.content == message.content
                }
            guard let rect = draw(message, hasWords: !isRepeated) else { continue }
            placed.append((message, rect))
            if message.progress == .held { waiting.insert([message.from, message.to]) }
        }
        for link in picture.links {
            if link.there == .held, !waiting.contains([link.one, link.other]) { drawHold(link.one, link.other) }
            if link.back == .held, !waiting.contains([link.other, link.one]) { drawHold(link.other, link.one) }
        }
        var details: Set<String> = []
        for (message, rect) in placed {
            // Equal details are written once.
            guard let detail = message.detail, message.mark != "✕", !details.contains(detail) else { continue }
            if draw(detail: detail, beside: rect, term: message.term) { details.insert(detail) }
        }
    }

    /// Draws a message as near to its position as there is room. Returns its place; `nil` if there is none.
    private mutating func draw(_ message: Picture.Message, hasWords: Bool) -> Rect? {
        guard let path = path(from: message.from, to: message.to) else { return nil }
        let mark = message.mark
        for text in texts(of: message, path.direction).suffix(hasWords ? .max : 1) {
            let width = text.width + mark.width
            guard let rect = place(width: width, on: path, at: share(of: message, on: path, width: width)) else {
                continue
            }
            // The mark is at the message's front, where it ends or waits.
            let isLeft = path.to.centre.x < path.from.centre.x
            let isRoutine = text.width == 1
            let style = Style(Ink(message.term), isBold: true, isReversed: !isRoutine)
            canvas.write(text, row: rect.row, column: rect.column + (isLeft ? mark.width : 0), style: style)
            canvas.write(
                mark, row: rect.row, column: rect.column + (isLeft ? 0 : text.width),
                style: isRoutine ? .fault : .fault.reversed)
            // Words keep a column between them.
            let margin = isRoutine ? 0 : 1
            room.take(Rect(row: rect.row, column: rect.column - margin, rows: 1, columns: width + 2 * margin))
            return rect
        }
        return nil
    }

    /// Returns a message with its arrowhead in several lengths, the longest first.
    private func texts(of message: Picture.Message, _ direction: Direction) -> [String] {
        switch message.content {
        case .heartbeat: return [direction.arrow]
        case .acknowledgement: return [options.isASCII ? "+" : direction.hollowArrow]
        case .words(let forms):
            let count = message.count > 1 && message.mark != "✕" ? " ×\(message.count)" : ""
            return forms.map { $0.cut(to: NetworkPainter.wordsMax) }.flatMap { words in
                direction == .left
                    ? ["\(direction.arrow) \(words)\(count) ", direction.arrow + words]
                    : [" \(words)\(count) \(direction.arrow)", words + direction.arrow]
            } + [direction.arrow]
        }
    }

    /// Returns the share of the free part of its path at which a message is drawn.
    private func share(of message: Picture.Message, on path: Path, width: Int) -> Double {
        switch message.progress {
        // A message that touches a card of its own colour can't be read.
        case .travelling(let share): 0.2 + 0.7 * share
        case .held: NetworkPainter.heldShare
        case .blocked(let share): share * obstacle(on: path, width: width)
        case .undeliverable: 1
        case .dropped: 0.5
        }
    }

    /// Returns the share of a path at which a label of this width touches a wall, or the mark of a cut.
    private func obstacle(on path: Path, width: Int) -> Double {
        guard !picture.sides.isEmpty else { return 0.35 }
        let span = path.span(for: width)
        let steps = max(1, Int(path.length * (span.upperBound - span.lowerBound)))
        let first = (0...steps).first { step in
            let rect = Rect(
                Size(rows: 1, columns: width), around: path.point(at: span.at(Double(step) / Double(steps))))
            return rect.columns.contains { wall.covers(row: rect.row, column: $0) }
        }
        return first.map { Double(max(0, $0 - 1)) / Double(steps) } ?? 0.35
    }

    /// Returns a free place for one row of text on a path, as near to this share of its free part as possible, and on
    /// the side of the wall where the path begins.
    func place(width: Int, on path: Path, at share: Double) -> Rect? {
        let point = path.point(at: path.span(for: width).at(share))
        let size = Size(rows: 1, columns: width)
        let own = wall.side(row: path.from.centre.row, column: path.from.centre.column)
        let ideal = Rect(size, around: point)
        // A message that touches a filled card looks like a part of it.
        let filled = picture.cards.filter { $0.role == .leader }.compactMap { cards[$0.id] }
        func touchesFilledCard(_ rect: Rect) -> Bool {
            width > 2 && filled.contains { rect.gap(to: $0).rows == 0 && rect.gap(to: $0).columns < 0 }
        }
        if room.isFree(ideal), wall.side(row: ideal.row, column: ideal.column) == own, !touchesFilledCard(ideal) {
            return ideal
        }
        let across = path.across
        var best: (rect: Rect, cost: Double)?
        for row in ideal.row - 3...ideal.row + 3 {
            for column in ideal.column - 14...ideal.column + 14 {
                let rect = Rect(row: row, column: column, size: size)
                // A text that leaves its line could be on another link.
                let aside = abs((rect.centre - point).dot(across))
                let cost = rect.centre.distance(to: point) + 3 * aside + (touchesFilledCard(rect) ? 10 : 0)
                guard aside <= 2.5 + abs(across.x) * Double(width) / 2, cost < best?.cost ?? .infinity,
                    room.isFree(rect), wall.side(row: row, column: column) == own
                else { continue }
                best = (rect, cost)
            }
        }
        return best?.rect
    }

    /// Marks a held link on which no message waits.
    private mutating func drawHold(_ from: NodeID, _ to: NodeID) {
        guard let path = path(from: from, to: to), let rect = place(width: 2, on: path, at: NetworkPainter.heldShare)
        else { return }
        write(path.direction == .left ? "‖◄" : path.direction.arrow + "‖", at: rect, style: .fault)
    }

    /// Writes a detail below, above or beside its message. Returns false if there is no room.
    private mutating func draw(detail: String, beside message: Rect, term: Term) -> Bool {
        let size = Size(rows: 1, columns: detail.width + 2)
        let own = wall.side(row: message.row, column: message.column)
        let reach = (size.columns + message.size.columns) / 2 + 2
        let place = room.place(for: size, near: message.centre, reach: reach) { row, column, use in
            let isNear = abs(row - message.row) <= 1 && wall.side(row: row, column: column) == own
            return use == .wall || !isNear ? nil : use == .line ? 0.2 : 0
        }
        guard let rect = place?.rect, rect.gap(to: message).columns <= (rect.row == message.row ? 1 : -3) else {
            return false
        }
        write(" \(detail) ", at: rect, style: Style(Ink(term)))
        return true
    }
}

extension Picture.Message {
    var isBlocked: Bool { if case .blocked = progress { true } else { false } }

    /// The sign of a message that has ended or waits; empty while it travels.
    var mark: String {
        switch progress {
        case .travelling: ""
        case .held: "‖"
        case .blocked(let share): share < 1 ? "" : "✕"
        case .undeliverable, .dropped: "✕"
        }
    }
}
