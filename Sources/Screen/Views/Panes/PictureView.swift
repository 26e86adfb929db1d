import Canvas
import KeyValue
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

/// The headline and the panes, with a lesson's counter of promised writes below them.
package struct PictureView: View {
    package let moment: Moment
    let room: Rect

    /// The part of the screen that the picture itself takes.
    package let area: Rect
    package let layout: Layout

    init(moment: Moment, room: Rect) {
        self.moment = moment
        self.room = room
        area = Rect(
            row: room.row, column: 0, size: Size(rows: room.size.rows - moment.counterRows, columns: room.size.columns))
        var needs = moment.needs(in: area.size)
        var usual = Layout(area, needs)
        let viewport = moment.run.viewport
        // In a small window, the chart gives way while the user looks at the ring or at the messages of the past.
        if needs.hasClients, !usual.isFramed, moment.needsRing || moment.isPast && viewport.focus != .clients {
            needs.hasClients = false
            usual = Layout(area, needs)
        }
        let hasPlace = usual.panes[viewport.focus] != nil || viewport.focus == .history && usual.historyRows > 0
        let isEnlarged = (viewport.isZoomed || !hasPlace) && !(moment.needsRing && viewport.focus != .cluster)
        let headlineRows = isEnlarged && viewport.focus == .history ? moment.wholeHeadlineRows(in: area.size) : 0
        layout = isEnlarged ? Layout(area, needs, enlarging: viewport.focus, headlineRowsMin: headlineRows) : usual
    }

    /// True if the history has rows or a pane.
    package var hasHistory: Bool {
        moment.historyShare != .none && (layout.panes[.history] != nil || layout.historyRows > 0)
    }

    /// The waiting calls, if the headline has no room for them.
    var callsOutOfSight: [String] {
        guard clusterState.openCalls.contains(where: { $0.owner == .user }) else { return [] }
        let headline = moment.headline
        let version = moment.hidesWords ? nil : Painter.version(of: headline, in: layout.headline.size)
        return version?.hasCalls == true ? [] : headline.waitingCalls
    }

    func draw(on canvas: inout Canvas) {
        let painter = painter
        painter.draw(on: &canvas)
        var notes: [Pane: String] = [.cluster: clusterNote, .store: storeNote(of: painter.picture)]
        table(of: painter.picture)?.draw(on: &canvas)
        if let logs = enlargedLogs(of: painter.picture) {
            for strip in logs.strips { strip.draw(on: &canvas) }
            notes[.logs] = logs.indices.last.map { "\(logs.indices.lowerBound)–\($0) of \(moment.run.longestLog)" }
        }
        if let store = enlargedStore {
            store.draw(on: &canvas)
            notes[.store] = store.note
        }
        if moment.historyShare == .none { notes[.history] = "is hidden: S shows it" }
        drawFrames(notes: notes, on: &canvas)
        clients?.draw(titleStyle: titleStyle(of: .clients), on: &canvas)
        if moment.counterRows > 0 { drawPromises(row: area.rows.upperBound - layout.historyRows, on: &canvas) }
    }

    package var clients: ClientsPane? { ClientsPane(moment, layout, options) }

    private func table(of picture: Picture) -> NodeTable? {
        layout.table.map { NodeTable(moment: moment, cards: picture.cards, area: $0) }
    }

    private func enlargedLogs(of picture: Picture) -> EnlargedLogs? {
        layout.enlarged == .logs ? layout.inside(.logs).map { EnlargedLogs(moment, picture, in: $0, options) } : nil
    }

    private var enlargedStore: EnlargedStore? {
        layout.enlarged == .store ? layout.inside(.store).map { EnlargedStore(moment, in: $0) } : nil
    }

    /// The keys of the enlarged store; `nil` unless the store is enlarged.
    package var keyList: KeyList? { enlargedStore?.list }

    /// Returns the number of entries or keys that an enlarged pane shows at once.
    package func pageLength(of pane: Pane) -> Int? {
        guard pane == .logs else { return keyList?.pageLength }
        return enlargedLogs(of: painter.picture)?.pageLength
    }

    /// Returns the number of logs that are out of sight if the screen is covered from this row down.
    func logsHidden(from row: Int) -> Int {
        let painter = painter
        guard layout.list != nil || layout.panes[.logs] != nil else { return 0 }
        return clusterState.nodes.count - NodeSet((0..<max(0, row)).compactMap(painter.node(atRow:))).count
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        if layout.headline.contains(row: row, column: column) { return .headline }
        guard let (pane, place) = layout.panes.first(where: { $0.value.contains(row: row, column: column) }) else {
            return nil
        }
        if let (keys, keysRow, end) = keysInFrame, row == keysRow, let key = keys.target(column: column, end: end) {
            return key
        }
        if row == place.row, layout.isFramed || pane != .cluster { return .title(pane) }
        if pane == .clients { return clients?.target(row: row, column: column) ?? .pane(pane) }
        if let key = enlargedStore?.key(atRow: row) { return .storeKey(key) }
        return item(in: pane, row: row, column: column) ?? .pane(pane)
    }

    private func item(in pane: Pane, row: Int, column: Int) -> MouseTarget? {
        let painter = painter
        if let table = table(of: painter.picture), table.area.contains(row: row, column: column) {
            return table.rows.node(at: row).map { .node($0, pane) }
        }
        if let logs = enlargedLogs(of: painter.picture) {
            return logs.strips.compactMap { $0.node(atRow: row) }.first.map { .node($0, pane) }
        }
        let messages = moment.run.isStill ? clusterState.choosableMessages(at: now).map { $0.sent.number } : []
        return switch painter.target(row: row, column: column, messages: messages) {
        case .message(let number)?: .message(number)
        case .node(let node)?: .node(node, pane)
        case .link(let one, let other)?: .link(one, other)
        case .wall?: .wall
        case nil: nil
        }
    }

    /// The picture for the summary of a lecture.
    package var svg: String {
        var needs = Layout.Needs(nodes: clusterState.nodes.count)
        needs.hasHeadline = false
        needs.history = .none
        needs.storeWidthMax = moment.storeWidthMax
        let layout = Layout(Rect(row: 0, column: 0, size: Size(rows: 19, columns: 80)), needs)
        return Painter(moment.picture, in: layout, options: options).paint().svg(.light)
    }

    var painter: Painter { Painter(moment.picture, in: layout, options: options) }

    private var options: Painter.Options {
        var options = Painter.Options()
        options.isASCII = symbols.isASCII
        options.selected = viewport.selected
        options.offersLinks = moment.choosesLink
        options.isHeadlineBlank = moment.hidesWords
        options.glide = moment.run.glide.way.map { ($0.from, $0.share * $0.share * (3 - 2 * $0.share)) }
        return options
    }

    /// Draws the counter, readable from the last row.
    private func drawPromises(row: Int, on canvas: inout Canvas) {
        guard let count = presentation?.promises?.count(at: moment.run.past?.index ?? .max) else { return }
        var column = 1
        let parts = [
            ("promised", count.promised, Style.plain.bold),
            ("lost", count.lost, Style(count.lost > 0 ? .red : .plain, isBold: true)),
        ]
        for (name, number, style) in parts {
            column = canvas.write(name, row: row + 2, column: column, style: style)
            column += (symbols.isASCII ? 1 : 4) * "\(number)".count + (symbols.isASCII ? 2 : 1)
            canvas.writeLarge("\(number)", row: row, before: column, style: style, isASCII: symbols.isASCII)
            column += 2
        }
    }
}

extension Moment {
    /// The height of the counter in large digits; 0 if the lesson has none, or if there is no room for them.
    var counterRows: Int {
        presentation?.promises != nil && size.rows >= Moment.fullSize.rows && !display.showsDetails ? 3 : 0
    }

    /// The counter as words, for screens without room for large digits; `nil` if the lesson has none.
    package var promiseLine: String? {
        presentation?.promises.map { $0.count(at: run.past?.index ?? .max) }.map {
            "promised \($0.promised), lost \($0.lost)"
        }
    }
}
