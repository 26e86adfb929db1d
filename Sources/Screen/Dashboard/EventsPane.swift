import Canvas
import Explanations
import KeyValue
import Picture
import RaftCore
import RaftEvents

// The events pane, and the pane with each node's store.

extension Model {
    func eventsPane(_ size: Size) -> Canvas {
        let lines = shownLines
        let back = min(viewport.eventsBack, max(0, lines.count - 1))
        let (filter, isNegative) = (viewport.filter, viewport.filter.first == "!")
        var title =
            filter.isEmpty ? "Events" : "Events with\(isNegative ? "out '\(filter.dropFirst())'" : " '\(filter)'")"
        if back > 0 { title += ", \(back) back" }
        let dropped = clusterState.droppedEvents > 0 ? "\(clusterState.droppedEvents) dropped" : ""
        var canvas = framed(.events, size, title: title, note: dropped)
        for (offset, line) in eventRows(in: size).enumerated() {
            draw(line, row: 1 + offset, on: &canvas)
        }
        return canvas
    }

    /// Returns the lines that fit into `rows`, at the current scroll position.
    func visibleLines(rows: Int) -> ArraySlice<EventLog.Line> {
        let lines = shownLines
        return lines.dropLast(min(viewport.eventsBack, max(0, lines.count - 1))).suffix(rows)
    }

    /// Returns the rows of a pane of this size. On a narrow screen, an event takes several rows, and has no time.
    func eventRows(in pane: Size) -> [EventLog.Line] {
        let (lines, room) = (visibleLines(rows: pane.rows - 2), pane.rows - 2)
        guard isNarrow, room > 1 else { return Array(lines) }
        var rows: [EventLog.Line] = []
        for line in lines.reversed() where rows.count < room {
            let parts = line.wrapped(columns: pane.columns - 2)
            // An event that doesn't fit any more is shortened to one row.
            rows = (rows.count + parts.count <= room ? parts : rows.isEmpty ? Array(parts[..<room]) : [line]) + rows
        }
        return rows
    }

    private func draw(_ line: EventLog.Line, row: Int, on canvas: inout Canvas) {
        let room = canvas.inside.columns
        let time = isNarrow ? "" : line.at.clockText + " "
        let start = canvas.write(time, row: row, column: 1, style: .faint, limit: room)
        let style: Style =
            switch line.weight {
            case .background, .normal: .plain
            case .important: .plain.bold
            case .alarming: Style(.red, isBold: true)
            }
        let limit = room + 1 - start
        canvas.write(
            line.text(columns: limit, ellipsis: symbols.ellipsis), row: row, column: start, style: style, limit: limit,
            cutMark: symbols.ellipsis)
        if line.nodes.contains(viewport.selected), line.nodes.count < 3, canvas.size.columns >= 70, !isNarrow {
            canvas.restyle(row: row, columns: 1..<start - 1) { $0 = Style(.sky, isBold: true) }
        }
    }

    func storePane(_ size: Size) -> Canvas {
        let note = clusterState.foreignKeys.isEmpty ? "" : "? another client's: not checked"
        let hidden = clusterState.isDerived ? "" : hiddenNodesNote(rows: size.rows - 2)
        var canvas = framed(.store, size, title: "Store" + hidden, note: note)
        if clusterState.isDerived {
            drawClientStore(on: &canvas)
            return canvas
        }
        let leader = clusterState.leader
        let differing = clusterState.differingKeys(limit: 8)
        for (offset, node) in visibleNodes(rows: canvas.inside.rows).enumerated() {
            let row = 1 + offset
            let (sign, _, style) = symbols.appearance(of: node)
            canvas.write("\(node.id) \(sign)", row: row, column: 1, style: style)
            drawStore(of: node, leader, differing: differing, row: row, on: &canvas)
        }
        return canvas
    }

    /// Draws what clients know of the store, a key a line, because messages don't show the nodes' stores.
    private func drawClientStore(on canvas: inout Canvas) {
        let (rows, limit) = (canvas.inside.rows, canvas.size.columns - 2)
        canvas.write("as clients have seen it last", row: 1, column: 1, style: .faint, limit: limit)
        for (offset, key) in clusterState.clientStore.keys(limit: max(0, rows - 1)).enumerated() {
            let pair = pair(key, in: clusterState.clientStore)
            canvas.write(pair, row: 2 + offset, column: 1, limit: limit, cutMark: symbols.ellipsis)
        }
    }

    /// Draws a node's store. Differences from the leader's store are highlighted. In a short row, they come first.
    private func drawStore(
        of node: NodeState, _ leader: NodeState?, differing: [Bytes], row: Int, on canvas: inout Canvas
    ) {
        let edge = canvas.size.columns - 1
        guard node.isRunning else {
            let text =
                node.isStarting ? "starting" : clusterState.isForeign ? "on disk" : "lost, rebuilt at restart"
            canvas.write(text, row: row, column: 7, style: .faint, limit: edge - 7)
            return
        }
        var keys = node.store.keys(limit: NodeKeyframe.storeMax)
        if keys.reduce(6, { $0 + 1 + Glyph.width(of: pair($1, in: node.store)) }) > edge {
            keys = differing.filter { node.store[$0] != nil } + keys.filter { !differing.contains($0) }
        }
        var text: StyledText = keys.map { key in
            let isSame = leader?.store.differs(from: node.store, in: key) != true
            return ((key == keys[0] ? "" : " ") + pair(key, in: node.store), isSame ? .plain : .plain.bold)
        }
        if clusterState.isOnlyAsked || node.store.isEmpty {
            text = [(clusterState.isOnlyAsked ? "not shown: keys lists its keys" : "empty", .faint)]
        } else if node.store.count > keys.count || !node.store.isWhole {
            text.insert((node.store.size + (keys.isEmpty ? "" : ": "), .faint), at: 0)
        }
        canvas.write(text, row: row, column: 7, limit: edge - 7, cutMark: symbols.ellipsis)
    }
}
