import ClusterControl
import Effort
import Lessons
import RaftAudit
import RaftCore
import RaftSimulator
import Script
import ScriptPlayer
import Testing

@Suite(.serialized, .timeLimit(.minutes(10)))
struct RuleStoriesOnBoth {
    @Test(
        "a rule's story breaks its property without the rule, and none with it", .long, arguments: Rule.allCases,
        [false, true])
    func story(rule: Rule, keepsRule: Bool) throws {
        let script = try Script(parsing: RuleStory(of: rule, keepsRule: keepsRule).text, nodes: nil)
        let named = script.statements.compactMap { if case .tolerate(let property) = $0.kind { property } else { nil } }
        #expect(named.isEmpty == keepsRule)
        let live = try LockstepCluster(nodes: script.nodes)
        defer { live.close() }
        let simulated: [any Cluster] = (1...4 as ClosedRange<UInt64>).map {
            SimulatedCluster(
                .init(nodes: script.nodes ?? 5, seed: $0, latency: .milliseconds(10) ... .milliseconds(30)))
        }
        for cluster in [live] + simulated {
            let performance = PlayedScript(of: script, on: cluster)
            if case .passed = performance.outcome {} else { Issue.record("\(performance.outcome)") }
            var state = AuditedState()
            for event in performance.events { state.apply(event) }
            state.finish()
            #expect(Set(state.audit.findings.map(\.property)) == Set(named))
        }
    }
}
