import Canvas
import DashboardState
import Drawing
import TextColumns

/// The content of the help's first page: the keys that work now, grouped by purpose, and the main signs below them.
struct HelpSheet {
    enum Line {
        case heading(String)
        /// The position of a key among ``buttons``.
        case key(Int)
        case text(StyledText)
        case empty
    }

    /// The keys, column by column.
    private(set) var buttons: [Button] = []
    /// The lines of each row, one for each column.
    private(set) var rows: [[Line]] = []
    let columnCount: Int

    private typealias Group = (title: String, buttons: [Button])

    private static let groups: [(title: String, ids: [ActionID])] = [
        ("Follow the course", [.next, .back, .repeatStep, .hint, .undo, .reset, .solution]),
        ("Use the store", [.write, .writeHere, .readHere, .traffic, .console]),
        ("Cause a fault", [.killLeader, .nextNode, .kill, .elect, .partition, .cut, .isolate, .heal, .chaos]),
        ("Control time", [.freeze, .now, .earlier, .later, .earlierSentence, .first]),
        ("Answer a raised hand", [.again, .explain] + Surface.raisedHand + [.nodeView]),
        ("More", [.lessons, .slower, .mode, .resize, .nextPane, .history, .picture, .endLesson, .quit]),
    ]

    /// Takes the keys that a lecture needs, and of the others as many as fit into `height` beside the signs.
    init(_ moment: Moment, height: Int) {
        columnCount = moment.sizeClass == .narrow ? 1 : 2
        let signs = HelpSheet.signRows(columnCount: columnCount)
        let room = height - signs.count
        let columns = columns(of: choose(at: moment, height: room))
        // A free row follows each group if all of them have room.
        let hasGaps = columns.allSatisfy { HelpSheet.height(of: $0) + $0.count <= room }
        let lines = columns.map { $0.flatMap { add($0.buttons, titled: $0.title) + (hasGaps ? [.empty] : []) } }
        let count = lines.map { $0.count }.max() ?? 0
        rows = (0..<count).map { row in lines.map { $0.dropFirst(row).first ?? .empty } } + signs
    }

    /// Returns the keys that are needed, and each optional one that keeps the columns within `height`.
    private func choose(at moment: Moment, height: Int) -> [ActionID: Button] {
        let (needed, optional) = Surface.helpKeys(at: moment)
        let scope = KeyScope.at(moment)
        func rowCount(with buttons: [ActionID: Button]) -> Int { columns(of: buttons).map(HelpSheet.height).max() ?? 0 }
        var chosen: [ActionID: Button] = [:]
        for id in needed { chosen[id] = scope.button(for: id, on: .help, at: moment) }
        let room = max(height, rowCount(with: chosen))
        for id in optional {
            var more = chosen
            more[id] = scope.button(for: id, on: .help, at: moment)
            if rowCount(with: more) <= room { chosen = more }
        }
        return chosen
    }

    /// Returns the groups that have any of these buttons, in columns that are as even as possible.
    private func columns(of buttons: [ActionID: Button]) -> [[Group]] {
        let groups = HelpSheet.groups.map { Group($0.title, $0.ids.compactMap { buttons[$0] }) }.filter {
            !$0.buttons.isEmpty
        }
        guard columnCount > 1 else { return [groups] }
        func height(_ columns: [[Group]]) -> Int { columns.map(HelpSheet.height).max() ?? 0 }
        let divisions = (0...groups.count).map { [Array(groups[..<$0]), Array(groups[$0...])] }
        return divisions.min { height($0) < height($1) } ?? []
    }

    private static func height(of groups: [Group]) -> Int { groups.reduce(0) { $0 + 1 + $1.buttons.count } }

    /// Returns the row of a key.
    func row(ofKey index: Int) -> Int? {
        rows.firstIndex { $0.contains { if case .key(index) = $0 { true } else { false } } }
    }

    private mutating func add(_ group: [Button], titled title: String) -> [Line] {
        let keys = group.indices.map { Line.key(buttons.count + $0) }
        buttons += group
        return [.heading(title)] + keys
    }

    private static func signRows(columnCount: Int) -> [[Line]] {
        let hue = Ink.sky
        let rim = Style(hue, on: .deep).asPart(.rim)
        func line(_ sign: StyledText, _ meaning: String) -> Line {
            .text(sign + [(String(repeating: " ", count: max(1, 12 - sign.width)) + meaning, .plain)])
        }
        let left = [
            line([(" term 1 ", Style(hue, on: .badge, isBold: true))], "Each term has a colour"),
            .text([("●●○┃○○", .plain.bold), ("  2 yes; the line is a majority", .plain)]),
            line([("───━━━━━", .plain)], "Time until an election"),
            line([("can I win?", .faint)], "PreVote, before a term"),
        ]
        let right = [
            line([("[t1 x←2]", Style(hue, isBold: true))], "An entry of term 1"),
            line([("▐", rim), ("t1 x←2", Style(hue, on: .deep, isBold: true)), ("▌", rim)], "The same, committed"),
            line([("x←2 ►  ▷", Style(hue, isBold: true))], "A request, and an answer"),
            .text([
                ("×", .fault), (" A lost message  ", .plain), ("■", .fault), (" A fault  ", .plain), ("█", .fault),
                (" A wall", .plain),
            ]),
        ]
        let rows = columnCount == 1 ? (left + right).map { [$0] } : zip(left, right).map { [$0, $1] }
        return [[.heading("Read the screen")]] + rows
    }
}
