import ClusterControl
import Effort
import KeyValue
import RaftCore
import RaftEvents
import Script
import ScriptPlayer
import Testing

@testable import RaftSimulator

/// Scripts that are played while the test controls the time.
struct PlayerTests {
    @Test("a script that a cluster can't play is rejected before it starts, with the line")
    func refused() throws {
        let trace = try ScriptTrace.events(playing: "cluster 3\nwait leader")
        let replay = Replay(trace, stoppingAt: nil, speed: 1)
        while !replay.isSettled { _ = replay.takeEvents() }
        var player = Player(try Script(parsing: "cluster 3\nfreeze\nkill 1", nodes: nil))
        guard case .finished(.unstartable(let reason)) = player.advance(on: replay) else {
            Issue.record("the script began")
            return
        }
        #expect(reason.hasPrefix("line 3: "))
    }

    @Test("a pause after `kill` starts as soon as the node has stopped")
    func waitsFromStop() throws {
        let trace = try ScriptTrace.events(playing: "cluster 3\nwait leader\nset x 1\nkill leader\nsleep 10ms\nfreeze")
        func time(of text: String) throws -> Instant {
            try #require(trace.first { if case .command(let done) = $0.kind { done.text == text } else { false } }).at
        }
        let waited = try time(of: "freeze") - time(of: "kill leader")
        #expect(waited < .milliseconds(15))
    }

    @Test("the clock is frozen while the presenter speaks, and runs at the pace in between")
    func paces() throws {
        var presented = try Presented(
            "cluster 3\nwait leader\nsay \"Look.\"\nkill leader\nwait leader\nsay \"Again.\"")
        presented.play(untilStep: 1)
        #expect(presented.rates.last == 0)
        presented.rates = []
        presented.player.next()
        presented.play(untilStep: 2)
        #expect(presented.rates.first == 0.1 && presented.rates.last == 0)
    }

    @Test(
        "a step has slow motion unless it sets a speed",
        arguments: ["": true, "speed 1": false, "speed 1\nspeed auto": true])
    func slowMotion(lines: String, isAllowed: Bool) throws {
        var presented = try Presented("wait leader\nsay \"Look.\"\n\(lines)\nsleep 10s\nsay \"Again.\"")
        #expect(!presented.player.allowsSlowMotion)
        presented.play(untilStep: 1)
        presented.player.next()
        for _ in 1...20 { presented.advance(for: .milliseconds(10)) }
        #expect(presented.player.allowsSlowMotion == isAllowed)
    }

    @Test("a clock that the presenter froze runs again when the lesson continues")
    func thaws() throws {
        var presented = try Presented("cluster 3\nwait leader\nsay \"Look.\"\nsleep 1s\nsay \"Again.\"")
        presented.play(untilStep: 1)
        presented.player.next()
        for _ in 1...3 { presented.advance(for: .milliseconds(10)) }
        _ = try presented.cluster.perform(.freeze, given: presented.player.clusterState)
        for _ in 1...3 { presented.advance(for: .milliseconds(10)) }
        #expect(presented.player.clusterState.rate == 0)
        presented.player.next()
        presented.play(untilStep: 2)
    }

    @Test("repeated steps have the same leaders", arguments: Effort.sample(of: 1...10 as ClosedRange<UInt64>))
    func repeats(seed: UInt64) throws {
        let script =
            "cluster 5\nwait leader\nsay \"One.\"\nkill leader\nwait leader\nsay \"Two.\"\nwait leader\nsay \"Three.\""
        var first = try Presented(script, seed: seed)
        for step in 1...2 {
            first.play(untilStep: step)
            first.player.next()
        }
        let leaders = try #require(first.player.pacing?.leaders)
        let leader = try #require(first.player.clusterState.leader?.id)
        var again = try Presented(script, seed: seed + 100, from: 2, leaders: leaders)
        again.play(untilStep: 2)
        #expect(again.player.clusterState.leader?.id == leader)
        #expect(again.player.clusterState.nodes.allSatisfy { !$0.isTimerHeld })
    }

    @Test("if a script begins with `freeze`, no time passes at all, not even for a reset")
    func frozenStart() throws {
        let cluster = SimulatedCluster(.init(nodes: 3, seed: 7))
        var player = Player(try Script(parsing: "cluster 3\nfreeze\nsay \"Look.\"\nreset\nhold-timer 1", nodes: nil))
        var starts: [Instant] = []
        _ = cluster.run { events in
            player.handle(events)
            for event in events {
                if case .node(_, _, .started) = event.kind { starts.append(event.at) }
            }
            return player.advance(on: cluster)
        }
        #expect(starts == Array(repeating: .zero, count: 6))
        #expect(player.clusterState.rate == 0)
        #expect(cluster.now == .zero)
    }
}

/// A script that is presented on a simulated cluster.
private struct Presented {
    let cluster: SimulatedCluster
    var player: Player
    /// The clock's rates, in order.
    var rates: [Double] = []

    init(_ script: String, seed: UInt64 = 7, from step: Int = 1, leaders: [Int: NodeID] = [:]) throws {
        cluster = SimulatedCluster(.init(nodes: 5, seed: seed, latency: .milliseconds(10) ... .milliseconds(30)))
        let pacing = PlayerPacing(pace: PlayerPacing.defaultPace, from: step, leaders: leaders)
        player = Player(try Script(parsing: script, nodes: nil), pacing: pacing)
    }

    /// Advances the time by at most `length`.
    mutating func advance(for length: Interval) {
        let events = cluster.takeEvents()
        for event in events { if case .clock(let rate) = event.kind { rates.append(rate) } }
        player.handle(events)
        guard case .waiting(let moment) = player.advance(on: cluster) else { return }
        let end = cluster.now + length
        cluster.waitForEvents(until: min(moment ?? end, end))
    }

    /// Plays until the step waits for the presenter and the clock is frozen.
    mutating func play(untilStep step: Int) {
        for _ in 0..<100_000 {
            if player.pacing?.slides.count == step, player.work == nil, player.clusterState.rate == 0 { return }
            advance(for: .milliseconds(50))
        }
        Issue.record("step \(step) never came")
    }
}
