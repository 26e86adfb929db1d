import KeyValue
import RaftCore
import RaftEvents

/// The second line of the screen: what is true of the moment shown. It is composed of claims, and depends on nothing but
/// that moment. What has happened belongs to the ``History``.
package struct Headline: Sendable {
    /// The claims in reading order.
    package let claims: [Claim]
    /// The open calls in words, the oldest first, for screens on which their claims are out of sight.
    package let waitingCalls: [String]
    /// The latest call with its result, for lessons that talk about it; `nil` while that call is open.
    package let latestAnswer: String?
    private let names: NodeNames

    /// A wording of the whole line.
    package struct Version: Hashable, Sendable {
        package let text: String
        /// The characters of its main claim: a call that waits, or else the first one.
        package let emphasis: Range<Int>
        /// The number of claims that it leaves out. Each waiting call counts as one.
        package let omitted: Int
        /// True if it names a call that waits.
        package let hasCalls: Bool

        /// The sign that there is more; empty if there isn't.
        package var remark: String { omitted == 0 ? "" : "+\(omitted) more" }
        package var whole: String { omitted == 0 ? text : text + " " + remark }
    }

    package init(_ state: ClusterState, _ recent: RecentEvents, _ context: Picture.Context) {
        let view = ClusterView(state: state, recent: recent, context: context)
        let names = view.names
        self.names = names
        claims = context.plannedSide != nil ? [.preview] : context.keepsSecrets ? [] : view.claims
        func words(_ record: RecentCalls.Record) -> String {
            record.call.request.brief + (record.node.map { names.put(into: " at \($0)") } ?? "")
        }
        waitingCalls = view.openCalls.map(words)
        latestAnswer = recent.calls.records.last.flatMap { record in
            let mark = context.staleReads.contains(record.call.call) ? ": STALE" : ""
            guard record.result != .unknown || record.call.request.isRead else {
                return "\(words(record)) → \(ClientResult.unknown.words(isOfRead: false))"
            }
            return record.result.map { "\(words(record)) → \($0.words(answering: record.call.request).brief)\(mark)" }
        }
    }

    package var isAlarming: Bool { claims.contains { $0.isAlarming } }

    /// The line in several lengths, the best first. Claims get shorter before any is left out, and the least important
    /// one gives way first.
    package var versions: [Version] {
        let forms = claims.map { claim in claim.formsByRound.map { names.put(into: $0, keeping: claim.quotes) } }
        let lead = claims.firstIndex(where: isLead)
        func rank(_ index: Int) -> (Int, Int) { (index == lead ? -1 : claims[index].rank, index) }
        func mayShorten(_ index: Int, to length: Int) -> Bool { index != lead && length < Claim.lastResortRound }
        var kept = claims.indices.sorted { rank($0) < rank($1) }
        var versions: [Version] = []
        while !kept.isEmpty {
            var lengths = claims.map { _ in 0 }
            let omitted = claims.indices.reduce(0) { $0 + (kept.contains($1) ? 0 : claims[$1].subjectCount) }
            func add() {
                let parts = kept.sorted().map { forms[$0][lengths[$0]] }
                let call = kept.sorted().firstIndex { if case .waits = claims[$0] { true } else { false } }
                let main = isAlarming ? 0 : call ?? 0
                let start = parts[..<main].reduce(0) { $0 + $1.count + 1 }
                let version = Version(
                    text: parts.joined(separator: " "), emphasis: start..<start + parts[main].count, omitted: omitted,
                    hasCalls: call != nil)
                if version.whole.count < versions.last?.whole.count ?? .max { versions.append(version) }
            }
            add()
            for length in 1..<max(1, kept.map { forms[$0].count }.max() ?? 0) {
                for index in kept.reversed()
                where length < forms[index].count && (kept.count == 1 || mayShorten(index, to: length)) {
                    lengths[index] = length
                    add()
                }
            }
            kept.removeLast()
        }
        return versions
    }

    /// Whether a claim keeps its whole wording at the cost of all others.
    private func isLead(_ claim: Claim) -> Bool {
        switch claim {
        case .violation, .lostCommit: true
        // The first line and the wall already show two leaders and their sides, but no other fault.
        case .waits(_, .copies(_, _, isReplaced: true)): claims.allSatisfy { $0.isOfPlainPartition }
        default: false
        }
    }
}

extension Claim {
    /// The round from which only a claim that stands alone gets shorter. The faults then lose their reasons.
    fileprivate static let lastResortRound = 5

    /// The form for each round of shortening. Some claims keep their second form for extra rounds, so that the names of
    /// links, the reason of a wait and the verbs of the faults go late.
    fileprivate var formsByRound: [String] {
        var forms = forms
        let extraRounds =
            switch self {
            case .links, .tooSlow, .waits, .holdsBack: 1
            case .absent: 2
            default: 0
            }
        let kept = min(1, forms.count - 2)
        if kept >= 0 { forms.insert(contentsOf: Array(repeating: forms[kept], count: extraRounds), at: kept) }
        return forms
    }

    fileprivate var subjectCount: Int { if case .othersWait(let count, _) = self { count } else { 1 } }

    fileprivate var isOfPlainPartition: Bool {
        switch self {
        case .absent(let absences, .majority): absences.allSatisfy { $0.isCutOff }
        case .leaders, .waits, .othersWait, .repairs, .areBehind: true
        default: false
        }
    }
}
