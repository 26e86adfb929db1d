import Canvas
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

    /// The rank of the items that always keep their place, and that of trouble.
    private static let fixed = -3
    private static let alarming = -2
    private static let notable = -1

    /// Draws the first line: the leader, the highest term and commit index, the audit's verdict, and the clock's rate.
    package func draw(on canvas: inout Canvas) {
        var clock = clockStatus
        // The automatic rate changes its width, which must not rearrange the line.
        var room = moment.size.columns - max(Glyph.width(of: clock.text), moment.paceControl == .none ? 0 : 12)
        var items = statusItems
        func separator(before item: StatusItem, isTight: Bool) -> String {
            let keepsPlace = item.rank == Self.fixed || item.rank >= 0 && item.text.hasPrefix("safe ")
            return isTight && !keepsPlace ? "  " : " \(symbols.separator) "
        }
        func text(isTight: Bool) -> StyledText {
            items.enumerated().flatMap { place, item -> StyledText in
                (place == 0 ? [] : [(separator(before: item, isTight: isTight), .faint)]) + [(item.text, item.style)]
            }
        }
        func fits(isTight: Bool) -> Bool { text(isTight: isTight).width < room }
        // Before an important item is left out, the separators become narrower, and the verdict shorter.
        while let rank = items.map({ $0.rank }).max(), rank > Self.fixed, !fits(isTight: rank <= 2),
            let last = items.lastIndex(where: { $0.rank == rank })
        {
            if rank <= 2, let verdict = items.firstIndex(where: { $0.text == "\(safe) linearizable \(symbols.tick)" }) {
                items[verdict].text = safe
                items[verdict].rank = 1
            } else if items[last].text == safe, let mode = items.firstIndex(where: { $0.text == "paper mode" }) {
                items[mode].text = "paper"
            } else if let verdict = items.firstIndex(where: { $0.rank < 0 && $0.text.hasPrefix(safe + " ") }), rank <= 0
            {
                items[verdict].text.removeFirst(safe.count + 1)
            } else if rank == Self.alarming, items.count(where: { $0.rank == rank }) == 1 {
                break
            } else {
                items.remove(at: last)
            }
        }
        // An alarm matters more than the time of an earlier moment.
        if moment.isPast, !fits(isTight: true) {
            clock.text = " PAST "
            room = moment.size.columns - clock.text.count
        }
        canvas.write(text(isTight: !fits(isTight: false)), row: 0, column: 0, limit: room - 1, cutMark: "…")
        canvas.writeRight(clock.text, row: 0, before: moment.size.columns, style: clock.style)
    }

    private var safe: String { "safe \(symbols.tick)" }

    /// The clock's state. It stands out while the clock is frozen or the screen shows an earlier moment.
    package var clockStatus: (text: String, style: Style) {
        let isShort = moment.size.columns < 60
        if moment.isPast {
            let key = moment.hasConsole ? "Esc Esc" : "Esc"
            // The label of a what-if needs the room.
            let hint = moment.run.isWhatIf && moment.size.columns < 100 ? key : key + ": now"
            return (isShort ? " PAST " : " PAST \(now.clockText) \(symbols.separator) \(hint) ", .plain.bold.reversed)
        }
        guard clusterState.rate == 0 else {
            return ((moment.activity.task?.clockWord ?? moment.rateText) + " ", .plain)
        }
        // In a lesson, the clock is frozen while the presenter speaks. That needs no warning.
        if presentation?.isPresenting == true { return (isShort ? "n: next " : "n or Page Down ", .plain) }
        let key = moment.hasConsole ? "Ctrl-S" : "Space"
        let hint = isShort ? "" : "\(symbols.separator) \(key)\(moment.size.columns < 120 ? "" : " continues") "
        return (" FROZEN " + hint, .plain.bold.reversed)
    }

    private var whatIf: StatusItem { (" WHAT IF ", Self.fixed, .plain.bold.reversed) }

    private var isTitleFirst: Bool { moment.size.columns >= 120 && !isScript && !clusterState.isForeign }

    /// The first item includes the margin.
    private var statusItems: [StatusItem] {
        if moment.lens?.hidesCluster == true {
            return (moment.run.isWhatIf ? [whatIf] : []) + [
                (" only what \(viewport.selected) knows", Self.fixed, .plain.bold)
            ]
        }
        let count = clusterState.nodes.count
        var title: [StatusItem] = clusterState.began?.engine.map { [($0, 2, .faint)] } ?? []
        // In a lesson, these would come and go with the items that a question hides.
        if !moment.activity.isScript {
            title +=
                (moment.size.columns >= 130 && isTitleFirst ? [("raft-tui", 5, .faint)] : []) + [
                    (count.of("node", "nodes"), 4, .faint)
                ]
        }
        // Nothing that may be left out comes before the term and the commit index.
        if isTitleFirst { title[0].text = " " + title[0].text }
        var items = isTitleFirst ? title.map { ($0.text, Self.fixed, $0.style) } + leaderItems : leaderItems + title
        if case .checks(let node?) = moment.lens { items.append(("only \(node)", Self.notable, .plain.bold)) }
        if let reason = moment.display.asciiReason { items.append(("ASCII: \(reason)", 1, .faint)) }
        if moment.run.isWhatIf { items.insert(whatIf, at: isTitleFirst ? title.count : 0) }
        if moment.canBranch { items.append(("SIMULATED", moment.run.isWhatIf ? 3 : 1, .faint)) }
        if audit.isMidway { items.append(("WATCHED", 3, .faint)) }
        items += modeText.map { ($0.text, $0.rank, .faint) }
        if let loss = clusterState.links.values.map({ $0.loss }).max(), loss > 0 {
            let isEven = clusterState.links.values.count { $0.loss == loss } == count * (count - 1)
            items.append(("loss \(isEven ? "" : "up to ")\(PercentText.text(of: loss))", 1, .fault))
        }
        items += switches.map { ($0, moment.size.columns < 60 ? 1 : Self.notable, .fault) }
        // There is no verdict before the cluster has started.
        guard count > 0 else { return items }
        let isBad = wasFound(audit.findings) || isStale || !alarms.isEmpty
        let isLost = moment.run.shownRecent.peaks.lostCommit(in: clusterState) != nil
        if isLost { items.append(("COMMIT LOST", isBad ? Self.notable : Self.alarming, .fault.reversed)) }
        if !verdict.isEmpty, isBad || !isLost {
            // The verdict follows the commit index, so that it stays in its place when other items come and go.
            let place = items.firstIndex { $0.text.hasPrefix("commit ") }.map { $0 + 1 } ?? items.count
            let rank = wasStale ? Self.notable : 2
            items.insert(isBad ? (verdict, Self.alarming, .fault.reversed) : (verdict, rank, .faint), at: place)
        }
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

    /// The leader, and the highest term and commit index so far. Then what is unusual about the leaders.
    private var leaderItems: [StatusItem] {
        let recent = moment.run.shownRecent
        let names = moment.run.spokenNames
        let replaced = NodeSet(leaders.filter { recent.isReplaced($0, in: clusterState) }.map { $0.id })
        let leader = leaders.first { !replaced.contains($0.id) }
        let term = recent.peaks.term
        // If the leader's term isn't the highest, the line shows it. The star and the margin make room for it.
        let margin = isTitleFirst || moment.run.isWhatIf ? "" : " "
        var name = margin + (clusterState.nodes.contains { $0.isUnseen } ? "leader unknown" : "no leader")
        if let leader {
            let words = names.put(into: "leader \(leader.id)")
            name = leader.term < term ? "\(words) t\(leader.term)" : "\(margin)\(symbols.star) \(words)"
        }
        let longest =
            names.isEmpty ? 2 : clusterState.nodes.map { Glyph.width(of: names.put(into: "\($0.id)")) }.max() ?? 0
        let width = longest + "leader  t\(term)".count
        // A phone has room only for the leader.
        let rank = moment.size.columns < 60 ? 3 : Self.fixed
        // A wide line keeps room for a second digit.
        func field(_ name: String, _ number: UInt64) -> String {
            "\(name) \(number)" + (isTitleFirst && number < 10 ? " " : "")
        }
        var items: [StatusItem] = [
            (name + String(repeating: " ", count: max(0, width - Glyph.width(of: name))), Self.fixed, .plain),
            (field("term", term.rawValue), rank, Style(Ink(term))),
            (field("commit", recent.committed(in: clusterState).rawValue), rank, .faint),
        ]
        func remark(_ text: String, _ rank: Int) { items.append((names.put(into: text), rank, .plain.bold)) }
        if let leaderCount, !isScript { remark(leaderCount, moment.size.columns < 60 ? 2 : Self.notable) }
        if let leader, leader.term < term { remark("t\(term) has no leader", 3) }
        if let leader, leader.isPaused { remark("\(leader.id) paused", Self.notable) }
        if !replaced.isEmpty { remark("\(replaced) replaced", leader == nil ? Self.notable : isScript ? 1 : 3) }
        return items
    }

    /// The number of voters that are a majority, or that there is none. During joint consensus, each configuration
    /// needs one.
    private var majority: StatusItem {
        guard clusterState.hasMajority else { return ("no majority", moment.isStaged ? 5 : Self.notable, .fault) }
        let members = clusterState.members
        let sets = members.isJoint ? [members.voters, members.outgoing] : [members.voters]
        let shares = sets.map { "\(Configuration.majority(of: $0)) of \($0.count)" }
        return ("needs " + shares.joined(separator: " and "), members.isJoint && !isScript ? 2 : 5, .faint)
    }

    private var isInCourse: Bool { isScript || moment.activity.isTask }

    /// Returns false until a lesson's or a task's own text has used the word.
    private func mayUse(_ word: String) -> Bool {
        guard let task = moment.activity.task else { return presentation?.hasSaid(word) ?? true }
        return task.paragraphs.contains { $0.split(separator: " ").contains { $0.hasPrefix(word) } }
    }

    /// Whether Raft runs as in the paper. Only a wide terminal names the extensions that are on by default.
    private var modeText: [(text: String, rank: Int)] {
        guard !clusterState.isDerived, let mode = clusterState.settings?.mode else { return [] }
        if mode == .paper {
            return isInCourse ? [("as in the paper", 3)] : [("paper mode", moment.size.columns >= 80 ? 0 : 3)]
        }
        return moment.size.columns >= 100 && mayUse("CheckQuorum") ? [("CheckQuorum on", 4)] : []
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
        switch (wasFound(audit.safety.findings), wasFound(audit.clients.findings)) {
        case (true, true): return "NOT SAFE NOT LINEARIZABLE"
        // Omit `linearizable`, because the answers are linearizable only until a client reads the lost entry.
        case (true, false): return "NOT SAFE"
        case (false, true): return "\(safe) NOT LINEARIZABLE"
        case (false, false) where isStale: return "\(safe) STALE READ"
        case (false, false) where wasStale: return "\(safe) had stale read"
        case (false, false) where mayUse("linearizab"): return "\(safe) \(linearizable)"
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

extension TaskState {
    fileprivate var clockWord: String {
        progress.phase != .resting ? "PLAYING" : showing == nil && !isSolved ? "YOUR MOVE" : "DONE"
    }
}
