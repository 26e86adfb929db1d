import Effort
import RaftCore
import Testing

@testable import KeyValue

/// A leader that gets named writes, and ticks as its state machine asks.
@Suite(.long)
struct SessionPaceTests {
    private var machine = StateMachine()
    private var sinceTick = Interval.zero
    private var count = 0
    private var refusals = 0

    private func write(_ number: Int) -> SessionCommand {
        SessionCommand(client: "once:\(number)", sequence: 1, firstIncomplete: 0, operation: .delete(key: []))
    }

    /// Lets one second pass, with this many writes.
    private mutating func pass(_ writes: Int) {
        sinceTick = sinceTick + .seconds(1)
        for _ in 0..<writes {
            var command = write(count)
            command.isTick = sinceTick >= machine.tickInterval
            if command.isTick { sinceTick = .zero }
            guard command.isTick || machine.hasRoom(forSessionOf: command.client) else { return refusals += 1 }
            _ = machine.apply(command)
            count += 1
        }
    }

    /// Returns the shortest time in seconds for which a write was remembered, with this many writes in each second.
    private mutating func shortestMemory(with rates: [Int]) -> Int? {
        var remembered: [(second: Int, number: Int)] = []
        var times: [Int] = []
        for (second, rate) in rates.enumerated() {
            pass(rate)
            remembered.append((second, count - 1))
            while let oldest = remembered.first, !machine.hasApplied(write(oldest.number)) {
                times.append(second - remembered.removeFirst().second)
            }
        }
        return times.min()
    }

    @Test("a named write is remembered for two minutes, at the stated rate")
    mutating func statedRate() throws {
        let seconds = try #require(shortestMemory(with: Array(repeating: StateMachine.slowRateMax, count: 380)))
        #expect(seconds >= 120 && StateMachine.sessionLifetime == .seconds(120) && refusals == 0)
    }

    @Test("bursts in a quiet cluster don't shorten that time")
    mutating func bursts() throws {
        let seconds = try #require(shortestMemory(with: (0..<400).map { $0 % 120 == 3 ? 20_000 : 1 }))
        #expect(seconds >= 120)
    }

    @Test("at ten times that rate, the time falls, and no write is refused")
    mutating func highRate() throws {
        let seconds = try #require(shortestMemory(with: Array(repeating: 10 * StateMachine.slowRateMax, count: 60)))
        #expect((12..<120).contains(seconds) && refusals == 0)
    }

    @Test("a flood that fills the table leaves room again within a minute")
    mutating func flood() {
        for _ in 1...12 { pass(60_000) }
        #expect(refusals > 0)
        for _ in 1...60 { pass(1_000) }
        #expect(machine.hasRoom(forSessionOf: "new"))
    }
}
