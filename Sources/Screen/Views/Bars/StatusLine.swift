import Canvas
import Moment
import Painter
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// The first line of the screen.
///
/// Its fields are on the left, and the clock is on the right, after what the user has set up. All of them keep their
/// places. Only the remarks between them come and go.
package struct StatusLine: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// A part of the first line. If there isn't enough room, those with the highest rank are left out first.
    private struct Item {
        enum Place { case field, remark, setup }

        var text: String
        let rank: Int
        let style: Style
        let place: Place

        init(_ text: String, _ rank: Int, _ style: Style, _ place: Place = .remark) {
            self.text = text
            self.rank = rank
            self.style = style
            self.place = place
        }
    }

    /// The rank of the items that always keep their place, and that of trouble.
    private static let fixed = -3
    private static let alarming = -2
    private static let notable = -1

    package func draw(on canvas: inout Canvas) {
        var clock = clockStatus
        var items = fields + remarks + setup
        func fits() -> Bool { left(items).width + right(items).width + clock.text.width < moment.size.columns }
        while !fits(), let rank = items.map({ $0.rank }).max(), rank > Self.fixed,
            let last = items.lastIndex(where: { $0.rank == rank })
        {
            if rank <= 0, let verdict = items.firstIndex(where: { $0.rank < 0 && $0.text.hasPrefix(safe + " ") }) {
                items[verdict].text.removeFirst(safe.count + 1)
            } else if rank == Self.alarming, items.count(where: { $0.rank == rank }) == 1 {
                break
            } else {
                items.remove(at: last)
            }
        }
        // An alarm matters more than the time of an earlier moment.
        if moment.isPast, !fits() { clock.text = " PAST " }
        let end = right(items) + [(clock.text, clock.style)]
        let start = moment.size.columns - end.width
        canvas.write(left(items), row: 0, column: 0, limit: start - 1, cutMark: "…")
        canvas.write(end, row: 0, column: start, limit: end.width)
    }

    private func left(_ items: [Item]) -> StyledText {
        items.filter { $0.place != .setup }.enumerated().flatMap { place, item -> StyledText in
            let gap = place == 0 ? " " : item.place == .field ? " \(symbols.separator) " : "  "
            return [(gap, .faint), (item.text, item.style)]
        }
    }

    private func right(_ items: [Item]) -> StyledText {
        items.filter { $0.place == .setup }.flatMap { item -> StyledText in [(item.text, item.style), (" ", .plain)] }
    }

    private var safe: String { "safe \(symbols.tick)" }

    /// The clock's state. It stands out while the clock is frozen or the screen shows an earlier moment.
    package var clockStatus: (text: String, style: Style) {
        let isShort = moment.size.columns < 60
        if moment.isPast {
            let key = moment.hasConsole ? "Esc Esc" : "Esc"
            // The label of a what-if needs the room.
            let hint = moment.run.isWhatIf && moment.size.columns < 100 ? key : key + ": now"
            return (isShort ? " PAST " : " PAST \(now.clockText) \(symbols.separator) \(hint) ", .plain.bold.filled)
        }
        guard clusterState.rate == 0 else {
            return (" " + (moment.activity.task?.clockWord ?? moment.rateText), .plain)
        }
        // In a lesson, the clock is frozen while the presenter speaks. That needs no warning.
        if presentation?.isPresenting == true { return (isShort ? "n: next " : "n or Page Down ", .plain) }
        let key = moment.hasConsole ? "Ctrl-S" : "Space"
        let hint = isShort ? "" : "\(symbols.separator) \(key)\(moment.size.columns < 120 ? "" : " continues") "
        return (" FROZEN " + hint, .plain.bold.filled)
    }

    /// The leader, the highest term and commit index so far, and the audit's verdict.
    private var fields: [Item] {
        if isOwnView { return [Item("only what \(viewport.selected) knows", Self.fixed, .plain.bold, .field)] }
        let recent = moment.run.shownRecent
        let term = recent.peaks.term
        // A phone has room only for the leader.
        let rank = moment.size.columns < 60 ? 3 : Self.fixed
        // The numbers have room to grow.
        let isWide = moment.size.columns >= 100
        func number(_ value: UInt64, digits: Int) -> String { "\(value)".padded(to: digits) }
        let commit = recent.committed(in: clusterState).rawValue
        return [
            Item(leaderName, Self.fixed, .plain, .field),
            Item("term " + number(term.rawValue, digits: isWide ? 2 : 1), rank, Style(Ink(term)), .field),
            Item("commit " + number(commit, digits: isWide ? 3 : 2), rank, .faint, .field),
        ] + verdictItems
    }

    private var verdictItems: [Item] {
        // There is no verdict before the cluster has started.
        guard !clusterState.nodes.isEmpty else { return [] }
        let verdict = verdict
        let isBad = wasFound(audit.findings) || isStale || !alarms.isEmpty
        let isLost = moment.run.shownRecent.peaks.lostCommit(in: clusterState) != nil
        let loss = isLost ? [Item("COMMIT LOST", isBad ? Self.notable : Self.alarming, .fault.filled, .field)] : []
        if isBad { return [Item(verdict, Self.alarming, .fault.filled, .field)] + loss }
        if isLost || verdict.isEmpty { return loss }
        guard verdict.hasPrefix("safe ?") else { return [Item(verdict, wasStale ? Self.notable : 1, .faint, .field)] }
        return [Item(verdict, wasStale ? Self.notable : 0, .faint, .field), Item(moment.uncheckedPart, 0, .faint)]
    }

    /// The items that report a passing condition, such as two leaders or a lost majority.
    private var remarks: [Item] {
        guard !isOwnView else { return [] }
        var items = leaderRemarks
        if case .checks(let node?) = moment.lens { items.append(Item("only \(node)", Self.notable, .plain.bold)) }
        let count = clusterState.nodes.count
        if let loss = clusterState.links.values.map({ $0.loss }).max(), loss > 0 {
            let isEven = clusterState.links.values.count { $0.loss == loss } == count * (count - 1)
            items.append(Item("loss \(isEven ? "" : "up to ")\(PercentText.text(of: loss))", 1, .fault))
        }
        items += switches.map { Item($0, moment.size.columns < 60 ? 1 : Self.notable, .fault) }
        let mayNameMajority = count > 0 && !moment.isAsking && presentation?.hasSaid("majorit") != false
        if mayNameMajority, !clusterState.hasMajority {
            items.append(Item("no majority", moment.isStaged ? 5 : Self.notable, .fault))
        }
        return items
    }

    /// The kind of cluster on the screen. The least important item is first, so that the others stay where they are.
    private var setup: [Item] {
        let whatIf = moment.run.isWhatIf ? [Item(" WHAT IF ", Self.fixed, .plain.bold.filled, .setup)] : []
        guard !isOwnView else { return whatIf }
        let isPaper = !clusterState.isDerived && clusterState.settings?.mode == .paper
        let modeRank = isInCourse || moment.size.columns < 80 ? 3 : 0
        let notes: [(text: String?, rank: Int)] = [
            (audit.isMidway ? "WATCHED" : nil, 3), (clusterState.began?.engine, 2),
            (moment.canBranch && !moment.run.isWhatIf ? "SIMULATED" : nil, 2),
            (moment.display.asciiReason.map { "ASCII: \($0)" }, 1), (isPaper ? "paper mode" : nil, modeRank),
        ]
        return notes.compactMap { note in note.text.map { Item(" " + $0, note.rank, .faint, .setup) } } + whatIf
    }

    /// The items of the first line that report trouble, without the part of a verdict that is good.
    package var statusAlarms: [String] {
        let safe = safe + " "
        return (fields + remarks).filter { $0.style.ink == .red }.map {
            $0.text.hasPrefix(safe) ? String($0.text.dropFirst(safe.count)) : $0.text
        }
    }

    private var isOwnView: Bool { moment.lens?.hidesCluster == true }

    /// The nodes that lead, without locked phones, which would all stay leaders.
    private var leaders: [NodeState] { clusterState.leaders.filter { !moment.setup.hasPhones || !$0.isPaused } }

    /// The number of leaders, if there are several. That is no fault: only that of the latest term can commit.
    package var leaderCount: String? {
        let count = isOwnView ? 0 : leaders.count
        return count < 2 ? nil : count == 2 ? "two leaders" : "\(count) leaders"
    }

    /// The leader that no later one has replaced.
    private var leader: NodeState? { leaders.first { !moment.run.shownRecent.isReplaced($0, in: clusterState) } }

    /// The first field, in the same width for each leader.
    private var leaderName: String {
        func name(of node: NodeState) -> String {
            moment.run.spokenNames.put(into: "\(symbols.star) leader \(node.id)")
        }
        let without = clusterState.nodes.contains { $0.isUnseen } ? "leader unknown" : "no leader"
        return (leader.map(name) ?? without).padded(to: clusterState.nodes.map { name(of: $0).width }.max() ?? 0)
    }

    private var leaderRemarks: [Item] {
        let recent = moment.run.shownRecent
        let replaced = NodeSet(leaders.filter { recent.isReplaced($0, in: clusterState) }.map { $0.id })
        var items: [Item] = []
        func remark(_ text: String, _ rank: Int) {
            items.append(Item(moment.run.spokenNames.put(into: text), rank, .plain.bold))
        }
        let rank = moment.size.columns < 60 ? 2 : Self.notable
        if let leaderCount, !isScript { remark(leaderCount, rank) }
        // The field shows the highest term, which isn't this leader's.
        if let leader, leader.term < recent.peaks.term {
            remark("\(leader.id) leads term \(leader.term)", max(rank, 0))
        }
        if let leader, leader.isPaused { remark("\(leader.id) paused", Self.notable) }
        if !replaced.isEmpty { remark("\(replaced) replaced", leader == nil ? Self.notable : isScript ? 1 : 3) }
        return items
    }

    private var isInCourse: Bool { isScript || moment.activity.isTask }

    /// Returns false until a lesson's or a task's own text has used the word.
    private func mayUse(_ word: String) -> Bool {
        guard let task = moment.activity.task else { return presentation?.hasSaid(word) ?? true }
        return task.paragraphs.contains { $0.split(separator: " ").contains { $0.hasPrefix(word) } }
    }

    /// The rules that are switched off. They are shown because Raft isn't safe without them.
    private var switches: [String] {
        let off = clusterState.settings?.rulesOff ?? []
        if off.isEmpty { return [] }
        if off.count == 1, moment.size.columns >= 100, !isInCourse { return ["WITHOUT \(off[0])"] }
        return ["\(off.count) RULE\(off.count == 1 ? "" : "S") OFF"]
    }

    /// Whether Raft's properties hold, and whether the clients' calls are linearizable. A `?` means that not all was
    /// checked.
    private var verdict: String {
        if clusterState.isOnlyAsked { return alarms.isEmpty ? "not checked" : "ALARM \(alarms.joined(separator: " "))" }
        let isJudged = audit.safety.unchecked == 0 && !audit.safety.judged.isEmpty
        let safe = "safe \(isJudged ? symbols.tick : "?")"
        let isChecked = audit.clients.unchecked == 0 && (!clusterState.isDerived || audit.clients.checked > 0)
        let linearizable = "linearizable \(isChecked ? symbols.tick : "?")"
        // The reason for a `?` needs room, too.
        let isWide = moment.size.columns >= (isJudged ? 100 : 120)
        switch (wasFound(audit.safety.findings), wasFound(audit.clients.findings)) {
        case (true, true): return "NOT SAFE NOT LINEARIZABLE"
        // Omit `linearizable`, because the answers are linearizable only until a client reads the lost entry.
        case (true, false): return "NOT SAFE"
        case (false, true): return "\(safe) NOT LINEARIZABLE"
        case (false, false) where isStale: return "\(safe) STALE READ"
        case (false, false) where wasStale: return "\(safe) had stale read"
        // A narrow line has the second verdict only if it differs from the first.
        case (false, false) where mayUse("linearizab") && (isWide || isJudged && !isChecked):
            return "\(safe) \(linearizable)"
        case (false, false): return presentation?.hasSaid("promis", "safe", "rule", "commit") != false ? safe : ""
        }
    }

    /// Whether the picture still shows the client of a read that has returned an old value.
    private var isStale: Bool { wasStale && moment.showsStaleRead }

    /// Whether any read had returned an old value by the moment on the screen.
    private var wasStale: Bool { moment.run.staleReads.first.map { $0.sequence <= clusterState.sequence } ?? false }

    /// Whether any of `findings` existed at the moment on the screen.
    private func wasFound(_ findings: [Finding]) -> Bool { findings.contains(where: moment.isShown) }

    /// The alarms of all nodes, without duplicates.
    private var alarms: [String] { Set(clusterState.nodes.flatMap { $0.report?.alarms ?? [] }).sorted() }
}

extension Moment {
    /// The part of the run whose safety the audit couldn't check.
    var uncheckedPart: String {
        let audit = run.audit
        if audit.isMidway { return "start wasn't seen" }
        if clusterState.droppedEvents > 0 { return "events were dropped" }
        if audit.safety.unchecked == 0 { return "nothing checked yet" }
        if clusterState.isForeign { return audit.safety.unchecked.of("step", "steps") + " unchecked" }
        return run.chronicle.resumeEnd > 0 && size.columns >= 130
            ? "entries before the resume unchecked" : "old entries unchecked"
    }
}

extension String {
    fileprivate func padded(to columns: Int) -> String {
        self + String(repeating: " ", count: Swift.max(0, columns - width))
    }
}

extension TaskState {
    fileprivate var clockWord: String {
        progress.phase != .resting ? "PLAYING" : showing == nil && !isSolved ? "YOUR MOVE" : "DONE"
    }
}
