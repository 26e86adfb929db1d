import Canvas
import ClusterControl
import Moment
import Painter
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// The first line of the screen.
package struct StatusLine: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// A part of the first line. If there isn't enough room, those with the highest rank are left out first.
    private typealias StatusItem = (text: String, rank: Int, style: Style)

    /// Draws the first line: the leader with its term and commit index, the audit's verdict, and the clock's rate.
    package func draw(on canvas: inout Canvas) {
        let clock = clockStatus
        // The automatic rate changes its width, which must not rearrange the line.
        let room = moment.size.columns - max(Glyph.width(of: clock.text), moment.paceControl == .none ? 0 : 12)
        var items = statusItems
        func text(separatedBy separator: String) -> StyledText {
            Array(items.map { [($0.text, $0.style)] as StyledText }.joined(separator: [(separator, .faint)]))
        }
        func fits(gap: Int) -> Bool { items.reduce(2 - gap) { $0 + Glyph.width(of: $1.text) + gap } <= room }
        // Before an important item is left out, the separators become narrower.
        while let rank = items.map({ $0.rank }).max(), rank > 0, !fits(gap: rank > 2 ? 3 : 2),
            let last = items.lastIndex(where: { $0.rank == rank })
        {
            if items[last].text == "\(safe) linearizable \(symbols.tick)" {
                items[last].text = safe
            } else {
                items.remove(at: last)
            }
        }
        let separator = fits(gap: 3) ? " \(symbols.separator) " : "  "
        canvas.write(text(separatedBy: separator), row: 0, column: 1, limit: room - 2, cutMark: "…")
        canvas.writeRight(clock.text, row: 0, before: moment.size.columns, style: clock.style)
    }

    private var safe: String { "safe \(symbols.tick)" }

    /// The clock's state. It stands out while the clock is frozen or the screen shows an earlier moment.
    package var clockStatus: (text: String, style: Style) {
        let isShort = moment.size.columns < 60
        if moment.isPast {
            let key = moment.hasConsole ? "Esc Esc" : "Esc"
            return (
                isShort ? " PAST " : " PAST \(now.clockText) \(symbols.separator) \(key): now ", .plain.bold.reversed
            )
        }
        guard clusterState.rate == 0 else {
            return (moment.activity.isTask ? "TASK " : moment.rateText + " ", .plain)
        }
        // In a lesson, the clock is frozen while the presenter speaks. That needs no warning.
        if presentation?.isPresenting == true { return (isShort ? "n: next " : "n or Page Down ", .plain) }
        let key = moment.hasConsole ? "Ctrl-S" : "Space"
        let hint = isShort ? "" : "\(symbols.separator) \(key)\(moment.size.columns < 120 ? "" : " continues") "
        return (" FROZEN " + hint, .plain.bold.reversed)
    }

    private var statusItems: [StatusItem] {
        if moment.lens?.hidesCluster == true { return [("only what \(viewport.selected) knows", 0, .plain.bold)] }
        let count = clusterState.nodes.count
        var items: [StatusItem] = clusterState.began?.engine.map { [($0, 2, .faint)] } ?? []
        // In a lesson, these would come and go with the items that a question hides.
        if !moment.activity.isScript {
            items += (items.isEmpty ? [("raft-tui", 5, .faint)] : []) + [(count.of("node", "nodes"), 4, .faint)]
        }
        if case .checks(let node?) = moment.lens { items.append(("only \(node)", 0, .plain.bold)) }
        items += leaderItems
        if let reason = moment.display.asciiReason { items.append(("ASCII: \(reason)", 1, .faint)) }
        if moment.canBranch { items.append(("SIMULATED", 1, .faint)) }
        if audit.isMidway { items.append(("WATCHED", 3, .faint)) }
        items += modeText.map { ($0.text, $0.rank, .faint) }
        if let loss = clusterState.links.values.map({ $0.loss }).max(), loss > 0, !moment.display.showsDetails {
            items.append(("loss \(PercentText.text(of: loss))", 1, .fault))
        }
        items += switches.map { ($0, moment.size.columns < 60 ? 1 : 0, .fault) }
        // There is no verdict before the cluster has started.
        guard count > 0 else { return items }
        let isBad = wasFound(audit.findings) || isStale || !alarms.isEmpty
        if !verdict.isEmpty { items.append((verdict, isBad || wasStale ? 0 : 2, isBad ? .fault.reversed : .faint)) }
        if !moment.isAsking, presentation?.hasSaid("majorit") != false { items.append(majority) }
        return items
    }

    /// The items of the first line that report trouble, without the part of a verdict that is good.
    package var statusAlarms: [String] {
        let safe = safe + " "
        return statusItems.filter { $0.style.ink == .red }.map {
            $0.text.hasPrefix(safe) ? String($0.text.dropFirst(safe.count)) : $0.text
        }
    }

    /// The nodes that lead, without locked phones, which would all stay leaders.
    private var leaders: [NodeState] { clusterState.leaders.filter { !moment.setup.hasPhones || !$0.isPaused } }

    /// The number of leaders, if there are several. That is no fault: only that of the latest term can commit.
    package var leaderCount: String? {
        let count = moment.lens?.hidesCluster == true ? 0 : leaders.count
        return count < 2 ? nil : count == 2 ? "two leaders" : "\(count) leaders"
    }

    /// The leader of the latest term with its own term and commit index, and then each other leader with its term.
    private var leaderItems: [StatusItem] {
        let leaders = leaders
        let running = clusterState.nodes.filter { $0.isRunning }
        // If no node runs, use the terms on the disks.
        let term =
            leaders.first?.term ?? (running.isEmpty ? clusterState.nodes : running).map { $0.term }.max() ?? .zero
        let commit = leaders.first?.commit ?? moment.run.shownRecent.committed(in: clusterState)
        let none = clusterState.nodes.contains { $0.isUnseen } ? "leader unknown" : "no leader"
        let name = leaders.first.map { "\(symbols.star) leader \($0.id)" + ($0.isPaused ? " (paused)" : "") } ?? none
        // A phone has room only for the leader.
        let rank = moment.size.columns < 60 ? 3 : 1
        return [(name, 0, .plain), ("term \(term)", rank, Style(Ink(term))), ("commit \(commit)", rank, .faint)]
            + (isScript ? [] : leaderCount.map { [($0, rank - 1, .plain.bold)] } ?? [])
            + leaders.dropFirst().map { ("also \($0.id) in term \($0.term)", isScript ? 1 : 3, .faint) }
    }

    /// The number of voters that are a majority, or that there is none. During joint consensus, each configuration
    /// needs one.
    private var majority: StatusItem {
        guard clusterState.hasMajority else { return ("no majority", moment.isStaged ? 5 : 0, .fault) }
        let members = clusterState.members
        let sets = members.isJoint ? [members.voters, members.outgoing] : [members.voters]
        let shares = sets.map { "\(Configuration.majority(of: $0)) of \($0.count)" }
        return ("needs " + shares.joined(separator: " and "), members.isJoint && !isScript ? 2 : 5, .faint)
    }

    /// Whether Raft runs as in the paper. Only a wide terminal names the extensions that are on by default.
    private var modeText: [(text: String, rank: Int)] {
        guard !clusterState.isDerived, let mode = clusterState.settings?.mode else { return [] }
        if mode == .paper {
            return isScript ? [("as in the paper", 3)] : [("paper mode", moment.size.columns >= 80 ? 0 : 3)]
        }
        return moment.size.columns >= 100 ? [("CheckQuorum on", 4)] : []
    }

    /// The rules that are switched off. They are shown because Raft isn't safe without them.
    private var switches: [String] {
        let off = clusterState.settings?.rulesOff ?? []
        if off.isEmpty { return [] }
        if off.count == 1, moment.size.columns >= 100 { return ["WITHOUT \(off[0])"] }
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
        switch (wasFound(audit.safety.findings), wasFound(audit.clients.findings)) {
        case (true, true): return "NOT SAFE NOT LINEARIZABLE"
        // Omit `linearizable`, because the answers are linearizable only until a client reads the lost entry.
        case (true, false): return "NOT SAFE"
        case (false, true): return "\(safe) NOT LINEARIZABLE"
        case (false, false) where isStale: return "\(safe) STALE READ"
        case (false, false) where wasStale: return "\(safe) had stale read"
        // A lesson shows a word from the step on that needs it.
        case (false, false) where presentation?.hasSaid("linearizab") != false: return "\(safe) \(linearizable)"
        case (false, false): return presentation?.hasSaid("promis", "safe", "rule", "commit") != false ? safe : ""
        }
    }

    /// Whether the last read returned an old value. Always false while the screen shows an earlier moment.
    private var isStale: Bool { !moment.isPast && audit.clients.isLastReadStale }

    /// Whether any read had returned an old value by the moment on the screen.
    private var wasStale: Bool { moment.run.staleReads.first.map { $0.sequence <= clusterState.sequence } ?? false }

    /// Whether any of `findings` existed at the moment on the screen.
    private func wasFound(_ findings: [Finding]) -> Bool { findings.contains(where: moment.isShown) }

    /// The alarms of all nodes, without duplicates.
    private var alarms: [String] { Set(clusterState.nodes.flatMap { $0.report?.alarms ?? [] }).sorted() }
}
