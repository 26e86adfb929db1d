import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A call of a client.
    package struct Call: Hashable, Sendable {
        /// The request as it is typed: `set x 1`.
        package let request: String
        /// The node that was asked; `nil` if that isn't known.
        package let node: NodeID?
        package let outcome: Outcome

        /// The request with its node: `set x 1 at n2`.
        package var words: String { request + (node.map { " at \($0)" } ?? "") }
    }

    /// A client at the node that it asks.
    package struct Client: Hashable, Sendable {
        package let node: NodeID
        /// The request as it is typed: `set x 1`.
        package let request: String
        package let outcome: Outcome

        /// The outcome in several lengths, the longest first.
        package var words: [String] {
            switch outcome {
            case .waiting: ["waits …"]
            case .answered(let text), .redirected(let text), .failed(let text): ["→ \(text)", text]
            case .stale(let text): ["→ \(text): STALE", "STALE"]
            }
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
    var calls: [Picture.Call] { recent.calls.records.map { call($0) } }

    /// The clients that wait, or have just got their result: at each node the latest, and that of all nodes first.
    var clients: [Picture.Client] {
        let removed = state.nodes.compactMap { recentRemoval(by: $0.id)?.position }
        let overwritten = removed.compactMap { recent.calls.record(of: $0) }
        let current = recent.calls.records.filter {
            $0.result == nil || !$0.isOutdated && context.now - $0.at < heartbeat * 10
        }
        var clients: [Picture.Client] = []
        for record in (overwritten + current).reversed() {
            guard let node = record.node, !clients.contains(where: { $0.node == node }) else { continue }
            let call = call(record)
            let outcome = record.result?.shortOutcome ?? call.outcome
            clients.append(Picture.Client(node: node, request: call.request, outcome: outcome))
        }
        return clients
    }

    private func call(_ record: RecentCalls.Record) -> Picture.Call {
        let outcome: Picture.Outcome =
            switch record.result {
            case nil: .waiting
            case let result? where context.staleReads.contains(record.call.call): .stale(result.words)
            case let result?: result.outcome
            }
        return Picture.Call(request: record.call.request.abridged.line, node: record.node, outcome: outcome)
    }
}

extension ClientResult {
    /// The result in plain words, with the leader that the node has named.
    package var wordsWithLeader: String {
        if case .notLeader(let leader?) = self { "not the leader: ask \(leader)" } else { words }
    }

    /// The usual results without an answer, in words that fit beside a card.
    fileprivate var shortOutcome: Picture.Outcome? {
        switch self {
        case .notLeader(let leader): .redirected(leader.map { "ask \($0)" } ?? "not leader")
        case .unknown: .failed("no answer")
        case .error: .failed("error")
        default: nil
        }
    }

    package var isRedirect: Bool { if case .notLeader = self { true } else { false } }

    var outcome: Picture.Outcome { isAnswer ? .answered(words) : isRedirect ? .redirected(words) : .failed(words) }

    /// The result in plain words.
    var words: String {
        switch self {
        case .value(let value): Word.shown(value.abridged)
        case .notFound: "not found"
        case .notLeader: "not the leader"
        case .unknown: "no answer, maybe done"
        case .ok, .keys, .mismatch, .error, .refused: description
        }
    }
}
