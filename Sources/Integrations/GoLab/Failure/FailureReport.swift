import Basics
import RaftCore
import RaftEvents

/// Describes the end of a failed test by its messages. Its sentences are facts, not broken rules: a network that loses
/// messages can lead to each of them.
struct FailureReport {
    private var moments: LastMoments
    private var servers: ServerStates
    private var complaint: FailureMessage
    /// The requests without an answer.
    private var requests: [UInt64: RecordedMessage] = [:]
    /// True once a message is missing or isn't understood. Then it isn't known what has never happened.
    private var hasGaps = false

    /// - Parameter reasons: The test's own words about its failure.
    init(nodes: Int, reasons: [String]) {
        complaint = FailureMessage(reasons, nodes: nodes)
        moments = LastMoments(nodes: nodes)
        servers = ServerStates(nodes: nodes)
    }

    mutating func advance(to moment: Instant) {
        moments.now = moment
        servers.now = moment
    }

    /// - Parameter disconnected: The nodes that the test has taken off the network.
    mutating func handle(_ event: Event, disconnected: NodeSet) {
        advance(to: event.at)
        var answered: RecordedMessage?
        switch event.kind {
        case .sent(let sent) where sent.replyTo == nil: requests[sent.number] = sent.message
        case .sent(let sent): answered = sent.replyTo.flatMap { requests.removeValue(forKey: $0) }
        case .lost(let lost): requests[lost.number] = nil
        case .dropped: hasGaps = true
        default: break
        }
        moments.handle(event, answering: answered)
        servers.handle(event, answering: answered, disconnected: disconnected)
        guard case .sent(let sent) = event.kind else { return }
        complaint.handle(sent.message, answering: answered, at: event.at)
    }

    /// The facts that may explain the failure, the most helpful one first.
    var sentences: [String] {
        guard !hasGaps else { return complaint.serverNames + [moments.outdated].compactMap { $0 } }
        let disorder = complaint.disordered.flatMap(servers.disorder)
        let own = [complaint.isAboutSnapshots ? servers.lastSnapshot : nil, disorder].compactMap { $0 }
        let blank = complaint.isAboutIndices && disorder == nil ? moments.blankEntry : nil
        return own + servers.lostTerms + moments.sentences + [blank].compactMap { $0 } + complaint.serverNames
            + complaint.entrySentences
    }

    /// Each server's last state.
    var table: [String] { hasGaps ? [] : servers.lines }
}

extension Instant {
    var seconds: String { "\((Double(nanoseconds) / 1e8).rounded() / 10) s" }
}

extension Collection where Element == NodeID {
    /// The nodes in order, as in `n1, n2 and n4`.
    var inWords: String { sorted().map { $0.description }.inWords }
}
