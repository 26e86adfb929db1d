import Canvas
import Effort
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

@testable import Drawing
@testable import ScreenContent

struct TimeDiagramTests {
    @Test("idle time adds nothing but one mark")
    func idle() throws {
        var session = try ObservedCluster.led()
        session.pass(.milliseconds(100))
        let before = session.diagram()
        session.pass(.seconds(5))
        let after = session.diagram()
        #expect(after.arrows == before.arrows && after.arrows.count == 24)
        #expect(TimeColumns(after, isRoomy: false).end == TimeColumns(before, isRoomy: false).end)
    }

    @Test("a write is one stroke and its answers are another, without the round that brings the commit")
    func write() throws {
        var session = try ObservedCluster.led()
        session.pass(.milliseconds(100))
        let diagram = session.diagram()
        let columns = TimeColumns(diagram, isRoomy: false)
        let last = diagram.arrows.suffix(8)
        for isAnswer in [false, true] {
            let stroke = last.filter { $0.isAnswer == isAnswer }
            #expect(stroke.count == 4 && stroke.allSatisfy { $0.words == [isAnswer ? "got x←1" : "x←1"] })
            #expect(Set(stroke.flatMap { [$0.start, $0.end ?? $0.start] }.map { columns[$0] }).count == 1)
        }
        #expect(columns.labels[.tallies(NodeID(1))]?.last?.words.first == "copies ●●●┃●●")
    }

    @Test("a slow follower's request leaves with the others, and arrives after the commit")
    func slowFollower() throws {
        var session = try ObservedCluster.led()
        try session.run("latency 1-5 90ms", "set x 2 via 1")
        session.pass(.milliseconds(300))
        let diagram = session.diagram()
        let columns = TimeColumns(diagram, isRoomy: false)
        let requests = diagram.arrows.filter { $0.words == ["x←2"] }
        let commit = try #require(diagram.marks.last { $0.words == ["commit 3"] })
        #expect(Set(requests.map { columns[$0.start] }).count == 1)
        #expect(requests.filter { $0.end.map { columns[$0] } ?? 0 > columns[commit.moment] }.map(\.to) == [NodeID(5)])
    }

    @Test("a removal names its first and last entry in each wording")
    func removal() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("isolate 1", "set a 1 via 1 as c2", "set b 1 via 1 as c3", "timeout 2", "heal")
        let mark = try #require(session.diagram().marks.first { $0.words[0].hasPrefix("removes") })
        #expect(mark.words == ["removes entries 3 to 4", "removes 3 to 4"])
    }

    @Test("only the first of many lost heartbeats is shown, and the heartbeat that deposes a leader is")
    func heartbeats() throws {
        var session = try ObservedCluster.led()
        try session.run("isolate 1", "timeout 2", "heal")
        let arrows = session.diagram().arrows
        #expect(arrows.count { $0.isLost && $0.from == NodeID(1) } == 4)
        let stepDown = try #require(session.diagram().lanes[0].phases.last)
        #expect(stepDown.role == .follower && stepDown.term == Term(2))
        #expect(arrows.contains { $0.to == NodeID(1) && $0.end?.at == stepDown.start.at && !$0.isLost })
    }

    @Test("states that begin at the same instant stay apart")
    func sameInstant() throws {
        var session = try ObservedCluster.led()
        for line in ["timeout 2", "kill 2"] { try session.perform(line) }
        #expect(session.diagram().lanes[1].phases.suffix(2).map(\.role) == [.candidate, .down])
    }

    @Test("an answer names its entry, and a vote is shown after the same node's pre-vote")
    func answers() throws {
        var session = try ObservedCluster.led()
        #expect(session.diagram().arrows.count { $0.words == ["got x←1"] } == 4)
        try session.run("option prevote on", "kill 1", "free-timer 2")
        session.pass(.seconds(1))
        #expect(session.diagram().arrows.count { $0.to == NodeID(2) && ["yes", "you can"].contains($0.words[0]) } == 6)
    }

    @Test("a refusal has its reason")
    func refusal() throws {
        var session = try ObservedCluster.led()
        try session.run("cut 1-4", "set x 2 via 1", "timeout 4")
        #expect(
            session.diagram().arrows.contains { $0.to == NodeID(4) && $0.words == ["no: n2's log is newer", "no"] })
    }

    /// Checks that a lane has its events in their order, and that no answer is drawn after what it has caused.
    private func checkOrder(on lane: TimeDiagram.Lane, of diagram: TimeDiagram, in columns: TimeColumns) {
        let arrived = diagram.arrows.filter { $0.to == lane.node && !$0.isLost }
        let sent = diagram.arrows.filter { $0.from == lane.node }.map(\.start)
        let phases = lane.markedPhases.map(\.start).filter { $0.index >= diagram.start }
        let events = (sent + phases + arrived.filter { !$0.isAnswer }.compactMap(\.end)).sorted { $0.index < $1.index }
        let places = events.map { columns[$0] }
        #expect(places == places.sorted(), "\(lane.node)")
        let answers = arrived.filter(\.isAnswer).compactMap(\.end).sorted { $0.index < $1.index }
        #expect(answers.map { columns[$0] } == answers.map { columns[$0] }.sorted(), "\(lane.node)")
        let deeds = phases + diagram.arrows.filter { $0.from == lane.node && !$0.isAnswer }.map(\.start)
        for end in answers {
            #expect(!deeds.contains { $0.index > end.index && columns[$0] < columns[end] }, "\(lane.node)")
        }
    }

    @Test(
        "under random faults, each part is that of its event, and the columns keep their order", .long,
        arguments: Effort.sample(of: 1...8))
    func truth(seed: UInt64) throws {
        var session = ObservedCluster(nodes: [3, 5, 7][Int(seed % 3)], seed: seed)
        var earlier: (index: Int, diagram: TimeDiagram, state: ClusterState)?
        for round in 1...150 {
            session.wander()
            if round == 75 { earlier = (session.events.count - 1, session.diagram(), session.state) }
        }
        let diagram = session.diagram()
        let columns = TimeColumns(diagram, isRoomy: false)
        for arrow in diagram.arrows {
            guard case .sent(let sent) = session.events[arrow.start.index].kind else { throw CancellationError() }
            #expect(sent.number == arrow.number && sent.message.from == arrow.from && sent.message.to == arrow.to)
            guard let end = arrow.end else { continue }
            let delivery = MessageDelivered(number: arrow.number, from: arrow.from, to: arrow.to)
            #expect((session.events[end.index].kind == .delivered(delivery)) != arrow.isLost)
            #expect(columns[end] >= columns[arrow.start])
        }
        for lane in diagram.lanes { checkOrder(on: lane, of: diagram, in: columns) }
        // A call begins after another has ended if, and only if, its bar does.
        let calls = diagram.calls.filter { $0.start.index >= diagram.start }
        for one in calls {
            for other in calls {
                guard let end = one.end else { continue }
                #expect((end.index < other.start.index) == (columns[end] < columns[other.start]))
            }
        }
        for (lane, node) in zip(diagram.lanes, session.state.nodes) {
            #expect(lane.phases.last?.term == node.term)
            #expect((lane.phases.last?.role == .leader) == (node.standing == .leader && !node.isPaused))
        }
        // Later events don't change the diagram of an earlier moment.
        let (index, then, state) = try #require(earlier)
        let again = session.diagramLog.diagram(upTo: index, state, now: then.now, staleReads: [])
        #expect(again.arrows.map(\.end) == then.arrows.map(\.end) && again.marks == then.marks)
        for (rows, columns) in [(1, 1), (9, 40), (15, 80), (20, 80), (56, 200)] {
            let size = Size(rows: rows, columns: columns)
            #expect(TimePainter(diagram, size: size, selected: nil, isASCII: false).paint().size == size)
        }
    }
}
