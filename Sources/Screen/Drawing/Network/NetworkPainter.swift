import Canvas
import RaftCore
import ScreenContent

/// Draws the network: the tiles on their ring, links, walls, and messages.
struct NetworkPainter {
    let picture: Picture
    let options: Painter.Options
    let wall: Wall
    /// The place of each tile.
    let tiles: [NodeID: Rect]
    /// The way of each link that is in sight, from its lower node.
    private var paths: [[NodeID]: Path] = [:]
    var canvas: Canvas
    var room: FreeSpace
    /// The places of the messages that were drawn, and of their details.
    var messagePlaces: [(number: UInt64, rect: Rect)] = []

    /// The places of the labels of cut links.
    var cutPlaces: [(link: Picture.Link, rect: Rect)] = []

    init(_ picture: Picture, _ ring: Ring, _ options: Painter.Options) {
        self.picture = picture
        self.options = options
        wall = Wall(between: picture.sides, seated: picture.seats, on: ring)
        canvas = Canvas(ring.size)
        room = FreeSpace(ring.size)
        var tiles: [NodeID: Rect] = [:]
        for (node, seat) in zip(picture.seats, ring.seats) {
            tiles[node] = seat
            guard let cardMovement = options.cardMovement, cardMovement.from.count == ring.seats.count,
                let before = cardMovement.from.firstIndex(of: node)
            else { continue }
            tiles[node] = Rect(
                seat.size, around: ring.seats[before].centre.moved(to: seat.centre, by: cardMovement.share))
        }
        self.tiles = tiles
        let ends = reachableLinks.map { [$0.one, $0.other] } + picture.messages.map { [$0.from, $0.to].sorted() }
        for pair in ends where paths[pair] == nil {
            guard let from = tiles[pair[0]], let to = tiles[pair[1]] else { continue }
            paths[pair] = Path(from: from, to: to, among: Array(tiles.values), wall, in: ring.size)
        }
    }

    /// Things that stay get their places first, so that they don't move for things that pass.
    mutating func paint() -> Canvas {
        drawLinks()
        // Tiles that change their seats would pass through the wall.
        if options.cardMovement == nil {
            for cell in wall.draw(on: &canvas, isPreview: picture.isPreview) {
                room[cell.row, cell.column] = .wall
            }
        }
        drawTiles()
        if options.cardMovement == nil {
            drawTabs()
            drawCutMarks()
            drawSideLabels()
            drawSearchingClient()
            drawNoteOnMessages()
            drawMissedTerms()
            // They would seem to pass through the wall.
            if !picture.isPreview { drawMessages() }
        }
        return canvas
    }

    /// Both directions take the same way.
    func path(from: NodeID, to: NodeID) -> Path? { from < to ? paths[[from, to]] : paths[[to, from]]?.back }

    /// Writes a text, and takes its cells.
    mutating func write(_ text: String, at place: Rect, style: Style) {
        canvas.write(text, row: place.row, column: place.column, style: style)
        room.take(label: place)
    }

    private mutating func drawTiles() {
        for card in picture.cards {
            guard let place = tiles[card.id] else { continue }
            TilePainter(card, isSelected: card.id == options.selected, isASCII: options.isASCII).draw(
                at: place, on: &canvas)
            // A label right beside a tile would look like a part of it.
            room.take(
                Rect(row: place.row, column: place.column - 1, rows: place.size.rows, columns: place.size.columns + 2))
        }
    }

    // MARK: - Links

    /// The links that can be clicked. Among more than five nodes, the idle ones would cover everything.
    var reachableLinks: [Picture.Link] {
        picture.links.filter { picture.cards.count <= 5 || $0.isInUse || $0.isFaulty || isOffered($0) }
    }

    private func isOffered(_ link: Picture.Link) -> Bool {
        options.offersLinks && (options.selected == link.one || options.selected == link.other)
    }

    private mutating func drawLinks() {
        // Later lines cover earlier ones.
        let lines = reachableLinks.map { (link: $0, look: look(of: $0)) }
        for (link, look) in lines.sorted(by: { $0.look?.step ?? 0 > $1.look?.step ?? 0 }) {
            for piece in path(from: link.one, to: link.other)?.pieces ?? [] {
                let start = (x: piece.start.x * 2, y: piece.start.y * 2)
                let end = (x: piece.end.x * 2, y: piece.end.y * 2)
                // Labels avoid the same cells whatever a link carries.
                for (row, column, _) in Braille.line(from: start, to: end, step: 2) { room[row, column] = .line }
                guard let (style, step) = look else { continue }
                for (row, column, dots) in Braille.line(from: start, to: end, step: step, isThick: step == 0) {
                    let plain = step == 0 ? "x" : "."
                    canvas.fill(options.isASCII ? plain : dots, row: row, columns: column..<column + 1, style: style)
                }
            }
        }
    }

    /// Returns the style of a link's line, and the distance between its dots, which is 0 for a thick line. An idle link
    /// has no line.
    private func look(of link: Picture.Link) -> (style: Style, step: Int)? {
        if link.there == .cut || link.back == .cut { return (Style(.red), 0) }
        if link.isFaulty { return (Style(.red), 2) }
        if isOffered(link) { return (.plain.bold, 1) }
        let messages = picture.messages.filter { [$0.from, $0.to].sorted() == [link.one, link.other] }
        if let carried = messages.first(where: { $0.content.hasWords }) { return (Style(carried.ink), 1) }
        // A line leads from each message to its sender, also if that has stepped down meanwhile.
        let isCrossed = messages.contains { message in
            !(message.content.isRoutine && picture.cards.contains { $0.id == message.to && $0.role == .down })
        }
        return link.isInUse || isCrossed ? (Style(.shade), 2) : nil
    }
}
