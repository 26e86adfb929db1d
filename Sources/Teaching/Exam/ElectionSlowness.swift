import RaftCore
import RaftEvents

/// How long a scenario waits for nodes that take long to stand for election.
enum ElectionSlowness {
    /// The nodes of most programs stand for election within this time, counted from the start of their process.
    private static let usual = Interval.seconds(3)
    private static let slownessMax = 20.0

    /// Returns a script whose waits may take longer.
    static func text(_ text: String, times slowness: Double) -> String {
        guard slowness > 1 else { return text }
        return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            guard line.hasPrefix("wait"), let range = line.firstRange(of: " within "),
                let seconds = Int(line[range.upperBound...].dropLast())
            else { return String(line) }
            return "\(line[..<range.upperBound])\(Int(Double(seconds) * slowness))s"
        }.joined(separator: "\n")
    }

    /// How many times longer than usual nodes have waited until they stood for election, before they had any leader.
    static func slowness(in trace: [Event]) -> Double {
        var started: [NodeID: Instant] = [:]
        var longest = Interval.zero
        for event in trace {
            guard case .node(let node, _, let kind) = event.kind else { continue }
            switch kind {
            case .started: started[node] = event.at
            case .raft(.roleChanged(let change)) where change.role == .leader:
                return min(slownessMax, Double(longest.nanoseconds) / Double(usual.nanoseconds))
            case .raft(.roleChanged(let change)) where change.role == .candidate:
                if let start = started.removeValue(forKey: node) { longest = max(longest, event.at - start) }
            default: break
            }
        }
        return min(slownessMax, Double(longest.nanoseconds) / Double(usual.nanoseconds))
    }
}
