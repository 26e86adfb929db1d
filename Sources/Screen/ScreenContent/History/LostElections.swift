import RaftCore
import RaftEvents

/// Campaigns that have come to nothing, with the refusals that their candidates got.
package struct LostElections: Hashable, Sendable {
    package private(set) var candidates: NodeSet
    package private(set) var count: Int = 1
    package private(set) var terms: ClosedRange<Term>
    /// The nodes that have refused, by their reasons.
    private(set) var refusers: [Reason: NodeSet] = [:]
    /// True if the refusals alone have left each candidate without a majority.
    private var isRefused = false

    enum Reason: Hashable, Sendable, CaseIterable {
        case olderLog, alreadyVoted, laterTerm, other

        fileprivate var words: String {
            switch self {
            case .olderLog: "refused an older log"
            case .alreadyVoted: "had already voted"
            case .laterTerm: "knew a later term"
            case .other: "refused"
            }
        }
    }

    init(_ candidate: NodeID, in term: Term) {
        candidates = [candidate]
        terms = term...term
    }

    /// - Parameter rejection: `nil` if the voter doesn't reveal its reason.
    mutating func addRefusal(by voter: NodeID, _ rejection: VoteCast.Rejection?, among members: Configuration) {
        let reason: Reason =
            switch rejection {
            case .newerLog: .olderLog
            case .alreadyVoted: .alreadyVoted
            case .earlierTerm: .laterTerm
            default: .other
            }
        refusers[reason, default: NodeSet()].insert(voter)
        isRefused = Tally(members, yes: [], no: refusers.values.reduce(NodeSet()) { $0.union($1) }).isLost
    }

    /// Returns the sum of several; `nil` for none.
    static func sum(of parts: [LostElections]) -> LostElections? {
        guard var sum = parts.first else { return nil }
        for part in parts.dropFirst() {
            sum.candidates = sum.candidates.union(part.candidates)
            sum.isRefused = sum.isRefused && part.isRefused
            sum.count += part.count
            sum.terms = sum.terms.including(part.terms)
            for (reason, nodes) in part.refusers { sum.refusers[reason] = nodes.union(sum.refusers[reason] ?? []) }
        }
        return sum
    }

    /// Whether an event is a refusal in one of these elections, or the start of one.
    package func includes(_ event: Event) -> Bool {
        switch event.kind {
        case .node(_, _, .raft(.voteCast(let cast))) where !cast.isGranted && !cast.isPreVote:
            candidates.contains(cast.candidate) && terms.contains(cast.forTerm)
        case .node(let node, let term, .raft(.roleChanged(let change))) where change.role == .candidate:
            candidates.contains(node) && terms.contains(term)
        default: false
        }
    }

    var text: String {
        var reasons = Reason.allCases.compactMap { reason in refusers[reason].map { "\($0.inWords) \(reason.words)" } }
        // A short wording keeps only the first reason. An older log says most, and then the lack of answers.
        if !isRefused { reasons.insert("too few votes arrived", at: refusers[.olderLog] == nil ? 0 : 1) }
        let why = reasons.joined(separator: ", and ")
        guard terms.lowerBound < terms.upperBound else {
            return "\(candidates.inWords) lost term \(terms.lowerBound): \(why)."
        }
        // The last term is left out, because one of the nodes may still win a term that another has lost.
        // Several candidates of one term count once each.
        let noun = candidates.count > 1 ? "times" : "elections"
        return "\(candidates.inWords) lost \(count) \(noun), from term \(terms.lowerBound) on: \(why)."
    }
}

extension ClosedRange {
    /// Returns the smallest range that contains both.
    func including(_ other: ClosedRange) -> ClosedRange {
        Swift.min(lowerBound, other.lowerBound)...Swift.max(upperBound, other.upperBound)
    }
}
