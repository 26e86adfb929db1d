import Canvas
import RaftCore
import ScreenContent
import TextColumns

// Messages on their links.

extension NetworkPainter {
    /// The width above which the words of a message are shortened.
    private static let wordsMax = 22
    /// The share of a held link at which its messages wait.
    private static let heldShare = 0.3

    /// Draws the messages with words first. One that finds no room for its words becomes a sign.
    mutating func drawMessages() {
        var labels: [(message: Picture.Message, rect: Rect)] = []
        var signs: [Picture.Message] = []
        for message in picture.messages {
            // Equal messages of one node that end at a wall are named once.
            let isRepeated =
                message.isBlocked
                && labels.contains { other, _ in
                    other.isBlocked && other.from == message.from && other.content == message.content
                }
            if !isRepeated, let rect = drawWords(of: message) {
                labels.append((message, rect))
            } else {
                signs.append(message)
            }
        }
        var details: Set<String> = []
        for (message, rect) in labels {
            // Equal details are written once.
            guard let detail = message.detail, !message.isLost, !details.contains(detail) else { continue }
            guard let place = draw(detail: detail, beside: rect, term: message.term) else { continue }
            details.insert(detail)
            messagePlaces.append((message.number, place))
        }
        var waiting = Set(labels.filter { $0.message.progress == .held }.map { [$0.message.from, $0.message.to] })
        for message in signs {
            // On a held link, heartbeats would only hide what matters.
            let isBehindOthers = message.progress == .held && !waiting.insert([message.from, message.to]).inserted
            if !isBehindOthers || !message.content.isRoutine { drawSign(of: message) }
        }
        for link in picture.links {
            if link.there == .held, !waiting.contains([link.one, link.other]) { drawHold(link.one, link.other) }
            if link.back == .held, !waiting.contains([link.other, link.one]) { drawHold(link.other, link.one) }
        }
    }

    /// Draws the longest words that have room. They have no fill, which would make them look like a leader's tile.
    private mutating func drawWords(of message: Picture.Message) -> Rect? {
        guard case .words(let forms) = message.content, let path = path(from: message.from, to: message.to) else {
            return nil
        }
        let count = message.count > 1 && !message.isLost ? " (\(message.count))" : ""
        let isHollow = message.isAnswer && !options.isASCII
        for words in forms.map({ message.isLatest || message.isChosen ? $0 : $0.cut(to: NetworkPainter.wordsMax) }) {
            let texts = [
                path.direction.pointing(words + count, gap: " ", isHollow: isHollow),
                path.direction.pointing(words, isHollow: isHollow),
            ]
            // The words of a message that waits matter more than its mark.
            let marks = message.progress == .held ? [message.mark, ""] : [message.mark]
            for (text, mark) in marks.flatMap({ mark in texts.map { ($0, mark) } }) {
                guard let rect = draw(text, mark, of: message, on: path, isSign: false) else { continue }
                for column in [rect.column - 1, rect.columns.upperBound] where room[rect.row, column] == .line {
                    canvas.write(" ", row: rect.row, column: column)
                }
                room.take(label: rect)
                return rect
            }
        }
        return nil
    }

    private mutating func drawSign(of message: Picture.Message) {
        guard let path = path(from: message.from, to: message.to) else { return }
        let answer = options.isASCII ? "+" : path.direction.hollowArrow
        let text = message.isAnswer ? answer : path.direction.arrow
        guard let rect = draw(text, message.mark, of: message, on: path, isSign: true) else {
            if message.isBlocked, message.isLost { markWall(on: path) }
            return
        }
        room.take(Rect(row: rect.row, columns: rect.column - 1..<rect.columns.upperBound + 1))
    }

    /// Marks the cell at which a message has hit a wall right beside its sender.
    private mutating func markWall(on path: Path) {
        let points = (0...Int(path.length)).map { path.point(at: Double($0) / max(1, path.length)) }
        guard let hit = points.first(where: { room[$0.row, $0.column] == .wall }) else { return }
        canvas.write("×", row: hit.row, column: hit.column, style: Style.fault.filled)
    }

    /// Draws a message as near to its position as there is room. Returns its place; `nil` if there is none.
    private mutating func draw(_ text: String, _ mark: String, of message: Picture.Message, on path: Path, isSign: Bool)
        -> Rect?
    {
        let width = text.width + mark.width
        guard let rect = place(width: width, on: path, at: share(of: message, on: path, width: width), isSign: isSign)
        else { return nil }

        messagePlaces.append((message.number, rect))
        // The sign of a loss is at the message's front, where it ends.
        let isMarkFirst = message.isLost && path.to.centre.x < path.from.centre.x
        let pieces: StyledText = [(text, message.style), (mark, message.markStyle)]
        canvas.write(isMarkFirst ? pieces.reversed() : pieces, row: rect.row, column: rect.column, limit: width)
        return rect
    }

    /// Returns the share of the free part of its path at which a message is drawn.
    private func share(of message: Picture.Message, on path: Path, width: Int) -> Double {
        switch message.progress {
        // Right beside their common sender or receiver, labels would have no room.
        case .travelling(let share): 0.25 + 0.55 * share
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
    func place(width: Int, on path: Path, at share: Double, isSign: Bool = false) -> Rect? {
        let point = path.point(at: path.span(for: width).at(share))
        let size = Size(rows: 1, columns: width)
        let own = wall.side(of: path.from)
        let ideal = Rect(size, around: point)
        func isPossible(_ rect: Rect) -> Bool {
            room.isFree(rect) && wall.side(row: rect.row, column: rect.column) == own
                && (isSign ? !room.isBesideLabel(rect) : room.isApart(rect))
        }
        if isPossible(ideal) { return ideal }
        let across = path.across
        var best: (rect: Rect, cost: Double)?
        for row in ideal.row - 3...ideal.row + 3 {
            for column in ideal.column - 14...ideal.column + 14 {
                let rect = Rect(row: row, column: column, size: size)
                // A text that leaves its line could be on another link.
                let aside = abs((rect.centre - point).dot(across))
                let cost = rect.centre.distance(to: point) + 3 * aside
                guard aside <= 2.5 + abs(across.x) * Double(width) / 2, cost < best?.cost ?? .infinity,
                    isPossible(rect)
                else { continue }
                best = (rect, cost)
            }
        }
        return best?.rect
    }

    /// Marks a held link on which no message waits.
    private mutating func drawHold(_ from: NodeID, _ to: NodeID) {
        guard let path = path(from: from, to: to) else { return }
        for text in [path.direction.pointing("held", gap: " "), "held"] {
            guard let rect = place(width: text.width, on: path, at: NetworkPainter.heldShare, isSign: true) else {
                continue
            }
            return write(text, at: rect, style: .fault)
        }
    }

    /// Writes a detail below, above or beside its message. Returns its place; `nil` if there is no room.
    private mutating func draw(detail: String, beside message: Rect, term: Term) -> Rect? {
        let size = Size(rows: 1, columns: detail.width + 2)
        let own = wall.side(row: message.row, column: message.column)
        let reach = (size.columns + message.size.columns) / 2 + 2
        let place = room.place(for: size, near: message.centre, reach: reach, belongingTo: message) {
            row, column, use in
            let isNear = abs(row - message.row) <= 1 && wall.side(row: row, column: column) == own
            return use == .wall || !isNear ? nil : use == .line ? 0.2 : 0
        }
        guard let rect = place?.rect, rect.gap(to: message).columns <= (rect.row == message.row ? 1 : -3) else {
            return nil
        }
        write(" \(detail) ", at: rect, style: Style(Ink(term)))
        return rect
    }
}

extension Picture.Message {
    var ink: Ink { isPreVote ? .plain : Ink(term) }
    /// The message that the user points at is the only one with a fill.
    var style: Style { Style(ink, isBold: true).filled(if: isChosen) }
    var isBlocked: Bool { if case .blocked = progress { true } else { false } }

    var isLost: Bool {
        switch progress {
        case .travelling, .held: false
        case .blocked(let share): share >= 1
        case .undeliverable, .dropped: true
        }
    }

    /// The sign of a message that has ended or waits; empty while it travels.
    var mark: String {
        if progress == .held { return " waits" }
        return isLost ? "×" : ""
    }

    var markStyle: Style { isLost ? .fault : .faint }
}
