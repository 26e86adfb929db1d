import RaftCore
import RaftEvents

/// Finds where a test begins to stop all its nodes. Since 2025, tests do that before they report a failure, in the order
/// of the nodes' numbers. The other nodes go on meanwhile, but their messages don't explain the failure.
struct Shutdown {
    private var running = NodeSet()
    private var last: (node: NodeID, at: Instant)?

    /// The longest time that a test takes to stop a server's process.
    private static let stopMax = Interval.seconds(2)

    /// True while all nodes are stopped.
    var isComplete: Bool { last != nil && running.isEmpty }

    /// Handles the next event. Returns whether a shutdown may begin with it.
    mutating func mayBegin(with event: Event) -> Bool {
        switch event.kind {
        case .node(let node, _, .started):
            running.insert(node)
            last = nil
            return false
        case .node(let node, _, .stopped):
            running.remove(node)
            defer { last = (node, event.at) }
            return last.map { node < $0.node || event.at - $0.at > Shutdown.stopMax } ?? true
        default: return false
        }
    }
}

extension Event {
    var reportsFailure: Bool { if case .printed(let line) = kind { line.reportsFailure } else { false } }
}

extension [Event] {
    /// The last event of a failed test before it has stopped its nodes; `nil` if no test reports a failure.
    package var lastMoment: Event? {
        guard let failure = firstIndex(where: \.reportsFailure) else { return nil }
        var shutdown = Shutdown()
        var first = failure
        for index in startIndex..<failure where shutdown.mayBegin(with: self[index]) { first = index }
        return shutdown.isComplete ? self[Swift.max(first - 1, startIndex)] : self[failure]
    }
}
