import KeyValue
import RaftCore
import RaftEvents
import ScreenSupport
import TestSupport
import Testing

@testable import Picture

/// News is computed from events. This test compares it with the memory of the simulated nodes themselves.
struct NewsTests {
    @Test("under random faults, the news is true of the simulated nodes")
    func truth() {
        var kinds: Set<Substring> = []
        for seed in Effort.rounds(30, thorough: 200) {
            var session = Session(nodes: seed.isMultiple(of: 2) ? 3 : 5, seed: seed)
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
        #expect(kinds.subtracting(["askedAgain", "wonAnyway"]).count == 16, "\(kinds)")
    }
}
