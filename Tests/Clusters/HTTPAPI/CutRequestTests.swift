import Effort
import NIOCore
import NIOHTTP1
import RaftCore
import Testing

@testable import HTTP

/// Random requests, valid and damaged, that arrive in random pieces.
struct CutRequestTests {
    /// All that a client and the responder can see.
    private struct Outcome: Equatable {
        var heads: [HTTPRequestHead] = []
        var bodies: [[UInt8]?] = []
        var responses: [Substring] = []
    }

    /// Limits that random requests often reach.
    private static let lineMax = 80
    private static let headersMax = 200
    private static let bodyMax = 100

    private func outcome(of bytes: [UInt8], pieceSize: () -> Int) throws -> (Outcome, heldMax: Int) {
        let guards = ServerGuards { limits in
            limits.head = HeadLimits(requestLine: Self.lineMax, headers: Self.headersMax, headerCount: 6)
            limits.body = Self.bodyMax
            limits.allowance = 0
        }
        let connection = try EmbeddedConnection(guards)
        var outcome = Outcome()
        var heldMax = 0
        var rest = bytes[...]
        while !rest.isEmpty {
            let piece = rest.prefix(pieceSize())
            rest = rest.dropFirst(piece.count)
            connection.send(ByteBuffer(bytes: piece))
            let requests = connection.serve()
            outcome.heads += requests.map(\.head)
            outcome.bodies += requests.map { $0.body.map { Array(buffer: $0) } }
            heldMax = max(heldMax, guards.memory.total)
        }
        connection.closeOwnSide()
        connection.read()
        #expect(!connection.isOpen && guards.memory.total == 0)
        outcome.responses = String(buffer: connection.received).split(separator: "\r\n").filter {
            !$0.hasPrefix("Date")
        }
        return (outcome, heldMax)
    }

    private func request(with body: [UInt8], _ random: inout Generator) -> [UInt8] {
        func any(_ texts: String...) -> [UInt8] { Array(texts[Int(random.below(UInt64(texts.count)))].utf8) }
        var bytes =
            any("", "\r\n") + any("PUT", "POST", "GET") + any(" /kv/x", " /?é=1", " http://a/b") + any(" HTTP/1.1\r\n")
        for _ in 0..<random.below(3) {
            bytes += any(
                "A:\r\n", "A: \tb c \r\n", "Connection: upgrade\r\nUpgrade: h2c\r\n", "Expect: 100-continue\r\n")
        }
        guard random.below(2) == 0 else { return bytes + any("Content-Length: \(body.count)\r\n\r\n") + body }
        bytes += any("Transfer-Encoding: chunked\r\n\r\n")
        var rest = body[...]
        while !rest.isEmpty {
            let chunk = rest.prefix(Int.random(in: 10...40, using: &random))
            rest = rest.dropFirst(chunk.count)
            bytes += any("", "0") + any(String(chunk.count, radix: 16)) + any("\r\n", ";a\r\n", " ;a=\"\"\r\n")
            bytes += chunk + any("\r\n")
        }
        return bytes + any("0\r\n") + any("", "A:\r\n", "A: b\r\nB: c\r\n") + any("\r\n")
    }

    private func damage(_ bytes: inout [UInt8], _ random: inout Generator) {
        let insertions = [
            "\r", "\n", " ", ";", "0", "f", "\0", "é", "A:\r\n", "Content-Length: 1\r\n", "Transfer-Encoding:\r\n",
        ]
        let choices = insertions.map { Array($0.utf8) } + [[0xff]]
        let insertion = choices[Int(random.below(UInt64(choices.count)))]
        let place = Int.random(in: 0...bytes.count, using: &random)
        switch random.below(4) {
        case 0: bytes.removeSubrange(place..<min(bytes.count, place + Int.random(in: 1...20, using: &random)))
        case 1: bytes.insert(contentsOf: insertion, at: place)
        default:
            let run = repeatElement(insertion, count: Int.random(in: 1...600, using: &random))
            bytes.insert(contentsOf: run.joined(), at: place)
        }
    }

    @Test("the answer doesn't depend on the cuts, and a connection never holds more than its limits", .long)
    func cuts() throws {
        let alphabet = Array("\r\n\r\n0:; G".utf8)
        for seed in Effort.rounds(3_000, thorough: 30_000) {
            var random = Generator(seed: seed)
            let bodies = (0...random.below(3)).map { _ in
                (0..<random.below(UInt64(Self.bodyMax + 1))).map { _ in
                    alphabet[Int(random.below(UInt64(alphabet.count)))]
                }
            }
            var bytes = bodies.flatMap { request(with: $0, &random) }
            let damages = random.below(4)
            for _ in 0..<damages { damage(&bytes, &random) }

            let (whole, _) = try outcome(of: bytes) { .max }
            if damages == 0 { #expect(whole.bodies == bodies, "seed \(seed)") }
            let pieceMax = [1, 5, 100][Int(random.below(3))]
            let (cut, heldMax) = try outcome(of: bytes) { Int.random(in: 1...pieceMax, using: &random) }
            #expect(cut == whole, "seed \(seed)")
            #expect(heldMax <= Self.lineMax + Self.headersMax + Self.bodyMax, "seed \(seed)")
        }
    }
}
