import ClusterControl
import Effort
import RaftEvents
import RaftSimulator
import ScreenContent
import ScreenSupport
import Testing

/// The picture is computed from events. These tests compare it with the memory of the simulated nodes themselves.
struct TruthTests {
    @Test("under random faults, every statement of the picture is true of the simulated nodes", .long)
    func statements() {
        var kinds: Set<Substring> = []
        // The runs must reach the claims that they are meant to check.
        let wanted: Set<Substring> = [
            "leaders", "noLeader", "asksForVotes", "askForPreVotes", "compete", "absent", "links", "waits",
            "othersWait", "changesMembers", "handsOver", "repairs", "sendsSnapshot",
        ]
        for seed in 1...30 as ClosedRange<UInt64>
        where Effort.rounds(10, thorough: 30).contains(seed) || !wanted.isSubset(of: kinds) {
            var session = ObservedCluster(nodes: [3, 5, 5, 4, 7][Int(seed % 5)], seed: seed)
            for _ in 1...200 {
                session.wander()
                guard session.cluster.isSettled else { continue }
                let picture = session.picture
                let wrong = Truth(session.cluster, events: session.events).falsehoods(in: picture)
                guard wrong.isEmpty else { return record(wrong, seed: seed, session) }
                kinds.formUnion(picture.headline.claims.map { "\($0)".prefix { $0 != "(" } })
            }
        }
        #expect(wanted.subtracting(kinds).isEmpty)
    }

    private func record(_ wrong: [String], seed: UInt64, _ session: ObservedCluster) {
        let commands = session.events.compactMap { if case .command(let done) = $0.kind { done.text } else { nil } }
        Issue.record("seed \(seed) at \(session.cluster.now): \(wrong), after \(commands.suffix(12))")
    }
}
