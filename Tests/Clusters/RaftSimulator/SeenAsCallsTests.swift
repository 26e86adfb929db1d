import Effort
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Testing

/// Simulated worlds, observed like a lab whose nodes call each other: all messages, each answer with its request, and
/// nothing else.
@Suite(.long)
struct SeenAsCallsTests {
    private struct View {
        var audit = Audit()
        private var sequence: UInt64 = 0
        private var requests: [UInt64: RecordedMessage] = [:]
        /// The requests that each node has received from another and not answered yet.
        private var received: [[NodeID]: [UInt64]] = [:]

        mutating func take(_ event: Event) {
            switch event.kind {
            case .began(var began):
                (began.engine, began.isDerived) = ("simulation", true)
                see(.began(began))
                // Shows that the links are seen.
                see(.link(LinkState(from: NodeID(1), to: NodeID(2))))
            case .sent(var sent):
                // A node may answer several requests with one message.
                let link = [sent.message.to, sent.message.from]
                let message = sent.message
                let isAnswer = message.kind == .voteResponse || message.kind == .appendResponse
                let answered = (isAnswer ? received[link] ?? [] : []).filter { number in
                    requests[number].map(message.answers) ?? false
                }
                for number in answered {
                    sent.replyTo = number
                    see(.sent(sent))
                }
                if !answered.isEmpty { received[link]?.removeAll(where: answered.contains) }
                requests[sent.number] = message
                if sent.replyTo == nil { see(.sent(sent)) }
            case .delivered(let delivered):
                see(event.kind)
                received[[delivered.from, delivered.to], default: []].append(delivered.number)
                if received[[delivered.from, delivered.to], default: []].count > 200 {
                    received[[delivered.from, delivered.to]]?.removeFirst(100)
                }
            case .node(_, _, .started), .link, .lost: see(event.kind)
            default: break
            }
        }

        private mutating func see(_ kind: Event.Kind) {
            sequence += 1
            audit.check(kind, sequence: sequence)
        }
    }

    /// The findings in a world whose members and disks stay.
    private func findings(seed: UInt64, without rules: [Rule] = []) -> [Finding] {
        var simulationRun = SimulationRun(
            seed: seed, nodes: seed % 2 == 0 ? 3 : 5, duration: .seconds(20), without: rules, keepsEvents: true)
        let faults = simulationRun.world.profile.faults
        guard faults[.members] == nil, faults[.wipe] == nil, !simulationRun.world.profile.startsSmaller else {
            return []
        }
        var view = View()
        var verdict: SimulationRun.Verdict?
        while verdict == nil {
            verdict = simulationRun.step()
            for event in simulationRun.takeEvents() { view.take(event) }
        }
        return view.audit.findings
    }

    @Test("no node that keeps Raft's rules is accused because of its messages")
    func innocent() {
        for seed in 1...60 as ClosedRange<UInt64> { #expect(findings(seed: seed) == [], "seed \(seed)") }
    }

    @Test(
        "the messages prove which rule was broken",
        arguments: [
            Rule.voteOncePerTerm, .electionRestriction, .logMatching, .truncateOnlyOnConflict, .persistBeforeReply,
            .majorityCommits, .commitOnlyOwnTerm,
        ])
    func guilty(rule: Rule) {
        // Few worlds show a vote or an entry that was forgotten, so that search begins at one of them.
        let first: UInt64 = rule == .persistBeforeReply ? 1_359 : 1
        let found = (first..<first + 600).contains { seed in
            findings(seed: seed, without: [rule]).contains { $0.rules.contains(rule) }
        }
        #expect(found)
    }
}

extension RecordedMessage {
    fileprivate func answers(_ request: RecordedMessage) -> Bool {
        switch (kind, request.kind) {
        case (.voteResponse, .voteRequest): isPreVote == request.isPreVote && term >= request.term
        case (.appendResponse, .append):
            if let match {
                term == request.term
                    && request.previous.map { $0.index.advanced(by: request.entries?.count ?? 0) <= match } ?? false
            } else {
                term == request.term && rejected == request.previous?.index
            }
        default: false
        }
    }
}
