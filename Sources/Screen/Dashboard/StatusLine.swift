import Canvas
import ClusterControl
import Painter
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

// The first line of the screen.

extension Model {
    /// A part of the first line. If there isn't enough room, those with the highest rank are left out first.
    private typealias StatusItem = (text: String, rank: Int, style: Style)

    /// Draws the first line: the leader with its term and commit index, the audit's verdict, and the clock's rate.
    func drawStatus(on canvas: inout Canvas) {
        let clock = clockStatus
        let room = size.columns - Glyph.width(of: clock.text)
        let items = statusItems
        for rank in stride(from: 5, through: -1, by: -1) {
            let separator: StyledText = [(rank < 0 ? "  " : " \(symbols.separator) ", .faint)]
            let parts = items.filter { $0.rank <= max(0, rank) }.map { [($0.text, $0.style)] as StyledText }
            let text = Array(parts.joined(separator: separator))
            guard rank < 0 || text.reduce(2, { $0 + Glyph.width(of: $1.text) }) <= room else { continue }
            canvas.write(text, row: 0, column: 1, limit: room - 2, cutMark: "…")
            break
        }
        canvas.writeRight(clock.text, row: 0, before: size.columns, style: clock.style)
    }

    /// The clock's state. It stands out while the clock is frozen or the screen shows an earlier moment.
    var clockStatus: (text: String, style: Style) {
        let isShort = size.columns < 60
        if past != nil {
            return (isShort ? " PAST " : " PAST \(now.clockText) \(symbols.separator) End: now ", .plain.bold.reversed)
        }
        guard clusterState.rate == 0 else {
            return (display.isWriting ? "END OF YOUR SCRIPT " : rateText + " ", .plain)
        }
        // In a lesson, the clock is frozen while the presenter speaks. That needs no warning.
        if lecture?.isPresenting == true { return (isShort ? "Page Down " : "n or Page Down ", .plain) }
        let hint = isShort ? "" : "\(symbols.separator) \(size.columns < 120 ? "Space" : "Space continues") "
        return (" FROZEN " + hint, .plain.bold.reversed)
    }

    private var statusItems: [StatusItem] {
        if lens?.hidesCluster == true { return [("only what \(viewport.selected) knows", 0, .plain.bold)] }
        let count = clusterState.nodes.count
        var items: [StatusItem] = clusterState.began?.engine.map { [($0, 2, .faint)] } ?? []
        // In a lesson, these would come and go with the items that a question hides.
        if lecture == nil {
            items += (items.isEmpty ? [("raft-tui", 5, .faint)] : []) + [(count.of("node", "nodes"), 4, .faint)]
        }
        if case .checks(let node?) = lens { items.append(("only \(node)", 0, .plain.bold)) }
        items += leaderItems
        if let reason = display.asciiReason { items.append(("ASCII: \(reason)", 1, .faint)) }
        if canBranch { items.append(("SIMULATED", 1, .faint)) }
        if audit.isMidway { items.append(("WATCHED", 3, .faint)) }
        items += modeText.map { ($0.text, $0.rank, .faint) }
        if let loss = clusterState.links.values.map({ $0.loss }).max(), loss > 0, !display.showsDetails {
            items.append(("loss \(PercentText.text(of: loss))", 1, .fault))
        }
        items += switches.map { ($0, size.columns < 60 ? 1 : 0, .fault) }
        // There is no verdict before the cluster has started.
        guard count > 0 else { return items }
        let isBad = wasFound(audit.findings) || isStale || !alarms.isEmpty
        if !verdict.isEmpty { items.append((verdict, isBad ? 0 : 2, isBad ? .fault.reversed : .faint)) }
        if !isAsking, lecture?.hasSaid("majorit") != false { items.append(majority) }
        return items
    }

    /// The items of the first line that report trouble, without the part of a verdict that is good.
    var statusAlarms: [String] {
        let safe = "safe \(symbols.tick) "
        return statusItems.filter { $0.style.ink == .red }.map {
            $0.text.hasPrefix(safe) ? String($0.text.dropFirst(safe.count)) : $0.text
        }
    }

    /// The leader of the latest term with its own term and commit index, and then each other leader with its term.
    private var leaderItems: [StatusItem] {
        // Locked phones would all stay leaders.
        let leaders = clusterState.leaders.filter { !hasPhones || !$0.isPaused }
        let running = clusterState.nodes.filter { $0.isRunning }
        // If no node runs, use the terms on the disks.
        let term =
            leaders.first?.term ?? (running.isEmpty ? clusterState.nodes : running).map { $0.term }.max() ?? .zero
        let commit = leaders.first?.commit ?? shownRecent.committed(in: clusterState)
        let none = clusterState.nodes.contains { $0.isUnseen } ? "leader unknown" : "no leader"
        let name = leaders.first.map { "\(symbols.star) leader \($0.id)" + ($0.isPaused ? " (paused)" : "") } ?? none
        // A phone has room only for the leader.
        let rank = size.columns < 60 ? 3 : 0
        return [(name, 0, .plain), ("term \(term)", rank, Style(Ink(term))), ("commit \(commit)", rank, .faint)]
            + leaders.dropFirst().map { ("also \($0.id) in term \($0.term)", display.showsDetails ? 1 : 3, .faint) }
    }

    /// The number of voters that are a majority, or that there is none. During joint consensus, each configuration
    /// needs one.
    private var majority: StatusItem {
        guard clusterState.hasMajority else { return ("no majority", lecture == nil ? 1 : 5, .fault) }
        let members = clusterState.members
        let sets = members.isJoint ? [members.voters, members.outgoing] : [members.voters]
        let shares = sets.map { "\(Configuration.majority(of: $0)) of \($0.count)" }
        return ("needs " + shares.joined(separator: " and "), members.isJoint && lecture == nil ? 2 : 5, .faint)
    }

    /// Whether Raft runs as in the paper. Only a wide terminal names the extensions that are on by default.
    private var modeText: [(text: String, rank: Int)] {
        guard !clusterState.isDerived, let mode = clusterState.settings?.mode else { return [] }
        if mode == .paper {
            return [
                (lecture == nil ? "CheckQuorum off" : "as in the paper", size.columns >= 100 ? 2 : 3)
            ]
        }
        return size.columns >= 100 ? [("CheckQuorum on", 4)] : []
    }

    /// The rules that are switched off. They are shown because Raft isn't safe without them.
    private var switches: [String] {
        let off = clusterState.settings?.rulesOff ?? []
        if off.isEmpty { return [] }
        if off.count == 1, size.columns >= 100 { return ["WITHOUT \(off[0])"] }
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
        case (false, false) where lecture?.hasSaid("linearizab") != false: return "\(safe) \(linearizable)"
        case (false, false): return lecture?.hasSaid("promis", "safe", "rule", "commit") != false ? safe : ""
        }
    }

    /// Whether the last read returned an old value. Always false while the screen shows an earlier moment.
    private var isStale: Bool { past == nil && audit.clients.isLastReadStale }

    /// Whether any read had returned an old value by the moment on the screen.
    private var wasStale: Bool { staleReads.first.map { $0.sequence <= clusterState.sequence } ?? false }

    /// Whether any of `findings` existed at the moment on the screen.
    private func wasFound(_ findings: [Finding]) -> Bool { findings.contains(where: isShown) }

    /// Whether a finding existed at the moment on the screen.
    func isShown(_ finding: Finding) -> Bool { past == nil || finding.sequence <= clusterState.sequence }

    /// Whether a node's entry is part of a violation.
    func isAtFault(_ index: LogIndex, of node: NodeID) -> Bool {
        audit.safety.findings.contains { $0.entry == index && $0.nodes.contains(node) && isShown($0) }
    }
}
