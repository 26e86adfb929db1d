import Canvas
import Picture
import RaftCore

/// The screen's columns for the logs' boxes, their remarks, the commit indices and the stores.
struct LogLayout {
    private(set) var slots: [LogColumns.Slot]
    /// The columns of the boxes and the remarks after them.
    let boxes: Range<Int>
    let commits: Range<Int>
    let stores: Range<Int>
    /// The number of free columns between a commit index and the store.
    let gap: Int
    private let columns: LogColumns

    /// The number of columns by which the room for the boxes grows.
    private static let step = 96

    /// Keeps the layout of `held`, which are earlier logs, as long as it can show `logs`.
    init(_ logs: Picture.Logs, held: Picture.Logs?, in area: Range<Int>, expectsEntries: Bool) {
        self.init(held ?? logs, in: area, expectsEntries: expectsEntries)
        guard held != nil else { return }
        if let kept = columns.slots(continuedFor: logs, in: boxes) {
            slots = kept
        } else {
            self = LogLayout(logs, in: area, expectsEntries: expectsEntries)
        }
    }

    private init(_ logs: Picture.Logs, in area: Range<Int>, expectsEntries: Bool) {
        let width = area.count
        let isRoomy = expectsEntries && width >= 60
        gap = width < 60 ? 1 : 2
        let commitWidth = width < 24 ? 0 : max(width < 50 ? 2 : 3, "\(logs.committed)".count + 1) + gap
        // The place for remarks is always there, so that boxes don't move when one appears. A new entry shares it.
        let isRemoving = logs.rows.contains { if case .removed? = $0.remark { true } else { false } }
        var remarks =
            switch width {
            case 100...: isRoomy ? 32 : 24
            case 60...: isRoomy ? 19 : 14
            case 50...: 7
            default: isRemoving ? 6 : width >= 34 ? 3 : 0
            }
        // The stores get more than their share while the logs are short.
        let spare = width - commitWidth - remarks - LogColumns.fullWidth(of: logs)
        let longest = logs.rows.compactMap { $0.store?.words.first?.width }.max() ?? 0
        // So do stores that then fit whole, such as two accounts.
        let share = longest <= width / 4 ? longest : width / 5
        let wanted = min(longest, max(7, share, min(spare, width / 3)))
        var storeWidth = width < 34 ? 0 : max(wanted, isRoomy ? width / 8 : 5)
        if logs.isBoard {
            // The entries of a board come first, then a short remark, and then the stores.
            let free = max(0, width - commitWidth - LogColumns.narrowWidth(of: logs))
            if longest == 0 || free < storeWidth + min(remarks, 9) { storeWidth = 0 }
            remarks = max(1, min(remarks, free - storeWidth))
        }
        columns = LogColumns(logs, in: area.dropLast(storeWidth + commitWidth + remarks), namesMembers: isRoomy)
        slots = columns.slots
        // The commit indices and the stores follow the logs in large steps, so that they stay near and seldom move.
        let used = (slots.last?.columns.upperBound ?? area.lowerBound) - area.lowerBound
        let reserved = (max(1, used) + LogLayout.step - 1) / LogLayout.step * LogLayout.step
        boxes = area.dropLast(storeWidth + commitWidth).prefix(reserved + remarks)
        commits = area.dropFirst(boxes.count).prefix(commitWidth)
        stores = area.dropFirst(boxes.count + commitWidth)
    }
}
