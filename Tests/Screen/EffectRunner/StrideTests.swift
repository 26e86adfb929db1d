import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard

/// Left and Right outside the details.
struct StrideTests {
    /// The part of the cluster that a step should change.
    private func look(of session: SimulatedSession) -> [String] {
        let run = session.model.run
        return run.clusterState.nodes.map { "\($0.role) \($0.term) \($0.log.last) \($0.commit)" }
            + [session.model.moment.history.lines.last?.news.text ?? ""]
    }

    @Test("each press of Right shows something new, and Left retraces the same moments", arguments: ["=", "t"])
    func retracing(move: String) {
        let session = SimulatedSession(nodes: 3)
        session.wait(0.2)
        session.type(" \(session.leader % 3 + 1)" + move, every: 1)
        session.settle()
        var moments = [session.model.run.shownIndex]
        for _ in 1...7 {
            let before = look(of: session)
            session.press(.right)
            #expect(look(of: session) != before, "\(session.screen)")
            moments.append(session.model.run.shownIndex)
        }
        for moment in moments.dropLast().reversed() {
            session.press(.left)
            #expect(session.model.run.shownIndex == moment)
        }
        for moment in moments.dropFirst() {
            session.press(.right)
            #expect(session.model.run.shownIndex == moment)
        }
    }

    @Test("a round of idle heartbeats is one press of Right, but step delivers one message", arguments: [false, true])
    func heartbeats(isOneDown: Bool) {
        let session = SimulatedSession()
        if isOneDown { session.command("kill \(session.leader % 5 + 1)") }
        session.wait(0.2)
        session.type(" ")
        session.press(.right)
        let start = session.present.now
        session.press(.right)
        #expect(session.present.now - start == session.present.settings?.heartbeat)
        let count = session.present.inFlight.all.count { $0.sent.message.isHeartbeat }
        session.command("step")
        let rest = session.present.inFlight.all.count { $0.sent.message.isHeartbeat }
        #expect(count >= 3 && rest >= count - 1)
    }

    @Test("each election timeout is a stop of Left, also one that the history leaves out")
    func timeouts() {
        let session = SimulatedSession(nodes: 3)
        session.type("M\(session.leader % 3 + 1)i", every: 0.1)
        session.wait(1.5)
        let node = session.model.moment.selected
        var terms: Set<Term?> = [session.present[node]?.term]
        for _ in 1...3 {
            session.press(.left)
            terms.insert(session.model.run.clusterState[node]?.term)
        }
        #expect(terms.count == 4)
    }
}
