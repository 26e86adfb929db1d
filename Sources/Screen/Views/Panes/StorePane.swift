import Canvas
import KeyValue
import Moment
import Picture
import RaftEvents

/// The keys and values of each node.
struct StorePane: View {
    let moment: Moment

    func draw(_ size: Size) -> Canvas {
        let note = clusterState.foreignKeys.isEmpty ? "" : "? another client's: not checked"
        let hidden = clusterState.isDerived ? "" : hiddenNodesNote(rows: size.rows - 2)
        var canvas = moment.framed(.store, size, title: "Store" + hidden, note: note)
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
