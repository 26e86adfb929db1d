import Basics
import OutsideView
import RaftCore
import RaftEvents

/// The last state of each server, as far as its messages show it.
struct ServerStates {
    private var servers: [NodeID: Server] = [:]
    var now = Instant.zero
    /// Sentences about servers that have restarted with an earlier term.
    private(set) var lostTerms: [String] = []

    private struct Server {
        /// The latest term in its messages since its start.
        var term = Term.zero
        /// The latest term in which it has said yes, and the same before its last start.
        var promised = Term.zero
        var promisedEarlier = Term.zero
        /// Its last request, which shows its role.
        var request: (message: RecordedMessage, at: Instant)?
        /// The last entry and the highest commit index in its messages as the leader of ``term``.
        var led = (end: LogIndex.zero, commit: LogIndex.zero)
        /// The last entry that it has acknowledged to the latest leader, and that leader's commit index.
        var acknowledged: (index: LogIndex, term: Term, commit: LogIndex)?
        var answeredAt: Instant?
        /// The last snapshot that it has accepted.
        var snapshot: (index: LogIndex, at: Instant)?
        /// The number of votes that it has refused since the last one that it granted.
        var refusedVotes = 0
        var inbox: Inbox?
        var starts = 0
        var startedAt = Instant.zero
        var stoppedAt: Instant?
        var disconnectedAt: Instant?
    }

    /// The messages of a leader to a server since that server last made progress.
    private struct Inbox {
        let first: RecordedMessage
        var last: RecordedMessage
        var since: Instant
        var count = 1
        var accepted = 0
        var rejected = 0
        var areAllEqual = true
    }

    /// A test disconnects its servers just before it stops them.
    private static let shutdownMax = Interval.milliseconds(100)
    /// A few messages are repeated in any run.
    private static let repetitionsMin = 5

    init(nodes: Int) { for number in 0..<nodes { servers[NodeID(number + 1)] = Server() } }

    mutating func handle(_ event: Event, answering request: RecordedMessage?, disconnected: NodeSet) {
        for (node, server) in servers where disconnected.contains(node) != (server.disconnectedAt != nil) {
            servers[node]?.disconnectedAt = disconnected.contains(node) ? now : nil
        }
        switch event.kind {
        case .node(let node, _, .started): start(node)
        case .node(let node, _, .stopped): servers[node]?.stoppedAt = now
        case .sent(let sent) where sent.replyTo == nil && sent.message.isStray != true: handle(request: sent.message)
        case .sent(let sent): if let request { handle(answer: sent.message, hasTerm: !sent.isTermAssumed, to: request) }
        default: break
        }
    }

    private mutating func start(_ node: NodeID) {
        guard var server = servers[node] else { return }
        server.starts += 1
        server.startedAt = now
        server.stoppedAt = nil
        server.promisedEarlier = server.promised
        server.term = .zero
        server.request = nil
        server.inbox = nil
        servers[node] = server
    }

    private mutating func handle(request: RecordedMessage) {
        guard request.isPreVote != true, var server = servers[request.from] else { return }
        if request.kind == .voteRequest, request.term <= server.promisedEarlier, lostTerms.isEmpty {
            lostTerms.append(
                "\(request.from) had answered in term \(server.promisedEarlier), restarted at "
                    + "\(server.startedAt.seconds), and then asked for votes in term \(request.term): is its term persisted?"
            )
        }
        guard request.term >= server.term else { return }
        if request.term != server.request?.message.term { server.led = (.zero, .zero) }
        server.term = request.term
        server.request = (request, now)
        server.led = (max(server.led.end, request.lastIndex), max(server.led.commit, request.commit ?? .zero))
        servers[request.from] = server
        guard request.isFromLeader, request.term >= servers[request.to]?.inbox?.last.term ?? .zero else { return }
        if let inbox = servers[request.to]?.inbox, inbox.last.term == request.term {
            servers[request.to]?.inbox?.count += 1
            if request.previous != inbox.first.previous || request.lastIndex != inbox.first.lastIndex {
                servers[request.to]?.inbox?.areAllEqual = false
            }
            // Heartbeats between the attempts say less than these.
            if request.hasContent || !inbox.last.hasContent { servers[request.to]?.inbox?.last = request }
        } else {
            servers[request.to]?.inbox = Inbox(first: request, last: request, since: now)
        }
    }

    private mutating func handle(answer: RecordedMessage, hasTerm: Bool, to request: RecordedMessage) {
        guard var server = servers[answer.from] else { return }
        defer { servers[answer.from] = server }
        server.answeredAt = now
        guard request.isPreVote != true else { return }
        if hasTerm { server.term = max(server.term, answer.term) }
        if answer.isGranted == true || answer.match != nil { server.promised = max(server.promised, answer.term) }
        if let isGranted = answer.isGranted { server.refusedVotes = isGranted ? 0 : server.refusedVotes + 1 }
        guard request.isFromLeader, request.term >= server.acknowledged?.term ?? .zero else { return }
        let isPresent = server.inbox?.last.term == request.term
        let match = request.lastIndex
        guard answer.match != nil || request.kind == .snapshot && answer.term == request.term else {
            if isPresent { server.inbox?.rejected += 1 }
            return
        }
        let before = server.acknowledged.flatMap { $0.term == request.term ? $0 : nil }
        let commit = max(before?.commit ?? .zero, request.commit ?? .zero)
        server.acknowledged = (max(before?.index ?? .zero, match), request.term, commit)
        server.refusedVotes = 0
        if request.kind == .snapshot { server.snapshot = (match, now) }
        guard isPresent else { return }
        server.inbox?.accepted += 1
        let isUpToDate = !request.hasContent && server.inbox?.last.lastIndex ?? .zero <= match
        if match > before?.index ?? .zero || isUpToDate { server.inbox = nil }
    }

    // MARK: - Lines

    /// A sentence about the last snapshot that a server has accepted.
    var lastSnapshot: String? {
        let all = servers.compactMap { node, server in server.snapshot.map { (node: node, index: $0.index, at: $0.at) }
        }
        return all.max { ($0.at, $0.node) < ($1.at, $1.node) }.map {
            "\($0.node) accepted a snapshot up to \($0.index) at \($0.at.seconds): what does it contain, and how is it applied?"
        }
    }

    /// Returns a sentence about a server that applies entries out of order; `nil` unless it has restarted or got a snapshot.
    func disorder(on node: NodeID) -> String? {
        guard let server = servers[node] else { return nil }
        let snapshot = server.snapshot.map { "accepted a snapshot up to \($0.index) at \($0.at.seconds)" }
        let restart = server.starts > 1 ? "restarted at \(server.startedAt.seconds)" : nil
        let events = [snapshot, restart].compactMap { $0 }
        guard !events.isEmpty else { return nil }
        return
            "\(node) \(events.joined(separator: " and ")): do its snapshot and its last applied index fit after that?"
    }

    var lines: [String] {
        ["the servers at \(now.seconds), according to their messages:"]
            + servers.sorted { $0.key < $1.key }.flatMap { node, server in
                let parts = [role(of: server), answers(of: server), life(of: server)].compactMap { $0 }
                let head = "  \(node) (server \(node.rawValue - 1)): \(parts.joined(separator: "; "))"
                // No message can arrive while the test keeps either side off the network.
                let inbox = server.inbox.flatMap { isReachable(node) && isReachable($0.last.from) ? $0 : nil }
                return [head] + [inbox.flatMap(sentence)].compactMap { $0 }
            }
    }

    private func isReachable(_ node: NodeID) -> Bool {
        servers[node]?.stoppedAt == nil && now - (servers[node]?.disconnectedAt ?? now) <= ServerStates.shutdownMax
    }

    private func role(of server: Server) -> String {
        guard server.term > .zero || server.request != nil || server.answeredAt ?? .zero > server.startedAt else {
            return server.starts > 1 ? "no message since its restart" : "no message"
        }
        guard let (request, moment) = server.request, request.term == server.term else {
            return server.term == .zero ? "term unknown" : "term \(server.term)"
        }
        if request.isFromLeader {
            // Some labs' heartbeats don't say where the log ends.
            let isEndUnknown = request.kind == .append && request.previous == nil && server.led.end < server.led.commit
            let entries = isEndUnknown ? "" : "entries up to \(server.led.end) and "
            return "led term \(server.term) until \(moment.seconds), with \(entries)commit \(server.led.commit)"
        }
        return "asked for votes in term \(server.term) at \(moment.seconds)"
            + (request.last.map { ", with a log up to \($0.words)" } ?? "")
    }

    private func answers(of server: Server) -> String? {
        let isLeader = server.request.map { $0.message.isFromLeader && $0.message.term == server.term } ?? false
        guard !isLeader else { return nil }
        guard let moment = server.answeredAt else { return "never answered" }
        let acknowledged = server.acknowledged.map {
            let extent = $0.index == .zero && $0.commit > .zero ? "heartbeats" : "up to \($0.index)"
            return "acknowledged \(extent) in term \($0.term), with commit \($0.commit)"
        }
        let refusals = server.refusedVotes > 1 ? "refused the last \(server.refusedVotes) vote requests" : nil
        return [acknowledged, refusals, "last answered at \(moment.seconds)"].compactMap { $0 }.joined(separator: "; ")
    }

    private func life(of server: Server) -> String? {
        if let moment = server.stoppedAt { return "stopped by the test at \(moment.seconds)" }
        let parts = [
            server.starts > 1 ? "restarted at \(server.startedAt.seconds)" : nil,
            server.disconnectedAt.flatMap {
                now - $0 > ServerStates.shutdownMax ? "disconnected by the test since \($0.seconds)" : nil
            },
        ].compactMap { $0 }
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    private func sentence(about inbox: Inbox) -> String? {
        guard inbox.count >= ServerStates.repetitionsMin else { return nil }
        let outcomes = [
            (inbox.rejected, "rejected"), (inbox.accepted, "accepted without progress"),
            (inbox.count - inbox.rejected - inbox.accepted, "not answered"),
        ].filter { $0.0 > 0 }.map { "\($0) \($1)" }
        let ends = inbox.last.content == inbox.first.content ? "such as" : "first \(inbox.first.content), later"
        let sending = inbox.areAllEqual ? "kept sending it" : "sent it different requests, \(ends)"
        return "    \(inbox.last.from) \(sending) \(inbox.last.content): \(inbox.count) messages since "
            + "\(inbox.since.seconds), \(outcomes.joined(separator: ", "))"
    }
}

extension LogPosition {
    /// No entry has term 0, so the lab has left that field unset.
    fileprivate var words: String {
        "\(index) of " + (term == .zero && index > .zero ? "an unknown term" : "term \(term)")
    }
}

extension RecordedMessage {
    /// The last entry that a leader's message has or names.
    fileprivate var lastIndex: LogIndex { kind == .snapshot ? last?.index ?? .zero : end }

    fileprivate var hasContent: Bool { kind == .snapshot || entries?.isEmpty == false }

    /// The content of a leader's message, in words.
    fileprivate var content: String {
        if kind == .snapshot { return "a snapshot up to \(lastIndex)" }
        let place = previous.map { " after \($0.words)" } ?? ""
        guard let count = entries?.count, count > 0 else { return "heartbeats\(place)" }
        return count.word("entry \(end)", "entries up to \(end)") + place
    }
}
