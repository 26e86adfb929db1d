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
    private func copied(_ stage: inout Stage) -> String? {
        if case .session(.screen(.copy(let text)))? = stage.type("y").first { text } else { nil }
    }

    @Test("y copies the selected line of a page or list, or else the last event shown, and confirms it")
    func chosen() throws {
        var stage = Stage.scene(rows: 24, columns: 80)
        let message = try #require(copied(&stage))
        #expect(message.hasPrefix("n3 → n1,n4  append ") && message.hasSuffix("  messages #18, #21"))
        #expect(stage.screen.contains("Copied: \(message)"))
        stage.type("/leader of term 2\n")
        let event = copied(&stage)
        #expect(event?.hasPrefix("n4 ") == true && event?.hasSuffix("(§5.2)") == true, "\(event ?? "")")
        stage.press(.escape)
        stage.type("o")
        stage.press(.down)
        let option = copied(&stage)
        #expect(option?.hasPrefix("checkquorum  ") == true && option?.hasSuffix("§6.2)") == true, "\(option ?? "")")
        #expect(stage.page == .options, "the page stays open")
        stage.press(.escape)
        stage.type("s")
        #expect(stage.type("y") == [.screen(.copy("\(Lesson.all[0].name): \(Lesson.all[0].title)"))])
        stage.press(.escape)
        #expect(stage.type("Y") == [])
        #expect(stage.model.run.notice.isTrouble && stage.screen.contains(stage.model.run.notice.text.asTitle))
    }

    @Test("Y copies a whole page with its title")
    func page() {
        var stage = Stage.scene(rows: 24, columns: 80)
        stage.type("3\n")
        guard case .session(.screen(.copy(let text)))? = stage.type("Y").first else {
            return #expect(Bool(false), "nothing is copied")
        }
        #expect(text.hasPrefix("The state of n3\nPersistent state") && text.contains("\nrole              ★ LEADER\n"))
        #expect(text.contains("\nvotedFor          n3\n") && text.hasSuffix("\n"))
        let count = text.split(separator: "\n").count
        #expect(stage.screen.contains("Copied: \(count) lines"))
    }

    @Test("copied text contains no control characters")
    func hostile() {
        var stage = Stage(3)
        stage.emit(.command(CommandDone(remark: "kill 1\u{1b}]52;c;\u{7}\n2")))
        guard case .session(.screen(.copy(let text)))? = stage.type("y").first else {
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
