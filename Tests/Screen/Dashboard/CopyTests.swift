import Canvas
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

struct CopyTests {
    /// Presses y. Returns the copied text; `nil` if nothing was copied.
    private func copied(_ dashboard: inout TestDashboard) -> String? {
        if case .session(.screen(.copy(let text)))? = dashboard.type("y").first { text } else { nil }
    }

    @Test("y copies the selected line of a page or list, or else the last event shown, and confirms it")
    func chosen() throws {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        let message = try #require(copied(&dashboard))
        #expect(message.hasPrefix("n3 → n1,n4  append ") && message.hasSuffix("  messages #18, #21"))
        #expect(dashboard.screen.contains("Copied: \(message)"))
        dashboard.type("/leader of term 2\n")
        let event = copied(&dashboard)
        #expect(event?.hasPrefix("n4 ") == true && event?.hasSuffix("(§5.2)") == true, "\(event ?? "")")
        dashboard.press(.escape)
        dashboard.type("o")
        dashboard.press(.down)
        let option = copied(&dashboard)
        #expect(option?.hasPrefix("checkquorum  ") == true && option?.hasSuffix("§6.2)") == true, "\(option ?? "")")
        #expect(dashboard.page == .options, "the page stays open")
        dashboard.press(.escape)
        dashboard.type("s")
        #expect(dashboard.type("y") == [.screen(.copy("\(Lesson.all[0].name): \(Lesson.all[0].title)"))])
        dashboard.press(.escape)
        #expect(dashboard.type("Y") == [])
        #expect(
            dashboard.model.run.notice.isTrouble && dashboard.screen.contains(dashboard.model.run.notice.text.asTitle))
    }

    @Test("Y copies a whole page with its title")
    func page() {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.type("3\n")
        guard case .session(.screen(.copy(let text)))? = dashboard.type("Y").first else {
            return #expect(Bool(false), "nothing is copied")
        }
        #expect(text.hasPrefix("The state of n3\nPersistent state") && text.contains("\nrole              ★ LEADER\n"))
        #expect(text.contains("\nvotedFor          n3\n") && text.hasSuffix("\n"))
        let count = text.split(separator: "\n").count
        #expect(dashboard.screen.contains("Copied: \(count) lines"))
    }

    @Test("copied text contains no control characters")
    func hostile() {
        var dashboard = TestDashboard(3)
        dashboard.emit(.command(CommandDone(remark: "kill 1\u{1b}]52;c;\u{7}\n2")))
        guard case .session(.screen(.copy(let text)))? = dashboard.type("y").first else {
            return #expect(Bool(false), "nothing is copied")
        }
        #expect(text.contains("␛]52;c;␇"))
        #expect(text.unicodeScalars.allSatisfy { $0.value >= 0x20 })
    }

    @Test("y reports that there is nothing to copy before anything has happened")
    func nothing() {
        var model = Model(Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits())
        #expect(model.update(.key(.character("y"))) == [])
        #expect(model.view().text.contains("Nothing to copy"))
    }
}
