import RaftCore
import RaftEvents

/// Checks the nodes of another program, all of whose messages are seen, by what each node knew when it sent a message.
///
/// A node knows an entry or a commit index only if an earlier message has brought it, or if it has led itself. It loses
/// an entry only to the leader of a later term (paper §5.3). So no check depends on clocks, disks or the order in which
/// messages arrive. A message may be older than its sender's state: each check leaves the later terms out.
struct AnswerAudit: Sendable {
    var requests: [UInt64: Request] = [:]
    var nodes: [NodeID: Knowledge] = [:]
    var incarnations: [NodeID: Incarnation] = [:]
    /// Whether events report when messages arrive. In recorded calls, a message may have arrived at any time since it
    /// was sent, and even if it got no answer.
    var seesArrivals = false
    /// The answers that haven't arrived yet. A message can answer several requests.
    var answers: [UInt64: [Answer]] = [:]
    /// The originals of the messages that a command has doubled, by the numbers of the copies.
    var originals: [UInt64: UInt64] = [:]
    /// The situations of the nodes so far.
    var situations: Set<Situation> = []
    /// The first entry that any leader has sent. Nodes can begin with entries before it, such as the list of members.
    var firstSent = LogIndex(UInt64.max)
    /// The number of followers that must have an entry before it is committed.
    let followersNeeded: Int
    let followers: Int

    init(nodes: Int) { (followersNeeded, followers) = (nodes / 2, nodes - 1) }

    /// Notes that the links between the nodes are this program's own.
    mutating func seeArrivals() { seesArrivals = true }

    /// Removes a message that won't arrive.
    mutating func remove(_ lost: MessageLost) {
        let number = originals.removeValue(forKey: lost.number) ?? lost.number
        guard !originals.values.contains(number) else { return }
        (requests[number], answers[number]) = (nil, nil)
    }

    /// Notes that a message has arrived.
    mutating func deliver(_ delivered: MessageDelivered, sequence: UInt64) {
        let number = originals.removeValue(forKey: delivered.number) ?? delivered.number
        for answer in answers.removeValue(forKey: number) ?? [] { noteArrival(of: answer, at: sequence) }
        guard seesArrivals, let request = requests[number] else { return }
        learn(from: request.message)
    }

    /// Notes that a node's process has started, with what is on its disk. A node with another disk has promised
    /// nothing.
    mutating func start(_ node: NodeID, _ incarnation: Incarnation, sequence: UInt64) {
        if incarnations.updateValue(incarnation, forKey: node) ?? incarnation != incarnation {
            nodes[node] = Knowledge()
            requests = requests.filter { $0.value.message.to != node }
        }
        nodes[node]?.restart(at: sequence)
    }

    mutating func check(_ sent: MessageSent, sequence: UInt64) -> Finding? {
        if let original = sent.copyOf {
            originals[sent.number] = original
            return nil
        }
        let message = sent.message
        switch message.kind {
        case .append, .snapshot: return checkLeader(sent, message, sequence)
        case .voteRequest where message.isPreVote != true:
            requests[sent.number] = Request(message: message, sequence: sequence)
            return message.isStray == true ? nil : checkCandidate(message, sequence)
        default:
            guard let request = sent.replyTo.flatMap({ requests.removeValue(forKey: $0) }) else {
                noteUnclear(message)
                return nil
            }
            var finding: Finding?
            // The receiver knows it later, but no proof depends on when.
            let answer = Answer(message: message, request: request, sequence: sequence)
            take(answer)
            if seesArrivals { answers[sent.number, default: []].append(answer) }
            switch message.kind {
            case .voteResponse where message.isGranted == true:
                finding = checkVote(message, on: request)
                nodes[message.from, default: Knowledge()].vote = (request.message.term, message.to, sequence)
            case .voteResponse where message.isGranted == false: noteRefusedVote(message, on: request)
            case .appendResponse where message.match != nil: finding = checkSuccess(message, on: request, sequence)
            case .appendResponse: noteRefusal(message, on: request)
            default: break
            }
            finding?.sequence = sequence
            finding?.messages.append(contentsOf: [request.sequence, sequence])
            return finding
        }
    }

    /// Notes what the receiver of an answer knows by it.
    mutating func take(_ answer: Answer) {
        let (message, request) = (answer.message, answer.request.message)
        // Some leaders learn from their followers what is committed.
        if let commit = message.commit {
            nodes[message.to, default: Knowledge()].commit = max(nodes[message.to]?.commit ?? .zero, commit)
        }
        switch message.kind {
        case .voteResponse where message.isGranted != false:
            guard nodes[message.to]?.campaigned == request.term, request.isStray != true else { return }
            nodes[message.to]?.voters.insert(message.from)
        case .appendResponse where message.match != nil:
            match(request, upTo: message.acknowledged, answer.sequence)
        case .appendResponse where message.rejected == nil: noteUnclear(message)
        case .snapshotResponse: match(request, upTo: nil, answer.sequence)
        default: break
        }
    }
}
