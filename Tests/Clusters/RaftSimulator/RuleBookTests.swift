import Effort
import TestSupport
import Explanations
import RaftCore
import RaftEvents
import Testing

/// The rule book, and the events in the test scripts that show its rules.
@Suite(.timeLimit(.minutes(10)))
struct RuleBookTests {
    @Test("the lines of the rule book are short, unique and in order of their groups")
    func form() {
        #expect((28...40).contains(RuleLine.allCases.count))
        #expect(Set(RuleLine.allCases.map(\.sentence)).count == RuleLine.allCases.count)
        for line in RuleLine.allCases {
            #expect((20...64).contains(line.sentence.count), "\(line) has \(line.sentence.count)")
            #expect(!line.sentence.hasSuffix("."))
            #expect(line.section.contains("§") || line.section == "Figure 2")
        }
        let groups = RuleLine.allCases.map(\.group)
        let changes = zip(groups, groups.dropFirst()).count { $0 != $1 }
        #expect(changes + 1 == RuleLine.Group.allCases.count)
        #expect(groups.first == .allServers && groups.last == .extensions)
    }

    @Test("every rule that can be switched off has one line in the rule book", arguments: Rule.allCases)
    func switches(rule: Rule) {
        #expect(RuleLine.allCases.count { $0.rule == rule } == 1)
    }

    /// Rules that take effect without an event.
    private static let unseen: Set<Rule> = [
        .readIndexNeedsOwnTermCommit, .keepMatchingSuffix, .answerByIndexAndTerm,
    ]
    /// Rules that a cluster already checks when it receives a command.
    private static let refusedBefore: Set<Rule> = [.oneChangeAtATime, .configurationAfterOwnCommit]

    @Test("every line of the rule book is shown by an event of some script", .long)
    func seen() throws {
        var seen: Set<RuleLine> = []
        for name in TestScripts.names {
            for event in try ScriptTrace.events(of: name) { if let line = event.firedRule?.line { seen.insert(line) } }
        }
        let unseen = RuleLine.allCases.filter { !seen.contains($0) }
        #expect(Set(unseen.map(\.rule)) == Set(Self.unseen.union(Self.refusedBefore).map { Optional($0) }))
    }

    @Test("a rule is shown on the node that applies it")
    func nodes() throws {
        for event in try ScriptTrace.events(of: "figure-8.raft") {
            guard let fired = event.firedRule else { continue }
            switch event.kind {
            case .node(let node, _, _): #expect(fired.node == node)
            case .sent(let sent): #expect(fired.node == sent.message.from)
            default: Issue.record("\(event.explanation.line) shows a rule")
            }
        }
    }

    @Test(
        "the event of a decision shows the rule behind it",
        arguments: [
            ("doesn't commit", Rule.commitOnlyOwnTerm), ("log is older", .electionRestriction),
            ("becomes leader", .majorityElects), ("removes", .truncateOnlyOnConflict),
            ("steps down", .stepDownOnLaterTerm), ("votes for n", .voteOncePerTerm),
            ("on disk", .persistBeforeReply), ("stored on", .majorityCommits),
        ])
    func rules(words: String, rule: Rule) throws {
        var count = 0
        for name in ["figure-8.raft", "boot.raft", "partition.raft", "stale-read.raft", "pause.raft"] {
            for event in try ScriptTrace.events(of: name) {
                guard case .node = event.kind, event.explanation.sentence.contains(words),
                    let fired = event.firedRule?.line.rule
                else { continue }
                count += 1
                // An entry that is removed together with later ones shows the rule for the whole tail.
                let isTail = rule == .truncateOnlyOnConflict && fired == .truncateWholeTail
                let isHeldBack = rule == .majorityCommits && fired == .commitOnlyOwnTerm
                #expect(fired == rule || isTail || isHeldBack, "\(event.explanation.line)")
            }
        }
        #expect(count > 0, "nobody \(words)")
    }
}
