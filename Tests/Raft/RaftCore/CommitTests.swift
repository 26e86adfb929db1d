import RaftCore
import Testing

/// Paper §5.3 and §5.4.2.
struct CommitTests {
    @Test("Figure 8: an entry of an earlier term isn't committed by counting copies, and can be replaced")
    func figure8() {
        // S1 was leader in term 2, S5 in term 3; S1 leads again in term 4 and replicates its entry of term 2 further.
        var bench = TestCluster(
            5, settings: Settings { $0.options.noop = false },
            disks: [
                n1: .init(term: 3, terms: [1, 2]), n2: .init(term: 3, terms: [1, 2]), n3: .init(term: 3, terms: [1]),
                n4: .init(term: 3, terms: [1]), n5: .init(term: 3, vote: n5, terms: [1, 3]),
            ])
        bench.step(.campaign, on: n1)
        bench.deliver { $0.from != n5 && $0.to != n5 && $0.from != n4 && $0.to != n4 }
        bench.passDeadline(of: n1) { $0.from != n5 && $0.to != n5 && $0.from != n4 && $0.to != n4 }
        #expect([n1, n2, n3].allSatisfy { bench[$0].terms == [1, 2] }, "three of five store it")
        #expect(bench[n1].commitIndex == .zero)
        let isHeldBack = (bench.observations[n1] ?? []).contains {
            if case .heldBack(let held) = $0 { held.index == LogIndex(2) && held.stored == 3 } else { false }
        }
        #expect(isHeldBack)
        bench.crash(n1)
        bench.elect(n5)
        #expect(bench[n5].role.name == .candidate, "n2 and n3 gave n1 their votes of term 4")
        bench.elect(n5)
        #expect(bench[n5].role.name == .leader)
        #expect([n2, n3, n4].allSatisfy { bench[$0].terms == [1, 3] }, "the entry of term 2 is replaced")
    }

    @Test("committing an entry of the leader's own term commits all earlier entries")
    func indirectly() {
        var bench = TestCluster(
            3,
            disks: [n1: .init(term: 2, terms: [1, 2]), n2: .init(term: 2, terms: [1]), n3: .init(term: 2, terms: [1])]
        )
        bench.elect(n1)
        #expect(bench[n1].commitIndex == LogIndex(3))
        #expect(bench[n1].terms == [1, 2, 3])
    }

    @Test("without the rule to commit only its own term, a leader commits an earlier term's entry by counting copies")
    func ownTermOff() {
        var bench = TestCluster(
            3,
            settings: Settings {
                $0.options.noop = false
                $0.rules = .all(without: .commitOnlyOwnTerm)
            }, disks: [n1: .init(term: 2, terms: [1, 2]), n2: .init(term: 2, terms: [1, 2])])
        bench.elect(n1)
        bench.passDeadline(of: n1)
        #expect(bench[n1].commitIndex == LogIndex(2))
    }

    @Test("without the majority rule a leader can commit alone")
    func majorityOff() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.rules = .all(without: .majorityCommits) })
        bench.propose(on: n1)
        #expect(bench[n1].commitIndex == LogIndex(2), "the leader alone")
    }
}
