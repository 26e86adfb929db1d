import Explanations
import RaftCore
import RaftEvents
import Testing

/// Events as sentences.
struct ExplanationTests {
    private static let n1 = NodeID(1)
    private static let n2 = NodeID(2)

    private static func line(_ kind: Event.Kind) -> String {
        Event(at: .zero, sequence: 1, kind: kind).explanation.line
    }

    private static func line(_ event: NodeEvent) -> String { line(.node(n1, Term(5), event)) }

    @Test("a sentence has the singular or plural that fits its number")
    func plurals() {
        func started(_ count: Int) -> String {
            let log = count == 0 ? [] : [TermRun(term: Term(1), count: count)]
            return Self.line(.started(NodeStarted(incarnation: .first, vote: nil, log: log)))
        }
        #expect(started(0).contains(" 0 entries "))
        #expect(started(1).contains(" 1 entry "))
        #expect(started(2).contains(" 2 entries "))
        #expect(Self.line(.dropped(count: 1)).hasPrefix("1 event "))
        #expect(Self.line(.dropped(count: 7)).hasPrefix("7 events "))
    }

    @Test("the sentence for entries of several terms names the terms")
    func terms() {
        func appended(_ terms: [UInt64]) -> String {
            let entries = terms.map { Entry(term: Term($0), payload: .noop) }
            return Self.line(.raft(.appended(Appended(first: LogIndex(3), entries: entries))))
        }
        #expect(appended([2]).contains(/entry 3.*term 2/))
        #expect(appended([2, 2]).contains(/entries 3…4.*term 2/))
        #expect(appended([1, 2, 2]).contains(/entries 3…5.*terms 1 to 2/))
    }

    @Test("an entry of another program is described by its text")
    func otherPrograms() {
        let text = "put color blue"
        let entry = ObservedEntry(term: Term(2), content: .text(text))
        #expect(Self.line(.raft(.appended(Appended(first: LogIndex(3), entries: [entry])))).contains(text))
    }

    @Test("the sentence for a second vote says that it is one, and gives no reason for it")
    func secondVote() {
        func line(_ votedFor: NodeID?) -> String {
            let cast = VoteCast(
                candidate: Self.n2, forTerm: Term(5), isPreVote: false, isGranted: true, votedFor: votedFor, own: .zero,
                last: .zero)
            return Self.line(.raft(.voteCast(cast)))
        }
        #expect(line(Self.n1).contains("although it had voted for itself"))
        #expect(line(NodeID(3)).contains("although it had voted for n3"))
        for vote in [nil, Self.n2] { #expect(line(vote).contains("equally new")) }
    }

    @Test("the sentence for a link has its faults and its latency")
    func links() {
        var state = LinkState(from: Self.n1, to: Self.n2)
        #expect(Self.line(.link(state)) == "n1 → n2 works")
        (state.latencyMin, state.latencyMax) = (.milliseconds(10), .milliseconds(30))
        #expect(Self.line(.link(state)) == "n1 → n2 latency 10…30 ms")
        (state.latencyMin, state.latencyMax) = (.microseconds(500), .microseconds(500))
        (state.isHeld, state.loss) = (true, 0.25)
        #expect(Self.line(.link(state)).contains(/holds .*0\.5 ms.*25 %/))
        state.isCut = true
        #expect(Self.line(.link(state)) == "n1 → n2 is cut", "its other faults have no effect")
    }

    @Test("the sentence for a lost message names the node that is down")
    func lostMessages() {
        func line(_ reason: MessageLost.Reason) -> String {
            Self.line(.lost(MessageLost(number: 7, from: Self.n1, to: Self.n2, reason: reason)))
        }
        #expect(line(.unreachable).contains("#7 is lost: n2 "))
        #expect(line(.senderStopped).contains("#7 is lost: n1 "))
    }

    @Test(
        "the sentence for the clock has its speed",
        arguments: [(0, "frozen"), (1, " at normal speed"), (0.1, " 1/10 of "), (4, " 4 times ")])
    func clock(rate: Double, speed: String) { #expect(Self.line(.clock(rate: rate)).contains(speed)) }

    @Test("the sentence for settings names the rules that are off")
    func settings() {
        var settings = Settings()
        let rules = [Rule.commitOnlyOwnTerm, .persistBeforeReply]
        for rule in rules { settings.rules[rule] = false }
        let parts = Self.line(.settings(SettingsChanged(settings))).split(separator: "; ")
        #expect(parts.first?.hasSuffix(": \(rules.map(\.name).joined(separator: ", "))") == true)
    }
}
