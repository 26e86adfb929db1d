import RaftCore
import Testing

@testable import EtcdCluster

@Suite("the streams between etcd's members")
struct StreamDecoderTests {
    @Test("every frame that etcd wrote can be decoded, and encoded to the same bytes")
    func captured() throws {
        var decoders: [String: StreamDecoder] = [:]
        for frame in Captured.frames {
            var decoder = decoders[frame.stream] ?? StreamDecoder(frame.framing, from: 1, to: 2)
            decoder.append(frame.bytes)
            let read = decoder.next()
            switch try #require(read) {
            case .heartbeat: #expect(frame.bytes == frame.framing.heartbeat)
            case .message(let message, let bytes):
                #expect(message.encoded() == bytes)
                let isShort = frame.framing == .append && frame.bytes.first == FrameType.entries
                #expect((frame.framing.frame(bytes) == frame.bytes) == !isShort)
            }
            #expect(decoder.next() == nil)
            #expect(!decoder.isLost)
            decoders[frame.stream] = decoder
        }
        #expect(decoders.count == 15)
    }

    @Test("each message of a leader to a member continues where the previous one ended")
    func story() {
        var decoder = StreamDecoder(.append, from: 2, to: 3)
        var messages: [RaftMessage] = []
        for frame in Captured.frames where frame.stream == "10 msgapp n2→n3" { decoder.append(frame.bytes) }
        while let frame = decoder.next() {
            if case .message(let message, _) = frame { messages.append(message) }
        }
        #expect(messages.allSatisfy { $0.type == .append && $0.term == 2 && $0.from != 0 && $0.to != 0 })
        #expect(messages.flatMap(\.entries).map(\.index) == Array(4...10))
        for (before, after) in zip(messages, messages.dropFirst()) {
            #expect(after.index == before.entries.last?.index ?? before.index)
        }
        #expect(messages.map(\.commit) == [3, 4, 7, 7, 8, 8, 9, 9, 10])
    }

    @Test("the short form of a message is decoded like the long one, whatever came before", arguments: 0..<20)
    func shortForm(seed: UInt64) throws {
        var random = Generator(seed: seed)
        var etcd = EtcdAppendWriter()
        var decoder = StreamDecoder(.append, from: 7, to: 8)
        var last: RaftMessage?
        var shortForms = 0
        for _ in 0..<100 {
            let message = RaftMessage.randomAppend(after: last, &random)
            let bytes = etcd.write(message)
            if bytes.first == FrameType.entries { shortForms += 1 }
            decoder.append(bytes)
            let read = decoder.next()
            try #require(read == .message(message, bytes: message.encoded()))
            last = message
        }
        #expect(shortForms > 10)
        #expect(shortForms < 100)
    }

    @Test("a frame may arrive in any two pieces")
    func pieces() {
        for frame in Captured.frames {
            var whole = StreamDecoder(frame.framing, from: 1, to: 2)
            whole.append(frame.bytes)
            let expected = whole.next()
            #expect(expected != nil)
            let wrong = frame.bytes.indices.dropFirst().filter { place in
                var decoder = StreamDecoder(frame.framing, from: 1, to: 2)
                decoder.append(frame.bytes[..<place])
                let isEarly = decoder.next() != nil
                decoder.append(frame.bytes[place...])
                return isEarly || decoder.next() != expected
            }
            #expect(wrong == [])
        }
    }

    @Test("all frames of a long stream are decoded")
    func longStream() {
        var decoder = StreamDecoder(.message, from: 1, to: 2)
        let frame = StreamFraming.message.frame(RaftMessage(type: .vote, to: 2, from: 1, term: 3).encoded())
        for _ in 0..<10_000 {
            decoder.append(frame + frame.prefix(5))
            guard case .message? = decoder.next() else {
                Issue.record("no message")
                return
            }
            decoder.append(frame.dropFirst(5))
            _ = decoder.next()
        }
        decoder.append(frame.prefix(5))
        #expect(decoder.next() == nil)
    }

    @Test("a message that can't be decoded is passed on unchanged")
    func unreadable() {
        var decoder = StreamDecoder(.message, from: 1, to: 2)
        decoder.append(StreamFraming.message.frame([0xff]))
        decoder.append(StreamFraming.message.heartbeat)
        #expect(decoder.next() == .message(RaftMessage(type: .unreadable), bytes: [0xff]))
        #expect(decoder.next() == .heartbeat)
    }

    @Test(
        "a decoder stops at bytes that it can't follow, and keeps them",
        arguments: [
            (StreamFraming.append, [3, 0, 0] as [UInt8]),
            (.append, [1, 0xff, 0, 0, 0, 0, 0, 0, 1]),
            (.append, [2, 0, 0, 0, 0, 0, 0, 0, 1, 0xff]),
            (.message, [0xff, 0, 0, 0, 0, 0, 0, 1]),
        ])
    func lost(framing: StreamFraming, bytes: [UInt8]) {
        var decoder = StreamDecoder(framing, from: 1, to: 2)
        decoder.append(framing.heartbeat)
        decoder.append(bytes)
        #expect(decoder.next() == .heartbeat)
        #expect(decoder.next() == nil)
        #expect(decoder.isLost)
    }

    @Test("random bytes cause no crash", arguments: [StreamFraming.message, .append])
    func randomBytes(framing: StreamFraming) {
        var random = Generator(seed: 1)
        let captured = Captured.frames.filter { $0.framing == framing }
        for _ in 0..<2_000 {
            var decoder = StreamDecoder(framing, from: 1, to: 2)
            // Frames of etcd with a few wrong bytes get further than noise.
            var bytes = (0..<3).flatMap { _ in captured.randomElement(using: &random)?.bytes ?? [] }
            for _ in 0..<Int.random(in: 0..<4, using: &random) {
                bytes[Int.random(in: bytes.indices, using: &random)] = UInt8.random(in: 0...255, using: &random)
            }
            decoder.append(bytes)
            var frames = 0
            while decoder.next() != nil { frames += 1 }
            #expect(frames <= bytes.count)
        }
    }
}

/// Writes an ``StreamFraming/append`` stream like etcd: in the short form wherever the reader can derive the rest.
private struct EtcdAppendWriter {
    private var term: UInt64 = 0
    private var index: UInt64 = 0

    mutating func write(_ message: RaftMessage) -> [UInt8] {
        let isCounted = message.index == index && message.logTerm == term && message.logTerm == message.term
        index = message.entries.last?.index ?? message.index
        term = message.term
        guard isCounted else { return StreamFraming.append.frame(message.encoded()) }
        let entries = message.entries.flatMap { bigEndian(UInt64($0.encoded().count)) + $0.encoded() }
        return [FrameType.entries] + bigEndian(UInt64(message.entries.count)) + entries + bigEndian(message.commit)
    }

    private func bigEndian(_ number: UInt64) -> [UInt8] { withUnsafeBytes(of: number.bigEndian) { Array($0) } }
}
