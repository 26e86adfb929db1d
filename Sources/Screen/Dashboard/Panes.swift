import Canvas
import Painter
import RaftCore
import RaftEvents

// The details: the places of the panes, and their frames.

extension Model {
    /// The visible panes and their places. Row 0 is the row below the status line.
    var panes: [(Pane, Rect)] {
        guard display.showsDetails else { return [] }
        var area = Rect(row: 0, column: 0, size: body)
        _ = area.takeTop(lectureRows)
        if viewport.isZoomed { return [(viewport.focus, area)] }
        return area.size.rows >= 20 && size.columns >= Model.fullSize.columns ? full(area) : reduced(area)
    }

    var leftColumns: Int { max(36, min(size.columns * 45 / 100, size.columns - 44)) }

    /// The layout for small terminals: the nodes or the focused pane, and the events if there is room.
    private func reduced(_ area: Rect) -> [(Pane, Rect)] {
        guard area.size.rows >= clusterState.nodes.count + 7 else { return [(viewport.focus, area)] }
        var events = area
        let upper = events.takeTop(
            max(clusterState.nodes.count + 4, viewport.focus == .cluster ? area.size.rows * 2 / 3 : 0))
        return [(viewport.focus == .events ? .nodes : viewport.focus, upper), (.events, events)]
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
        guard size.columns >= 110, rest.size.rows >= 8 else {
            return upper + [(viewport.focus == .store ? .store : .events, rest)]
        }
        let events = rest.takeLeft(size.columns - size.columns * 35 / 100)
        return upper + [(.events, events), (.store, rest)]
    }

    func drawPanes(on canvas: inout Canvas) {
        for (pane, area) in panes where area.size.rows >= 3 {
            let drawn =
                switch pane {
                case .nodes: nodesPane(area.size)
                case .logs: logsPane(area.size)
                case .store: storePane(area.size)
                case .events: eventsPane(area.size)
                case .cluster: clusterPane(area.size)
                }
            canvas.draw(drawn, row: 1 + area.row, column: area.column)
        }
    }

    /// Returns an empty pane with its frame.
    func framed(_ pane: Pane?, _ size: Size, title: String, note: String = "") -> Canvas {
        var canvas = Canvas(size)
        let hasFocus = pane == viewport.focus
        canvas.frame(
            hasFocus ? symbols.focusFrame : symbols.frame, title: title, note: note, style: hasFocus ? .plain : .faint,
            titleStyle: hasFocus ? .plain.bold : .plain)
        return canvas
    }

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
}
