import Canvas
import Effort
import RaftSimulator
import Testing
import TextColumns

@testable import Lessons
@testable import Script

/// Lessons as printed worksheets.
struct WorksheetTests {
    private let text = """
        title "Two nodes: the second answer"
        source "Raft paper, §5.2"
        cluster 2
        hold-timer 2
        wait leader 1
        set x 1
        wait converged
        cut 1-2
        set y 2 via 1 &
        wait last 1 = 3
        say "The first sentence of this story is so long that it has to be wrapped, and so it goes on here, *plainly*."
        ask "What comes?" "this" "that" answer 2
        set z 3 via 1 &
        wait last 1 = 4
        say "That."
        say "A sentence that speaks of it."
        ask "And then?" "nothing" "nobody knows" answer 1
        """

    private func sheet(of script: Script) throws -> String {
        try script.worksheet(on: SimulatedCluster(.init(nodes: script.nodes ?? 5)))
    }

    @Test("a worksheet has the story and the logs up to the first question, and then only questions")
    func sheet() throws {
        let notes = String(repeating: ".", count: 70)
        let expected = """
            # Two nodes

            Source: Raft paper, §5.2

            Name:

            The first sentence of this story is so long that it has to be wrapped, and so it
            goes on here, \\*plainly\\*.

            An entry is its term and what it writes. In parentheses: the node doesn't know
            it to be committed.

            | node | role     | term | 1  | 2     | 3       |
            | ---- | -------- | ---- | -- | ----- | ------- |
            | n1   | leader   | 1    | 1  | 1 x=1 | (1 y=2) |
            | n2   | follower | 1    | 1  | 1 x=1 |         |

            **Question 1.** What comes?

            - [ ] this
            - [ ] that

            Why? \(notes)

            What happened? \(notes.dropFirst(10))

            Follow the lesson up to the next question, and draw the logs as they are there:

            | node | 1       | 2       | 3       | 4       | 5       | 6       |
            | ---- | ------- | ------- | ------- | ------- | ------- | ------- |
            | n1   |         |         |         |         |         |         |
            | n2   |         |         |         |         |         |         |

            **Question 2.** And then?

            - [ ] nothing
            - [ ] nobody knows

            Why? \(notes)

            What happened? \(notes.dropFirst(10))

            """
        #expect(try sheet(of: Script(parsing: text, nodes: nil)) == expected)
    }

    @Test("a worksheet doesn't depend on the answers")
    func withoutAnswers() throws {
        let other = text.replacing("answer 2", with: "answer 3").replacing("answer 1", with: "answer 2")
            .replacing("answer 3", with: "answer 1")
        #expect(try sheet(of: Script(parsing: text, nodes: nil)) == sheet(of: Script(parsing: other, nodes: nil)))
    }

    @Test("the answer key has each question with its right choice, its explanation and the logs")
    func key() throws {
        let expected = """
            # Answers: Two nodes: the second answer

            An entry is its term and what it writes. In parentheses: the node doesn't know
            it to be committed.

            The logs at question 1:

            | node | role     | term | 1  | 2     | 3       |
            | ---- | -------- | ---- | -- | ----- | ------- |
            | n1   | leader   | 1    | 1  | 1 x=1 | (1 y=2) |
            | n2   | follower | 1    | 1  | 1 x=1 |         |

            1. What comes?

               Answer: that

               That.

            The logs then:

            | node | role     | term | 1  | 2     | 3       | 4       |
            | ---- | -------- | ---- | -- | ----- | ------- | ------- |
            | n1   | leader   | 1    | 1  | 1 x=1 | (1 y=2) | (1 z=3) |
            | n2   | follower | 1    | 1  | 1 x=1 |         |         |

               A sentence that speaks of it.

            2. And then?

               Answer: nothing

            """
        #expect(try Script(parsing: text, nodes: nil).answers(on: SimulatedCluster(.init(nodes: 2))) == expected)
    }

    @Test("a worksheet doesn't show which entries are committed if that would answer a question")
    func hiddenCommits() throws {
        let script = try Script(
            parsing: """
                cluster 3
                hold-timer 2 3
                wait leader 1
                wait converged
                cut 1-2 1-3
                set x 1 via 1 &
                wait last 1 = 2
                ask "Is x = 1 committed?" "yes" "no" answer 2
                say "No: n1 is alone."
                """, nodes: nil)
        let sheet = try sheet(of: script)
        #expect(sheet.contains("1 x=1") && !sheet.contains("(1 x=1)"))
        #expect(sheet.contains("Add them"))
    }

    @Test("a worksheet shows the logs of a new cluster, unless they answer the previous question")
    func newClusters() throws {
        let start = "cluster 3\nhold-timer 2 3\nwait leader 1\nset x 1\n"
        let question = "ask \"What comes?\" \"this\" \"that\" answer 1\n"
        let again = "reset\nhold-timer 2 3\nwait leader 1\nset y 2\n"
        let drawn = try sheet(of: Script(parsing: start + question + "say \"This.\"\n" + again + question, nodes: nil))
        #expect(drawn.contains("y=2"))
        let hidden = try sheet(of: Script(parsing: start + question + again + question, nodes: nil))
        #expect(!hidden.contains("y=2") && hidden.contains("draw the logs"))
    }

    @Test("no line begins with text that Markdown would turn into a list")
    func listMarks() {
        var page = MarkdownPage()
        page.add(String(repeating: "abcdefghi ", count: 7) + "abcdefgh 1. more - less", after: "")
        #expect(page.text.contains("\nabcdefgh 1. more - less\n"))
    }

    @Test(
        "a lesson's worksheet has all its questions, no sentence after the first one, and lines up to 80 columns",
        arguments: Effort.sample(of: Lesson.all))
    func lessons(lesson: Lesson) throws {
        let script = try lesson.script()
        let sheet = try sheet(of: script)
        for line in sheet.split(separator: "\n") { #expect(line.count <= 80, "\(line)") }
        let flat = sheet.split { $0 == " " || $0 == "\n" }.joined(separator: " ").replacing("\\", with: "")
        let key = script.answers(on: SimulatedCluster(.init(nodes: script.nodes ?? 5)))
        for word in ["bar", "Page", "filled"] {
            #expect(!(sheet + key).split { !$0.isLetter }.contains(word[...]), "paper has no \(word)")
        }
        var isAfterQuestion = false
        for statement in script.statements {
            switch statement.kind {
            case .say(let text): #expect(flat.contains(text) != isAfterQuestion, "\(text)")
            case .ask(let question) where question.isPrediction:
                isAfterQuestion = true
                #expect(flat.contains(question.sentence))
                for choice in question.choices { #expect(flat.contains("- [ ] \(choice)")) }
            default: break
            }
        }
    }

    @Test("a table with wide letters is aligned, and fits the page")
    func wideLetters() throws {
        let log = Array(repeating: "1:键=值值", count: 9).joined(separator: ",")
        let text =
            "cluster 2\nboot 1 term=1 log=\(log)\nboot 2 term=1\nsleep 1ms\nsay \"Look.\"\nask \"Who?\" \"a\" \"b\" answer 1"
        let rows = try sheet(of: Script(parsing: text, nodes: 2)).split(separator: "\n").prefix { !$0.contains("Who?") }
        let widths = Set(rows.filter { $0.hasPrefix("|") }.map { String($0).width })
        #expect(rows.contains { $0.contains("值值") })
        #expect(widths.count == 1 && widths.allSatisfy { $0 <= 80 }, "\(widths)")
    }

    @Test("a script without sentences, or one that stops early, has no worksheet")
    func refused() throws {
        #expect(throws: (any Error).self) { try sheet(of: Script(parsing: "wait leader", nodes: 5)) }
        #expect(throws: (any Error).self) {
            try sheet(of: Script(parsing: "hold-timer 1 2 3 4 5\nwait leader\nsay \"It leads.\"", nodes: 5))
        }
    }
}
