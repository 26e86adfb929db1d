import Canvas
import Moment
import Painter
import Views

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

    private typealias Group = (title: String, ids: [String])

    private static let leftGroups: [Group] = [
        ("Follow the course", ["next", "back", "repeat", "hint", "undo", "reset", "solution"]),
        ("Use the store", ["write", "write-here", "read-here", "traffic", "console"]),
        (
            "Cause a fault",
            ["kill-leader", "next-node", "kill", "elect", "partition", "cut", "isolate", "heal", "chaos", "message"]
        ),
    ]
    private static let rightGroups: [Group] = [
        ("Control time", ["freeze", "now", "earlier", "later", "earlier-sentence", "first", "slower"]),
        (
            "Learn more",
            [
                "explain", "lessons", "mode", "resize", "next-pane", "futures", "questions", "diagram", "history",
                "node-view", "checks", "picture", "end-lesson", "quit",
            ]
        ),
    ]

    /// Takes the keys that a lecture needs, and of the others as many as fit into `height` beside the signs.
    init(_ moment: Moment, height: Int) {
        columnCount = moment.sizeClass == .narrow ? 1 : 2
        let signs = HelpSheet.signRows(columnCount: columnCount)
        let allGroups = [HelpSheet.leftGroups, HelpSheet.rightGroups]
        let columns = columnCount == 1 ? [Array(allGroups.joined())] : allGroups
        let shown = HelpSheet.choose(for: columns, at: moment, height: height - signs.count)
        let lines = columns.map { groups in
            HelpSheet.fill(groups, with: shown).flatMap { add($0.buttons, titled: $0.title) }
        }
        let keyRows = lines.map { $0.count }.max() ?? 0
        // In a low window, the free row above the signs is left out.
        let count = keyRows + signs.count > height ? max(0, keyRows - 1) : keyRows
        rows = (0..<count).map { row in lines.map { $0.dropFirst(row).first ?? .empty } } + signs
    }

    /// Returns the keys that are needed, and each optional one that keeps its column within `height`.
    private static func choose(for columns: [[Group]], at moment: Moment, height: Int) -> [Button] {
        let (needed, optional) = Surface.helpKeys(at: moment)
        let available = Surface.help.buttons(at: moment)
        func rowCount(with buttons: [Button]) -> Int {
            // Each group has a heading, and a free row after it.
            columns.map { fill($0, with: buttons).reduce(0) { $0 + $1.buttons.count + 2 } }.max() ?? 0
        }
        var chosen = needed.compactMap(available.button)
        let room = max(height, rowCount(with: chosen))
        for button in optional.compactMap(available.button) where rowCount(with: chosen + [button]) <= room {
            chosen.append(button)
        }
        return chosen
    }

    /// Returns the groups that have any of these buttons.
    private static func fill(_ groups: [Group], with buttons: [Button]) -> [(title: String, buttons: [Button])] {
        groups.map { (title: $0.title, buttons: $0.ids.compactMap(buttons.button)) }.filter { !$0.buttons.isEmpty }
    }

    /// Returns the row of a key.
    func row(ofKey index: Int) -> Int? {
        rows.firstIndex { $0.contains { if case .key(index) = $0 { true } else { false } } }
    }

    private mutating func add(_ group: [Button], titled title: String) -> [Line] {
        let keys = group.indices.map { Line.key(buttons.count + $0) }
        buttons += group
        return [.heading(title)] + keys + [.empty]
    }

    private static func signRows(columnCount: Int) -> [[Line]] {
        let hue = Ink.sky
        let rim = Style(hue, on: .deep).asPart(.rim)
        func line(_ sign: StyledText, _ meaning: String) -> Line {
            .text(sign + [(String(repeating: " ", count: max(1, 12 - sign.width)) + meaning, .plain)])
        }
        let left = [
            line([(" term 1 ", Style(hue, on: .badge, isBold: true))], "Each term has a colour"),
            line([("n2 n5 ○┃", .plain.bold), (" or ", .plain), ("●●○┃", .plain.bold)], "2 of 3 needed say yes"),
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

extension [Button] {
    fileprivate func button(for action: String) -> Button? { first { $0.action == action } }
}
