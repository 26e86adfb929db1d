import KeyValue
import RaftCore
import RaftEvents

@testable import ScreenContent

/// Compares a history with the events: each fault, election and answer must be in it, on a line of its own or in a run.
package enum HistoryWitness {
    /// - Parameter events: The events since the cluster's start.
    package static func omissions(in history: History, of events: [Event]) -> [String] {
        var state = ClusterState()
        var missing: [String] = []
        var (answers, elections) = (0, 0)
        let faults = history.lines.filter { $0.news.isFault }
        func expect(_ event: Event, _ words: String...) {
            let isTold = faults.contains { line in
                let isNear = line.at <= event.at && event.at - line.at <= .milliseconds(500)
                return isNear && words.allSatisfy { $0.split(separator: "|").contains(where: line.news.text.contains) }
            }
            if !isTold { missing.append("the history lacks a fault (\(event.kind))") }
        }
        for event in events {
            defer { state.apply(event) }
            guard state.nodes.contains(where: { !$0.isStarting }) else { continue }
            switch event.kind {
            case .returned(let answer) where answer.owner == .user: answers += 1
            case .node(_, _, .raft(.roleChanged(let change))) where change.role == .leader: elections += 1
            case .node(let node, _, .stopped): expect(event, "\(node)", "killed|power|wiped|stopped")
            case .node(let node, _, .paused): expect(event, "\(node)", "paused")
            case .node(let node, _, .resumed): expect(event, "\(node)", "resumed")
            case .node(let node, _, .failed): expect(event, "\(node)", "failed")
            case .node(let node, _, .raft(.halted)): expect(event, "\(node)", "halted")
            case .node(let node, _, .started) where state[node]?.isStarting == false:
                expect(event, "\(node)", "started|back|salvaged")
            case .node(let node, _, .disk(let condition)) where state[node]?.disk != condition:
                expect(event, "\(node)'s disk")
            case .link(let link) where link.isCut != state.link(from: link.from, to: link.to).isCut:
                expect(event, "cut|split|healed")
            default: break
            }
        }
        missing += falseReports(in: history, of: events) + FoldWitness(events).omissions(in: history)
        for line in history.lines {
            switch line.news {
            case .answered: answers -= 1
            case .calls(let tally): answers -= tally.count
            case .won: elections -= 1
            case .elections(let count, _, _, _): elections -= count
            default: break
            }
        }
        if answers != 0 { missing.append("the history miscounts the answers (by \(answers))") }
        if elections != 0 { missing.append("the history miscounts the elections (by \(elections))") }
        return missing
    }

    /// Returns the lines that deny a victory, or credit a commit to the wrong leader.
    private static func falseReports(in history: History, of events: [Event]) -> [String] {
        history.lines.filter { line in
            switch line.news {
            case .campaignedInVain(let lost)
            where lost.candidates.count == 1 || lost.terms.lowerBound == lost.terms.upperBound:
                return events.contains { event in
                    guard case .node(let node, let term, .raft(.roleChanged(let change))) = event.kind else {
                        return false
                    }
                    return change.role == .leader && lost.candidates.contains(node) && term == lost.terms.upperBound
                }
            case .fate(let fate) where fate.outcome == .lost && fate.retry == nil:
                // A write is lost at the commit of another entry, or else when a node overwrites it.
                let isOverwritten = events.contains { event in
                    guard case .node(_, _, .raft(.truncated(let truncated))) = event.kind else { return false }
                    return (truncated.first...truncated.last).contains(fate.entry.index) && event.at == line.at
                }
                return !isOverwritten
                    && events.contains { event in
                        guard case .node(_, _, .raft(.committed(let commit))) = event.kind else { return false }
                        return commit.to >= fate.entry.index && event.at < line.at
                    }
            case .fate(let fate) where fate.outcome == .kept:
                let commits = events.compactMap { event -> (node: NodeID, term: Term)? in
                    guard case .node(let node, let term, .raft(.committed(let commit))) = event.kind else { return nil }
                    return commit.to >= fate.entry.index && event.at <= line.at ? (node, term) : nil
                }
                let term = commits.last { $0.node == fate.leader }?.term ?? .zero
                return !commits.contains { $0.term < term }
            default: return false
            }
        }.map(\.news.text)
    }
}
