import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A call of a client.
    package struct Call: Hashable, Sendable {
        /// The request as it is typed: `set x 1`.
        package let request: String
        /// The name of the node that was asked; `nil` if that isn't known.
        package let node: String?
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

    /// The latest stale read, until a fault or a later call follows. The other calls of a burst don't count.
    var staleRead: Picture.Call? {
        guard !context.staleReads.isEmpty,
            let read = recent.calls.records.last(where: {
                $0.result != nil && context.staleReads.contains($0.call.call)
            }),
            let last = recent.calls.records.last, !last.isOutdated,
            !read.isOutdated || last.result != nil && last.at - read.at < .milliseconds(20) && state.rate > 0
        else { return nil }
        return call(read)
    }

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
            case let result?: result.outcome(isOfRead: record.call.request.isRead)
            }
        return Picture.Call(
            request: record.call.request.abridged.line, node: record.node.map { names.put(into: "\($0)") },
            outcome: outcome)
    }
}

extension ClientResult {
    /// The result in plain words, with the leader that the node has named.
    package func wordsWithLeader(for request: Request?) -> String {
        if case .notLeader(let leader?) = self {
            "not the leader: ask \(leader)"
        } else {
            words(isOfRead: request?.isRead != false)
        }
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

    func outcome(isOfRead: Bool) -> Picture.Outcome {
        isAnswer ? .answered(words) : isRedirect ? .redirected(words) : .failed(words(isOfRead: isOfRead))
    }

    /// Without an answer, a write may have taken effect. A read changes nothing.
    func words(isOfRead: Bool) -> String { words + (self == .unknown && !isOfRead ? ", maybe done" : "") }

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
