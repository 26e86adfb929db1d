import RaftCore
import Testing

@testable import EtcdCluster

@Suite("etcd's messages")
struct RaftMessageTests {
    @Test("an unknown type is named by its number")
    func unknownType() {
        #expect(MessageType(rawValue: 99).description == "message type 99")
    }

    @Test("a message survives encoding and decoding", arguments: 0..<200)
    func roundTrip(seed: UInt64) throws {
        var random = Generator(seed: seed)
        let message = RaftMessage.random(&random)
        #expect(try RaftMessage(decoding: message.encoded()[...]) == message)
    }

    @Test("fields of later versions are skipped")
    func unknownFields() throws {
        let vote = RaftMessage(type: .vote, to: 1, from: 2, term: 3)
        // Field 13 is a number, field 14 a message.
        let message = try RaftMessage(decoding: (vote.encoded() + [13 << 3, 5, 14 << 3 | 2, 1, 0])[...])
        #expect(message == vote)
    }

    @Test("only a snapshot's metadata is read")
    func snapshot() throws {
        let mark: [UInt8] = [0x0a, 4, 0x08, 7, 0x10, 8, 0x10, 5, 0x18, 2]
        let snapshot: [UInt8] = [0x0a, 3, 1, 2, 3, 0x12, UInt8(mark.count)] + mark
        let message = try RaftMessage(decoding: ([0x08, 7, 0x4a, UInt8(snapshot.count)] + snapshot)[...])
        #expect(message.type == .snapshot)
        #expect(message.snapshot == LogPosition(term: Term(2), index: LogIndex(5)))
    }
}

extension RaftMessage {
    /// A random message.
    static func random(_ random: inout Generator) -> RaftMessage {
        var message = RaftMessage(type: MessageType(rawValue: UInt64.random(in: 0..<30, using: &random)))
        // Numbers of every length.
        func number() -> UInt64 { random.next() >> UInt64.random(in: 0..<64, using: &random) }
        message.to = number()
        message.from = number()
        message.term = number()
        message.logTerm = number()
        message.index = number()
        message.commit = number()
        message.rejectHint = number()
        message.reject = Bool.random(using: &random)
        message.context = bytes(&random)
        for _ in 0..<Int.random(in: 0..<4, using: &random) {
            message.entries.append(
                RaftEntry(type: .init(rawValue: number() & 3), term: number(), index: number(), data: bytes(&random)))
        }
        return message
    }

    /// A `MsgApp` as a leader sends it after `last`: usually the next one, sometimes one from elsewhere in the log.
    static func randomAppend(after last: RaftMessage?, _ random: inout Generator) -> RaftMessage {
        var message = RaftMessage(type: .append, to: 8, from: 7, term: last?.term ?? 2, logTerm: last?.term ?? 1)
        message.index = last?.entries.last?.index ?? last?.index ?? 3
        switch Int.random(in: 0..<10, using: &random) {
        case 0: message.index -= min(message.index, 2)
        case 1: message.term += 1
        case 2: message.logTerm -= 1
        default: break
        }
        message.commit = message.index
        for place in 0..<UInt64.random(in: 0..<4, using: &random) {
            message.entries.append(
                RaftEntry(term: message.term, index: message.index + 1 + place, data: bytes(&random)))
        }
        return message
    }

    private static func bytes(_ random: inout Generator) -> [UInt8] {
        (0..<Int.random(in: 0..<20, using: &random)).map { _ in UInt8.random(in: 0...255, using: &random) }
    }
}
