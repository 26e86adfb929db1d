import Conductor
import Testing

@testable import Dashboard

/// The user's cluster during lessons, and after a reset.
struct ShelfTests {
    private let lectern = Lectern()

    init() { lectern.command("set mine 7", "kill 5", "cut 1>2", "option prevote off") }

    private var hasData: Bool { lectern.screen.contains("mine=7") }

    @Test(
        "the cluster waits during an answer or a lesson, and returns as it was",
        arguments: ["faq 4", "lesson election"])
    func returns(line: String) {
        let (before, events) = (lectern.present, lectern.model.run.chronicle.timeline.endIndex)
        lectern.command(line)
        lectern.wait(10)
        #expect(!hasData)
        let lessons = lectern.stage.cluster as? SteppedCluster
        lectern.update(.action("end-lesson"))
        lectern.readEvents()
        #expect(lectern.present.nodes == before.nodes && Faults(lectern.present) == Faults(before))
        #expect(lectern.model.run.chronicle.timeline.endIndex > events && lessons?.isClosed == true)
        lectern.type(">get mine\n")
        lectern.wait(1)
        #expect(lectern.screen.contains("> set mine 7") && lectern.screen.contains("7: read without an entry"))
    }

    @Test("it returns by itself after an answer's last step, also after two answers")
    func afterAnswer() {
        lectern.command("faq 4", "faq 2")
        for _ in 1...30 where lectern.awaitStep() && lectern.lecture != nil { lectern.press(.pageDown) }
        #expect(hasData && lectern.screen.contains("your cluster is back"))
    }

    @Test("a reset and a new size can be undone", arguments: ["rr", "#3", "rr#3rr", ":faq 4\n#3"])
    func undo(keys: String) {
        lectern.type(keys, every: 0.5)
        #expect(!hasData)
        lectern.type("uu", every: 0.5)
        #expect(hasData && lectern.present[NodeID(5)]?.isRunning == false && lectern.stage.shelves.isEmpty)
    }

    @Test("a reset keeps the options, undo reverts new faults first, and a write closes the old cluster")
    func untilWrite() {
        let old = lectern.stage.cluster as? SteppedCluster
        lectern.command("reset", "get mine", "kill 1", "undo")
        #expect(lectern.present.settings?.options.contains("prevote") == false && !hasData && old?.isClosed == false)
        lectern.command("set x 1", "undo")
        #expect(old?.isClosed == true && lectern.screen.contains("there is no fault to undo"))
    }

    @Test("the list of questions says what becomes of the cluster", arguments: [false, true])
    func fate(isTraced: Bool) {
        lectern.model.setup.isTraced = isTraced
        lectern.type("F")
        #expect(lectern.screen.contains(isTraced ? "deletes your cluster" : "your cluster waits"))
    }
}
