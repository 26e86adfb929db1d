import Canvas
import RaftEvents
import Script
import Testing

@testable import Dashboard

/// The screen of an upright phone.
struct NarrowScreenTests {
    @Test("a narrow screen shows the network, the logs and the story")
    func whole() throws { try GoldenTests.check(View.picture.stage(rows: 40, columns: 44).model, "narrow") }

    @Test("every view fits narrow screens", arguments: View.allCases, [(24, 40), (40, 44), (31, 79)])
    func views(view: View, size: (rows: Int, columns: Int)) {
        GoldenTests.checkRows(of: view.stage(rows: size.rows, columns: size.columns).model)
    }

    @Test("the audience's phones show the sentence and every card, and none of the lecturer's keys")
    func audience() throws {
        var played = try PlayedLesson(try #require(Lesson(named: "split-brain")), rows: 24, columns: 80)
        _ = played.next()
        let screen = played.model.phoneView.text
        for text in ["n1 leads, and x is red", "n1 ★ LEADER", "n5 follower", "x←red"] {
            #expect(screen.contains(text), "\(screen)")
        }
        #expect(!screen.contains("help"))
    }
}
