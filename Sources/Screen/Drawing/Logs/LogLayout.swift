import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// The screen's columns for the logs' boxes, their remarks and the commit indices.
struct LogLayout {
    /// The place of an entry or a band.
    struct Slot {
        /// The positions of the picture's columns that it shows.
        var places: ClosedRange<Int>
        let first: LogIndex
        let last: LogIndex
        let columns: Range<Int>
        /// False if there is room only for the terms.
        let hasWords: Bool

        var isBand: Bool { first < last }
        var label: String { LogLayout.label(from: first, to: last) }
    }

    private(set) var slots: [Slot] = []
    /// The columns of the boxes and the remarks after them.
    let boxes: Range<Int>
    let commits: Range<Int>

    /// The room for a short remark, or for one more short entry.
    private static let shortRemarkWidth = 10

    private var wordsMax: Int { max(14, min(24, boxes.count / 3)) }

    /// Keeps the layout of `held`, which are earlier logs, as long as it can show `logs`.
    init(_ logs: Picture.Logs, held: Picture.Logs?, in area: Range<Int>, hasCommits: Bool) {
        let commitWidth = !hasCommits || area.count < 24 ? 0 : max(2, "\(logs.committed)".count) + 2
        boxes = area.dropLast(commitWidth)
        commits = area.suffix(commitWidth)
        let kept = held.flatMap { continued(fitted($0), of: $0, for: logs) }
        slots = kept ?? fitted(logs)
    }

    /// A layout that gives each column the same width.
    init(_ logs: Picture.Logs, in area: Range<Int>, boxWidth: Int) {
        boxes = area
        commits = area.suffix(0)
        var slots: [Slot] = []
        for place in logs.columns.indices {
            append(place...place, of: logs, width: boxWidth, hasWords: true, to: &slots)
        }
        self.slots = slots
    }

    /// The place for remarks is always there, so that boxes don't move when one appears. A new entry shares it.
    private var remarkWidth: Int {
        switch boxes.count {
        case 100...: 28
        case 48...: 14
        case 40...: 7
        default: boxes.count >= 24 ? 3 : 0
        }
    }

    /// Returns the slots with the least folding that fits. The place for remarks gives way if that avoids all bands, and
    /// before terms or recent entries fold.
    private func fitted(_ logs: Picture.Logs) -> [Slot] {
        let widths = logs.columns.indices.map { fullWidth(of: $0, in: logs) }
        let remarks = logs.chosen == nil ? remarkWidth : 0
        let spare = boxes.count - remarks - widths.reduce(0, +)
        if spare > 0 { return folded(logs, to: 0, widened(widths, of: logs, by: spare)) }
        let levels = ([0] + logs.columns.flatMap { [$0.narrowsAt, $0.joinsAt] })
            .filter { $0 < Picture.Folding.never.level }.sorted()
        func lowestLevel(leaving remarks: Int) -> Int {
            var candidates = levels[...]
            while candidates.count > 1 {
                let middle = candidates.startIndex + (candidates.count - 1) / 2
                let fits = end(of: folded(logs, to: levels[middle], widths)) + remarks <= boxes.upperBound
                candidates = fits ? candidates[...middle] : candidates[(middle + 1)...]
            }
            return levels[candidates.startIndex]
        }
        var level = lowestLevel(leaving: remarks)
        let firstBands = Picture.Folding.settledEntries.level
        let needed = logs.rows.contains { $0.remark != nil } ? min(remarks, LogLayout.shortRemarkWidth) : 0
        if level >= firstBands, lowestLevel(leaving: needed) < firstBands {
            level = firstBands - 1
        }
        // A `setnx` that has lost would mislead without the words of the one that has won.
        let lastKept: Picture.Folding = logs.endsWithConditionalWrite ? .recentWords : .recentEntries
        let concessions: [(before: Picture.Folding, remarks: Int)] = [
            (.settledTerms, LogLayout.shortRemarkWidth), (lastKept, logs.isBoard ? 1 : 4), (.anchorWords, 0),
        ]
        for (stage, shorter) in concessions where level >= stage.level {
            level = max(stage.level - 1, lowestLevel(leaving: min(remarks, shorter)))
        }
        return folded(logs, to: level, widths)
    }

    /// Shares the spare columns among the entries whose words don't fit.
    private func widened(_ widths: [Int], of logs: Picture.Logs, by spare: Int) -> [Int] {
        let lacks = widths.indices.map { fullWidth(of: $0, in: logs, wordsMax: boxes.count) - widths[$0] }
        let share = spare / max(1, lacks.count { $0 > 0 })
        return zip(widths, lacks).map { $0 + min($1, share) }
    }

    private func folded(_ logs: Picture.Logs, to level: Int, _ fullWidths: [Int]) -> [Slot] {
        var slots: [Slot] = []
        let starts = logs.columns.indices.filter { logs.columns[$0].joinsAt > level }
        for (start, end) in zip(starts, starts.dropFirst() + [logs.columns.count]) {
            let places = start...end - 1
            let hasWords = places.count == 1 && logs.columns[start].narrowsAt > level
            let width = hasWords ? fullWidths[start] : LogLayout.narrowWidth(of: places, in: logs)
            append(places, of: logs, width: width, hasWords: hasWords, to: &slots)
        }
        return slots
    }

    /// Returns the same slots for later logs, followed by slots for their new entries; `nil` if these don't fit, if a
    /// slot is too narrow for a new command, or if a band would hide something new.
    private func continued(_ earlier: [Slot], of held: Picture.Logs, for logs: Picture.Logs) -> [Slot]? {
        var slots: [Slot] = []
        var next = 0
        for var slot in earlier where next < logs.columns.count {
            guard logs.columns[next].index == slot.first,
                let end = logs.columns.firstIndex(where: { $0.last == slot.last })
            else { return nil }
            let hidesLandmark = logs.columns[next...end].dropFirst().contains { $0.isLandmark }
            let hasNewCommand =
                !slot.isBand && logs.commandWidth(at: end) > held.commandWidth(at: slot.places.upperBound)
            let needed =
                hasNewCommand ? fullWidth(of: end, in: logs) : LogLayout.narrowWidth(of: next...end, in: logs)
            guard !hidesLandmark, needed <= slot.columns.count else { return nil }
            slot.places = next...end
            slots.append(slot)
            next = end + 1
        }
        for place in next..<logs.columns.count {
            append(place...place, of: logs, width: fullWidth(of: place, in: logs), hasWords: true, to: &slots)
        }
        return end(of: slots) <= boxes.upperBound ? slots : nil
    }

    func end(of slots: [Slot]) -> Int { slots.last?.columns.upperBound ?? boxes.lowerBound }

    private func append(
        _ places: ClosedRange<Int>, of logs: Picture.Logs, width: Int, hasWords: Bool, to slots: inout [Slot]
    ) {
        let start = end(of: slots)
        slots.append(
            Slot(
                places: places, first: logs.columns[places.lowerBound].index,
                last: logs.columns[places.upperBound].last,
                columns: start..<start + width, hasWords: hasWords))
    }

    // MARK: - Widths

    /// Returns the text above a slot. A band with long indices names only its last one.
    private static func label(from first: LogIndex, to last: LogIndex) -> String {
        guard first < last else { return "\(first)" }
        return first.rawValue < 100 ? "\(first)–\(last)" : "…\(last)"
    }

    /// Returns the width of a column with its words.
    func fullWidth(of place: Int, in logs: Picture.Logs, wordsMax limit: Int? = nil) -> Int {
        // Most logs have the same entry, and measuring its words is slow.
        let cells = logs.rows.map { $0.cells[place] }
        let distinct = cells.prefix(1) + cells.filter { $0 != cells[0] }
        return distinct.reduce(LogLayout.narrowWidth(of: place...place, in: logs)) { width, cell in
            switch cell {
            case .entry(let entry) where !entry.words.isEmpty:
                max(width, entry.terms.count + 3 + min(limit ?? wordsMax, entry.wordsWidth))
            case .compacted where place == 0: max(width, "[snapshot]".count)
            default: width
            }
        }
    }

    private static func narrowWidth(of places: ClosedRange<Int>, in logs: Picture.Logs) -> Int {
        let label = label(from: logs.columns[places.lowerBound].index, to: logs.columns[places.upperBound].last)
        return logs.rows.reduce(max(4, label.count + 1)) { width, row in
            switch row.cell(folding: places) {
            case .entry(let entry): max(width, entry.terms.count + 2)
            case .compacted where places.lowerBound == 0: max(width, "[snap]".count)
            default: width
            }
        }
    }
}

extension Picture.Logs {
    /// Returns the words of the commands in these columns.
    package func commands(at places: [Int]) -> [String] {
        places.flatMap { place in
            let words = rows.compactMap { $0.cells[place].entry }.filter { $0.kind == .command }.map { $0.words }
            return words.prefix(1) + words.filter { $0 != words[0] }
        }
    }

    fileprivate var endsWithConditionalWrite: Bool {
        rows.contains { row in row.cells.last { $0.entry?.kind == .command }?.entry?.condition != nil }
    }

    /// Returns the width of a column's longest words, apart from no-ops.
    fileprivate func commandWidth(at place: Int) -> Int {
        rows.compactMap { $0.cells[place].entry }.filter { $0.kind != .blank }.map { $0.wordsWidth }.max() ?? 0
    }
}

extension Picture.Entry {
    /// The width doesn't change when the entry turns out to have failed, so that no box moves.
    fileprivate var wordsWidth: Int { words.width + (condition == .mayFail ? Picture.Entry.failureSign.width : 0) }
}
