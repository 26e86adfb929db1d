import Effort
import NIOCore
import NIOHTTP1
import RaftCore
import Testing

@testable import HTTP

/// Random clients on a connection without a socket.
struct WholeResponseTests {
    private struct Question {
        let size: Int
        let headers: String
        let body: String

        var expects: Bool { headers.contains("Expect") }
    }

    /// A body that must never run as a request.
    private static let trap = "GET /7 HTTP/1.1\r\nHost: localhost\r\n\r\n"

    private func questions(_ random: inout Generator) -> [Question] {
        let upgrades = ["", "", "Connection: Upgrade\r\nUpgrade: h2c\r\n", "Upgrade: h2c\r\n"]
        let count = Int.random(in: 1...5, using: &random)
        return (1...count).map { number in
            var headers =
                number == count && random.below(2) == 0 ? "Connection: close\r\n" : upgrades[Int(random.below(4))]
            var body = WholeResponseTests.trap
            switch random.below(4) {
            case 0: body = ""
            case 1:
                headers += "Transfer-Encoding: chunked\r\n"
                body = String(body.utf8.count, radix: 16) + "\r\n\(body)\r\n0\r\n\r\n"
            case 2: headers += "Content-Length: \(body.utf8.count)\r\n"
            default: headers += "Content-Length: \(body.utf8.count)\r\nExpect: 100-continue\r\n"
            }
            return Question(size: [0, 10, 5_000, 70_000, 900_000][Int(random.below(5))], headers: headers, body: body)
        }
    }

    /// Returns the sizes of the whole final responses, and the number of `100 Continue`.
    private func responses(in received: ByteBuffer) -> (sizes: [Int], invitations: Int) {
        var rest = received.readableBytesView[...]
        var sizes: [Int] = []
        var invitations = 0
        while let end = rest.prefix(300).firstRange(of: "\r\n\r\n".utf8) {
            let head = String(decoding: rest[..<end.upperBound], as: UTF8.self)
            rest = rest[end.upperBound...]
            let length = head.split(separator: "\r\n" as Character).first { $0.hasPrefix("Content-Length: ") }
            guard let size = length.flatMap({ Int($0.trimmingPrefix("Content-Length: ")) }) else {
                invitations += 1
                continue
            }
            guard rest.count >= size else { break }
            sizes.append(head.hasPrefix("HTTP/1.1 200") ? size : -1)
            rest = rest.dropFirst(size)
        }
        return (sizes, invitations)
    }

    @Test("each response arrives whole and in order, unless the client stops reading and is counted as dropped")
    func randomClients() throws {
        for seed in Effort.rounds(300, thorough: 3_000) {
            var random = Generator(seed: seed)
            let questions = questions(&random)
            let (closesOwnSide, stopsReading) = (random.below(2) == 0, random.below(10) == 0)
            let bytesPerSecond = [8_000, 100_000, 10_000_000][Int(random.below(3))]
            // Each part is sent after so many invitations.
            var parts: [(after: Int, bytes: ByteBuffer)] = []
            var invitations = 0
            for question in questions {
                let head = "POST /\(question.size) HTTP/1.1\r\nHost: localhost\r\n\(question.headers)\r\n"
                parts.append((invitations, ByteBuffer(string: head)))
                if question.expects { invitations += 1 }
                parts.append((invitations, ByteBuffer(string: question.body)))
            }

            let connection = try EmbeddedConnection()
            var seen = responses(in: connection.received)
            for _ in 1...700 where connection.isOpen && seen.sizes.count < questions.count {
                var bytes = ByteBuffer()
                while let part = parts.first, part.after <= seen.invitations {
                    bytes.writeImmutableBuffer(parts.removeFirst().bytes)
                }
                let isLast = parts.isEmpty && bytes.readableBytes > 0
                while bytes.readableBytes > 0 {
                    let length = min(bytes.readableBytes, Int.random(in: 1...200, using: &random))
                    connection.send(try #require(bytes.readSlice(length: length) as ByteBuffer?))
                }
                if isLast, closesOwnSide { connection.closeOwnSide() }
                connection.respond {
                    Response(body: ByteBuffer(repeating: 0x78, count: Int($0.target.dropFirst()) ?? 1))
                }
                if !stopsReading { connection.read(bytesPerSecond) }
                connection.pass(.seconds(1))
                seen = responses(in: connection.received)
            }
            if stopsReading {
                #expect(!connection.isOpen && !connection.complaints.isEmpty, "seed \(seed)")
            } else {
                #expect(seen.sizes == questions.map(\.size) && connection.complaints.isEmpty, "seed \(seed)")
            }
        }
    }
}
