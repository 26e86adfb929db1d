import Canvas
import KeyValue
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

/// The enlarged pane Store, with a row for each key and a column for each node.
struct EnlargedStore: View {
    let moment: Moment
    let keys: [Bytes]
    private let area: Rect
    private let stores: StoreComparison

    init(_ moment: Moment, in area: Rect) {
        self.moment = moment
        self.area = area
        let state = moment.clusterState
        stores = StoreComparison(state.nodes, in: state, changed: moment.run.shownRecent.changedKeys.keys)
        keys = state.isDerived ? state.clientStore.allKeys : stores.allKeys
    }

    var pageLength: Int { max(1, area.size.rows - 1) }
    var lastPageStart: Int { max(0, keys.count - pageLength) }
    private var visible: Range<Int> { keys.indices.dropFirst(min(viewport.firstKey, lastPageStart)).prefix(pageLength) }

    /// The text after the title.
    var note: String {
        let isWhole = clusterState.nodes.allSatisfy { !$0.isRunning || $0.store.isWhole }
        let part = visible.count < keys.count ? "\(visible.lowerBound + 1)–\(visible.upperBound) of " : ""
        let foreign = clusterState.foreignKeys.isEmpty ? "" : "; ? another client's: not checked"
        return part + (isWhole ? keys.count.of("key", "keys") : keys.count.of("known key", "known keys")) + foreign
    }

    func draw(on canvas: inout Canvas) {
        let shown = Array(keys[visible])
        let names = shown.map(stores.name)
        var rest = area
        let nameWidth = min(names.reduce(3) { max($0, $1.width) }, area.size.columns / 4)
        write(["key"] + names.map { $0.cutAsKey(to: nameWidth + 1) }, in: rest.takeLeft(nameWidth + 3), on: &canvas)
        if clusterState.isOnlyAsked { return write(["not shown: the command keys lists them"], in: rest, on: &canvas) }
        if clusterState.isDerived {
            let values = shown.map { Word.shown((clusterState.clientStore[$0] ?? []).abridged) }
            return write(["as clients have seen it last"] + values, in: rest, on: &canvas)
        }
        let columns = clusterState.nodes.map { (node: $0, values: stores.store(of: $0, keys: shown)?.values) }
        let longest = columns.flatMap { $0.values ?? [] }.reduce(6) { max($0, $1.text.width) }
        let width = min(longest + 3, rest.size.columns / max(1, columns.count))
        for (node, values) in columns {
            let place = rest.takeLeft(width)
            let alias = moment.run.spokenNames.put(into: "\(node.id)")
            let isBehind = values?.contains { $0.isBehind } == true
            let name = (isBehind ? ["\(alias) stale", "\(alias) old"] : []).fitting(width - 1) ?? alias.cut(to: width)
            let style = Style(node.isRunning ? .plain : .red, isBold: true, isReversed: node.id == viewport.selected)
            canvas.write(name, row: place.row, column: place.column, style: style)
            for (offset, row) in place.rows.dropFirst().prefix(shown.count).enumerated() {
                if let values {
                    canvas.write(values[offset], row: row, columns: place.columns)
                } else {
                    canvas.write(node.isUnseen ? "?" : "–", row: row, column: place.column, style: .faint)
                }
            }
        }
    }

    /// Writes a heading, and the lines below it.
    private func write(_ lines: [String], in place: Rect, on canvas: inout Canvas) {
        for (row, line) in zip(place.rows, lines) {
            let style: Style = row == place.row ? .faint : .plain.bold
            canvas.write(line.cut(to: place.size.columns - 2), row: row, column: place.column + 1, style: style)
        }
    }
}
