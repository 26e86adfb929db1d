import Canvas
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

/// A column of the table. The heading and the values are at the left, or at the right if `isNumber`.
private struct NodesColumn {
    var title: String
    /// The width of the longest value; `nil` for the rest of the pane.
    var width: Int?
    var isNumber = false
    /// The number of blank columns after it.
    var gap = 1
    /// The minimum width of the pane, without its frame, for this column.
    var paneWidth = 0
    /// Returns a node's value for a column of this width.
    var value: @Sendable (_ pane: NodesPane, _ node: NodeState, _ width: Int) -> StyledText
}

/// A table with each node's role, term, last index, commit index, and what it waits for.
struct NodesPane: View {
    let moment: Moment

    /// The columns of the table, from left to right.
    private static let nodesColumns = [
        NodesColumn(title: " node", width: 5) { pane, node, _ in
            let mark = node.id == pane.viewport.selected ? pane.symbols.selection : " "
            return [(mark, Style(.sky, isBold: true))] + pane.label(of: node)
        },
        NodesColumn(title: "role", width: 9, gap: 0) { pane, node, _ in
            let (_, word, style) = pane.symbols.appearance(of: node)
            return [(word, style)]
        },
        NodesColumn(title: "term", width: 4, isNumber: true) { _, node, _ in
            [("\(node.term)", node.isRunning ? Style(Ink(node.term)) : .faint)]
        },
        indexColumn("last", width: 5) { $0.log.last },
        // A node keeps its commit index and its applied index only in memory.
        indexColumn("commit", width: 6) { $0.isRunning ? $0.commit : nil },
        indexColumn("applied", width: 7, paneWidth: 60, isInMessages: false) { $0.isRunning ? $0.applied : nil },
        indexColumn("disk", width: 4, paneWidth: 60, isInMessages: false) { $0.durable },
        NodesColumn(title: "vote", width: 5, isNumber: true, gap: 2, paneWidth: 60) { _, node, _ in
            [(node.vote?.description ?? "-", node.isRunning ? .plain : .faint)]
        },
        NodesColumn(title: "election") { pane, node, width in
            pane.waitingText(of: node, style: pane.symbols.appearance(of: node).style, width: width)
        },
    ]

    private static func indexColumn(
        _ title: String, width: Int, paneWidth: Int = 0, isInMessages: Bool = true,
        _ index: @escaping @Sendable (NodeState) -> LogIndex?
    ) -> NodesColumn {
        NodesColumn(title: title, width: width, isNumber: true, paneWidth: paneWidth) { pane, node, width in
            guard isInMessages || !pane.clusterState.isDerived else { return [("?", .faint)] }
            return [(index(node).map { pane.end(of: $0, width: width) } ?? "-", node.isRunning ? .plain : .faint)]
        }
    }

    private func drawTable(of nodes: ArraySlice<NodeState>, on canvas: inout Canvas) {
        let edge = canvas.size.columns - 1
        var start = 1
        for column in Self.nodesColumns where column.paneWidth <= canvas.inside.columns {
            let width = column.width ?? edge - start
            let cells: [StyledText] = [[(column.title, .faint)]] + nodes.map { column.value(self, $0, width) }
            for (row, cell) in cells.enumerated() {
                let first = column.isNumber ? start + width - cell.reduce(0) { $0 + Glyph.width(of: $1.text) } : start
                canvas.write(cell, row: 1 + row, column: first, limit: edge - first, cutMark: "…")
            }
            start += width + column.gap
        }
    }

    func draw(_ size: Size) -> Canvas {
        let title =
            "Nodes" + hiddenNodesNote(rows: size.rows - 3) + (clusterState.began?.engine.map { ": \($0)" } ?? "")
        var canvas = moment.framed(.nodes, size, title: title, note: moment.loadNote)
        let inside = canvas.inside
        drawTable(of: visibleNodes(rows: inside.rows - 1), on: &canvas)
        let free = inside.rows - 1 - clusterState.nodes.count
        if free >= 1 {
            let stores =
                clusterState.isDerived
                ? [("?: messages don't show it", Style.faint)] : clusterState.isOnlyAsked ? databasesText : storesText
            canvas.write(stores, row: inside.rows, column: 2, limit: inside.columns - 1, cutMark: symbols.ellipsis)
        }
        if free >= 4 { drawActivity(row: inside.rows - 2, on: &canvas) }
        return canvas
    }

    func target(row: Int, in size: Size) -> MouseTarget? {
        row < 2 ? nil : visibleNodes(rows: size.rows - 3).dropFirst(row - 2).first.map { .node($0.id, .nodes) }
    }

    /// Returns an index in at most `width` columns. A long one is cut at the front, because logs differ at the end.
    private func end(of index: LogIndex, width: Int) -> String {
        let digits = "\(index)"
        return digits.count <= width ? digits : (symbols.isASCII ? "~" : symbols.ellipsis) + digits.suffix(width - 1)
    }

    /// Returns what the node waits for: votes, acknowledgements or its election timeout, for example.
    ///
    /// - Parameter style: The style of words.
    func waitingText(of node: NodeState, style: Style, width: Int) -> StyledText {
        if let words = waitingWords(node) { return [(words, style)] }
        if node.standing == .leader { return leadership(of: node, width: width) }
        // The election timers of etcd's nodes aren't visible.
        return clusterState.isForeign ? silenceText(of: node, width: width) : timer(of: node, width: width)
    }

    /// Returns the text in place of the election timer; `nil` if the timer or a leader's information is shown.
    private func waitingWords(_ node: NodeState) -> String? {
        if node.failure != nil { return "failed" }
        guard !node.isStarting else { return nil }
        guard node.isRunning else {
            return node.hasLeft ? "" : node.isWiped ? "wiped" : clusterState.isDerived ? "" : "on disk"
        }
        if node.isPaused { return "paused" }
        if node.disk != .ok { return node.disk.word }
        switch node.standing {
        case .leader: return node.transferTarget.map { "to \($0)" }
        case .candidate: return "has " + (node.votes?.votes ?? 0).of("vote", "votes")
        case .precandidate: return (node.votes?.votes ?? 1).of("says yes", "say yes")
        case .halted: return "halted"
        case .learner: return "learning"
        case .follower where node.hasForgottenVotes && !isOff(.rememberIdentity): return "no vote"
        case .follower, .starting, .down: return node.isTimerHeld ? "held" : nil
        }
    }

    private func isOff(_ rule: Rule) -> Bool { clusterState.settings?.rulesOff.contains(rule.name) == true }

    /// Returns the time until the node's election timeout as a bar of at most ten columns.
    private func timer(of node: NodeState, width: Int) -> StyledText {
        guard let timer = node.timer, timer.timeout > .zero, width > 0 else { return [] }
        let share = max(0, Double((timer.deadline - now).nanoseconds) / Double(timer.timeout.nanoseconds))
        return gauge(share, width: min(10, width), style: share < 0.25 ? Style(.orange) : .plain)
    }

    /// Returns a bar that is filled to this share.
    func gauge(_ share: Double, width: Int, style: Style) -> StyledText {
        let gauge = Spark.gauge(share, width: width, isASCII: symbols.isASCII)
        return [(gauge.filled, style), (gauge.empty, .faint)]
    }

    /// The stores in one line. Nodes whose stores look the same are grouped.
    var storesText: StyledText {
        let differing = clusterState.differingKeys(limit: 8)
        var groups: [(nodes: [NodeID], text: String)] = []
        for node in clusterState.nodes where node.isRunning {
            let store = node.store
            let keys = differing.filter { store[$0] != nil } + store.keys(limit: 12).filter { !differing.contains($0) }
            var pairs = keys.map { pair($0, in: store) }
            if store.count > keys.count || !store.isWhole { pairs.append(store.count > 0 ? "(\(store.size))" : "?") }
            let text = store.isEmpty ? "empty" : pairs.joined(separator: " ")
            if let index = groups.firstIndex(where: { $0.text == text }) {
                groups[index].nodes.append(node.id)
            } else {
                groups.append(([node.id], text))
            }
        }
        return groups.flatMap { nodes, text -> StyledText in
            let names = nodes.map { String($0.rawValue) }.joined(separator: ",")
            let gap = nodes == groups.first?.nodes ? "" : "  "
            return [("\(gap)n\(names) ", .faint), (text, .plain)]
        }
    }

    /// Draws commits per second and elections as small bar charts.
    private func drawActivity(row: Int, on canvas: inout Canvas) {
        let width = min(60, canvas.size.columns - 26)
        guard width >= 8 else { return }
        let rate = moment.run.chronicle.statistics.perSecond({ $0.commits }, at: now)
        let commits = Spark.line(
            moment.run.chronicle.statistics.series({ $0.commits }, width, until: now), isASCII: symbols.isASCII)
        let elections = Spark.line(
            moment.run.chronicle.statistics.series({ $0.elections }, width, until: now), isASCII: symbols.isASCII)
        canvas.write("commits/s", row: row, column: 2, style: .faint)
        canvas.write(commits, row: row, column: 13, style: Style(.green))
        canvas.write(RateText.plain((rate * 10).rounded() / 10), row: row, column: 14 + width)
        canvas.write("elections", row: row + 1, column: 2, style: .faint)
        canvas.write(elections, row: row + 1, column: 13, style: Style(.orange))
    }
}
