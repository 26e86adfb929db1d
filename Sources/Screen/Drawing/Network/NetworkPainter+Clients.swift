import Canvas
import ScreenContent

// Each client as a tab at the tile of the node that it asks.

extension NetworkPainter {
    mutating func drawTabs() {
        for client in picture.clients {
            guard let tile = client.node.flatMap({ tiles[$0] }) else { continue }
            drawTab(of: client, at: tile.tab)
        }
    }

    /// Draws a client that is looking for a leader in the middle. The headline also shows its call, if there is no room.
    mutating func drawSearchingClient() {
        guard let client = picture.clients.first(where: { $0.node == nil }), let tile = tiles.values.first else {
            return
        }
        let middle = Rect(row: 0, column: 0, size: room.size).centre
        let place = room.place(for: tile.tab.size, near: middle, reach: room.size.columns / 2) { _, _, use in
            use == .wall ? nil : 0
        }
        if let place { drawTab(of: client, at: place.rect) }
    }

    private mutating func drawTab(of client: Picture.Client, at place: Rect) {
        let text = client.tab(columns: place.size.columns)
        canvas.write(text, row: place.row, column: place.column, limit: place.size.columns)
        room.take(place)
    }
}
