import Canvas
import DashboardState
import EffectRunner
import Effort
import Lessons
import Script
import Testing

@testable import Dashboard

/// The help that a student gets in a task: hints, dead ends, and the way back.
struct HintTests {
    private let session = SimulatedSession()

    /// The screen's text without its line breaks.
    private var words: String { session.screen.split { $0.isWhitespace || $0 == "│" }.joined(separator: " ") }

    private func open(_ name: String) {
        session.replaceCluster(by: .lesson(name, step: 1))
        session.press(.enter, andWait: 0.5)
    }

    private func play(_ keys: String) {
        session.type(keys, every: 2.1)
        session.awaitMove()
    }

    @Test("in each position, h first asks a question, and then answers it with the keys")
    func questionFirst() {
        open("task two-leaders")
        play("h")
        #expect(words.contains("Which node must lead the earlier term?") && !words.contains("Elect"))
        play("h")
        #expect(words.contains("Elect n1. Press t."))
        play("t||h")
        #expect(words.contains("Which side has enough votes") && !words.contains("Elect"))
        play("h")
        #expect(words.contains("Elect n3. Press 3, then t."))
    }

    @Test("each step of the course's tasks has a question, and an answer after it")
    func questions() {
        for step in Course.items.compactMap(\.task).flatMap({ Guide(of: $0).steps }) {
            #expect(step.nudge.hasSuffix("?") && step.nudge != step.text, "\(step.text)")
        }
    }

    @Test("a teacher's hint without a question comes without its keys first, or after the task's idea")
    func ownTask() throws {
        let text = "cluster 3\nhint \"Think of votes.\"\nhint \"Elect n1.\" when no leader do timeout 1\nexpect leader"
        try session.begin(ActivityStart(.task(Script(parsing: text, nodes: nil), name: "own")))
        play("h")
        #expect(words.contains("Think of votes.") && !words.contains("Elect n1."))
        play("\n h")
        #expect(words.contains("Elect n1.") && !words.contains("Press t."))
        play("h")
        #expect(words.contains("Elect n1. Press t."))
    }

    @Test("the advice to go back says how far, counts down, and ends with a question", .long)
    func wayBack() {
        open("task two-down")
        play("t= h")
        #expect(
            session.model.moment.latestHint
                == "Think back to the position 2 moves ago. What must happen before the write?")
        play("h")
        #expect(words.contains("write? Press u 2 times"))
        play("u")
        #expect(words.contains("write? Press u to take back 1 move."))
        play("u")
        #expect(words.contains("Hint: What must happen") && !words.contains("Press"))
        play("h")
        #expect(words.contains("Kill n4."))
    }

    @Test("a student's own fault leads to other roles for the nodes, or to its repair", .long)
    func ownFaults() {
        open("task two-leaders")
        play("t||4xhh")
        #expect(words.contains("Cut n1 and n4 off"))
        open("exercise new-leader")
        play("x3x2thh")
        #expect(words.contains("Revive n3."))
    }

    @Test("a student who cuts off the other rival first is led to a solution, and never told to use n1 as a voter")
    func otherRival() {
        open("exercise no-winner")
        play("3ithh")
        #expect(words.contains("Start an election at n5."), "\(session.screen)")
        play("\n5thh")
        #expect(words.contains("Heal the network."), "\(session.screen)")
        play("\nH3t")
        #expect(session.task?.isSolved == true)
    }

    @Test("only G plays a solution, and only in an exercise")
    func solution() {
        open("exercise overwrite")
        play("hhhh")
        #expect(session.task?.showing == nil && words.contains("G play a solution"))
        play("G")
        #expect(words.contains("That was a solution."))
        open("task two-down")
        play("G")
        #expect(session.task?.showing == nil && words.contains("Only an exercise"))
    }

    @Test("a request that a dead node has missed is announced at once, and until it is taken back", .long)
    func missedRequest() {
        open("task longer-log")
        play("ti===2txH1t")
        #expect(words.contains("n2 has missed n1's request") && !words.contains("Try another node"))
        play("2x ")
        for count in ["3 moves", "2 moves", "1 move"] {
            #expect(words.contains("n2 has missed") && words.contains("take back \(count)."), "\(session.screen)")
            play("u")
        }
        play("2x1t")
        #expect(session.task?.isSolved == true)
    }

    @Test("a write before the leader's crash neither solves nor spoils the first exercise")
    func earlyWrite() {
        open("exercise new-leader")
        play("=x2t")
        #expect(words.contains("2 of 3 goals"))
        play("=")
        #expect(session.task?.isSolved == true)
    }

    @Test("a held key is one move, also in a later session", .long, arguments: [" ", "="], [false, true])
    func heldKey(key: String, reopens: Bool) {
        open("task no-answer")
        play("ti")
        session.type(key + key, every: 0.9)
        let script = session.task?.script
        session.type(key, every: 0.5)
        session.type(String(repeating: key, count: 6), every: 0.03)
        session.awaitMove()
        if reopens { open("task no-answer") }
        play("u")
        #expect(session.task?.script == script)
    }

    @Test("an exercise's screen has no identifier, and no word that its text lacks")
    func plainWords() {
        session.send(.resized(Size(rows: 50, columns: 160)))
        open("exercise vote-twice")
        #expect(!words.contains("linearizable"))
        play("t3t")
        #expect(words.contains("A node votes once") && !words.contains("voteOncePerTerm"), "\(session.screen)")
    }
}
