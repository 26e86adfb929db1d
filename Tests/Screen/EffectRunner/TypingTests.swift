import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard

/// Typed text and quick keys reach the place that the user means.
struct TypingTests {
    private let session = SimulatedSession()

    @Test(
        "a word in the course's list finds its lesson, also if its first letter is a key there", .long,
        arguments: [
            ("availability", "availability"), ("/avail", "availability"), ("basics", "basics"), ("commit", "commit"),
            ("stale", "stale-read"), ("snap", "snapshot"), ("member", "membership"), ("Split", "split-vote"),
        ])
    func search(word: String, lesson: String) {
        let display = session.model.setup.display
        session.type("s", every: 3)
        session.type(word, every: 0.25)
        #expect(session.line == word.replacing("/", with: ""), "\(session.screen)")
        #expect(session.model.setup.display.showsDetails == display.showsDetails)
        session.press(.enter, andWait: 0.5)
        #expect(session.activeLesson?.name.hasPrefix(lesson) == true, "\(session.activeLesson?.name ?? "")")
    }

    @Test(
        "a second after s, a word of the course is a search, and a slowly typed command is still a command", .long,
        arguments: Effort.sample(of: [
            ("leader", true), ("election", true), ("test", true), ("quorum", true), ("sync", true), ("et x 1", false),
            ("tatus", false), ("ave a", false), ("peed 1", false),
        ]))
    func afterKey(text: String, isSearch: Bool) {
        session.command("kill 3")
        session.type("s", every: 1)
        session.type(text, every: isSearch ? 0.2 : 1)
        #expect(session.line == (isSearch ? text : "s" + text) && session.model.overlays.hasCourse == isSearch)
        #expect(session.present.nodes.map(\.isRunning) == [true, true, false, true, true])
    }

    @Test("Enter does nothing in a search without a match, and Esc shows the whole list again")
    func noMatch() {
        session.type("s", every: 3)
        session.type("zzz\n", every: 0.25)
        #expect(session.activeLesson == nil && session.screen.contains("Nothing in the list"))
        session.press(.escape)
        #expect(session.line == nil && session.screen.contains("basics"))
    }

    @Test("a key right after q q acts on the cluster that has come back", .long, arguments: [0, 0.1, 0.5])
    func afterLeaving(pause: Double) {
        session.type("=(X", every: 0.5)
        session.type("qq", every: pause)
        session.press(.escape, andWait: 0.5)
        #expect(!session.model.run.isWhatIf && !session.model.moment.isPast, "\(session.screen)")
    }

    @Test(
        "a link may be written with an arrow",
        arguments: Effort.sample(
            of: [
                ("1->2", ["12"]), ("n1→n2", ["12"]), ("1 -> 2", ["12"]), ("n1 → n2", ["12"]), ("1<-2", ["21"]),
                ("1<->2", ["12", "21"]), ("n1–n2", ["12", "21"]), ("1-><2", []),
            ] as [(String, [String])]))
    func arrow(link: String, cut: [String]) {
        session.command("cut \(link)")
        #expect(
            session.present.links.values.filter(\.isCut).map { "\($0.from.rawValue)\($0.to.rawValue)" }.sorted() == cut)
    }

    @Test(
        "the error for a guess at a slow node proposes a line that works",
        arguments: ["slow 3", "lag 3", "slow down n3", "lag 3 80ms"])
    func slow(line: String) throws {
        session.type(">\(line)\n")
        let answer = try #require(session.model.run.console.entries.last?.result)
        session.type(try #require(answer.firstMatch(of: /latency .*/), "\(answer)").output + "\n")
        session.wait(0.5)
        #expect(session.screen.contains("n3 is slow"), "\(session.screen)")
    }

    @Test("a notice from the start outlasts a lesson's first step")
    func notice() {
        session.replaceCluster(by: .lesson("commit", step: 1))
        session.send(.done("--nodes has no effect"))
        session.awaitStep()
        #expect(session.screen.contains("--nodes has no effect"))
    }

    @Test("the course's list says why it lacks the exercises under --trace")
    func trace() {
        session.send(.planned(LecturePlan(isTraced: true)))
        session.type("s", every: 0.5)
        #expect(session.screen.contains("need a start without --trace"), "\(session.screen)")
    }
}
