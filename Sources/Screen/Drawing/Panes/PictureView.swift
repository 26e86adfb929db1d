import Canvas
import DashboardState
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent

/// The headline and the panes, with a lesson's counter of promised writes below them.
package struct PictureView: View {
    package let moment: Moment
    package let layout: Layout
    /// The keys of the pane that has the focus.
    let keys: [Button]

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
        if let logs = enlargedLogs(of: painter.picture) {
            for strip in logs.strips { strip.draw(on: &canvas) }
            notes[.logs] = logs.indices.last.map { "\(logs.indices.lowerBound)–\($0) of \(moment.run.longestLog)" }
        }
        if let store = enlargedStore {
            store.draw(on: &canvas)
            notes[.store] = store.note
        }
        if layout.enlarged == .history, !layout.hasHistory { notes[.history] = "is hidden: S shows it" }
        drawFrames(notes: notes, on: &canvas)
        ClientsPane(moment, layout, beside: painter)?.draw(name: title(of: .clients), on: &canvas)
        if layout.counter.size.rows > 0 { drawAcknowledgedWrites(row: layout.counter.row, on: &canvas) }
    }

    package var clients: ClientsPane? { ClientsPane(moment, layout, beside: painter) }

    private func enlargedLogs(of picture: Picture) -> EnlargedLogs? {
        layout.enlarged == .logs ? layout.inside(.logs).map { EnlargedLogs(moment, picture, in: $0, options) } : nil
    }

    private var areaOfEnlargedStore: Rect? { layout.enlarged == .store ? layout.inside(.store) : nil }
    private var enlargedStore: EnlargedStore? { areaOfEnlargedStore.map { EnlargedStore(moment, in: $0) } }

    /// The keys of the enlarged store; `nil` unless the store is enlarged.
    package var keyList: KeyList? { enlargedStore?.list }

    /// Returns the number of entries or keys that an enlarged pane shows at once.
    package func pageLength(of pane: Pane) -> Int? {
        guard pane == .logs else { return areaOfEnlargedStore.map(EnlargedStore.pageLength) }
        return enlargedLogs(of: painter.picture)?.pageLength
    }

    /// Returns the number of logs that are out of sight if the screen is covered from this row down.
    func logsHidden(from row: Int) -> Int {
        let painter = painter
        guard layout.form == .joinedRows && !layout.hasTable || layout.panes[.logs] != nil else { return 0 }
        return clusterState.nodes.count - NodeSet((0..<max(0, row)).compactMap(painter.node(withLogAt:))).count
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        if layout.headline.contains(row: row, column: column) { return .headline }
        guard let (pane, place) = layout.panes.first(where: { $0.value.contains(row: row, column: column) }) else {
            return nil
        }
        if let (keys, keysRow, end) = keysInFrame, row == keysRow, let key = keys.target(column: column, end: end) {
            return key
        }
        if let target = clients?.target(row: row, column: column) { return target }
        if row == place.row, layout.isFramed || pane != .cluster || !layout.hasRing { return .title(pane) }
        if pane == .clients { return .pane(pane) }
        if let key = enlargedStore?.key(atRow: row) { return .storeKey(key) }
        return item(in: pane, row: row, column: column) ?? .pane(pane)
    }

    private func item(in pane: Pane, row: Int, column: Int) -> MouseTarget? {
        let painter = painter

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

    /// Draws the nodes in the rows above a page: as whole tiles, or as rows.
    package func drawNodes(in area: Rect, on canvas: inout Canvas) {
        var needs = moment.needs
        needs.content = .panes
        needs.headline = .hidden
        needs.hasHistory = false
        needs.hasClients = false
        needs.hasCounter = false
        needs.hasConsole = false
        needs.hasSecondKeyRow = false
        // The status bar, the timeline and the key bar aren't drawn.
        let layout = Layout(Size(rows: area.size.rows + 3, columns: area.size.columns), needs)
        var nodes = Canvas(layout.window)
        PictureView(moment: moment, layout: layout, keys: []).draw(on: &nodes)
        var part = Canvas(area.size)
        part.draw(nodes, row: -1, column: 0)
        canvas.draw(part, row: area.row, column: 0)
    }

    /// The picture for the summary of a lecture.
    package var svg: String {
        var needs = Layout.Needs(nodes: clusterState.nodes.count)
        needs.headline = .hidden
        needs.hasHistory = false
        needs.walls = moment.needs.walls
        needs.storeWidthMax = moment.storeWidthMax
        let layout = Layout(Size(rows: 22, columns: 80), needs)
        var canvas = Canvas(layout.body.size)
        canvas.draw(Painter(moment.picture, in: layout, options: options).paint(), row: -layout.body.row, column: 0)
        return canvas.svg(.light)
    }

    var painter: Painter { Painter(moment.picture, in: layout, options: options) }

    private var options: Painter.Options {
        var options = Painter.Options()
        options.isASCII = symbols.isASCII
        options.selected = viewport.selected
        if layout.hasTable { options.details = clusterState.detailColumns }
        options.offersLinks = moment.choosesLink
        options.isHeadlineBlank = moment.hidesWords
        options.cardMovement = moment.run.cardMovement.way.map { ($0.from, $0.share * $0.share * (3 - 2 * $0.share)) }
        return options
    }

    /// Draws the counter, readable from the last row.
    private func drawAcknowledgedWrites(row: Int, on canvas: inout Canvas) {
        guard let count = activeLesson?.acknowledgedWrites?.count(at: moment.run.past?.index ?? .max) else { return }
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
    /// The counter as words, for screens without room for large digits; `nil` if the lesson has none.
    package var promiseLine: String? {
        activeLesson?.acknowledgedWrites.map { $0.count(at: run.past?.index ?? .max) }.map {
            "promised \($0.promised), lost \($0.lost)"
        }
    }
}
