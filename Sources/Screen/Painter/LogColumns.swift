import Picture
import RaftCore

/// The columns of the logs that fit into a width. If not all fit, the newest entries and those that differ between nodes
/// keep their room.
struct LogColumns {
    struct Slot {
        /// The position among the picture's columns; `nil` for entries that are left out.
        var column: Int?
        /// The index of the first entry that it stands for.
        let first: LogIndex
        let start: Int
        let width: Int
        /// False if there is room only for the entries' terms.
        let hasWords: Bool
        /// The width of the longest command for which the slot was made.
        fileprivate var commandWidth = 0

        var columns: Range<Int> { start..<start + width }
    }

    private(set) var slots: [Slot] = []
    /// The number of columns that each box has beyond its words.
    private let growth: Int

    /// The width of the mark for entries that are left out.
    private static let gapWidth = 2
    private static let wordsMax = 14

    /// - Parameter namesMembers: False if older changes of members give their room to commands, as no-ops do.
    init(_ logs: Picture.Logs, in columns: Range<Int>, namesMembers: Bool) {
        let widths = logs.columns.indices.map { LogColumns.widths(of: $0, in: logs, namesMembers: namesMembers) }
        var chosen = LogColumns.choose(from: logs, widths, room: columns.count)
        // Boxes grow with the window.
        let spare = columns.count - LogColumns.total(of: chosen, logs)
        growth = min(columns.count / 60 * 2, spare / max(6, chosen.count) / 2 * 2)
        for (column, width) in chosen { chosen[column] = width + growth }
        var start = columns.lowerBound
        var next = LogIndex(1)
        for column in chosen.keys.sorted() {
            if logs.columns[column].index != next {
                slots.append(Slot(column: nil, first: next, start: start, width: LogColumns.gapWidth, hasWords: false))
                start += LogColumns.gapWidth
            }
            let width = chosen[column] ?? 0
            slots.append(
                Slot(
                    column: column, first: logs.columns[column].index, start: start, width: width,
                    hasWords: width >= widths[column].cut, commandWidth: widths[column].command))
            start += width
            next = logs.columns[column].index.next
        }
    }

    /// Returns the same slots for later logs, followed by slots for their new entries; `nil` if these don't fit, or if
    /// a slot is too narrow for a new command, or if a repair concerns a column that has no slot.
    func slots(continuedFor logs: Picture.Logs, in columns: Range<Int>) -> [Slot]? {
        var slots = slots.filter { $0.first <= logs.columns.last?.index ?? .zero }
        for (place, slot) in slots.enumerated() where slot.column != nil {
            slots[place].column = logs.columns.firstIndex { $0.index == slot.first }
            guard let widths = slots[place].column.map({ LogColumns.widths(of: $0, in: logs) }) else { continue }
            if widths.command > slot.commandWidth, widths.full > slot.width { return nil }
        }
        for column in logs.columns.indices where logs.columns[column].index > slots.last?.first ?? .zero {
            let index = logs.columns[column].index
            let start = slots.last?.columns.upperBound ?? columns.lowerBound
            let width = LogColumns.widths(of: column, in: logs).full + growth
            guard index == (slots.last?.first ?? .zero).next, start + width <= columns.upperBound else { return nil }
            slots.append(Slot(column: column, first: index, start: start, width: width, hasWords: true))
        }
        let shown = Set(slots.compactMap { $0.column })
        return logs.columns.indices.allSatisfy { !logs.columns[$0].isInRepair || shown.contains($0) } ? slots : nil
    }

    /// Returns the width that all columns need with their words.
    static func fullWidth(of logs: Picture.Logs) -> Int {
        logs.columns.indices.reduce(gapWidth) { $0 + widths(of: $1, in: logs).full }
    }

    /// Returns the width that all columns need with their terms only.
    static func narrowWidth(of logs: Picture.Logs) -> Int {
        let gap = logs.columns.first.map { $0.index > LogIndex(1) ? gapWidth : 0 } ?? 0
        return logs.columns.indices.reduce(gap) { $0 + widths(of: $1, in: logs).narrow }
    }

    /// The widths of a column: with its words, with shortened words, and with terms only.
    private struct Widths {
        var full = 0
        var cut = 0
        var narrow = 0
        /// The width of the longest words, apart from no-ops.
        var command = 0
        var needsWords = false
    }

    private static func widths(of column: Int, in logs: Picture.Logs, namesMembers: Bool = true) -> Widths {
        var widths = Widths()
        var (term, words) = (2, 0)
        for row in logs.rows {
            switch row.cells[column] {
            case .entry(let entry):
                term = max(term, 1 + "\(entry.term)".count)
                words = max(words, min(wordsMax, entry.words.width))
                if entry.kind != .blank { widths.command = max(widths.command, min(wordsMax, entry.words.width)) }
                if entry.kind == .command || entry.kind == .members && namesMembers { widths.needsWords = true }
            // The last column of a snapshot has its name.
            case .compacted where column + 1 == row.cells.count || row.cells[column + 1] != .compacted:
                widths.full = "snapshot".count + 2
            case .compacted, .empty, .unknown: break
            }
        }
        widths.narrow = max(term + 2, "\(logs.columns[column].index)".count + 1)
        widths.full = max(widths.full, widths.narrow, words == 0 ? 0 : term + 1 + words + 2)
        widths.cut = min(widths.full, max(widths.narrow + 1, term + 8))
        widths.needsWords = widths.needsWords || words == 0 || column == logs.columns.count - 1
        return widths
    }

    /// Returns the width of each column that is shown.
    private static func choose(from logs: Picture.Logs, _ widths: [Widths], room: Int) -> [Int: Int] {
        let all = Dictionary(uniqueKeysWithValues: widths.indices.map { ($0, widths[$0].full) })
        if total(of: all, logs) <= room { return all }
        let order = widths.indices.sorted {
            (logs.columns[$0].importance, $0) > (logs.columns[$1].importance, $1)
        }
        var chosen: [Int: Int] = [:]
        func add(_ column: Int, width: Int) -> Bool {
            let before = chosen.updateValue(width, forKey: column)
            if total(of: chosen, logs) <= room { return true }
            chosen[column] = before
            return false
        }
        // First the landmarks with their terms, then their words, and then the others as long as they fit whole.
        let landmarks = order.filter { logs.columns[$0].importance >= .high }
        for column in landmarks { _ = add(column, width: widths[column].narrow) }
        for column in landmarks where chosen[column] != nil && widths[column].needsWords {
            _ = add(column, width: widths[column].full) || add(column, width: widths[column].cut)
        }
        for column in order.dropFirst(landmarks.count) {
            let width = widths[column].needsWords ? widths[column].full : widths[column].narrow
            if add(column, width: width) { continue }
            guard logs.columns[column].importance == .medium, add(column, width: widths[column].narrow) else { break }
        }
        for column in order where chosen[column] != nil { _ = add(column, width: widths[column].full) }
        return chosen
    }

    private static func total(of chosen: [Int: Int], _ logs: Picture.Logs) -> Int {
        chosen.reduce(0) { sum, item in
            let index = logs.columns[item.key].index
            let follows =
                index == LogIndex(1) || chosen[item.key - 1] != nil && logs.columns[item.key - 1].index.next == index
            return sum + item.value + (follows ? 0 : gapWidth)
        }
    }
}
