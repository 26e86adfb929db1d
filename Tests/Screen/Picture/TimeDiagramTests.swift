import Canvas
import Effort
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

@testable import Painter
@testable import Picture

struct TimeDiagramTests {
    @Test("idle time adds nothing but one mark")
    func idle() throws {
        var session = try Session.led()
        session.pass(.milliseconds(100))
        let before = session.diagram()
        session.pass(.seconds(5))
        let after = session.diagram()
        #expect(after.arrows == before.arrows && after.arrows.count == 32)
        #expect(TimeColumns(after, slant: 4).end == TimeColumns(before, slant: 4).end)
    }

    @Test("the heartbeat that brings a commit to a follower is shown, with the follower's commit")
    func followerCommit() throws {
        var session = try Session.led(nodes: 3)
        session.pass(.milliseconds(100))
        let diagram = session.diagram()
        let arrow = try #require(diagram.arrows.last { $0.to == NodeID(2) })
        let mark = try #require(diagram.marks.last { $0.node == NodeID(2) })
        #expect(arrow.words.last == "commit 2" && mark.words.last == "✓2" && arrow.end?.at == mark.moment.at)
    }

    @Test("a removal names its first and last entry in each wording")
    func removal() throws {
        var session = try Session.led(nodes: 3)
        try session.run("isolate 1", "set a 1 via 1 as c2", "set b 1 via 1 as c3", "timeout 2", "heal")
        let mark = try #require(session.diagram().marks.first { $0.words[0].hasPrefix("removes") })
        #expect(mark.words == ["removes entries 3 to 4", "removes 3 to 4"])
    }

    @Test("only the first of many lost heartbeats is shown, and the heartbeat that deposes a leader is")
    func heartbeats() throws {
        var session = try Session.led()
        try session.run("isolate 1", "timeout 2", "heal")
        let arrows = session.diagram().arrows
        #expect(arrows.count { $0.isLost && $0.from == NodeID(1) } == 4)
        let stepDown = try #require(session.diagram().lanes[0].phases.last)
        #expect(stepDown.role == .follower && stepDown.term == Term(2))
        #expect(arrows.contains { $0.to == NodeID(1) && $0.end?.at == stepDown.start.at && !$0.isLost })
    }

    @Test("states that begin at the same instant stay apart")
    func sameInstant() throws {
        var session = try Session.led()
        for line in ["timeout 2", "kill 2"] { try session.perform(line) }
        #expect(session.diagram().lanes[1].phases.suffix(2).map(\.role) == [.candidate, .down])
    }

    @Test("an answer names its entry, and a vote is shown after the same node's pre-vote")
    func answers() throws {
        var session = try Session.led()
        #expect(session.diagram().arrows.count { $0.words == ["got x←1"] } == 4)
        try session.run("option prevote on", "kill 1", "free-timer 2")
        session.pass(.seconds(1))
        #expect(session.diagram().arrows.count { $0.to == NodeID(2) && $0.words == ["yes"] } == 6)
    }

    @Test("a refusal has its reason")
    func refusal() throws {
        var session = try Session.led()
        try session.run("cut 1-4", "set x 2 via 1", "timeout 4")
        #expect(session.diagram().arrows.contains { $0.to == NodeID(4) && $0.words == ["no: n2's log is newer"] })
    }

    @Test(
        "under random faults, each part is that of its event, and the columns keep their order", .long,
        arguments: Effort.sample(of: 1...8))
    func truth(seed: UInt64) throws {
        var session = Session(nodes: [3, 5, 7][Int(seed % 3)], seed: seed)
        var earlier: (index: Int, diagram: TimeDiagram, state: ClusterState)?
        for round in 1...150 {
            session.wander()
            if round == 75 { earlier = (session.events.count - 1, session.diagram(), session.state) }
        }
        let diagram = session.diagram()
        let columns = TimeColumns(diagram, slant: 4)
        for arrow in diagram.arrows {
            guard case .sent(let sent) = session.events[arrow.start.index].kind else { throw CancellationError() }
            #expect(sent.number == arrow.number && sent.message.from == arrow.from && sent.message.to == arrow.to)
            guard let end = arrow.end else { continue }
            let delivery = MessageDelivered(number: arrow.number, from: arrow.from, to: arrow.to)
            #expect((session.events[end.index].kind == .delivered(delivery)) != arrow.isLost)
            #expect(columns[end] >= columns[arrow.start] + 4)
        }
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
