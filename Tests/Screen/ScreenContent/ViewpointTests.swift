import Canvas
import Drawing
import Effort
import RaftCore
import RaftSimulator
import ScreenContent
import Testing

struct ViewpointTests {
    private func view(of node: Int, in session: ObservedCluster) throws -> Viewpoint {
        try #require(
            Viewpoint(of: NodeID(node), session.state, session.recent, session.window, now: session.cluster.now))
    }

    /// Returns a node's view after another node has had a fault, and after a write.
    private func view(of node: Int, after fault: String) throws -> Viewpoint {
        var session = try ObservedCluster.led()
        // Each fault draws other random numbers, so none may matter.
        try session.run("latency 0")
        try session.perform(fault)
        try session.run("set x 2 via 1 &", "set x 3 via 1 &")
        return try view(of: node, in: session)
    }

    @Test("a crash, a cut and a pause of another node look exactly alike", .long, arguments: [(1, 3), (2, 1)])
    func alike(viewer: Int, victim: Int) throws {
        let views = try ["kill", "isolate", "pause"].map { try view(of: viewer, after: "\($0) \(victim)") }
        #expect(Set(views).count == 1)
        let screens = views.map {
            ViewpointPainter($0, sizeClass: .standard, isASCII: false).paint(Size(rows: 20, columns: 80))
        }
        #expect(Set(screens).count == 1 && screens[0].text.contains("n\(victim)? silent for "))
        #expect(views[0] != (try view(of: viewer, after: "loss 0%")))
    }

    @Test("a leader that was replaced behind a wall knows nothing of it")
    func replaced() throws {
        var session = try ObservedCluster.led()
        try session.run("partition 1,2 | 3,4,5", "timeout 3", "set x 2 via 3")
        let view = try view(of: 1, in: session)
        #expect(view.sentence == "n1 believes that it leads term 1." && view.card.missedTerm == nil)
        let screen = ViewpointPainter(view, sizeClass: .standard, isASCII: false).paint(Size(rows: 20, columns: 80))
            .text
        #expect(!screen.contains("term 2") && !screen.contains("x←2") && screen.contains("x←1"))
    }

    @Test("a paused node hears the messages that have waited only when it resumes")
    func paused() throws {
        var session = try ObservedCluster.led()
        try session.run("pause 2")
        #expect(try view(of: 2, in: session).peers[0].contact.words.hasPrefix("silent for"))
        try session.perform("resume 2")
        #expect(try view(of: 2, in: session).peers[0].contact == .heard(.zero))
    }
}
