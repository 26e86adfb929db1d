import RaftCore
import ScreenContent

// What a click or a tap reaches.

extension Painter {
    package enum Target: Hashable, Sendable {
        /// A node's tile, row or log.
        case node(NodeID)
        case link(NodeID, NodeID)
        case message(UInt64)
        case wall
    }

    /// The distance up to which a tap reaches a link or a wall, in columns.
    private static let reach = 2.5

    /// Returns what is at a cell, or near it; `nil` if nothing is.
    ///
    /// - Parameter messages: The numbers of the messages that can be chosen. The others belong to their links.
    package func target(row: Int, column: Int, messages: [UInt64] = []) -> Target? {
        if let target = rows?.target(row: row, column: column, messages: messages) { return target }
        if let node = node(withLogAt: row) { return .node(node) }
        guard let ring = layout.ring, layout.network.contains(row: row, column: column) else { return nil }
        let point = Point(row: row - layout.network.row, column: column - layout.network.column)
        var network = NetworkPainter(picture, ring, options)
        _ = network.paint()
        let cell = Rect(row: point.row, column: point.column, rows: 1, columns: 1)
        // A sign has only one cell, so the cells beside it count, too.
        let near = network.messagePlaces.filter { messages.contains($0.number) }
            .map { (number: $0.number, gap: $0.rect.gap(to: cell)) }.filter { $0.gap.rows < 0 && $0.gap.columns < 1 }
        return near.min { $0.gap.columns < $1.gap.columns }.map { .message($0.number) }
            ?? target(at: point, in: network)
    }

    /// Returns the node whose log is in a row.
    package func node(withLogAt row: Int) -> NodeID? {
        guard let logs = layout.inside(.logs) else { return layout.hasLogsInRows ? rows?.rows.node(at: row) : nil }
        let nodes = picture.cards.map { $0.id }
        return NodeRows([nodes], selected: options.selected, in: logs, height: layout.logHeight).node(at: row)
    }

    private func target(at point: Point, in network: NetworkPainter) -> Target? {
        if let tile = network.tiles.first(where: { $0.value.contains(point) }) { return .node(tile.key) }
        if let cut = network.cutPlaces.first(where: { $0.rect.contains(point) }) {
            return .link(cut.link.one, cut.link.other)
        }
        if network.wall.covers(row: point.row, column: point.column) { return .wall }
        var nearest: (distance: Double, target: Target?) = (Painter.reach, nil)
        for link in network.reachableLinks {
            guard let path = network.path(from: link.one, to: link.other) else { continue }
            for step in 0...Int(path.length) {
                let share = Double(step) / max(1, path.length)
                // Where links cross, the one whose middle is nearer wins, because the mark of a cut is there.
                let distance = path.point(at: share).distance(to: point) + abs(share - 0.5)
                if distance < nearest.distance { nearest = (distance, .link(link.one, link.other)) }
            }
        }
        return nearest.target
    }
}
