import ClusterControl
import Explanations
import KeyValue
import OutsideView
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Testing

@testable import Exam

/// The verdicts on runs that break no rule.
struct ExamOutcomeTests {
    private var observer = ShapeObserver(nodes: 5, engine: "test")
    private var reader = MessageReader()
    private var number: UInt64 = 0

    init() { for node in 1...5 { observer.start(NodeID(node)) } }

    /// Lets n1 ask n2 for its vote, which refuses it.
    private mutating func refuse(term: Int, in ownTerm: Int, late: Interval = .zero) throws {
        let body = #"{"term":\#(term),"last_log_index":0,"last_log_term":0}"#
        let request = reader.request(JSONValue(Array(body.utf8)) ?? .null, named: "vote")
        let refusal = #"{"term":\#(ownTerm),"vote_granted":false}"#
        let answer = reader.answer(JSONValue(Array(refusal.utf8)) ?? .null, named: "vote_ok", to: .vote)
        number += 2
        observer.send(try #require(request), named: "vote", number, from: NodeID(1), to: NodeID(2), due: observer.now)
        observer.advance(to: observer.now + late)
        observer.deliver(number, from: NodeID(1), to: NodeID(2))
        observer.send(try #require(answer), named: "vote_ok", number + 1, to: number)
    }

    /// Returns the verdict on the events so far.
    ///
    /// - Parameter isSilent: True if the scenario's last `wait` has failed.
    private func verdict(in name: String, isSilent: Bool = false) throws -> ExamResult.Verdict {
        let mistake = try #require(Mistake(named: name))
        var (player, observer) = (Player(try mistake.script()), observer)
        let trace = observer.takeEvents()
        player.handle(trace)
        let last = mistake.text.split(separator: "\n").lastIndex { $0.hasPrefix("wait") } ?? 0
        let outcome: Player.Outcome = isSilent ? .failed(line: last + 1, "no leader") : .passed(expectations: 0)
        let run = ExamRun(text: mistake.text, outcome: outcome, player: player, trace: trace, hasOwnClock: false)
        return ExamOutcome(of: run, mistake).considering(ExamLag(in: trace), in: mistake).verdict
    }

    @Test("a refused vote is suspected only if its request wasn't outdated")
    mutating func outdated() throws {
        try refuse(term: 1, in: 1)
        try refuse(term: 2, in: 3)
        #expect(try verdict(in: "late-term") == .held)
        try refuse(term: 4, in: 4)
        #expect(try verdict(in: "late-term") == .suspected)
    }

    @Test("neither silence nor an election counts if the machine delivers messages late")
    mutating func busy() throws {
        try refuse(term: 1, in: 1)
        #expect(try verdict(in: "restless", isSilent: true) == .suspected)
        #expect(try verdict(in: "restless") == .held)
        try refuse(term: 2, in: 2, late: .seconds(1))
        #expect(try verdict(in: "restless", isSilent: true) == .notReached)
        #expect(try verdict(in: "restless") == .notReached)
    }

    @Test("three nodes without a leader are suspected, unless their messages aren't understood")
    mutating func unread() throws {
        #expect(try verdict(in: "two-crashes", isSilent: true) == .suspected)
        observer.emit(.dropped(count: 1))
        #expect(try verdict(in: "two-crashes", isSilent: true) == .notReached)
    }

    @Test(
        "a scenario hasn't held if one of its faults was refused, unless that was an election at the leader",
        arguments: [("revive 2", ExamResult.Verdict.notReached), ("timeout 1", .held)])
    func refused(line: String, expected: ExamResult.Verdict) throws {
        let text = "hold-timer 2 3\nwait leader 1\n\(line)"
        var player = Player(try Script(parsing: text, nodes: 3))
        let cluster = SimulatedCluster(.init(nodes: 3))
        let outcome = cluster.run { events in
            player.handle(events)
            return player.advance(on: cluster)
        }
        #expect(player.omissions.count == 1)
        let run = ExamRun(text: text, outcome: outcome, player: player, trace: [], hasOwnClock: false)
        #expect(ExamOutcome(of: run, Mistake(named: "late-term")).verdict == expected)
    }

    @Test("a finding names its own rules, or else its property")
    func rules() {
        let finding = Finding(.promise, "a", sequence: 1, rules: [.persistBeforeReply, .voteOncePerTerm])
        #expect(finding.ruleLines.count == 3 && finding.ruleLines[1].contains("on disk"))
        #expect(Finding(.linearizability, "a", sequence: 1).ruleLines.first?.contains("§8") == true)
    }

    @Test("a scenario about clients hasn't held if no client was served")
    func unserved() throws {
        #expect(try verdict(in: "early-answer") == .notReached)
    }

    @Test("a scenario hasn't held while linearizability is undecided")
    mutating func undecided() throws {
        #expect(try verdict(in: "late-term") == .held)
        let key = Bytes("x".utf8)
        for call in 0..<20 as Range<UInt64> {
            perform(call, .write(.increment(key: key, by: 1 << call)), .unknown)
        }
        perform(20, .get(key: key, .readindex), .value(Bytes("-1".utf8)))
        #expect(try verdict(in: "late-term") == .notReached)
    }

    private mutating func perform(_ call: UInt64, _ request: Request, _ result: ClientResult) {
        observer.emit(.called(ClientCall(client: "c\(call)", call: call, request: request, isRetry: false)))
        observer.emit(.returned(ClientReturn(client: "c\(call)", call: call, result: result)))
    }

    @Test("a leader that a request has deposed shows nothing about answers", arguments: [1, 2])
    mutating func deposed(term: Int) throws {
        observer.enter(Term(1), NodeID(2))
        observer.become(.leader, NodeID(2), because: .electionWon)
        try refuse(term: term, in: term)
        let trace = observer.takeEvents()
        #expect(QuietLeader.wasDeposedByRequest(NodeID(2), in: trace) == (term == 2))
    }
}
