import Dashboard
import DashboardState
import EffectRunner
import Lessons
import RaftEvents
import ScreenContent
import Testing

/// The moves of tasks and exercises at the automatic pace.
struct WatchedMoveTests {
    private let session = SimulatedSession(isPaced: true)

    private var finished: [String] {
        let plan = session.model.classroom.plan
        return plan.parts.filter(plan.isFinished).map(\.name)
    }

    private func open(_ name: String, keys: String = "") {
        session.replaceCluster(by: .lesson(name, step: 1))
        session.type("\n" + keys, every: 2.1)
        session.awaitMove()
    }

    @Test("a move's messages travel with their sentences, and its tick comes with its result")
    func election() {
        open("exercise new-leader", keys: "x2")
        session.type("t")
        session.wait(0.4)
        #expect(session.screen.contains("asked for votes") && !session.present.inFlight.isEmpty)
        #expect(session.present.leader == nil && session.screen.contains("1 of 3 goals"))
        #expect(session.wait(atMost: 5) { session.screen.contains("n2 won term 2") })
        #expect(session.screen.contains("2 of 3 goals") && session.task?.progress.phase == .moving)
    }

    @Test("the next key finishes the move, and acts on its result")
    func nextKey() {
        open("task two-down")
        session.type("t4=")
        #expect(session.task?.script.contains("set x 1 via 1") == true)
    }

    @Test("a warning stays while later moves play")
    func warning() {
        open("task first-write", keys: "t=2")
        session.type("t", every: 0.2)
        #expect(session.task?.progress.phase == .moving && session.screen.contains("too early"))
    }

    @Test("a quiet second is skipped, and a waiting write is explained")
    func waiting() {
        open("task no-answer", keys: "t||=")
        session.type(" ", every: 0.5)
        #expect(session.task?.progress.phase == .resting)
        #expect(
            session.screen.contains("waits: n1 knows of 2 copies") && session.screen.contains("1 of the 5"),
            "\(session.screen)")
    }

    @Test("G plays a solution, which earns no tick")
    func solution() {
        open("exercise vote-twice", keys: "G")
        #expect(session.screen.contains("That was a solution") && session.present.leaders.count == 2)
        #expect(finished.isEmpty && session.keptScripts.isEmpty)
        session.type("u", every: 0.5)
        #expect(session.present.leaders.isEmpty && session.screen.contains("0 of 1"))
    }

    @Test("after a win, the same moves play with the rule on, and then the course goes on")
    func withRule() {
        open("exercise vote-twice", keys: "t3t")
        #expect(finished == ["exercise vote-twice"])
        session.type("nn", every: 0.5)
        #expect(session.screen.contains("the same moves break nothing") && session.present.leaders.count == 1)
        session.type("n")
        #expect(session.model.moment.courseItem == "leader-crash")
    }
}
