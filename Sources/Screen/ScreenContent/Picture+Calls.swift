import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A client at the node that it asks.
    package struct Client: Hashable, Sendable {
        /// `nil` while the client looks for a leader, or if its node is unknown.
        package let node: NodeID?
        /// The request as it is typed: `set x 1`.
        package let request: String
        package let isRead: Bool
        package let outcome: Outcome

        /// The outcome in several lengths, the longest first.
        package var words: [String] {
            switch outcome {
            case .waiting: ["waits"]
            case .answered(let text), .redirected(let text), .failed(let text): ["→ \(text)", text]
            case .stale(let text): ["→ \(text): STALE", "STALE"]
            }
        }
    }

    /// Whether a client beside a card has just got an old value.
    package static func showsStaleRead(_ state: ClusterState, _ recent: RecentEvents, _ context: Context) -> Bool {
        ClusterView(state: state, recent: recent, context: context).clients.contains {
            if case .stale = $0.outcome { true } else { false }
        }
    }

    package enum Outcome: Hashable, Sendable {
        case waiting
        /// The store has answered: `ok`, `ok 5`, `not found`.
        case answered(String)
        /// A read has returned this answer, although a newer value was acknowledged before it began.
        case stale(String)
        /// The only node that the client asks isn't the leader. That is no fault (paper §8).
        case redirected(String)
        /// The call has ended without an answer from the store.
        case failed(String)
    }
}

extension ClusterView {
    /// The clients that wait, or have just got their result: at each node the latest, and that of all nodes first.
    var clients: [Picture.Client] {
        let removed = state.nodes.compactMap { recentRemoval(by: $0.id)?.position }
        // If such a call has an answer, then the removed entry was only one of its tries.
        let overwritten = removed.compactMap { recent.calls.record(of: $0) }.filter { $0.result?.isAnswer != true }
        let current = recent.calls.records.filter {
            $0.result == nil || !$0.isOutdated && context.now - $0.at < heartbeat * 10
        }
        var clients: [Picture.Client] = []
        for record in (overwritten + current).reversed() {
            let node = record.node
            guard !clients.contains(where: { $0.node == node }) else { continue }
            let request = (record.call.isRetry ? "retry " : "") + record.call.request.abridged.line
            clients.append(
                Picture.Client(
                    node: node, request: request, isRead: record.call.request.isRead, outcome: outcome(of: record)))
        }
        return clients
    }

    private func outcome(of record: RecentCalls.Record) -> Picture.Outcome {
        switch record.result {
        case nil: .waiting
        case .notLeader(let leader): .redirected(leader.map { "ask \($0)" } ?? "not leader")
        case .unknown: .failed("no answer")
        case .error: .failed("error")
        case let result? where context.staleReads.contains(record.call.call): .stale(result.words)
        case let result?:
            result.isAnswer ? .answered(result.words(answering: record.call.request)) : .failed(result.words)
        }
    }
}

extension ClientResult {
    /// The result in plain words, with the leader that the node has named.
    package func wordsWithLeader(for request: Request?) -> String {
        if case .notLeader(let leader?) = self {
            "not the leader: ask \(leader)"
        } else {
            isAnswer ? words(answering: request) : words(isOfRead: request?.isRead != false)
        }
    }

    package var isRedirect: Bool { if case .notLeader = self { true } else { false } }

    func outcome(isOfRead: Bool) -> Picture.Outcome {
        isAnswer ? .answered(words) : isRedirect ? .redirected(words) : .failed(words(isOfRead: isOfRead))
    }

    /// Without an answer, a write may have taken effect. A read changes nothing.
    func words(isOfRead: Bool) -> String { words + (self == .unknown && !isOfRead ? ", maybe done" : "") }

    /// The result in plain words. For a `setnx` that has lost, they name the holder.
    func words(answering request: Request?) -> String {
        if case .write(.increment)? = request, case .mismatch(let value?) = self,
            !value.isInteger
        {
            return "not an integer"
        }
        guard case .write(.setIfAbsent)? = request, case .mismatch(let holder) = self else { return words }
        return holder.map { "held by \(Word.shown($0.abridged))" } ?? "already held"
    }

    /// The result in plain words.
    var words: String {
        switch self {
        case .value(let value): Word.shown(value.abridged)
        case .notFound: "not found"
        case .notLeader: "not the leader"
        case .unknown: "no answer"
        case .ok, .keys, .mismatch, .error, .refused: description
        }
    }
}
