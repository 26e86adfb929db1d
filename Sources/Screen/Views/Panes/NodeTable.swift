import Canvas
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

/// The table of nodes in the pane Cluster, in the words of their cards.
struct NodeTable: View {
    let moment: Moment
    let cards: [Picture.Card]
    let area: Rect

    /// A column with a value for each node, aligned to the right.
    private struct Column {
        let title: String
        let values: [String]

        var width: Int { values.reduce(title.count) { max($0, $1.count) } + 1 }
    }

    /// The width of a node's name and role, and the least width of its status.
    private static let nameWidth = 13
    private static let statusWidth = 13

    var rows: NodeRows { NodeRows(cards, selected: viewport.selected, in: area) }

    /// The term, the last index and the commit index, and as many other columns as fit.
    private var columns: [Column] {
        func column(_ title: String, isKnown: Bool = true, _ value: (NodeState) -> String?) -> Column {
            Column(title: title, values: clusterState.nodes.map { isKnown && !$0.isUnseen ? value($0) ?? "–" : "?" })
        }
        let peers = clusterState.leader?.peers ?? [:]
        // A node keeps its commit index and its applied index only in memory.
        var columns = [
            column("term") { "\($0.term)" }, column("last") { "\($0.log.last)" },
            column("commit") { $0.isRunning ? "\($0.commit)" : nil },
            column("applied", isKnown: !clusterState.isDerived) { $0.isRunning ? "\($0.applied)" : nil },
        ]
        if !clusterState.isOnlyAsked {
            columns += [
                column("disk", isKnown: !clusterState.isDerived) { "\($0.durable)" },
                column("vote") { $0.vote?.description },
                column("next") { peers[$0.id].map { "\($0.next)" } },
                column("match") { peers[$0.id].map { "\($0.match)" } },
            ]
        }
        let room = area.size.columns - NodeTable.nameWidth - NodeTable.statusWidth
        while columns.count > 3, columns.reduce(0, { $0 + $1.width }) > room { columns.removeLast() }
        return columns
    }

    func draw(on canvas: inout Canvas) {
        let columns = columns
        func write(_ texts: [String], row: Int, style: Style, on canvas: inout Canvas) -> Int {
            var end = area.column + NodeTable.nameWidth
            for (column, text) in zip(columns, texts) where end + column.width <= area.columns.upperBound {
                end += column.width
                canvas.writeRight(text, row: row, before: end, style: style)
            }
            return end + 2
        }
        canvas.write("node", row: area.row, column: area.column + 1, style: .faint)
        let start = write(columns.map { $0.title }, row: area.row, style: .faint, on: &canvas)
        let room = area.columns.upperBound - start
        canvas.write(["status"].fitting(room) ?? "", row: area.row, column: start, style: .faint)
        rows.draw(on: &canvas) { place, row, canvas in
            let (card, node) = (cards[place], clusterState.nodes[place])
            let isAsking = card.role == .follower && node.role == .precandidate
            let role =
                (isAsking ? ["pre-candidate", "pre-vote"] : card.role.words).fitting(NodeTable.nameWidth - 4) ?? ""
            canvas.write("\(card.id) \(role)", row: row, column: area.column + 1, style: card.style)
            _ = write(columns.map { $0.values[place] }, row: row, style: node.isRunning ? .plain : .faint, on: &canvas)
            canvas.write(status(of: card, node, width: room), row: row, column: start, limit: room, cutMark: "…")
        }
    }

    /// Returns the card's timer and its fact. If only one fits, a follower that has nothing unusual keeps its timer.
    private func status(of card: Picture.Card, _ node: NodeState, width: Int) -> StyledText {
        if clusterState.isOnlyAsked, node.isRunning, let report = node.report {
            let text = (report.alarms + [ByteCount.text(of: report.size)]).joined(separator: " ")
            return [(text, report.alarms.isEmpty ? .plain : .fault)]
        }
        var timer: StyledText = card.condition.map { [($0.words.fitting(width) ?? "", .faint)] } ?? []
        if let share = card.timer {
            let gauge = Spark.gauge(share, width: max(0, min(8, width)), isASCII: symbols.isASCII)
            timer = [(gauge.filled, .plain), (gauge.empty, .faint)]
        }
        guard let fact = card.fact else { return timer }
        let style: Style = fact.isFault ? .fault : .plain
        if !timer.isEmpty, let words = card.factWords.prefix(2).first(where: { timer.width + $0.width < width }) {
            return timer + [(" " + words, style)]
        }
        let isCalm = card.role == .follower && !fact.isUnusual && card.condition != .timerUnknown
        return isCalm ? timer : [(card.factWords.fitting(width) ?? "", style)]
    }

}

extension Picture.Card {
    /// The style of the node's role in a line of text.
    var style: Style {
        role.isFault ? .fault : Style(Ink(term ?? .zero), isBold: role == .leader || role == .candidate)
    }
}
