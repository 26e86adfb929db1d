import Canvas
import Effort
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// The time diagram, a node's view and the checks, as the keys and the lessons open them.
struct LensTests {
    private var dashboard = TestDashboard.scene(rows: 24, columns: 80)

    @Test("a key opens its view and closes it, and a closed view keeps nothing", arguments: ["D", "V", "C"])
    mutating func toggles(key: String) {
        let before = dashboard.screen
        dashboard.type(key)
        #expect(dashboard.screen != before && (dashboard.model.run.derived.diagramLog == nil) == (key == "V"))
        dashboard.type(key)
        #expect(dashboard.screen == before && dashboard.model.run.derived.diagramLog == nil)
        dashboard.type(key)
        dashboard.press(.escape)
        #expect(dashboard.screen == before)
    }

    @Test("the diagram stays while keys act, and follows Left and Right", .long)
    mutating func follows() throws {
        dashboard.type("D2x:screenshot a.svg\n")
        #expect(dashboard.effects.contains(.screen(.screenshot("a.svg"))) && dashboard.model.moment.lens == .time)
        let count = try #require(dashboard.model.moment.timeDiagram).arrows.count
        for _ in 1...20 { dashboard.press(.left) }
        #expect(try #require(dashboard.model.moment.timeDiagram).arrows.count < count)
        for _ in 1...20 { dashboard.press(.right) }
        #expect(dashboard.model.moment.timeDiagram?.arrows.count == count)
    }

    @Test("the screenshot of a view has the view, and no keys")
    mutating func screenshot() {
        #expect(dashboard.model.screen.screenshot.text == dashboard.screen)
        dashboard.type("D")
        #expect(dashboard.screen.contains("? help") && !dashboard.model.screen.screenshot.text.contains("? help"))
        #expect(dashboard.model.screen.screenshot.text.contains("not to scale"))
    }

    @Test("Left and Right go through the same decisions, and a digit selects one node's decisions")
    func decisions() throws {
        var lesson = try PlayedLesson(try #require(Lesson(named: "stale-read")), rows: 24, columns: 80)
        _ = lesson.next()
        var model = lesson.model
        func press(_ key: Key) { _ = model.update(.key(key)) }
        press(.character("C"))
        var visited: [Range<Int>] = []
        while let checks = model.run.shownChecks, checks.indices != visited.last {
            visited.append(checks.indices)
            press(.left)
        }
        #expect(visited.count > 15 && model.run.notice.text.contains("first decision"))
        for indices in visited.reversed() {
            #expect(model.run.shownChecks?.indices == indices)
            press(.right)
        }
        press(.character("2"))
        for _ in 1...3 {
            #expect(model.run.shownChecks?.node == NodeID(2))
            press(.left)
        }
    }

    @Test("no row beside a node's view reveals a fault of another node")
    func hides() {
        let faults: [(inout TestDashboard) -> Void] = [
            { $0.act { $0.crash(NodeID(2)) } }, { $0.emit(.link(3, 2, isCut: true)) },
            { $0.emit(.node(NodeID(2), Term(2), .paused)) },
        ]
        let screens = faults.map { fault in
            var dashboard = dashboard
            dashboard.type("3V")
            fault(&dashboard)
            return dashboard.model.view()
        }
        #expect(Set(screens).count == 1)
    }

    @Test("the first skip of a rule is announced, and C and the page of rules lead to it")
    mutating func skip() throws {
        var settings = Settings()
        settings.rules[.majorityElects] = false
        settings.options.preVote = false
        dashboard = TestDashboard(5, settings: settings)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.write(1...3)
        #expect(dashboard.screen.contains("n1 skips the rule majorityElects for the first time"))
        var other = dashboard
        dashboard.type("C")
        #expect(
            dashboard.screen.contains("SKIPPED  Has a majority said yes?")
                && dashboard.screen.contains("I have 2 votes."))
        other.type("!")
        let line = try #require(
            RulesPage(moment: other.model.moment).lines(columns: 78).firstIndex {
                $0.detail?.contains("first skipped by n1") == true
            })
        for _ in 0..<line { other.press(.down) }
        other.press(.enter)
        #expect(other.model.run.shownChecks == dashboard.model.run.shownChecks)
    }

    @Test("the page of a message has its receiver's checks, also of a heartbeat")
    func messagePage() throws {
        var lesson = try PlayedLesson(try #require(Lesson(named: "stale-read")), rows: 24, columns: 80)
        _ = lesson.next()
        try lesson.perform(.speed(1))
        let timeline = lesson.model.run.derived.timeline
        let index = try #require(
            timeline.lastIndex { event in
                guard case .sent(let sent) = event.kind else { return false }
                return sent.message.isHeartbeat && lesson.model.present.inFlight[sent.number] == nil
            })
        guard case .sent(let sent) = timeline[index].kind else { return }
        let lines = MessagePages(moment: lesson.model.moment).lines(of: sent.number, sentAt: index, columns: 76).map(
            \.text)
        #expect(lines.contains { $0.contains("yes") && $0.contains("Do I have the entry before: entry 2 of term 1?") })
    }

    @Test("the checks of another program's node have only what its answer proves")
    func foreign() throws {
        var dashboard = EtcdDashboard()
        func ask(_ number: UInt64, term: UInt64, answeredIn later: UInt64, isGranted: Bool) throws -> [Checks.Answer] {
            var request = RecordedMessage(
                .voteRequest, named: "MsgVote", from: NodeID(1), to: NodeID(2), term: Term(term))
            request.last = .zero
            var answer = RecordedMessage(
                .voteResponse, named: "MsgVoteResp", from: NodeID(2), to: NodeID(1), term: Term(later))
            answer.isGranted = isGranted
            dashboard.emit(.sent(MessageSent(number: number, message: request, bytes: [], due: nil)))
            dashboard.emit(.delivered(MessageDelivered(number: number, from: NodeID(1), to: NodeID(2))))
            dashboard.emit(.sent(MessageSent(number: number + 1, message: answer, bytes: [], due: nil)))
            return try #require(dashboard.model.run.shownChecks).steps.map(\.answer)
        }
        dashboard.type("C")
        #expect(try ask(1, term: 1, answeredIn: 1, isGranted: true) == [.yes, .unknown, .unknown])
        #expect(try ask(3, term: 2, answeredIn: 2, isGranted: false) == [.unknown, .unknown, .unknown])
        #expect(try ask(5, term: 3, answeredIn: 4, isGranted: false) == [.no])
    }

    /// What the view must show at each step of a lesson that calls one up.
    private static let lessons: [String: [[String]]] = [
        "split-brain": [["set x owl", "cat: STALE"]],
        "zombie-leader": [["n1 believes that it leads term 1.", "n2? silent"]],
        "stale-read": [["n1 believes that it leads term 1.", "n3? silent"], ["set x new", "→ ok", "old: STALE"]],
        "who-may-lead": [
            ["NO     Is n4's log at least", "mine ends with entry 3"],
            ["SKIPPED  Is n4's log at least"],
        ],
        "figure-7": [["▐6✓▌▐6✓▌[6?]"], ["▐6✓▌▐8✓▌"]],
        "figure-8": [
            ["yes    Does a majority store entry 2?", "NO     Is entry 2 from my own term (term 4)?", "x←dog"],
            ["t2 open"], ["t2 open"], ["t2 safe", "t3 doomed"], ["NO     Is n5's log at least"],
            ["SKIPPED  Is entry 2 from my own term"],
        ],
    ]

    @Test("a lesson's view shows the reason that its sentence names", .long, arguments: lessons.keys.sorted(), 1...4)
    func lesson(name: String, seed: UInt64) throws {
        var played = try PlayedLesson(try #require(Lesson(named: name)), rows: 24, columns: 80, seed: seed)
        var expected = Self.lessons[name]?[...] ?? []
        while played.next() != nil {
            guard played.model.moment.lens != nil else { continue }
            let screen = played.model.view().text
            let texts = expected.popFirst() ?? ["no view at this step"]
            for text in texts { #expect(screen.contains(text), "\(text)\n\(screen)") }
        }
        #expect(expected.isEmpty)
    }
}
