import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard

/// The user's cluster during lessons, and after a reset.
struct SuspensionTests {
    private let session = SimulatedSession()

    init() { session.command("set mine 7", "kill 5", "cut 1>2", "option prevote off") }

    private var hasData: Bool { session.storeTable.contains("mine=7") }

    @Test(
        "the cluster waits during an answer or a lesson, and returns as it was", .long,
        arguments: ["faq 4", "lesson election"])
    func returns(line: String) {
        let (before, events) = (session.present, session.model.run.derived.timeline.endIndex)
        session.command(line)
        session.wait(10)
        #expect(!hasData)
        let lessons = session.clusterManager.cluster as? SteppedCluster
        session.update(.action(.endLesson))
        session.readEvents()
        #expect(session.present.nodes == before.nodes && Faults(session.present) == Faults(before))
        #expect(session.model.run.derived.timeline.endIndex > events && lessons?.isClosed == true)
        session.type(">get mine\n")
        session.wait(1)
        #expect(session.screen.contains("> set mine 7") && session.screen.contains("7: read in term"))
    }

    @Test("it returns by itself after an answer's last step, also after two answers")
    func afterAnswer() {
        session.command("faq 4", "faq 2")
        for _ in 1...30 where session.awaitStep() && session.activeLesson != nil { session.press(.pageDown) }
        #expect(hasData && session.screen.contains("Your cluster is back"))
    }

    @Test("a reset and a new size can be undone", .long, arguments: ["rr", "#3", "rr#3rr", ":faq 4\n#3"])
    func undo(keys: String) {
        session.type(keys, every: 0.5)
        #expect(!hasData)
        session.type("uu", every: 0.5)
        #expect(hasData && session.present[NodeID(5)]?.isRunning == false && session.clusterManager.suspended.isEmpty)
    }

    @Test("a reset keeps the options, undo reverts new faults first, and a write closes the old cluster", .long)
    func untilWrite() {
        let old = session.clusterManager.cluster as? SteppedCluster
        session.command("reset", "get mine", "kill 1", "undo")
        #expect(session.present.settings?.options.contains("prevote") == false && !hasData && old?.isClosed == false)
        session.command("set x 1", "undo")
        #expect(old?.isClosed == true && session.screen.contains("There is no fault that can be undone"))
    }

    @Test("the list of questions says what becomes of the cluster", .long, arguments: [false, true])
    func fate(isTraced: Bool) {
        session.model.setup.isTraced = isTraced
        session.type("F")
        #expect(session.screen.contains(isTraced ? "deletes your cluster" : "your cluster waits"))
    }

    @Test("undo reverts faults and resets in the order in which they were made", .long)
    func order() {
        session.command("reset", "kill 1", "reset", "latency 40ms", "undo")
        #expect(Faults(session.present).downNodes.isEmpty && session.screen.contains("became 10 to 30 ms"))
        for down in [[1], [], [5]] {
            session.command("undo")
            #expect(Faults(session.present).downNodes == down.map { NodeID($0) })
        }
        #expect(hasData)
    }

    @Test(
        "a speed that is chosen on one cluster holds on the next, and on the one that returns", .long,
        arguments: [("lesson election", "qq"), ("reset", "uu"), ("back 1\n:pause 1", "qq")])
    func speed(line: String, wayBack: String) {
        session.command("speed 2", line)
        #expect(session.model.speed.rate == 2)
        session.type("]" + wayBack, every: 0.5)
        #expect(hasData && session.present.rate == 4)
    }

    @Test(
        "a typed speed is constant afterwards, unless a task has refused it", .long,
        arguments: [("lesson election", false), ("lesson task two-down", true)])
    func typedSpeed(line: String, isAutomatic: Bool) {
        session.command("speed auto", line)
        if session.model.overlays.top is TaskSheet { session.press(.escape) }
        session.command("speed 1/20")
        session.type("qq", every: 0.5)
        #expect(hasData && session.model.speed.isAutomatic == isAutomatic)
    }

    @Test("a task refuses the automatic pace without changing the user's speed")
    func automaticPaceInTask() {
        session.command("speed 1/2", "lesson task two-down")
        session.press(.escape)
        session.command("speed auto")
        #expect(session.model.speed == ClockSpeed(rate: 0.5))
    }

    @Test("a cluster that returns at its old speed gets no command for it")
    func sameSpeed() {
        session.command("speed 2", "lesson election")
        session.type("qq", every: 0.5)
        let timeline = session.model.run.derived.timeline
        let speeds = timeline.indices.count {
            if case .command(let done) = timeline[$0].kind { done.command == .speed(2) } else { false }
        }
        #expect(hasData && speeds == 1 && session.present.rate == 2)
    }

    @Test("after undo, the way back leads to the lesson that has ended last")
    func lastLesson() {
        for line in ["lesson commit", "reset", "lesson election"] {
            session.command(line)
            if line == "reset" { continue }
            session.awaitStep()
            session.type("qq", every: 0.5)
        }
        session.command("undo")
        #expect(hasData && session.model.moment.continuation?.place.lesson == "election")
    }

    @Test("a new size keeps the options")
    func options() {
        session.type("#3", every: 0.5)
        #expect(session.present.nodes.count == 3 && session.present.settings?.options.contains("prevote") == false)
    }
}
