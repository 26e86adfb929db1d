import RaftCore
import RaftEvents

/// The delays that a busy machine has added to a run. They cause elections that the scenario doesn't intend.
struct ExamLag {
    private var deliveries = 0
    private var lateDeliveries = 0
    private var lateAnswers = 0

    /// True if a message or an answer was late. A slower clock gives the processes more time.
    var isNoticeable: Bool { lateDeliveries + lateAnswers > 0 }

    /// True if raft-tui itself has delivered more than one message in twenty late. Late answers don't count, because
    /// they can be the program's own mistake.
    var isSevere: Bool { lateDeliveries * 20 > deliveries }

    /// - Parameter slowness: How much longer than usual the nodes' election timeouts are.
    init(in trace: [Event], slowness: Double = 1) {
        // The shortest usual election timeout.
        let limit = Interval.milliseconds(Int64(150 * slowness))
        var dues: [UInt64: (at: Instant, from: NodeID, to: NodeID)] = [:]
        var arrivals: [UInt64: Instant] = [:]
        // A node answers late if it has just started, or was paused.
        var awake: [NodeID: Instant] = [:]
        for event in trace {
            switch event.kind {
            case .sent(let sent):
                let node = sent.message.from
                dues[sent.number] = sent.due.map { ($0, node, sent.message.to) }
                let since = awake[node] ?? event.at
                awake[node] = since
                if let arrival = sent.replyTo.flatMap({ arrivals[$0] }), max(arrival, since) + limit < event.at {
                    lateAnswers += 1
                }
            case .delivered(let delivered):
                arrivals[delivered.number] = event.at
                guard let due = dues.removeValue(forKey: delivered.number) else { continue }
                deliveries += 1
                if due.at + limit < event.at { lateDeliveries += 1 }
            // The link may hold its messages from now on.
            case .link(let link): dues = dues.filter { $0.value.from != link.from || $0.value.to != link.to }
            case .lost(let lost): dues[lost.number] = nil
            case .node(let node, _, .started), .node(let node, _, .resumed): awake[node] = nil
            default: break
            }
        }
    }
}
