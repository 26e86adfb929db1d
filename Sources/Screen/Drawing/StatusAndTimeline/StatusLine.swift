import Canvas
import DashboardState
import RaftAudit
import RaftEvents
import ScreenContent
import TextColumns

/// The first line of the screen.
///
/// The leader, its term, the commit index and the verdict are on the left. The clock is on the right, after what the user
/// has set up. All of them keep their places, and only the remarks between them come and go.
package struct StatusLine: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// A part of the line, with the space before it.
    struct Item {
        /// If there isn't enough room, the items with the lowest priority are left out first.
        enum Priority: Comparable { case optional, minor, usual, useful, notable, important, vital, essential }

        let text: StyledText
        let priority: Priority
        /// The words of an item that reports trouble.
        var alarm: String?
        /// The form that replaces the item when it is left out.
        private(set) var shortForm: (text: StyledText, priority: Priority)?

        func shortening(to other: Item) -> Item {
            var item = self
            item.shortForm = (other.text, other.priority)
            return item
        }

        /// A text on the bar.
        static func words(_ text: String, _ priority: Priority, isBold: Bool = false) -> Item {
            Item(text: [(" \(text) ", Style(isBold ? .plain : .grey, on: .bar, isBold: isBold))], priority: priority)
        }

        /// A text on a fill of its own.
        static func pill(_ text: String, _ style: Style, _ priority: Priority, hasGap: Bool = true) -> Item {
            Item(text: [(hasGap ? " " : "", Style(on: .bar)), (" \(text) ", style.bold)], priority: priority)
        }

        static func warning(_ text: String, _ priority: Priority) -> Item {
            var item = pill(text, Style(.red, on: .faulty), priority)
            item.alarm = text
            return item
        }
    }

    package func draw(on canvas: inout Canvas) {
        let (left, right) = fittingItems
        let columns = moment.size.columns
        canvas.fill(row: 0, columns: 0..<columns, style: Style(on: .bar))
        let end = right.flatMap { $0.text }
        canvas.write(left.flatMap { $0.text }, row: 0, column: 0, limit: columns - end.width, cutMark: "…")
        canvas.write(end, row: 0, column: columns - end.width, limit: end.width)
    }

    /// The width of the clock's state, which is a button.
    package var clockWidth: Int { clock.flatMap { $0.text }.width }

    /// The words of the items that report trouble.
    package var statusAlarms: [String] {
        isOwnView ? [] : ShownVerdict(moment).alarms + remarks.compactMap { $0.alarm }
    }

    var isOwnView: Bool { moment.lens?.hidesCluster == true }

    private var fittingItems: (left: [Item], right: [Item]) {
        let (leader, others) = (leaderField, fields + remarks)
        var items = others.map { (item: $0, isLeft: true) } + (setup + clock).map { (item: $0, isLeft: false) }
        var room: Int { moment.size.columns - items.reduce(0) { $0 + $1.item.text.width } }
        let wanted = leader.text.width
        while room < wanted, let lowest = items.map({ $0.item.priority }).min(), lowest < .essential,
            let last = items.lastIndex(where: { $0.item.priority == lowest })
        {
            if let short = items[last].item.shortForm {
                items[last].item = Item(text: short.text, priority: short.priority)
            } else {
                items.remove(at: last)
            }
        }
        // The leader's name gives way to the verdict.
        let first = room >= wanted ? leader : shortLeaderField(columns: room)
        return ([first] + items.filter { $0.isLeft }.map { $0.item }, items.filter { !$0.isLeft }.map { $0.item })
    }

    // MARK: - The right end

    /// The clock's state. It stands out while the clock is frozen or the screen shows an earlier moment.
    private var clock: [Item] {
        let pill = Style.plain.filled
        if moment.isPast {
            let key = (moment.hasConsole ? ActionID.close.key + " " : "") + moment.keyToPresent
            let sign = moment.run.isPlaying ? " ►" : ""
            let time = Item.pill("PAST \(now.historyTime)" + sign, pill, .useful)
            let remark: Item =
                moment.run.isPlaying
                ? .words(RateText.text(of: moment.shownSpeed.rate) + "×", .useful) : .words("\(key): now", .usual)
            return [time.shortening(to: .pill("PAST" + sign, pill, .essential)), remark]
        }
        guard clusterState.rate == 0 else {
            if let task = moment.activity.task { return [.words(task.clockWord, .vital)] }
            let pace = Item.words(moment.rateText(isShort: false), .usual)
            return [pace.shortening(to: .words(moment.rateText(isShort: true), .vital))]
        }
        // In a lesson, the clock is frozen while the presenter speaks. That needs no warning.
        if activeLesson?.isPresenting == true {
            return [Item.words("n or Page Down", .usual).shortening(to: .words("n: next", .vital))]
        }
        let key = (moment.hasConsole ? ActionID.freezeInConsole : .freeze).key
        return [
            .pill("FROZEN", pill, .essential), .words(moment.sizeClass >= .wide ? key + " continues" : key, .usual),
        ]
    }

    /// The kind of cluster on the screen. The least important item is first, so that the others stay where they are.
    private var setup: [Item] {
        let whatIf = moment.run.isWhatIf ? [Item.pill("WHAT IF", .plain.filled, .essential)] : []
        guard !isOwnView else { return whatIf }
        let notes: [(text: String?, priority: Item.Priority)] = [
            (audit.isMidway ? "WATCHED" : nil, .optional),
            (clusterState.began?.engine, .minor),
            (moment.canBranch && !moment.run.isWhatIf ? "SIMULATED" : nil, .minor),
            (moment.display.asciiReason.map { "ASCII: \($0)" }, .usual),
        ]
        return notes.compactMap { note in note.text.map { Item.words($0, note.priority) } } + extensions + whatIf
    }

    /// The mark of PreVote and CheckQuorum. A lesson or a task has chosen them itself, and names them if they matter.
    private var extensions: [Item] {
        guard clusterState.shows(.settings), !isInCourse, let settings = clusterState.settings else { return [] }
        let names = ["PreVote", "CheckQuorum"].filter { settings.options.contains($0.lowercased()) }
        guard let first = names.first else { return [] }
        return [.words(names.count > 1 ? "extensions" : first, .optional)]
    }

    var isInCourse: Bool { isScript || moment.activity.isTask }
}

extension TaskState {
    fileprivate var clockWord: String {
        if progress.phase != .resting { return "PLAYING" }
        return showing == nil && !isSolved ? "YOUR MOVE" : "DONE"
    }
}
