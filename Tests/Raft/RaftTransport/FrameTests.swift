import ByteCoding
import Effort
import NIOCore
import RaftCore
import Testing

@testable import RaftTransport

struct FrameTests {
    private static let bodies: [Message.Body] = [
        .voteRequest(
            VoteRequest(
                poll: .preVote, last: LogPosition(term: Term(3), index: LogIndex(1 << 56)), ignoresLeader: true,
                isLeadershipTransfer: true)),
        .voteResponse(VoteResponse(poll: .vote, isGranted: true)),
        .append(
            AppendEntries(
                previous: LogPosition(term: Term(1), index: LogIndex(2)),
                entries: [
                    Entry(term: Term(1), payload: .noop), Entry(term: Term(2), payload: .command([])),
                    Entry(term: Term(2), payload: .command([UInt8](repeating: 7, count: 1_000))),
                ], commit: LogIndex(2), round: ReadRound(rawValue: 9), lease: .milliseconds(150),
                acknowledged: LogIndex(1))),
        .append(AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)),
        .appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(12)), round: ReadRound(rawValue: 1))),
        .appendResponse(
            AppendResponse(
                outcome: .rejected(previous: LogIndex(4), hint: LogPosition(term: Term(2), index: LogIndex(3))),
                round: .zero)),
        .appendResponse(AppendResponse(outcome: .lost(last: LogIndex(2)), round: .zero)),
        .timeoutNow,
        .readIndexRequest(ReadIndexRequest(context: .max)),
        .readIndexResponse(ReadIndexResponse(context: 5, index: LogIndex(12))),
        .readIndexResponse(ReadIndexResponse(context: 5, index: nil)),
    ]

    private static var frames: [Frame] {
        bodies.map { .message(frame: 3, number: 17, wantsHandled: true, MessageForm(term: Term(7), body: $0)) } + [
            .hello(Hello(cluster: 5, from: NodeID(1), incarnation: Incarnation(2), to: NodeID(3))),
            .hello(
                Hello(
                    cluster: 5, from: NodeID(1), incarnation: Incarnation(2), to: NodeID(3),
                    httpAddress: "127.0.0.1:9001",
                    nonce: Array(1...16))),
            .challenge(nonce: Array(1...16), proof: Array(1...32)), .proof(Array(1...32)),
            .welcome(Welcome(cluster: 5, node: NodeID(3))),
            .welcome(Welcome(cluster: 5, node: NodeID(3), httpAddress: "[::1]:9003")), .refusal("no"), .fence,
            .knownLogs(KnownLogs.Stamp(KnownLogs(Configuration(count: 3).members), voters: [NodeID(2)])),
            .addressee(Incarnation(9)), .handled(frame: 8), .request(number: 5, [1, 2, 3]), .reply(number: 5, []),
            .notice(.rollCall(RollCall(from: NodeID(1), firstMembers: [1, 2], disk: .spare))),
            .notice(.rollCall(RollCall(from: NodeID(1), firstMembers: [1, 2], disk: .used(voters: [2])))),
        ]
    }

    /// The frame without its length.
    private static func payload(_ frame: Frame) -> ByteBuffer {
        var buffer = frame.encoded()
        buffer.moveReaderIndex(forwardBy: 4)
        return buffer.slice()
    }

    @Test("every frame survives encoding and decoding")
    func roundTrip() throws {
        for frame in Self.frames {
            #expect("\(try Frame(Self.payload(frame)))" == "\(frame)")
        }
    }

    @Test("a message's bytes equal those of its frame, except for the fields that the connection sets")
    func messageBytes() {
        for body in Self.bodies {
            let message = Message(from: NodeID(1), incarnation: .first, to: NodeID(2), term: Term(7), body: body)
            let form = MessageForm(term: Term(7), body: body)
            let frame = Array(
                Frame.message(frame: 3, number: 17, wantsHandled: true, form).encoded().readableBytesView)
            let told = message.frame(number: 17)
            #expect(told.count == frame.count)
            // The length of four bytes and the kind come before the frame's number; the message's number follows it.
            #expect(told.indices.filter { told[$0] == nil } == Array(5..<13) + [21])
            #expect(zip(told, frame).allSatisfy { $0 == nil || $0 == $1 }, "\(body)")
        }
    }

    @Test("a frame's length is the number of bytes that follow it")
    func length() {
        for frame in Self.frames {
            let buffer = frame.encoded()
            #expect(buffer.getInteger(at: 0, endianness: .little, as: UInt32.self) == UInt32(buffer.readableBytes - 4))
        }
    }

    @Test("a truncated or overlong frame is rejected")
    func cutShort() {
        for frame in Self.frames {
            let whole = Self.payload(frame)
            // The content of these is arbitrary.
            switch frame {
            case .request, .reply: continue
            default: break
            }
            for count in 0..<whole.readableBytes {
                let cut = whole.getSlice(at: 0, length: count) ?? ByteBuffer()
                #expect(throws: FrameError.self) { try Frame(cut) }
            }
            var long = whole
            long.writeInteger(UInt8(0))
            #expect(throws: FrameError.self) { try Frame(long) }
        }
    }

    @Test("decoding garbage neither crashes nor allocates memory for bytes that aren't there", .long)
    func garbage() {
        var random = Generator(seed: 4)
        for _ in 0..<20_000 {
            var buffer = Self.payload(Self.frames[Int(random.below(UInt64(Self.frames.count)))])
            for _ in 0...random.below(4) where buffer.readableBytes > 0 {
                let place = Int(random.below(UInt64(buffer.readableBytes)))
                buffer.setInteger(UInt8(truncatingIfNeeded: random.next()), at: place)
            }
            _ = try? Frame(buffer)
        }
        for size in 0..<200 {
            let bytes = (0..<size).map { _ in UInt8(truncatingIfNeeded: random.next()) }
            _ = try? Frame(ByteBuffer(bytes: bytes))
        }
    }

    @Test("a message with an entry of a later term, or with a number beyond the limit, is rejected")
    func impossibleTerms() {
        func isReadable(term: UInt64, _ body: Message.Body) -> Bool {
            let form = MessageForm(term: Term(term), body: body)
            return (try? Frame(Self.payload(.message(frame: 1, number: 1, wantsHandled: false, form)))) != nil
        }
        let position = LogPosition(term: Term(8), index: LogIndex(1))
        let late = [Entry(term: Term(8), payload: .noop)]
        let bodies: [Message.Body] = [
            .append(AppendEntries(previous: .zero, entries: late, commit: .zero, round: .zero)),
            .append(AppendEntries(previous: position, entries: [], commit: .zero, round: .zero)),
            .voteRequest(VoteRequest(poll: .vote, last: position, ignoresLeader: false)),
            .appendResponse(AppendResponse(outcome: .rejected(previous: LogIndex(1), hint: position), round: .zero)),
            .snapshotResponse(SnapshotResponse(last: position, received: 0, round: .zero)),
        ]
        for body in bodies {
            #expect(isReadable(term: 8, body) && !isReadable(term: 7, body))
            #expect(isReadable(term: NumberBound.max, body) && !isReadable(term: NumberBound.max + 1, body))
        }
    }

    @Test("a hello of another version or protocol is rejected")
    func foreignHello() {
        let hello = Self.payload(.hello(Hello(cluster: 5, from: NodeID(1), incarnation: .first, to: NodeID(3))))
        var later = hello
        later.setInteger(UInt8(99), at: 5)
        #expect(throws: FrameError.self) { try Frame(later) }
        var other = hello
        other.setInteger(UInt8(0), at: 1)
        #expect(throws: FrameError.self) { try Frame(other) }
    }

    @Test("a frame that arrives byte by byte is decoded after its last byte")
    func inPieces() throws {
        for frame in Self.frames {
            let decoder = FrameDecoder(sizeMax: Frame.sizeMax)
            var buffer = ByteBuffer()
            let bytes = frame.encoded().readableBytesView
            for (place, byte) in bytes.enumerated() {
                buffer.writeInteger(byte)
                #expect(try (decoder.decode(buffer: &buffer) != nil) == (place == bytes.count - 1))
            }
            #expect(buffer.readableBytes == 0)
        }
    }

    @Test("requests and replies with the largest payload are the largest frames")
    func largest() {
        let payload = [UInt8](repeating: 7, count: Frame.payloadMax)
        for frame in [Frame.request(number: 1, payload), .reply(number: 1, payload)] {
            #expect(Self.payload(frame).readableBytes == Frame.sizeMax)
        }
    }

    @Test("an invalid length is rejected before anything else is read")
    func oversized() throws {
        let decoder = FrameDecoder(sizeMax: 100)
        for length in [0, 101, UInt32.max] as [UInt32] {
            var buffer = ByteBuffer()
            buffer.writeInteger(length, endianness: .little)
            #expect(throws: FrameError.oversized(Int(length))) { try decoder.decode(buffer: &buffer) }
        }
        var half = ByteBuffer(bytes: [5, 0, 0, 0, 1, 2])
        #expect(try decoder.decode(buffer: &half) == nil)
        half.writeBytes([3, 4, 5, 9])
        #expect(try decoder.decode(buffer: &half)?.readableBytes == 5)
        #expect(half.readableBytes == 1)
    }
}
