import Effort
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

/// Worlds that are small enough for a debug build to explore completely. The release binary explores larger ones
/// (`Tests/Clusters/RaftSimulator/EndToEnd/small-worlds.sh`).
struct SmallWorldTests {
    private func bounds(
        nodes: Int = 3, terms: UInt64 = 1, commands: Int = 0, crashes: Int = 0,
        _ change: (inout SmallWorld.Bounds) -> Void = { _ in }
    ) -> SmallWorld.Bounds {
        var bounds = SmallWorld.Bounds()
        bounds.nodes = nodes
        bounds.terms = terms
        bounds.commands = commands
        bounds.crashes = crashes
        change(&bounds)
        return bounds
    }

    /// Explores all states. Returns their number and the depth, and fails if a property is broken.
    private func walk(_ bounds: SmallWorld.Bounds) throws -> (states: Int, depth: Int) {
        var exploration = Exploration(bounds: bounds)
        let ending = exploration.run(statesMax: 100_000)
        if case .broken(let example) = try #require(ending) { Issue.record("\(example.finding)") }
        return (exploration.states, exploration.depth)
    }

    private func counterexample(_ bounds: SmallWorld.Bounds, without rule: Rule) throws -> Counterexample {
        var exploration = Exploration(bounds: bounds, without: [rule])
        guard case .broken(let example) = exploration.run(statesMax: 100_000) else {
            throw Finding(.promise, "nothing is broken without \(rule.name)", sequence: 0)
        }
        return try #require(Exploration.shortest(example, within: exploration, statesMax: 100_000))
    }

    @Test("a lone node has only one course of events, and each crash starts it again")
    func alone() throws {
        // The node starts, it leads, and the command is committed at once.
        #expect(try walk(bounds(nodes: 1)) == (2, 1))
        #expect(try walk(bounds(nodes: 1, commands: 1)) == (3, 2))
        // A crash turns the leader into a follower, with or without the entry. It stays one, because there is only one
        // term.
        #expect(try walk(bounds(nodes: 1, commands: 1, crashes: 1)) == (5, 3))
    }

    @Test("with two nodes, all ways to elect a leader are explored")
    func two() throws {
        // No candidate. One candidate. The other node has voted. The vote is counted. The follower knows the leader.
        // The leader knows that. Or two candidates, so that neither gets the other's vote. One is rejected and waits.
        // The other, too.
        #expect(try walk(bounds(nodes: 2)) == (9, 5))
    }

    @Test(
        "the same world has the same number of states every time", .long,
        arguments: [
            (UInt64(1), 1, 0, 515, 13), (1, 1, 1, 3_026, 15), (2, 0, 0, 1_969, 13),
        ])
    func states(terms: UInt64, commands: Int, crashes: Int, states: Int, depth: Int) throws {
        let bounds = bounds(terms: terms, commands: commands, crashes: crashes)
        #expect(try walk(bounds) == (states, depth))
        #expect(try walk(bounds) == (states, depth))
    }

    @Test("the reductions lose no states: the full exploration reaches the same ones", .long)
    func reductions() {
        let all = [
            bounds(nodes: 2, terms: 2, commands: 1), bounds(nodes: 2, commands: 1, crashes: 1), bounds(crashes: 1),
            bounds(nodes: 2, terms: 2, commands: 1, crashes: 1), bounds(nodes: 2, commands: 1) { $0.hasNoops = true },
        ]
        for bounds in all {
            var whole = bounds
            whole.isReduced = false
            var (one, other) = (
                Exploration(bounds: bounds, countsPresents: true), Exploration(bounds: whole, countsPresents: true)
            )
            guard one.run(statesMax: 100_000) != nil, other.run(statesMax: 100_000) != nil else {
                Issue.record("no end: \(bounds)")
                continue
            }
            #expect(one.presents == other.presents, "\(bounds)")
            #expect(one.states < other.states, "\(bounds)")
        }
    }

    @Test("states that differ only in the nodes' names count as one: with three nodes up to six")
    func symmetry() throws {
        let named = try walk(bounds(crashes: 1) { $0.isSymmetric = false })
        let unnamed = try walk(bounds(crashes: 1))
        #expect(named.depth == unnamed.depth)
        #expect(unnamed.states < named.states && named.states <= 6 * unnamed.states)
    }

    @Test(
        "without a rule a property is broken, and the counterexample is a shortest one", .long,
        arguments: [
            // Two candidates win, each with only its own vote.
            (Rule.majorityElects, Property.electionSafety, 2),
            // Two candidates, one of which receives the other's request.
            (.voteOncePerTerm, .promise, 3),
            // One node leads and commits alone. The third node, which lacks the entry, then elects the other.
            (.majorityCommits, .leaderCompleteness, 7),
            (.stepDownOnLaterTerm, .electionSafety, 7), (.refuseEarlierTerm, .monotone, 10),
            (.truncateOnlyOnConflict, .leaderCompleteness, 9), (.electionRestriction, .leaderCompleteness, 9),
        ])
    func mutants(rule: Rule, property: Property, length: Int) throws {
        let example = try counterexample(bounds(terms: 2, commands: 1), without: rule)
        #expect(example.finding.property == property)
        #expect(example.steps.count == length)
        #expect(example.finding.sequence == UInt64(length))
    }

    @Test("a committed entry is remembered, even if a node forgets it or never knew it", .long)
    func commits() throws {
        var exploration = Exploration(bounds: bounds(terms: 2, commands: 2), without: [.commitOnlyProven])
        guard case .broken(let example) = exploration.run(statesMax: 100_000) else {
            throw Finding(.stateMachineSafety, "nothing is broken", sequence: 0)
        }
        #expect(example.finding.property == .stateMachineSafety)
        #expect(example.finding.sequence == 12)
    }

    @Test("a vote that is sent before it is on disk can be forgotten in a crash, and given again")
    func disk() throws {
        let bounds = bounds(crashes: 1) { $0.diskTakesSteps = true }
        #expect(try walk(bounds) == (540, 13))
        let example = try counterexample(bounds, without: .persistBeforeReply)
        try #require(example.steps.count == 4)
        let (n1, n2) = (NodeID(1), NodeID(2))
        #expect(example.steps[..<3].map(\.kind) == [.electionTimeout(n1), .crash(n1), .electionTimeout(n2)])
        guard case .delivery(let message) = example.steps[3].kind, case .voteRequest = message.body else {
            return #expect(Bool(false), "the last step is no vote request")
        }
        #expect((message.from, message.to) == (n2, n1))
        #expect(example.finding.property == .promise)
        guard case .node(_, _, .stopped(let stopped)) = try #require(example.steps[1].events.first) else {
            return #expect(Bool(false), "the crash is no event")
        }
        #expect(stopped.how == .power)
    }
}
