import Foundation
import Lessons
import Script
import Testing

struct LectureNotesTests {
    @Test("the notes of a lecture have the presenter's own lines, and each question with its answer")
    func notes() throws {
        let text = """
            title "A *title*"
            cluster 3
            #: 5 minutes. Try `kill 2`.
            say "One."
            ask "Who leads?" "n1" "n2" answer 2
            # Not a note.
            """
        let script = try Script(parsing: text, nodes: nil)
        let page = Script.lectureNotes(on: [("mine", script), ("mine", script)])
        #expect(page.components(separatedBy: "- Step 1: 5 minutes. Try `kill 2`.").count == 3)
        #expect(page.contains("**?** Who leads?") && page.contains("**!** n2") && !page.contains("n1"))
        #expect(page.contains("## 2. A") && !page.contains("Not a note") && !page.contains("One."))
    }

    @Test("the notes of the usual lecture fit on four pages")
    func length() throws {
        let names = Lesson.plan + Lesson.encores
        let parts = try names.map { name in (name, try #require(Lesson(named: name)).script()) }
        let page = Script.lectureNotes(on: parts)
        #expect(parts.allSatisfy { !$0.1.notes.isEmpty })
        #expect(page.split(separator: "\n", omittingEmptySubsequences: false).count <= 4 * 55)
    }
}
