import ByteCoding
import NIOCore
import RaftCore
import TestSupport
import Testing

@testable import RaftTransport

/// The frames that nodes of the latest release send to each other.
struct ReleasedFramesTests {
    private var frames: [String: Frame] = [:]

    init() throws {
        for line in try Released.latest.lines("frames") {
            let words = line.split(separator: " ")
            let digits: [Int] = words[1].compactMap { $0.hexDigitValue }
            var buffer = ByteBuffer()
            for index in stride(from: 0, to: digits.count, by: 2) {
                let byte: Int = digits[index] * 16 + digits[index + 1]
                buffer.writeInteger(UInt8(byte))
            }
            let content = try FrameDecoder(sizeMax: Frame.sizeMax).decode(buffer: &buffer)
            frames[String(words[0])] = try Frame(content ?? ByteBuffer())
        }
    }

    private func position(_ term: UInt64, _ index: UInt64) -> LogPosition {
        LogPosition(term: Term(term), index: LogIndex(index))
    }

    private func expect(_ name: String, term: UInt64 = 2, _ body: Message.Body) {
        guard case .message(_, _, _, let form)? = frames[name] else {
            Issue.record("\(name) isn't a message")
            return
        }
        #expect(form.term == Term(term), "\(name)")
        #expect(form.body == body, "\(name)")
    }

    @Test("a released version's handshake and other frames have the same meaning")
    func connection() {
        guard case .hello(let hello)? = frames["hello"], case .welcome(let welcome)? = frames["welcome"],
            case .clusterID(let clusterID)? = frames["founding"], case .notice(let notice)? = frames["notice"],
            case .challenge? = frames["challenge"], case .proof? = frames["proof"], case .refusal? = frames["refusal"],
            case .request? = frames["request"], case .reply? = frames["reply"]
        else {
            Issue.record("a frame has the wrong kind: \(frames)")
            return
        }
        #expect(hello.cluster == 0x2008_f5fa_75dc_42dd)
        #expect(hello.from == NodeID(1) && hello.to == NodeID(3))
        #expect(hello.incarnation == Incarnation.first)
        #expect(hello.httpAddress == "127.0.0.1:45023")
        #expect(hello.call == 45)
        #expect(welcome == Welcome(cluster: hello.cluster, node: NodeID(3), httpAddress: "127.0.0.1:44673"))
        #expect(clusterID.number == 0x2e18_4dce_61e8_8f75)
        #expect(notice == .removal(RemovalNotice(index: LogIndex(9), clusterID: clusterID)))
    }

    @Test("a released version's messages have the same meaning")
    func messages() {
        expect(
            "pre-vote", term: 3, .voteRequest(VoteRequest(poll: .preVote, last: position(2, 8), ignoresLeader: false)))
        let vote = VoteRequest(poll: .vote, last: position(1, 3), ignoresLeader: true, isLeadershipTransfer: true)
        expect("vote", .voteRequest(vote))
        expect("granted", .voteResponse(VoteResponse(poll: .vote, isGranted: true)))
        expect("timeout-now", term: 1, .timeoutNow)

        let round = ReadRound(rawValue: 1)
        let members = [NodeID(1), NodeID(2), NodeID(3)].map { Configuration.Member(id: $0) }
        let noop = AppendEntries(
            previous: position(1, 3), entries: [Entry(term: Term(2), payload: .noop)], commit: LogIndex(3), round: .zero
        )
        expect("noop", .append(noop))
        let bytes = Array("\u{1}\u{1}\u{b}n2-1~8cwd8j\u{1}\u{1}\u{1}x\u{1}2".utf8)
        let command = AppendEntries(
            previous: position(1, 2), entries: [Entry(term: Term(1), payload: .command(bytes))], commit: LogIndex(2),
            round: .zero, acknowledged: LogIndex(2))
        expect("command", term: 1, .append(command))
        let removal = Entry(term: Term(2), payload: .configuration(Configuration([members[0], members[1]])))
        let change = AppendEntries(
            previous: position(2, 8), entries: [removal], commit: LogIndex(8), round: round, acknowledged: LogIndex(8))
        expect("configuration", .append(change))
        expect("accepted", .appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(9)), round: round)))
        let rejection = AppendResponse(outcome: .rejected(previous: LogIndex(8), hint: position(2, 6)), round: .zero)
        expect("rejected", .appendResponse(rejection))

        let metadata = SnapshotMetadata(last: position(2, 6), configuration: Configuration(members))
        let image = SnapshotImage(metadata: metadata, size: 1_048_737, checksum: 0xea38_4003)
        let part = SnapshotPart(image: image, offset: 262_144, bytes: [])
        expect("snapshot", .snapshot(SnapshotChunk(part, round: round, acknowledged: LogIndex(4))))
        let response = SnapshotResponse(last: position(2, 6), received: 1_048_576, asked: 786_432, round: round)
        expect("snapshot-response", .snapshotResponse(response))

        let context: UInt64 = 0x5_0b06_413d_b238
        expect("read-index", .readIndexRequest(ReadIndexRequest(context: context)))
        expect("read-index-response", .readIndexResponse(ReadIndexResponse(context: context, index: LogIndex(4))))
    }

    @Test("the frames about versions, disks and first members have the same meaning")
    func disks() {
        guard case .version(11)? = frames["version"], case .firstMembers? = frames["first-members"],
            case .welcome(let welcome)? = frames["welcome-with-name"],
            case .knownLogs(let stamp)? = frames["known-logs"],
            case .addressee(let addressee)? = frames["addressee"]
        else {
            Issue.record("a frame has the wrong kind: \(frames)")
            return
        }
        #expect(welcome.httpAddress == "node-2:19802")
        #expect(stamp == KnownLogs.Stamp(KnownLogs(Configuration(count: 2).members), voters: [1, 2]))
        #expect(addressee == Incarnation.first)
    }
}
