import Effort
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

/// Simulated worlds, observed like another program's nodes: messages out of order, disks and stores some time later,
/// and no internal state.
@Suite(.long)
struct SeenFromOutsideTests {
    private struct View {
        var audit = Audit()
        private var random: Generator
        private var sequence: UInt64 = 0
        /// Events that weren't observed yet, by node: messages and entries on its disk.
        private var late: [NodeID: [Event.Kind]] = [:]
        /// The revisions created by applied entries.
        private var revisions: [LogIndex: UInt64] = [:]

        init(seed: UInt64) { random = Generator(seed: seed) }

        mutating func take(_ event: Event) {
            switch event.kind {
            case .began(var began):
                began.engine = "simulation"
                see(.began(began))
            // A snapshot's transfer takes long, so that the message is observed before it arrives.
            case .sent(let sent) where sent.message.kind == .snapshot: see(event.kind)
            case .sent(let sent): wait(event.kind, from: sent.message.from)
            case .node(let node, _, .raft(.appended)): wait(event.kind, from: node)
            case .node(let node, let term, .applied(var applied)):
                guard applied.key != nil, !applied.isDuplicate else { return }
                let next = UInt64(revisions.count) + 2
                applied.revision = revisions[applied.index, default: next]
                revisions[applied.index] = applied.revision
                see(.node(node, term, .applied(applied)))
            case .node(let node, _, .started), .node(let node, _, .stopped):
                // When a process ends, everything is read.
                seeLate(of: node)
                see(event.kind)
            default: break
            }
        }

        /// Messages may overtake each other, but a disk is read in order.
        private mutating func wait(_ kind: Event.Kind, from node: NodeID) {
            let count = late[node, default: []].count
            let overtaken = if case .sent = kind { min(count, Int(random.next() % 4)) } else { 0 }
            late[node, default: []].insert(kind, at: count - overtaken)
            if random.next() % 16 == 0 { seeLate(of: node) }
        }

        private mutating func seeLate(of node: NodeID) {
            for kind in late.removeValue(forKey: node) ?? [] { see(kind) }
        }

        private mutating func see(_ kind: Event.Kind) {
            sequence += 1
            audit.check(kind, sequence: sequence)
        }
    }

    /// The first finding in the world of this seed, whatever the world's own audit says.
    private func finding(seed: UInt64, without rules: [Rule] = [], sabotage: Set<World.Sabotage> = []) -> Finding? {
        var simulationRun = SimulationRun(
            seed: seed, nodes: 5, duration: .seconds(20), without: rules, sabotage: sabotage, keepsEvents: true)
        var view = View(seed: seed)
        var verdict: SimulationRun.Verdict?
        while verdict == nil {
            verdict = simulationRun.step()
            for event in simulationRun.takeEvents() { view.take(event) }
        }
        return view.audit.firstFinding
    }

    @Test("the audit accepts nodes that keep Raft's rules through all faults")
    func innocent() {
        for seed in 1...40 as ClosedRange<UInt64> { #expect(finding(seed: seed) == nil, "seed \(seed)") }
    }

    @Test(
        "the audit detects nodes that break a rule",
        arguments: [Rule.voteOncePerTerm, .majorityElects, .persistBeforeReply])
    func guilty(rule: Rule) {
        #expect((1...60 as ClosedRange<UInt64>).contains { finding(seed: $0, without: [rule]) != nil })
    }
}
