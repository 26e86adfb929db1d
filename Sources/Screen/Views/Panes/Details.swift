import Canvas
import KeyValue
import Moment
import Painter
import RaftCore
import RaftEvents

/// The panes in their places.
package struct Details: View {
    package let moment: Moment
    let area: Rect

    /// The visible panes and their places on the screen.
    package var panes: [(Pane, Rect)] {
        if viewport.isZoomed { return [(viewport.focus, area)] }
        return area.size.rows >= 20 && area.size.columns >= Moment.fullSize.columns ? full(area) : reduced(area)
    }

    package var leftColumns: Int { max(36, min(moment.size.columns * 45 / 100, moment.size.columns - 44)) }

    /// The layout for small terminals: the nodes or the focused pane, and the events if there is room.
    private func reduced(_ area: Rect) -> [(Pane, Rect)] {
        guard area.size.rows >= clusterState.nodes.count + 7 else { return [(viewport.focus, area)] }
        var events = area
        let upper = events.takeTop(
            max(clusterState.nodes.count + 4, viewport.focus == .cluster ? area.size.rows * 2 / 3 : 0))
        guard moment.run.look != nil, viewport.focus == .nodes else {
            return [(viewport.focus == .events ? .nodes : viewport.focus, upper), (.events, events)]
        }
        // A typed board is about its logs.
        return events.size.rows >= clusterState.nodes.count + 3
            ? [(.logs, upper), (.nodes, events)] : [(.logs, upper), (.events, events)]
    }

    private func full(_ area: Rect) -> [(Pane, Rect)] {
        let (count, rows) = (clusterState.nodes.count, area.size.rows)
        // Room for the nodes pane: the frame, the heading, the nodes and usually a line with their stores. More in a
        // tall terminal.
        let top = min(rows >= 30 ? max(count + 4, rows * 2 / 5) : max(7, count + (count > 5 ? 3 : 4)), rows - 9)
        var rest = area
        var nodes = rest.takeTop(top)
        let cluster = nodes.takeLeft(leftColumns)
        let logs = rest.takeTop(max(4, min(count + 3, rows - top - 4)))
        let upper: [(Pane, Rect)] = [(.cluster, cluster), (.nodes, nodes), (.logs, logs)]
        // Without a pane of its own, the store replaces the events while it has the focus.
        guard moment.size.columns >= 110, rest.size.rows >= 8 else {
            return upper + [(viewport.focus == .store ? .store : .events, rest)]
        }
        let events = rest.takeLeft(moment.size.columns - moment.size.columns * 35 / 100)
        return upper + [(.events, events), (.store, rest)]
    }

    func draw(on canvas: inout Canvas) {
        for (pane, area) in panes where area.size.rows >= 3 {
            let drawn =
                switch pane {
                case .nodes: NodesPane(moment: moment).draw(area.size)
                case .logs: LogsPane(moment: moment).draw(area.size)
                case .store: StorePane(moment: moment).draw(area.size)
                case .events: EventsPane(moment: moment).draw(area.size)
                case .cluster: ClusterPane(moment: moment).draw(area.size)
                }
            canvas.draw(drawn, row: area.row, column: area.column)
        }
    }

    func target(row: Int, column: Int, isTap: Bool) -> MouseTarget? {
        guard let (pane, area) = panes.first(where: { $0.1.contains(row: row, column: column) }) else { return nil }
        let (row, column) = (row - area.row, column - area.column)
        let item: MouseTarget? =
            switch pane {
            case .cluster: ClusterPane(moment: moment).target(row: row, column: column, in: area.size, isTap: isTap)
            case .nodes: NodesPane(moment: moment).target(row: row, in: area.size)
            case .events: EventsPane(moment: moment).target(row: row, in: area.size)
            case .logs, .store: nil
            }
        return item ?? .pane(pane)
    }

    /// Returns how far the logs must be scrolled back to show an entry; `nil` if it is among the last ones.
    package func entriesBack(toShow index: LogIndex) -> Int? {
        let window = LogsPane(moment: moment).logWindow(columns: area.size.columns - 2)
        guard index > .zero, index.rawValue < window.first else { return nil }
        let room = window.last - window.first + 1
        return Int(moment.run.longestLog - min(moment.run.longestLog, index.rawValue + room / 2))
    }
}

// The helpers of the panes that have a row for each node.
extension View {
    /// Returns the nodes that fit into `rows`, including the selected one.
    func visibleNodes(rows: Int) -> ArraySlice<NodeState> {
        let nodes = clusterState.nodes
        guard nodes.count > rows else { return nodes[...] }
        guard rows > 0 else { return [] }
        let index = nodes.firstIndex { $0.id == viewport.selected } ?? 0
        let first = min(max(0, index - rows / 2), nodes.count - rows)
        return nodes[first..<first + rows]
    }

    /// Returns the end of the title of a pane with room for this many nodes: `, 2 of 5 nodes`; empty if all fit.
    func hiddenNodesNote(rows: Int) -> String {
        let count = clusterState.nodes.count
        return count > rows ? ", \(max(0, rows)) of \(count) nodes" : ""
    }

    /// Returns a node's name and the sign of its role.
    func label(of node: NodeState) -> StyledText {
        let (sign, _, style) = symbols.appearance(of: node)
        return [
            ("\(node.id)", node.id == viewport.selected ? style.bold : style), (" ", .plain),
            (sign, style),
        ]
    }

    /// Returns a key with its value. A `?` marks a key that a client outside this program has changed. The audit
    /// doesn't check such keys.
    func pair(_ key: Bytes, in store: StoreState) -> String {
        let value = (store[key] ?? []).abridged
        return (clusterState.foreignKeys.contains(key) ? "?" : "") + "\(Word.shown(key))=\(Word.shown(value))"
    }
}
