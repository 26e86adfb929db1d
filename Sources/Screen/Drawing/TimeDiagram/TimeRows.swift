import RaftCore

/// The rows of a time diagram, from the top: faults and idle times, clients, nodes with gaps for their messages, and a
/// legend.
struct TimeRows {
    private(set) var rows: [TimeColumns.Track: Int] = [:]
    /// The clients' tracks that have a row, from the top.
    let clients: [TimeColumns.Track]
    /// The rows from the first client to the last node.
    let body: Range<Int>
    /// The distance between two nodes' rows. At 1, there is no room for messages.
    let pitch: Int
    /// `nil` if there is no room for it.
    let legend: Int?

    private static let pitchMax = 5

    /// - Parameter clients: The tracks with a visible call, that with the latest call last.
    init(height: Int, nodes: [NodeID], clients: [TimeColumns.Track]) {
        let gaps = max(1, nodes.count - 1)
        // Clients have two rows even if they need none, so that the lanes don't move with the first call.
        let spare = height - nodes.count - 1 - (height >= 2 * nodes.count + 1 ? gaps : 0)
        let clientRows = max(0, min(max(2, clients.count), max(min(2, spare), (spare - 2) / 2)))
        self.clients = clients.suffix(clientRows).sorted { $0.order < $1.order }
        var rest = max(0, height - nodes.count - 1 - clientRows)
        pitch = min(TimeRows.pitchMax, 1 + max(rest >= gaps ? 1 : 0, (rest - 1) / gaps))
        rest -= (pitch - 1) * (nodes.count - 1)
        let first = 1 + clientRows + (rest >= 3 ? 1 : 0)
        rows[.faults] = 0
        for (offset, track) in self.clients.enumerated() { rows[track] = 1 + offset }
        for (offset, node) in nodes.enumerated() { rows[.node(node)] = first + offset * pitch }
        body = 1..<first + max(0, nodes.count - 1) * pitch + 1
        legend = rest >= 1 ? height - 1 : nil
        for (offset, node) in nodes.enumerated() where pitch > 1 && first + offset * pitch + 1 < legend ?? height {
            rows[.tallies(node)] = first + offset * pitch + 1
        }
    }
}

extension TimeColumns.Track {
    fileprivate var order: String { if case .client(let name, let row) = self { "\(name) \(row)" } else { "" } }
}
