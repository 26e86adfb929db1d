import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard

/// Space and `R`, which play the past.
struct PlayingTests {
    /// What the screen shows of a moment.
    private struct Sight: Equatable {
        let nodes: [NodeState]
        let messages: [UInt64]
        let history: [String]

        init(_ run: Run) {
            nodes = run.clusterState.nodes
            messages = run.clusterState.inFlight.all.map { $0.sent.number }
            history = run.shownHistory.lines.map { $0.news.text }
        }
    }

    @Test("playing from any moment shows the states of stepping, in order, and leaves the present", arguments: 1...4)
    func sameAsStepping(seed: UInt64) throws {
        var random = Generator(seed: seed)
        let session = SimulatedSession(seed: seed, nodes: seed.isMultiple(of: 2) ? 3 : 5)
        for _ in 1...4 {
            let node = Int.random(in: 1...3, using: &random)
            let lines = [
                "set x \(node) &", "kill leader", "isolate \(node)", "heal", "timeout \(node)", "pause \(node)",
            ]
            session.type(":\(try #require(lines.randomElement(using: &random)))\n")
            session.wait(Double.random(in: 0.01...0.2, using: &random))
        }
        session.type(" ", every: 0.1)
        let present = Sight(session.model.run)
        let end = session.model.run.shownIndex
        session.model.run.showMoment(after: Int.random(in: 0..<end, using: &random))
        var stepped = session.model.run
        var shown: [Int] = []
        session.type("[[ ")
        session.onLook = { session in
            let run = session.model.run
            guard run.isPlaying, run.shownIndex != shown.last else { return }
            shown.append(run.shownIndex)
            stepped.showMoment(after: run.shownIndex)
            #expect(Sight(run) == Sight(stepped))
        }
        #expect(session.wait(atMost: 20) { !session.model.moment.isPast })
        #expect(shown == shown.sorted() && shown.last == end)
        #expect(Sight(session.model.run) == present && session.model.run.shownIndex == end)
        #expect(session.model.moment.isFrozen && session.pace == 1)
    }

    @Test("R plays the leader's death at the automatic pace, up to the moment at which it was pressed", .long)
    func again() {
        let session = SimulatedSession(isPaced: true)
        session.type("=", every: 12)
        func secondsUntilVictory() -> Double {
            let start = session.time
            session.wait(atMost: 60) { session.model.screen.pane(.history).contains("won term 2") }
            return Double(session.time - start) / 1e9
        }
        session.type("X")
        let live = secondsUntilVictory()
        session.wait(2)
        let departure = session.model.run.presentNow
        session.type("R")
        #expect(session.model.run.clusterState.nodes.allSatisfy { $0.isRunning } && session.screen.contains("PAST"))
        #expect(session.model.run.clusterState.leader?.commit == LogIndex(2))
        #expect(abs(secondsUntilVictory() - live - 0.8) < 0.7)
        var last = Instant.zero
        session.onLook = { if $0.model.moment.isPast { last = $0.model.run.now } }
        session.wait(atMost: 10) { !session.model.moment.isPast }
        #expect(last == departure && session.model.run.presentNow > departure && !session.model.moment.isFrozen)
    }

    @Test("R without a fault or a write plays the first election")
    func firstElection() {
        let session = SimulatedSession(nodes: 3)
        session.type("R")
        #expect(session.model.run.isPlaying && session.model.run.clusterState.leader == nil)
        #expect(session.wait(atMost: 2) { session.model.run.clusterState.leader != nil })
        #expect(session.model.moment.isPast)
    }

    @Test("Space stops the past and plays it on, and the present runs or stays frozen", arguments: [false, true])
    func stopping(isFrozen: Bool) {
        let session = SimulatedSession(nodes: 3)
        session.type(isFrozen ? " R" : "R")
        session.wait(0.9)
        session.type(" ")
        let stop = session.model.run.now
        session.wait(0.1)
        #expect(session.model.run.now == stop && session.model.moment.isFrozen == isFrozen)
        #expect(session.screen.contains("Space play"))
        session.type(" ", every: 0.06)
        #expect(session.model.run.now > stop && session.model.moment.isFrozen == isFrozen)
    }

    @Test("a fault while the past plays starts a what-if at that moment")
    func whatIf() {
        let session = SimulatedSession(nodes: 3)
        session.type("=", every: 0.3)
        session.type("R", every: 0.02)
        let time = session.model.run.now
        session.type("X")
        #expect(session.model.run.whatIfStart?.now == time && !session.model.moment.isPast)
        session.type("qq", every: 0.5)
        #expect(session.model.run.now == time && !session.model.run.isPlaying && !session.model.run.isWhatIf)
    }

    @Test("playing goes on at the oldest moment if the one on the screen is forgotten")
    func forgotten() {
        let session = SimulatedSession(nodes: 3)
        session.wait(0.5)
        session.type("R")
        let timeline = session.model.run.derived.timeline
        let middle = timeline.endIndex / 2
        session.send(.forgot(upTo: timeline[middle].sequence))
        #expect(session.model.run.isPlaying && session.model.run.shownIndex > middle)
        #expect(session.screen.contains("no longer kept"))
    }

    @Test("R in a lesson plays its last step that has moved, and the lesson goes on afterwards", .long)
    func lesson() throws {
        let session = SimulatedSession(isPaced: true)
        try session.begin(ActivityStart(.lesson("election"), step: 5))
        session.awaitStep()
        let (step, end) = (session.activeLesson?.step, session.model.run.shownIndex)
        session.type("R")
        #expect(session.model.run.isPlaying && session.activeLesson?.step ?? .max < 5)
        let start = session.model.run.shownIndex
        session.wait(1.5)
        session.type("R")
        #expect(session.model.run.shownIndex == start, "a second R begins at the same moment")
        #expect(session.wait(atMost: 120) { !session.model.moment.isPast })
        #expect(session.activeLesson?.step == step && session.model.run.shownIndex == end)
        #expect(session.activeLesson?.isOffCourse == false)
    }

    @Test("R in a lesson first shows the cluster before a step that has taken no time", .long)
    func instantStep() throws {
        let session = SimulatedSession(isPaced: true)
        try session.begin(ActivityStart(.lesson("leader-crash"), step: 3))
        session.awaitStep()
        try #require(session.present.leader == nil)
        session.type("R", every: 0.5)
        #expect(session.model.run.isPlaying && session.model.run.clusterState.leader != nil)
        session.wait(atMost: 30) { !session.model.moment.isPast }
        session.press(.left)
        try #require(session.model.run.clusterState.leader == nil)
        session.type("X")
        #expect(session.activeLesson?.step == 3 && session.screen.contains("no leader at this moment"))
    }

    @Test("one notice offers =, X and R once there is a leader")
    func firstKeys() {
        let session = SimulatedSession(nodes: 3)
        session.model.setup.offersFirstKeys = true
        session.wait(0.1)
        #expect(session.screen.contains(/= to write, X to kill the leader, or R to/))
        session.type("2", every: 0.1)
        #expect(!session.screen.contains("R to"))
    }
}
