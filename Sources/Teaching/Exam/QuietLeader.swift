import RaftCore
import RaftEvents

/// A leader that has stepped down without a word. No message shows its new role, but a leader that goes on sends
/// heartbeats.
enum QuietLeader {
    /// The time in which a leader would have sent many heartbeats.
    private static let silence = Interval.seconds(2)

    /// Whether a node has long sent nothing as a leader, since a message with a later term reached it.
    static func hasSteppedDown(_ node: NodeID, in trace: [Event]) -> Bool {
        var messages: [UInt64: RecordedMessage] = [:]
        var (led, heard): (Term, Instant?) = (.zero, nil)
        for event in trace {
            switch event.kind {
            case .sent(let sent):
                messages[sent.number] = sent.message
                guard sent.message.from == node, [.append, .snapshot].contains(sent.message.kind) else { continue }
                (led, heard) = (sent.message.term, nil)
            case .delivered(let delivered) where delivered.to == node:
                if let message = messages.removeValue(forKey: delivered.number), message.term > led {
                    heard = heard ?? event.at
                }
            default: break
            }
        }
        guard let heard, let end = trace.last?.at else { return false }
        return heard + silence <= end
    }

    /// Returns true if a request with a later term has reached the node during its last time as the leader. Then it
    /// steps down, whatever it does with answers.
    static func wasDeposedByRequest(_ node: NodeID, in trace: [Event]) -> Bool {
        var requests: [UInt64: Term] = [:]
        var (led, isDeposed): (Term?, Bool) = (nil, false)
        for event in trace {
            switch event.kind {
            case .node(node, let term, .raft(.roleChanged(let change))):
                led = change.role == .leader ? term : nil
                if led != nil { isDeposed = false }
            case .sent(let sent) where sent.message.to == node && sent.message.isPreVote != true:
                if [.voteRequest, .append].contains(sent.message.kind) { requests[sent.number] = sent.message.term }
            case .delivered(let delivered):
                if let led, let term = requests[delivered.number], term > led { isDeposed = true }
            default: break
            }
        }
        return isDeposed
    }
}
