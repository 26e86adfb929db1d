import RaftCore
import RaftEvents

/// A refused vote for which no message shows a reason.
enum RefusedVote {
    /// Returns the first one as a sentence. A node that has stood for election in the same term had a reason. One that
    /// hasn't sent anything before may have stood for it before it knew the other nodes.
    static func first(in trace: [Event]) -> String? {
        var excused: [NodeID: Set<Term>] = [:]
        for case .node(let node, let term, .raft(.roleChanged(let change))) in trace.map(\.kind)
        where change.role == .candidate {
            excused[node, default: []].insert(term)
        }
        // Until a program's messages are understood, they may have been votes.
        for case .sent(let sent) in trace.map(\.kind)
        where sent.message.kind == .voteResponse && sent.message.isGranted == nil {
            excused[sent.message.from, default: []].insert(sent.message.term)
        }
        // A refusal has the voter's term, also if the request was of an earlier one.
        var terms: [UInt64: Term] = [:]
        for case .sent(let sent) in trace.map(\.kind) {
            if sent.message.kind == .voteRequest { terms[sent.number] = sent.message.term }
            if let asked = sent.replyTo.flatMap({ terms[$0] }), asked < sent.message.term {
                excused[sent.message.from, default: []].insert(sent.message.term)
            }
        }
        let firstTerms = trace.reduce(into: [NodeID: Term]()) { terms, event in
            guard case .sent(let sent) = event.kind, sent.message.term > .zero else { return }
            terms[sent.message.from] = terms[sent.message.from] ?? sent.message.term
        }
        for case .node(let node, let term, .raft(.voteCast(let cast))) in trace.map(\.kind)
        where firstTerms[node].map({ $0 < term }) ?? false && !cast.isGranted && !cast.isPreVote && cast.votedFor == nil
            && cast.forTerm == term
            && cast.own <= cast.last && excused[node]?.contains(term) != true
        {
            return "\(node) refused its vote to \(cast.candidate) in term \(term), but had no other candidate, and its "
                + "log isn't newer"
        }
        return nil
    }
}
