import Canvas
import Dashboard
import DashboardState
import Drawing
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

/// What a class sees of single commands at the automatic pace: in the present, in the past, and in the console.
struct StoryTests {
    /// Three nodes, of which n1 leads.
    private let session = SimulatedSession(seed: ClusterTiming.textbook.seed, nodes: 3, isPaced: true)

    private var sentence: String { session.model.moment.subtitle ?? "" }

    private func enter(_ lines: String..., wait seconds: Double = 10) {
        for line in lines {
            session.type(">\(line)\n")
            session.wait(seconds)
        }
    }

    @Test("the console leaves the history a line, and a long answer borrows more until the next key", arguments: 1...5)
    func consoleRows(nodes: Int) {
        let session = SimulatedSession(nodes: nodes, isPaced: true)
        var consoleRow: Int { session.model.moment.layout.console.row }
        var picture: [String] {
            session.screen.split(separator: "\n", omittingEmptySubsequences: false)[2..<consoleRow].map { "\($0)" }
        }
        session.type(" >", every: 1)
        let before = picture
        #expect(
            before.contains { $0.dropFirst().hasPrefix("n\(nodes) ") } && session.screen.contains("★ LEADER"),
            "\(session.screen)")
        session.type("help\n")
        #expect(picture != before && session.screen.contains("Keys:") && session.screen.contains("More:"))
        session.type("s")
        #expect(picture == before)
    }

    @Test(
        "a write that waits for a majority stays one entry", .long, arguments: ["kill 2 3", "pause 2 3", "isolate 2"])
    func oneEntry(fault: String) {
        enter("hold-timer 2 3", "isolate 3", fault, wait: 3)
        enter("incr bank 10", wait: 30)
        #expect(session.model.moment.clusterState.openCalls.count == 1)
        enter("undo", wait: 15)
        #expect(session.present.leader?.log.last == LogIndex(2) && session.storeTable.contains("bank=10"))
    }

    @Test("the entry of a retry at a new leader says that it is skipped")
    func retry() {
        enter("cut 2>1 3>1", "incr bank 10", "kill 1")
        session.wait(30)
        #expect(
            session.screen.contains("retry: skipped") && session.storeTable.contains("bank=10"), "\(session.screen)")
    }

    @Test("an answer says if its call overlapped an earlier one")
    func overlap() {
        enter("kill 1 2", "set x 2", "get x", wait: 3)
        enter("revive all", "get x", wait: 30)
        let entries = session.model.run.console.entries
        #expect(
            entries.filter { $0.line == "get x" }.map { $0.detail.hasSuffix("; overlapped set x 2") } == [true, false])
    }

    @Test("a redirect is no error")
    func redirect() {
        enter("set x 1 via 2", wait: 1)
        #expect(session.model.moment.picture.clients.map(\.outcome) == [.redirected("ask n1")])
        #expect(session.model.run.console.entries.last?.isTrouble == false)
    }

    @Test("the entries of a new member say what they are")
    func members() {
        enter("set alice 100", "add 4", wait: 30)
        session.send(.resized(Size(rows: 24, columns: 100)))
        #expect(session.screen.contains("t1 learner n4") && session.screen.contains("t1 4 voters"), "\(session.screen)")
    }

    @Test("a restart commits nothing again")
    func restart() {
        enter("set x 1", "kill all")
        enter("revive all", wait: 0)
        #expect(!session.wait(atMost: 30) { sentence.contains("committed") && !sentence.contains("survived") })
        #expect(session.present.leader?.commit == LogIndex(3))
    }

    @Test("three presses show a write again, and the console keeps its line")
    func again() {
        enter("set x 1")
        session.type("get")
        session.press(.control("s"), andWait: 1)
        #expect(session.present.rate == 0)
        let told = ["n1 answered set x 1: ok.", "stored x←1.", "n1 sent x←1."]
        for words in told {
            session.press(.shiftLeft)
            #expect(sentence.hasSuffix(words))
        }
        #expect(session.model.moment.picture.messages.count { $0.content.hasWords } == 2)
        for words in told.dropLast().reversed() {
            session.press(.shiftRight)
            #expect(sentence.hasSuffix(words))
        }
        session.press(.shiftRight)
        #expect(!session.model.moment.isPast && session.line == "get")
    }

    @Test("the past of an election has the sentences of its present")
    func sameStory() {
        var told: [String] = []
        enter("kill leader", wait: 0.5)
        session.wait {
            if told.last != sentence { told.append(sentence) }
            return sentence.contains("no-op")
        }
        #expect(told.count >= 4)
        for words in told.reversed() {
            session.press(.shiftLeft)
            #expect(sentence == words)
        }
    }

    @Test("a pasted write has slow motion while the next line waits")
    func paste() {
        session.type(">")
        session.press(.paste("set x 1\nget x\n"), andWait: 3)
        session.press(.enter, andWait: 3)
        #expect(session.present.acknowledgedWrites == 0 && session.line == "get x")
        session.wait(2)
        #expect(session.present.acknowledgedWrites == 1)
    }

    @Test("a command of the console returns real nodes to the present")
    func commandInPast() {
        enter("set x 1")
        session.press(.shiftLeft)
        enter("set x 2")
        #expect(session.present.acknowledgedWrites == 2 && !session.model.moment.isPast)
    }
}
