import Basics
import Canvas
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent
import Script
import TextColumns

// The left part of the status bar.

extension StatusLine {
    /// The number of leaders, if there are several. That is no fault: only that of the latest term can commit.
    package var leaderCount: String? {
        let count = isOwnView ? 0 : leaders.count
        guard count > 1 else { return nil }
        return count == 2 ? "two leaders" : "\(count) leaders"
    }

    /// The first field, in the same width for each leader.
    var leaderField: Item {
        if isOwnView {
            return .words("only what \(moment.run.name(of: viewport.selected)) knows", .essential, isBold: true)
        }
        func name(of node: NodeState) -> String { moment.run.spokenNames.put(into: "★ leader \(node.id)") }
        let without = clusterState.nodes.contains { $0.isUnseen } ? "leader unknown" : "no leader"
        let width = clusterState.nodes.reduce("★ leader n1".count) { max($0, name(of: $1).width) }
        return .pill((leader.map(name) ?? without).padded(to: width), leaderStyle, .essential, hasGap: false)
    }

    func shortLeaderField(columns: Int) -> Item {
        let forms = leader.map { ["★ \($0.id)"] } ?? ["no leader"]
        guard let text = forms.fitting(columns - 2) else { return Item(text: [], priority: .essential) }
        return .pill(text, leaderStyle, .essential, hasGap: false)
    }

    /// The leader's term, or without a leader the highest one; the highest commit index; and the verdict.
    var fields: [Item] {
        guard !isOwnView else { return [] }
        let recent = moment.run.shownRecent
        let term = leader?.term ?? recent.peaks.term
        // The numbers have room to grow.
        let digits = moment.sizeClass >= .wide ? (term: 2, commit: 4) : (term: 1, commit: 2)
        let commit = "commit " + "\(recent.committed(in: clusterState))".padded(to: digits.commit)
        let termText = "term " + "\(term)".padded(to: digits.term)
        return [
            .pill(termText, Style(Ink(term), on: .badge), .vital, hasGap: false),
            .words(" " + commit, moment.sizeClass == .narrow ? .optional : .important),
        ] + verdictItems
    }

    /// The items that report a passing condition, such as two leaders or a lost majority.
    var remarks: [Item] {
        guard !isOwnView else { return [] }
        var items = leaderRemarks
        if case .checks(let node?) = moment.lens {
            items.append(.words("only \(moment.run.name(of: node))", .notable, isBold: true))
        }
        let count = clusterState.nodes.count
        if let loss = clusterState.links.values.map({ $0.loss }).max(), loss > 0 {
            let isEven = clusterState.links.values.count { $0.loss == loss } == count * (count - 1)
            items.append(.warning("loss \(isEven ? "" : "up to ")\(PercentText.text(of: loss))", .usual))
        }
        if moment.run.faultControl.hasChaos, !moment.isPast { items.append(.warning("chaos on", .vital)) }
        if let rulesOff { items.append(.warning(rulesOff, .important)) }
        let mayNameMajority = count > 0 && !moment.isAsking && activeLesson?.hasSaid("majorit") != false
        if mayNameMajority, !clusterState.hasMajority {
            items.append(.warning("no majority", moment.isStaged ? .optional : .notable))
        }
        return items
    }

    // MARK: - The leader

    /// The nodes that lead, without locked phones, which would all stay leaders.
    private var leaders: [NodeState] { clusterState.leaders.filter { !moment.run.traits.hasPhones || !$0.isPaused } }

    /// The leader that no later one has replaced.
    private var leader: NodeState? { leaders.first { !moment.run.shownRecent.isReplaced($0, in: clusterState) } }

    private var leaderStyle: Style { Style(Ink(leader?.term ?? .zero)).filled }

    private var leaderRemarks: [Item] {
        let recent = moment.run.shownRecent
        let replaced = NodeSet(leaders.filter { recent.isReplaced($0, in: clusterState) }.map { $0.id })
        var items: [Item] = []
        func remark(_ text: String, _ priority: Item.Priority) {
            items.append(.words(moment.run.spokenNames.put(into: text), priority, isBold: true))
        }
        if let leaderCount, !isScript { remark(leaderCount, .notable) }
        if let leader, leader.term < recent.peaks.term { remark("term \(recent.peaks.term) has begun", .useful) }
        if let leader, leader.isPaused { remark("\(leader.id) paused", .notable) }
        let besideLeader: Item.Priority = isScript ? .usual : .optional
        if !replaced.isEmpty { remark("\(replaced) replaced", leader == nil ? .notable : besideLeader) }
        return items
    }

    // MARK: - The verdict

    /// The first item is always shown. A `?` means that not everything was checked.
    private var verdictItems: [Item] {
        let verdict = ShownVerdict(moment)
        let alarms = verdict.alarms.enumerated().map {
            Item.pill($1, Style.fault.filled, $0 == 0 ? .essential : .notable)
        }
        guard alarms.isEmpty else {
            // A stale read breaks none of Raft's own properties, which is the point of its lesson.
            let isSafe = verdict.safety == .holds && !verdict.isCommitLost
            return (isSafe ? [.words("safe \(symbols.tick)", .notable)] : []) + alarms
        }
        switch verdict.safety {
        case .holds: return [.words("safe \(symbols.tick)", .essential)] + items(for: verdict.calls, isSafe: true)
        case .unproven(let reason):
            return [.words("safe ?", .essential), .words(reason, .useful)] + items(for: verdict.calls, isSafe: false)
        case .unchecked, .broken, .alarms: return [.words("not checked", .essential)]
        }
    }

    /// A standard window has the second verdict only if it is worse than the first.
    private func items(for calls: ShownVerdict.Calls, isSafe: Bool) -> [Item] {
        if calls == .earlierStaleRead { return [.words("had stale read", .notable)] }
        guard mayUse("linearizab") else { return [] }
        let isWide = moment.sizeClass >= .wide
        guard calls == .unproven else { return isWide ? [.words("linearizable \(symbols.tick)", .optional)] : [] }
        return isSafe || isWide ? [.words("linearizable ?", isSafe ? .usual : .optional)] : []
    }

    /// Returns false until a lesson's or a task's own text has used the word.
    private func mayUse(_ word: String) -> Bool {
        guard let task = moment.activity.task else { return activeLesson?.hasSaid(word) ?? true }
        return task.paragraphs.contains { $0.split(separator: " ").contains { $0.hasPrefix(word) } }
    }

    /// The rules that are switched off. They are shown because Raft isn't safe without them.
    private var rulesOff: String? {
        let off = clusterState.settings?.rulesOff ?? []
        guard !off.isEmpty else { return nil }
        let hasName = off.count == 1 && moment.sizeClass >= .wide && !isInCourse
        return hasName ? "WITHOUT \(off[0])" : off.count.of("RULE", "RULES") + " OFF"
    }
}
