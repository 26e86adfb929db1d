import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents
import Testing

struct ReplayTests {
    /// Ten events, a second apart.
    private let replay = Replay(
        (1...10).map { Event(at: .zero + .seconds($0), sequence: UInt64($0), kind: .load(nil)) }, stoppingAt: 3,
        speed: 1)

    /// The numbers of the trace's events that are emitted now.
    private func told() -> [UInt64] {
        replay.takeEvents().filter { if case .load = $0.kind { true } else { false } }.map(\.sequence)
    }

    @Test("slow motion divides the clock's rate, and events report the rate without it")
    func slowMotion() throws {
        replay.slowDown(by: 4)
        for command in [Command.speed(0.01), .thaw] { _ = try replay.perform(command, given: ClusterState()) }
        #expect(replay.clock.rate == 0.0025 && replay.takeEvents().last?.kind == .clock(rate: 0.01))
        replay.slowDown(by: 1)
        #expect(replay.clock.rate == 0.01)
    }

    @Test("a long way through a trace comes in batches, shows its progress, and ends at Space")
    func longWay() throws {
        let events = (1...9_000).map { Event(at: .zero + .seconds($0), sequence: UInt64($0), kind: .load(nil)) }
        let replay = Replay(events, stoppingAt: 9_000, speed: 1e-9)
        #expect(replay.takeEvents().last?.sequence == 2_000 && replay.now == .zero + .seconds(2_000))
        #expect(replay.progress?.contains("event 2000 of 9000") == true)
        _ = try replay.perform(.thaw, given: ClusterState())
        #expect(replay.takeEvents().allSatisfy { $0.sequence == 2_000 } && replay.progress == nil)
        try replay.skipToEnd()
        #expect(replay.takeEvents() == [Event(at: events[8_999].at, sequence: 9_000, kind: .clock(rate: 0))])
        #expect(throws: CommandError.self) { try replay.skipToEnd() }
    }

    @Test("a replay can step through a trace by one or more events, go to its end and start again")
    func steps() throws {
        #expect(told() == [1, 2, 3])
        _ = try replay.perform(.step(1), given: ClusterState())
        #expect(told() == [4])
        _ = try replay.perform(.step(2), given: ClusterState())
        #expect(told() == [5, 6] && replay.now == .zero + .seconds(6))
        _ = try replay.perform(.step(.max), given: ClusterState())
        #expect(told() == [7, 8, 9, 10] && replay.isOver)
        #expect(throws: CommandError.self) { try replay.perform(.step(1), given: ClusterState()) }
        _ = try replay.perform(.reset, given: ClusterState())
        #expect(told() == [1] && replay.now == .zero + .seconds(1))
    }
}
