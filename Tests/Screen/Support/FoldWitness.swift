import RaftCore
import RaftEvents

@testable import ScreenContent

/// Checks that a line about several nodes names exactly those that took part, by the events.
struct FoldWitness {
    private let events: [Event]

    /// - Parameter events: The events since the cluster's start.
    init(_ events: [Event]) { self.events = events }

    func omissions(in history: History) -> [String] {
        history.lines.filter { !isWhole($0) }.map { "a line has the wrong nodes (\($0.news.text))" }
    }

    private func isWhole(_ line: History.Line) -> Bool {
        switch line.news {
        case .stored(let nodes, _, let leader): return nodes == confirmers(of: line, to: leader)
        case .refusedVote(let nodes, let candidate, let term?, let reason):
            // After a command, the next refusal gets a new line.
            let end = events.first { $0.at > line.at && $0.isCommand }?.at
            let all = refusers(of: candidate, in: term, for: [reason]) { line.covers($0) && $0 < end ?? .distant }
            return all.subtracting(nodes).isEmpty || events.contains { $0.at == line.at && $0.isCommand }
        case .campaignedInVain(let lost) where lost.count == 1:
            let named = lost.refusers.values.reduce(NodeSet()) { $0.union($1) }
            let (candidate, term) = (Array(lost.candidates)[0], lost.terms.lowerBound)
            let certain = refusers(of: candidate, in: term, for: [.olderTerm, .shorterLog]) {
                $0 < line.period.upperBound
            }
            let possible = refusers(of: candidate, in: term, for: nil) { _ in true }
            return certain.subtracting(named).isEmpty && named.subtracting(possible).isEmpty
        case .elections(let count, let winners, _, _):
            let all = observed(during: line.period.contains) { node, observation in
                if case .roleChanged(let change) = observation, change.role == .leader { node } else { nil }
            }
            return all.count == count && NodeSet(all) == winners
        default: return true
        }
    }

    /// Returns the followers that have first confirmed the entry of a line at about its time.
    private func confirmers(of line: History.Line, to leader: NodeID) -> NodeSet {
        var nodes = NodeSet()
        var earlier = NodeSet()
        var write: LogPosition?
        for event in events {
            switch event.kind {
            case .node(let node, let term, .raft(.appended(let appended)))
            where appended.entries.last?.isCommand == true:
                let position = LogPosition(term: term, index: appended.first.advanced(by: appended.entries.count - 1))
                if node == leader, event.at <= line.at { (write, earlier) = (position, NodeSet()) }
            case .sent(let sent) where sent.message.to == leader:
                guard let write, sent.message.term == write.term, sent.message.match ?? .zero >= write.index else {
                    break
                }
                if event.at < line.at { earlier.insert(sent.message.from) }
                if line.covers(event.at) { nodes.insert(sent.message.from) }
            default: break
            }
        }
        return nodes.subtracting(earlier)
    }

    private func refusers(of candidate: NodeID, in term: Term, for reasons: [News.Refusal]?, during: (Instant) -> Bool)
        -> NodeSet
    {
        NodeSet(
            observed(during: during) { node, observation in
                guard case .voteCast(let cast) = observation, !cast.isGranted, !cast.isPreVote else { return nil }
                let ofLog: News.Refusal = cast.last.term == cast.own.term ? .shorterLog : .olderTerm
                let hasReason = reasons.map { cast.reason == .newerLog && $0.contains(ofLog) } ?? true
                return cast.candidate == candidate && cast.forTerm == term && hasReason ? node : nil
            })
    }

    private func observed(during: (Instant) -> Bool, _ node: (NodeID, Observation) -> NodeID?) -> [NodeID] {
        events.compactMap { event in
            if case .node(let id, _, .raft(let observation)) = event.kind, during(event.at) {
                node(id, observation)
            } else {
                nil
            }
        }
    }
}

extension History.Line {
    /// Whether the line's time is a fair one for something that has happened at this time.
    fileprivate func covers(_ time: Instant) -> Bool { at <= time && time - at <= .milliseconds(25) }
}

extension Event {
    fileprivate var isCommand: Bool { if case .command = kind { true } else { false } }
}

extension Instant {
    fileprivate static let distant = Instant(nanoseconds: .max)
}
