import Canvas
import ClusterControl
import DashboardState
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard
@testable import Drawing
@testable import EffectRunner

/// Commands in the past, from the key to the screen.
struct WhatIfSessionTests {
    private let session = SimulatedSession(seed: 10, isPaced: true)

    private func write(with keys: String = "=", in session: SimulatedSession) {
        session.wait(3)
        session.type(keys)
        session.wait { session.screen.contains("answered set") }
        session.wait(1)
    }

    private func goBack(_ count: Int, in session: SimulatedSession) throws {
        for _ in 0..<count { session.press(try #require(Key(named: "Shift-Left"))) }
    }

    /// Returns the sentences of the next half minute.
    private func sentences(in session: SimulatedSession) -> [String] {
        var seen: [String] = []
        session.onLook = { session in
            if let text = session.model.moment.subtitle, text != seen.last { seen.append(text) }
        }
        session.wait(30)
        session.onLook = { _ in }
        return seen
    }

    private func leave() { session.type("qq", every: 0.4) }

    @Test(
        "one write has three endings, and the last sentence stays with its fate", .long,
        arguments: [
            (3, "x←1 was lost: "), (2, "x←1 survived: the new leader"), (1, "x←1 survived: it was committed"),
        ],
        [true, false])
    func endings(ending: (presses: Int, fate: String), isReal: Bool) throws {
        let session = SimulatedSession(seed: 10, isPaced: true, standsInForReal: isReal)
        write(in: session)
        try goBack(ending.presses, in: session)
        session.type("X")
        let sentences = sentences(in: session)
        #expect(sentences.last?.hasPrefix(ending.fate) == true, "\(sentences)")
        #expect(sentences.contains { $0.hasSuffix("they might have arrived.") } == (ending.presses == 3))
        #expect(session.present.leader?.store.count == (ending.presses == 3 ? 0 : 1))
        #expect(session.screen.contains(" WHAT IF ") == isReal && session.screen.contains("»") == isReal)
    }

    @Test("the messages of a write stay in slow motion", .long)
    func slowMotion() throws {
        write(in: session)
        try goBack(3, in: session)
        session.type(":hold-timer 2\n")
        session.wait(0.3)
        #expect(session.model.slowdown > 1 && session.present.nodes.count { $0.log.last > LogIndex(1) } == 1)
    }

    @Test("a write that the client sends again isn't called the first one's survival", .long)
    func retry() throws {
        write(with: ":set x 1\n", in: session)
        try goBack(3, in: session)
        session.type("X")
        let sentences = sentences(in: session) + sentences(in: session)
        #expect(sentences.contains { $0.contains("The client sent x←1 again") }, "\(sentences)")
        #expect(
            session.model.moment.historyLines.dropLast().last
                == "The first x←1 didn't survive. It was sent again, and committed as entry 3.",
            "\(session.model.moment.historyLines)")
        #expect(sentences.last?.hasSuffix("answered set x 1: ok.") == true)
    }

    @Test("an entry isn't called lost while its index is free")
    func undecided() {
        session.type(":isolate leader\n")
        session.type("==", every: 0.2)
        session.type("X")
        let sentences = sentences(in: session)
        #expect(sentences.contains { $0.hasPrefix("x←1 was lost") }, "\(sentences)")
        #expect(sentences.contains { $0.hasPrefix("x←2 could no longer commit") }, "\(sentences)")
        #expect(!sentences.contains { $0.hasPrefix("x←2 was lost") })
    }

    @Test("q q returns to the real nodes at the same moment, with their clock running, and Esc to their present", .long)
    func returning() throws {
        write(in: session)
        try goBack(2, in: session)
        let (real, shown) = (try #require(session.cluster), session.model.run.shownIndex)
        let before = Truth(real, events: []).summary
        session.type(">kill leader\n")
        session.press(.escape, andWait: 20)
        session.type("=", every: 5)
        leave()
        #expect(session.cluster === real && Truth(real, events: []).summary == before)
        #expect(session.model.run.past?.index == shown && session.present.rate > 0)
        #expect(session.model.run.console.entries.map(\.result) == ["ok", "only tried in a what-if"])
        session.press(.escape)
        #expect(session.model.moment.nextWriteText == "x←2" && !session.screen.contains(/WHAT IF|PAST|SIMULATED|»/))
    }

    @Test("a what-if branches in place, and begins again from the real nodes before its own beginning", .long)
    func nested() throws {
        write(in: session)
        try goBack(1, in: session)
        session.type("X", every: 20)
        let start = try #require(session.model.run.whatIfStart?.index)
        try goBack(1, in: session)
        session.type("=", every: 10)
        #expect(session.model.run.whatIfStart?.index == start)
        while session.model.moment.clusterState.nodes.contains(where: {
            $0.log.last > LogIndex(1) && $0.role != .leader
        })
            || !session.model.run.showsRealPast
        {
            try goBack(1, in: session)
        }
        let earlier = session.model.run.shownIndex
        session.type("X")
        #expect(sentences(in: session).last?.hasPrefix("x←1 was lost") == true)
        leave()
        #expect(session.model.run.past?.index == earlier && session.clusterManager.suspended.isEmpty)
    }

    @Test("a command that is impossible at that moment begins nothing", .long)
    func refused() throws {
        write(in: session)
        try goBack(2, in: session)
        let count = session.model.run.derived.timeline.endIndex
        session.type("H")
        #expect(session.screen.contains("no such link is cut") && session.model.moment.isPast)
        #expect(session.clusterManager.suspended.isEmpty && session.model.run.derived.timeline.endIndex == count)
    }

    @Test("a what-if at the moment of a command doesn't have its effect, like the picture")
    func instead() throws {
        session.type(":kill 2\n")
        session.wait(1)
        while session.model.moment.clusterState[NodeID(2)]?.isRunning == false { session.press(.left) }
        session.type("3x", every: 1)
        #expect(session.model.run.isWhatIf && session.present.nodes.filter { !$0.isRunning }.map(\.id) == [NodeID(3)])
    }

    @Test("a letter that turns out to begin a command takes its what-if back", .long)
    func letters() throws {
        write(in: session)
        try goBack(2, in: session)
        let shown = session.model.run.shownIndex
        session.type("x", every: 0.1)
        #expect(session.model.run.isWhatIf)
        session.type("=7", every: 0.1)
        #expect(!session.model.run.isWhatIf && session.model.run.past?.index == shown && session.line == "x=7")
        session.type("\n", every: 15)
        #expect(session.model.run.isWhatIf && session.present.nodes.allSatisfy { $0.store[Array("x".utf8)] == [0x37] })
    }

    @Test(
        "a reset, another size or a lesson leaves the what-if first", .long,
        arguments: [":reset\n", "#3", ":lesson election\n"])
    func leaving(keys: String) throws {
        write(in: session)
        let real = try #require(session.cluster)
        try goBack(3, in: session)
        session.type("X", every: 3)
        session.type(keys, every: 0.1)
        session.wait(1)
        #expect(
            !session.model.run.isWhatIf
                && session.clusterManager.suspended.values.map { $0.occupant.cluster != nil } == [true])
        session.type(session.activeLesson == nil ? "uu" : "qq", every: 0.4)
        #expect(session.cluster === real && !session.model.moment.isPast && session.present.rate > 0)
        #expect(session.present.nodes.allSatisfy { $0.isRunning })
    }

    @Test("a what-if is never the cluster that is resumed, and its writes and undos spare a replaced one", .long)
    func saving() throws {
        write(in: session)
        let old = try #require(session.cluster)
        session.type("rr", every: 0.4)
        session.wait(5)
        try goBack(1, in: session)
        session.type("=", every: 5)
        session.type("uu", every: 0.4)
        #expect(session.model.run.isWhatIf)
        #expect(
            (session.model.moment.ownRun.flatMap { session.clusterManager.occupant(of: $0).cluster } as? SteppedCluster)?
                .cluster
                === old)
        #expect(session.model.moment.mainRun.isWhatIf == false)
    }

    @Test("in the console, a read after a look back still runs on the real nodes", .long)
    func reading() throws {
        write(in: session)
        session.type(">")
        try goBack(3, in: session)
        session.type("get x\n")
        session.wait(8)
        #expect(!session.model.run.isWhatIf && session.model.run.console.entries.last?.result == "1")
    }

    @Test("typed logs keep their names in a what-if, and q q returns to them")
    func board() throws {
        session.type(":futures 1,1,3 1,2 1 leader=1 names=A,B,C\n")
        session.wait { session.activeLesson?.ending != nil }
        session.type(" ", every: 20)
        let board = try #require(session.cluster)
        session.press(.home)
        session.type("X", every: 1)
        #expect(
            session.screen.contains("WHAT IF") && session.model.moment.historyLines.contains("The leader A was killed.")
        )
        #expect(session.present[NodeID(2)]?.log.last == LogIndex(2))
        leave()
        #expect(session.cluster === board && session.activeLesson?.typed != nil)
    }

    @Test("a branch from a moment during a lesson undoes the faults of that moment")
    func afterLesson() {
        session.type(":lesson election\n")
        session.awaitStep()
        leave()
        session.wait(10)
        session.send(.pointed(.event(session.model.run.lessonEnd - 1)))
        #expect(session.model.moment.clusterState.nodes.contains { $0.isTimerHeld })
        session.type("x", every: 0.5)
        #expect(session.model.run.isWhatIf && !session.present.nodes.contains { $0.isTimerHeld })
    }

    // MARK: - Pointing at messages

    @Test(
        "* goes through the messages, and the clock stands still after each change", .long,
        arguments: ["x", "d", "D", "c"],
        [true, false])
    func pointing(key: String, isPast: Bool) throws {
        if isPast {
            write(in: session)
            try goBack(3, in: session)
        } else {
            session.wait(3)
            session.type("=", every: 0.3)
        }
        session.type("**", every: 0.4)
        let number = try #require(session.model.moment.chosenMessage)
        let message = try #require(session.model.moment.clusterState.inFlight[number]?.sent.message)
        #expect(session.screen.contains("'s message with x←1 to \(message.to), term 1 (message 2 of"))
        #expect(session.model.screen.keyBar.contains("Enter fields  x drop  d deliver  D duplicate  c cut link"))
        #expect(session.model.moment.picture.messages.filter(\.isChosen).map(\.number) == [number])
        session.type(key, every: 1)
        let copies = session.present.inFlight.all.count { $0.sent.message == message }
        #expect(copies == (key == "D" ? 2 : 0))
        #expect((session.present[message.to]?.log.last == LogIndex(2)) == (key == "d"))
        #expect(session.model.moment.hasCutLink == (key == "c"))
        #expect(session.model.moment.isFrozen && session.model.run.isWhatIf == isPast)
        #expect(Surface.bar.buttons(at: session.model.moment).contains { $0.action == .message })
    }

    @Test("a click chooses a message that stands still, and leaves its link alone", .long)
    func clicking() throws {
        write(in: session)
        try goBack(3, in: session)
        let canvas = session.model.view()
        let cells = (2..<12).flatMap { row in (0..<80).map { (row: row, column: $0) } }
        let cell = try #require(cells.first { canvas[$0.row, $0.column].text == "←" })
        session.send(.key(.mouse(Mouse(.press, row: cell.row, column: cell.column))))
        #expect(session.screen.contains("'s message with x←1 to") && !session.model.run.isWhatIf)
        let number = try #require(session.model.moment.chosenMessage)
        session.send(.key(.mouse(Mouse(.press, row: cell.row, column: cell.column))))
        let page = session.model.overlays.top?.traits.page
        #expect(page.map { if case Page.message(let shown, _) = $0 { shown == number } else { false } } == true)
    }

    @Test("without a message on its way, the keys for one kill no node, and Right finds the next")
    func nothingToPointAt() {
        session.wait { session.present.inFlight.isEmpty }
        session.type("*x", every: 0.4)
        #expect(session.screen.contains("No message is chosen") && session.present.nodes.allSatisfy { $0.isRunning })
        session.press(.right, andWait: 0.4)
        #expect(session.model.moment.chosenMessage != nil && session.screen.contains("x drop"))
    }

    @Test("a line in the console that can't start a what-if doesn't reach the real nodes", .long)
    func refusedInConsole() throws {
        write(in: session)
        session.model.setup.isTraced = true
        try goBack(2, in: session)
        session.type(">kill leader\n")
        #expect(
            session.screen.contains("can't begin while --trace") && session.present.nodes.allSatisfy { $0.isRunning })
    }
}
