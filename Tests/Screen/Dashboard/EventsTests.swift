import ClusterControl
import Explanations
import KeyValue
import RaftEvents
import TerminalSession
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import RaftCore

/// The selection of events for the event log, and the text of narrow lines.
struct EventsTests {
    private static let refusal = VoteCast(
        candidate: NodeID(3), forTerm: Term(2), isPreVote: true, isGranted: false, reason: .leaderAlive, votedFor: nil,
        leader: NodeID(1), own: .zero, last: .zero)

    private func event(on node: Int, _ observation: Observation) -> Event {
        Event(at: .zero, sequence: 1, kind: .node(NodeID(node), Term(1), .raft(observation)))
    }

    /// A pre-vote of n3 that n1 rejects, after `timerStarts` starts of n3's election timer.
    private func preVote(timerStarts: Int = 1) -> [Event] {
        let timer = TimerSet(deadline: .zero, timeout: .milliseconds(150))
        return Array(repeating: event(on: 3, .timerSet(timer)), count: timerStarts) + [
            event(on: 3, .roleChanged(RoleChange(role: .precandidate, reason: .electionTimeout))),
            event(on: 1, .voteCast(Self.refusal)),
            event(on: 3, .roleChanged(RoleChange(role: .follower, reason: .electionLost))),
        ]
    }

    @Test("a pre-vote that only repeats the last one isn't shown until the node has heard from a leader")
    func repeated() {
        var plain = Plain()
        #expect(plain.apply(preVote()).count == 3)
        #expect(plain.apply(preVote()).isEmpty)
        var other = Self.refusal
        other.reason = .earlierTerm
        #expect(plain.apply([event(on: 1, .voteCast(other))]).count == 1, "another answer is news")
        #expect(plain.apply(preVote()).isEmpty)
        #expect(plain.apply(preVote(timerStarts: 2)).count == 3)

        var dashboard = TestDashboard(3, rows: 40, columns: 120)
        for event in preVote() { dashboard.emit(event.kind) }
        let lines = dashboard.model.run.derived.log.lines.count
        for event in preVote() { dashboard.emit(event.kind) }
        #expect(dashboard.model.run.derived.log.lines.count == lines)
    }

    @Test("a narrow line keeps the reason, and drops the section and the text before the reason")
    func narrow() throws {
        var dashboard = TestDashboard(3, rows: 40, columns: 120)
        let event = event(on: 1, .voteCast(Self.refusal))
        dashboard.emit(event.kind)
        let line = try #require(dashboard.model.run.derived.log.lines.last)
        let colon = try #require(event.explanation.sentence.firstRange(of: ": "))
        let reason = event.explanation.sentence[colon.lowerBound...]
        #expect(line.text(columns: 200, ellipsis: "…") == event.explanation.line)
        let sentence = line.text(columns: event.explanation.line.count - 1, ellipsis: "…")
        #expect(sentence.hasSuffix(reason) && !sentence.contains("…"))
        let columns = reason.count + 25
        #expect(line.text(columns: columns, ellipsis: "…").hasSuffix("…" + reason))
        #expect(line.text(columns: columns, ellipsis: "…").count == columns)
        #expect(line.text(columns: 30, ellipsis: "…").contains("…: "), "what follows is cut at the edge")
    }
}
