import Basics
import Canvas
import DashboardState
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent

/// The enlarged pane Store, with a row for each key and a column for each node.
struct EnlargedStore: View {
    let moment: Moment
    let list: KeyList
    private let area: Rect
    private let stores: StoreComparison

    /// The room for `n1 stale`.
    private static let valueWidthMin = 8

    init(_ moment: Moment, in area: Rect) {
        self.moment = moment
        self.area = area
        let stores = StoreComparison(moment.clusterState, moment.run.shownRecent)
        self.stores = stores
        list = KeyList(at: moment.run.viewport.keyList, pageLength: EnlargedStore.pageLength(in: area)) { add in
            if let copy = moment.run.keyCopy { return copy.forEach(add) }
            let (store, others) = stores.listedKeys
            store.allKeys.forEach(add)
            others.forEach(add)
        }
    }

    static func pageLength(in area: Rect) -> Int { max(1, area.size.rows - 1) }

    /// The text after the title.
    var note: String {
        if let percent = moment.run.keyCopy?.percent { return "listing the keys: \(percent) %" }
        let isWhole = clusterState.nodes.allSatisfy { !$0.isRunning || $0.store.isWhole }
        let part = list.range.count < list.count ? "\(list.range.lowerBound + 1)–\(list.range.upperBound) of " : ""
        let filter = viewport.keyList.filter
        let matching = filter.isEmpty ? "" : " with \"\(filter.cut(to: 20))\", of \(list.total)"
        let foreign = clusterState.foreignKeys.isEmpty ? "" : "; ? another client's: not checked"
        let count = isWhole ? list.count.of("key", "keys") : list.count.of("known key", "known keys")
        return part + count + matching + foreign
    }

    func key(atRow row: Int) -> Bytes? { row > area.row ? list.keys.dropFirst(row - area.row - 1).first : nil }

    func draw(on canvas: inout Canvas) {
        let keys = list.keys
        let names = keys.map(stores.name)
        let columns = valueColumns(of: keys)
        let rows = keys.indices.map { row in columns.compactMap { $0.values?[row].text } }
        let valueWidth = rows.reduce(0) { max($0, $1.widthSideBySide) }
        let wanted = max(valueWidth, EnlargedStore.valueWidthMin) + 1
        let nameMax = nameWidthMax(beside: columns.count, of: wanted)
        let nameWidth = min(max(3, names.widthSideBySide), nameMax)
        var rest = area
        let shortNames = names.map { $0.abbreviated(to: nameWidth, among: names) }
        let nameColumn = rest.takeLeft(nameWidth + 3)
        write(["key"] + shortNames, in: nameColumn, on: &canvas)
        defer {
            if let chosen = keys.firstIndex(where: { $0 == list.chosenKey }) {
                ViewFrame.select(row: area.row + 1 + chosen, columns: area.columns, on: &canvas)
            }
        }
        guard clusterState.shows(.stores) || clusterState.clientStore != nil else {
            return write(["not shown: the command keys lists them"], in: rest, on: &canvas)
        }
        // Equal values must look equal, so all columns compare theirs with the same others.
        let others = Array(Set(rows.joined()))
        let width = min(wanted + 1, rest.size.columns / max(1, columns.count))
        for column in columns {
            let place = rest.takeLeft(column.node == nil ? rest.size.columns : width)
            let room = place.columns.dropLast()
            drawHeading(of: column, row: place.row, columns: room, on: &canvas)
            for (offset, row) in place.rows.dropFirst().prefix(keys.count).enumerated() {
                if let values = column.values {
                    canvas.write(values[offset], among: rows[offset], and: others, row: row, columns: room)
                } else {
                    canvas.write(
                        column.node?.isUnseen == true ? "?" : "–", row: row, column: place.column, style: .faint)
                }
            }
        }
    }

    /// Returns the room that the values leave for the names, or else a third. Many nodes in a narrow pane leave less,
    /// because each needs room for its name.
    private func nameWidthMax(beside count: Int, of width: Int) -> Int {
        func rest(_ width: Int) -> Int { area.size.columns - 3 - count * width }
        return max(3, rest(width), min(area.size.columns / 3, rest("n9 ".count)))
    }

    /// A node's values, or without a node those that clients have seen. They are `nil` if the node doesn't run.
    private typealias ValueColumn = (node: NodeState?, values: [Picture.Value]?)

    private func valueColumns(of keys: [Bytes]) -> [ValueColumn] {
        guard let clientStore = clusterState.clientStore else {
            return clusterState.nodes.map { ($0, stores.store(of: $0, keys: keys)?.values) }
        }
        let texts = keys.map { Word.shown((clientStore[$0] ?? []).excerpt()) }
        return [(nil, texts.map { Picture.Value(text: $0, isBehind: false) })]
    }

    private func drawHeading(of column: ValueColumn, row: Int, columns: Range<Int>, on canvas: inout Canvas) {
        guard let node = column.node else {
            canvas.write(
                "as clients have seen it last".cut(to: columns.count), row: row, column: columns.lowerBound,
                style: .faint)
            return
        }
        let alias = moment.run.spokenNames.put(into: "\(node.id)")
        let isBehind = column.values?.contains { $0.isBehind } == true
        let name =
            (isBehind ? ["\(alias) stale", "\(alias) old"] : []).fitting(columns.count) ?? alias.cut(to: columns.count)
        let style = Style(node.isRunning ? .plain : .red, isBold: true).filled(if: node.id == viewport.selected)
        canvas.write(name, row: row, column: columns.lowerBound, style: style)
    }

    /// Writes a heading, and the lines below it.
    private func write(_ lines: [String], in place: Rect, on canvas: inout Canvas) {
        for (row, line) in zip(place.rows, lines) {
            let style: Style = row == place.row ? .faint : .plain.bold
            canvas.write(line.cut(to: place.size.columns - 2), row: row, column: place.column + 1, style: style)
        }
    }
}
