import RaftCore
import RaftEvents
import Testing

@testable import ProgramCluster

/// Whether nodes follow the cluster's clock, as their heartbeats show.
struct HeartbeatPaceTests {
    /// Plays heartbeats at two rates of the clock. Returns whether the nodes are found to have their own.
    private func hasOwnClock(_ first: Interval, atRate rate: Double, _ second: Interval) -> Bool {
        var (pace, now, hasOwn) = (HeartbeatPace(), Instant.zero, false)
        let heartbeat = RecordedMessage(.append, named: "beat", from: NodeID(1), to: NodeID(2), term: Term(1))
        for (interval, rate) in [(first, 1.0), (second, rate)] {
            pace.change(toRate: rate)
            for _ in 0..<12 {
                now = now + interval
                hasOwn = pace.note(heartbeat, at: now) || hasOwn
            }
        }
        return hasOwn
    }

    @Test("heartbeats that keep their distance in the cluster's time follow it, also on a busy machine")
    func follows() {
        #expect(!hasOwnClock(.milliseconds(100), atRate: 4, .milliseconds(100)))
        #expect(!hasOwnClock(.milliseconds(100), atRate: 4, .milliseconds(180)))
        #expect(!hasOwnClock(.milliseconds(100), atRate: 0.25, .milliseconds(100)))
    }

    @Test("heartbeats that keep their distance in real time show a clock of the nodes")
    func ignores() {
        #expect(hasOwnClock(.milliseconds(100), atRate: 4, .milliseconds(400)))
        #expect(hasOwnClock(.milliseconds(100), atRate: 0.25, .milliseconds(25)))
    }
}
