import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenSupport
import Testing

@testable import ScreenContent

/// News is computed from events. This test compares it with the memory of the simulated nodes themselves.
struct NewsTests {
    @Test("under random faults, the news is true of the simulated nodes", .long)
    func truth() {
        var kinds: Set<Substring> = []
        for seed in Effort.rounds(30, thorough: 200) {
            var session = ObservedCluster(nodes: seed.isMultiple(of: 2) ? 3 : 5, seed: seed)
            for _ in 1...200 {
                session.wander { session, before, index in
                    for (news, _) in session.news.reversed().prefix(while: { $0.index >= index }) {
                        guard let isTrue = NewsWitness.holds(news, before: before, after: session.memories) else {
                            continue
                        }
                        #expect(isTrue, "seed \(seed): \(news.text)")
                        kinds.insert("\(news)".prefix { $0 != "(" })
                    }
                }
            }
        }
        #expect(kinds.subtracting(["askedAgain", "stalledAsCandidate"]).count == 16, "\(kinds)")
    }

    @Test("a retry is marked at once, also if a leader appends it together with other entries")
    func retryInBatch() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("pause 1")
        try session.perform("incr x &")
        session.pass(.milliseconds(700))
        try session.perform("set y 1 via 1 as c2 &")
        session.pass(.milliseconds(1))
        try session.perform("resume 1")
        let cells = session.picture { _ in }.logs.rows[0].cells
        let words = cells.compactMap { if case .entry(let entry) = $0 { entry.words } else { nil } }
        #expect(words.suffix(3) == ["x+1", "retry: to skip", "y←1"])
    }
}
