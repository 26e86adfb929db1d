import Essentials
import Explanations
import KeyValue
import Testing

@testable import RaftCore
@testable import RaftEvents

/// The trace's format: one flat JSON object per event.
struct EventFormTests {
    private static let n1 = NodeID(1)
    private static let n2 = NodeID(2)
    private static let set = SessionCommand(
        client: "c1", sequence: 3, firstIncomplete: 2, operation: .set(key: [0x78], value: [0xff, 0x5c, 0x0a]))
    private static let entries = [
        Entry(term: Term(1), payload: .noop), Entry(term: Term(2), payload: .command(set.encoded())),
        Entry(term: Term(2), payload: .command([9, 9])),
    ]

    private static let ofAnotherProgram = ObservedEntry(term: Term(2), content: .text("put color blue"))

    private static func node(_ event: NodeEvent) -> Event.Kind { .node(n1, Term(7), event) }

    private static func message(_ body: Message.Body) -> Event.Kind {
        let message = Message(from: n1, incarnation: .first, to: n2, term: Term(7), body: body)
        return .sent(MessageSent(number: 17, message: message, due: Instant(nanoseconds: 99)))
    }

    private static let last = LogPosition(term: Term(2), index: LogIndex(8))

    private static let observations: [Observation] = [
        .termChanged(TermChange(from: Term(1), to: Term(2), peer: n2)),
        .roleChanged(RoleChange(role: .leader, reason: .electionWon, votes: 2, needed: 2)),
        .voteCast(
            VoteCast(
                candidate: n2, forTerm: Term(3), isPreVote: true, isGranted: false, reason: .newerLog, votedFor: n1,
                leader: n1, own: last, last: .zero)),
        .voteCounted(VoteCounted(voter: n2, isPreVote: false, isGranted: true, votes: 2, needed: 2)),
        .timerSet(TimerSet(deadline: Instant(nanoseconds: 7), timeout: .milliseconds(200))),
        .truncated(Truncated(first: LogIndex(3), last: LogIndex(4), had: Term(1), wanted: Term(2))),
        .appendRejected(
            AppendRejected(leader: n2, previous: last, own: Term(1), hint: .zero, isEarlierTerm: false)),
        .progressed(
            Progressed(
                peer: n2, next: LogIndex(3), match: LogIndex(2), isProbing: true, isCounted: true,
                installing: SnapshotTransfer(last: last, size: 100))),
        .committed(Committed(from: LogIndex(1), to: LogIndex(2), stored: 2, voters: 3)),
        .skipped(Skipped(.logMatching, entry: LogPosition(term: Term(1), index: LogIndex(2)), vote: NodeID(3))),
        .heldBack(HeldBack(index: LogIndex(2), entryTerm: Term(1), stored: 2, voters: 3)),
        .persisted(Persisted(write: 5, index: LogIndex(2))),
        .readRound(
            ReadRoundStep(
                round: ReadRound(rawValue: 4), isConfirmed: true, reads: 3, peer: n2, confirmedBy: [n1, n2], voters: 3)),
        .configured(Configured(index: LogIndex(2), members: Configuration(count: 3))),
        .changeRejected(ChangeRejected(added: [n2], removed: [], reason: .changeOpen)),
        .compacted(Compacted(snapshot: last, base: last)),
        .snapshotReceived(SnapshotReceived(leader: n2, last: last, received: 10, size: 100)),
        .snapshotInstalled(SnapshotInstalled(leader: n2, last: last, discarded: .zero, size: 100)),
        .transfer(TransferStep(target: n2, stage: .timeoutNowSent)),
        .diskHung(DiskHung(time: .seconds(1), durable: LogIndex(1), commit: LogIndex(2), target: n2)),
        .diskLost(DiskLost(peer: n2, acknowledged: LogIndex(2), last: .zero)),
        .lease(LeaseStep(until: Instant(nanoseconds: 7), length: .milliseconds(100))),
        .halted(.invariant("broken")),
    ]

    static let kinds: [Event.Kind] =
        [
            .began(ClusterBegan(nodes: 5, seed: 3, settings: Settings())),
            node(
                .started(
                    NodeStarted(
                        incarnation: .first, vote: n2, log: [TermRun(term: Term(1), count: 4)], repairs: ["cut"],
                        port: 4_000))),
            node(.stopped(NodeStopped(how: .power))), node(.paused), node(.resumed),
            node(.failed(reason: "no")), node(.hungUp(reason: "who?")),
            node(
                .reported(NodeReport(name: "a", address: "b", version: "1", size: 2_000, used: 1, alarms: ["NOSPACE"]))),
            node(
                .applied(
                    Applied(index: LogIndex(4), key: [0x78], value: nil, client: "c1", sequence: 3, isDuplicate: true))),
            node(.applied(Applied(index: LogIndex(5)))),
            node(
                .state(
                    NodeKeyframe(
                        incarnation: Incarnation(2), role: .leader, vote: n1, leader: n1, commit: LogIndex(1),
                        applied: LogIndex(1), durable: LogIndex(2), log: [TermRun(term: Term(1), count: 2)], timer: nil,
                        peers: [
                            Progressed(
                                peer: n2, next: LogIndex(3), match: LogIndex(2), isProbing: false, isCounted: true)
                        ], store: [.init(key: [0x78], value: [0])], storeCount: 1))),
            node(.raft(.appended(Appended(first: LogIndex(3), entries: entries)))),
            node(.raft(.appended(Appended(first: LogIndex(3), entries: [ofAnotherProgram])))),
            message(
                .voteRequest(
                    VoteRequest(
                        poll: .preVote, last: LogPosition(term: Term(1), index: LogIndex(2)), ignoresLeader: true))),
            message(
                .voteRequest(VoteRequest(poll: .vote, last: .zero, ignoresLeader: true, isLeadershipTransfer: true))),
            message(
                .append(
                    AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero, lease: .milliseconds(150)))
            ),
            message(
                .append(
                    AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero, acknowledged: LogIndex(3)))
            ),
            message(.appendResponse(AppendResponse(outcome: .lost(last: .zero), round: .zero))),
            message(.readIndexRequest(ReadIndexRequest(context: 1 << 52))),
            message(.readIndexResponse(ReadIndexResponse(context: 5, index: LogIndex(2)))),
            message(.readIndexResponse(ReadIndexResponse(context: 5, index: nil))),
            message(.voteResponse(VoteResponse(poll: .vote, isGranted: false))),
            message(
                .append(
                    AppendEntries(previous: .zero, entries: entries, commit: LogIndex(2), round: ReadRound(rawValue: 4))
                )),
            message(.appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(2)), round: .zero))),
            message(
                .appendResponse(AppendResponse(outcome: .rejected(previous: LogIndex(9), hint: .zero), round: .zero))),
            message(.timeoutNow), node(.unwiped), node(.timerHeld),
            node(.salvaged), node(.excluded(.removed)), node(.excluded(nil)), node(.ignores(n2)),
            node(.timerFreed), node(.disk(.stall)),
            .settings(SettingsChanged(Settings())),
            .violation(property: "promise", sentence: "n1 votes twice"),
            .delivered(MessageDelivered(number: 17, from: n1, to: n2)),
            .lost(MessageLost(number: 17, from: n1, to: n2, reason: .cut)),
            .link(LinkState(from: n1, to: n2)), .clock(rate: 0.1),
            .stepped(ClockStepped(from: n1, to: n2, message: 17)), .stepped(ClockStepped(from: n1)),
            .stepped(ClockStepped()),
            .load(Load(rate: 1_000, clients: 32)), .load(nil),
            .command(CommandDone(remark: "kill 1")),
            .dropped(count: 5), .dropped(count: 1, reason: "unknown type"),
            .printed(PrintedLine("\u{1b}x", by: NodeID(2))),
            .foreignWrite(ForeignWrite(key: [0xff], revision: 9)),
            node(.snapshot(SnapshotStep(stage: .taken, last: last, size: 100, digest: 7))),
            .called(ClientCall(client: "c1", call: 1, request: .write(set.operation), via: n2, isRetry: true)),
            .called(ClientCall(client: "c1", call: 2, request: .get(key: [0x78], .readindex))),
            .called(ClientCall(client: "c1", call: 2, request: .keys(prefix: [], .readindex))),
            .called(ClientCall(client: "c1", call: 2, request: .get(key: [0x78], .lease))),
            .called(ClientCall(client: "c1", call: 2, request: .write(.increment(key: [0x78], by: -4)))),
            .called(
                ClientCall(client: "c1", call: 2, request: .write(.compareAndSet(key: [0x78], old: [1], new: [2])))),
            .called(ClientCall(client: "c1", call: 2, request: .write(.delete(key: [0x78])))),
            .attempted(ClientAttempt(client: "c1", call: 2, to: n2, redirectedBy: NodeID(1))),
        ]
        + [
            ClientResult.ok, .value([0x31]), .keys([[0x61], [0x62]]), .notFound, .mismatch([0x32]), .notLeader(n2),
            .notLeader(nil), .unknown, .error("n2 is down"), .mismatch(nil),
        ].map { .returned(ClientReturn(client: "c1", call: 1, result: $0)) }
        + [.returned(ClientReturn(client: "c1", call: 1, result: .ok, revision: 7))]
        + observations.map { node(.raft($0)) }

    @Test("these tests have an example of every event")
    func complete() {
        let names =
            Event.Kind.Name.allCases.map(\.rawValue) + NodeEvent.Name.allCases.map(\.rawValue)
            + Observation.Name.allCases.map(\.rawValue)
        #expect(Set(names).count == names.count, "two events have the same name")
        #expect(Set(Self.kinds.map(\.form.name)) == Set(names))
    }

    @Test("every event survives encoding and decoding", arguments: kinds.indices)
    func roundTrip(index: Int) throws {
        let event = Event(at: Instant(nanoseconds: 12_345), sequence: 678, kind: Self.kinds[index])
        let line = try JSONEncoder().encode(event)
        #expect(try JSONDecoder().decode(Event.self, from: line) == event)
    }

    @Test("the writer of traces gives the same bytes as Foundation's encoder")
    func sameBytes() throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let text = String(String.UnicodeScalarView((0..<0x200).compactMap(Unicode.Scalar.init))) + "\u{2028}🙂"
        let rates = [0, 1, 1e-7, 0.001, 1e21, 1.0 / 3].map { Event.Kind.clock(rate: $0) }
        let writer = JSONWriter()
        for kind in Self.kinds + rates + [.command(CommandDone(remark: text)), .dropped(count: .min)] {
            let event = Event(at: Instant(nanoseconds: 0), sequence: .max, kind: kind)
            writer.bytes = []
            try writer.write(event)
            #expect(
                writer.bytes == Array(try encoder.encode(event)), "\(String(decoding: writer.bytes, as: UTF8.self))")
        }
    }

    @Test("a message with few fields is described as far as they go")
    func sparseMessage() throws {
        func event(_ fields: String) throws -> Event {
            let line =
                #"{"at":1,"seq":1,"event":"message-sent","number":7,"from":1,"incarnation":1,"to":2,"messageTerm":3,"#
            return try JSONDecoder().decode(Event.self, from: Data((line + fields + "}").utf8))
        }
        let heartbeat = try event(#""kind":"append","commit":5"#)
        #expect(heartbeat.explanation.sentence == "→ n2 heartbeat t3 #7")
        #expect(try event(#""kind":"append-response""#).explanation.sentence == "→ n2 ack t3 #7")
        #expect(throws: DecodingError.self) { try event(#""kind":"append","due":-9000000000000000000"#) }
    }

    @Test("keys and values in client events are plain text, so that other programs can read them")
    func clientEvents() throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        func line(_ kind: Event.Kind) throws -> String {
            String(
                decoding: try encoder.encode(Event(at: Instant(nanoseconds: 5), sequence: 2, kind: kind)), as: UTF8.self
            )
        }
        let call = ClientCall(
            client: "c1", call: 1, request: .write(.compareAndSet(key: [0x78], old: [0x31], new: [0x32])))
        #expect(
            try line(.called(call))
                == #"{"at":5,"call":1,"client":"c1","event":"client-call","key":"x","old":"1","op":"cas","seq":2,"value":"2"}"#
        )
        #expect(
            try line(.returned(ClientReturn(client: "c1", call: 1, result: .mismatch([0x37]))))
                == #"{"at":5,"call":1,"client":"c1","event":"client-return","result":"mismatch","seq":2,"value":"7"}"#)
        #expect(
            try line(.node(Self.n1, Term(7), .stopped(NodeStopped(how: .kill))))
                == #"{"at":5,"event":"stopped","how":"kill","node":1,"seq":2,"term":7}"#)
    }

    @Test(
        "an invalid line is rejected with the reason",
        arguments: [
            (#"{"at":1,"seq":1,"event":"birthday"}"#, "'birthday'"),
            (
                #"{"at":1,"seq":1,"event":"client-call","client":"c1","call":1,"op":"jump","key":"x"}"#,
                "'jump'"
            ),
            (
                #"{"at":1,"seq":1,"event":"client-call","client":"c1","call":1,"op":"set","key":"x"}"#,
                "'value'"
            ),
            (
                #"{"at":1,"seq":1,"event":"client-call","client":"c1","call":1,"op":"set","key":"\\q","value":""}"#,
                "backslash"
            ),
        ])
    func refused(line: String, word: String) {
        let error = #expect(throws: TraceError.self) {
            try JSONDecoder().decode(Event.self, from: Data(line.utf8))
        }
        #expect(error?.description.contains(word) == true)
    }

    @Test("any bytes can be recovered from their text")
    func byteText() {
        var random = Generator(seed: 1)
        for _ in 0..<2_000 {
            let bytes = (0..<random.below(12)).map { _ in
                random.chance(0.3) ? UInt8(ascii: "\\") : UInt8(truncatingIfNeeded: random.next())
            }
            #expect(ByteText.bytes(of: ByteText.text(of: bytes)) == bytes)
        }
        #expect(ByteText.text(of: Array("käse\\".utf8)) == "käse\\\\")
        #expect(ByteText.text(of: [0x61, 0xff, 0xc3]) == "a\\xff\\xc3")
        #expect(ByteText.bytes(of: "\\") == nil)
        #expect(ByteText.bytes(of: "\\x1") == nil)
    }
}
