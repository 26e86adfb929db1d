import TestSupport
import NIOCore
import NIOPosix
import RaftCore
import Synchronization
import Testing

@testable import RaftTransport

/// Requests that one node sends to another for a client.
@Suite(.ownThreads, .timeLimit(.minutes(1)))
struct AskingTests {
    /// Repeats the request until there is a connection, and returns the answer.
    private func ask(_ text: String, of peer: NodeID, by one: Peer) throws -> String? {
        let size = text.utf8.count
        while true {
            let answer = try one.begin(Array(text.utf8), of: peer).wait()
            switch answer {
            case .success(let bytes):
                #expect(bytes.count == size)
                return String(decoding: bytes, as: UTF8.self)
            case .failure(.unreachable): continue
            case .failure(.broken), .failure(.oversized): return nil
            }
        }
    }

    @Test("a request of any size is answered over its own connection")
    func answered() throws {
        let (one, two) = (try Peer(n1), try Peer(n2))
        try one.connect(to: two)
        #expect(try ask("abc", of: n2, by: one) == "cba")
        let large = String(repeating: "x", count: 1 << 20)
        #expect(try ask(large, of: n2, by: one) == large)
    }

    @Test("requests that are sent together each get their own answer")
    func many() throws {
        let (one, two) = (try Peer(n1), try Peer(n2))
        try one.connect(to: two)
        _ = try ask("there?", of: n2, by: one)
        let answers = (0..<200).map { number in
            (number, Result { try one.begin(Array("\(number)".utf8), of: n2) })
        }
        for (number, answer) in answers {
            let bytes = try answer.get().wait().get()
            #expect(String(decoding: bytes, as: UTF8.self) == String(String(number).reversed()))
        }
    }

    @Test("a request on a broken connection has an unknown result, and one to a node that is down isn't sent")
    func broken() throws {
        let one = try Peer(n1)
        do {
            let two = try Peer(n2)
            try one.connect(to: two)
            _ = try ask("there?", of: n2, by: one)
            let open = try one.begin(Array("say nothing".utf8), of: n2)
            try two.until { $0.requests == 2 }
            try two.close()
            #expect(throws: Endpoint.AskingFailure.broken) { try open.wait().get() }
        }
        let later = try one.begin(Array("later".utf8), of: n2)
        #expect(throws: Endpoint.AskingFailure.unreachable) { try later.wait().get() }
        let stranger = try one.begin(Array("who?".utf8), of: n3)
        #expect(throws: Endpoint.AskingFailure.unreachable) { try stranger.wait().get() }
    }

    @Test("a request whose client has stopped waiting is removed when the same peer is asked again")
    func cancelled() throws {
        let (one, two) = (try Peer(n1), try Peer(n2))
        try one.connect(to: two)
        _ = try ask("there?", of: n2, by: one)
        let silent = Array("say nothing".utf8)
        let first = try one.begin(silent, of: n2, at: .zero, until: .zero + .seconds(1))
        let second = try one.begin(silent, of: n2, at: .zero, until: .zero + .seconds(2))
        let told = Mutex(0)
        for open in [first, second] { open.whenComplete { _ in told.withLock { $0 += 1 } } }
        let asked = Array("abc".utf8)
        let third = try one.begin(asked, of: n2, at: .zero + .seconds(1), until: .zero + .seconds(3))
        #expect(try third.wait().get() == Array("cba".utf8))
        try #require(told.withLock { $0 } == 1, "the second has time left")
        #expect(throws: Endpoint.AskingFailure.broken) { try first.wait().get() }
        _ = try one.begin(asked, of: n2, at: .zero + .seconds(2), until: .zero + .seconds(3)).wait()
        try #require(told.withLock { $0 } == 2)
        #expect(throws: Endpoint.AskingFailure.broken) { try second.wait().get() }
    }

    @Test("requests whose clients have stopped waiting make room for new ones")
    func room() throws {
        let (one, two) = (try Peer(n1), try Peer(n2))
        try one.connect(to: two)
        _ = try ask("there?", of: n2, by: one)
        let outcome = try one.on { endpoint -> (kept: Int, isLaterSent: Bool) in
            var (sent, isLaterSent) = (0, true)
            var isFull = false
            while !isFull {
                sent += 1
                endpoint.ask(Array("say nothing".utf8), of: n2, at: .zero, until: .zero + .seconds(1)) {
                    if case .failure(.unreachable) = $0 { isFull = true }
                }
            }
            endpoint.ask(
                Array("later".utf8), of: n2, at: .zero + .seconds(1), until: .zero + .seconds(2)
            ) {
                if case .failure(.unreachable) = $0 { isLaterSent = false }
            }
            return (sent - 1, isLaterSent)
        }
        #expect(outcome.kept == 8_192)
        #expect(outcome.isLaterSent)
    }

    @Test("a request that is too large for a frame isn't sent, and the connection stays open")
    func oversized() throws {
        let (one, two) = (try Peer(n1), try Peer(n2))
        try one.connect(to: two)
        _ = try ask("there?", of: n2, by: one)
        let larger = [UInt8](repeating: 7, count: Endpoint.payloadMax + 1)
        #expect(throws: Endpoint.AskingFailure.oversized) { try one.begin(larger, of: n2).wait().get() }
        #expect(try ask("abc", of: n2, by: one) == "cba")
        #expect(try two.clientErrors().isEmpty)
    }

    @Test("nodes exchange their HTTP addresses")
    func httpAddresses() throws {
        let (one, two) = (try Peer(n1, httpAddress: "127.0.0.1:9001"), try Peer(n2, httpAddress: "127.0.0.1:9002"))
        try one.connect(to: two)
        try one.send(1, to: n2)
        try two.until { $0.numbers == [1] }
        #expect(try two.on { $0.httpAddresses } == [n1: "127.0.0.1:9001"])
        _ = try ask("there?", of: n2, by: one)
        #expect(try one.on { $0.httpAddresses } == [n2: "127.0.0.1:9002"])
    }

    @Test(
        "an address is an IP address or localhost, with a port",
        arguments: [
            ("127.0.0.1:8001", "127.0.0.1:8001"), ("localhost:0", "127.0.0.1:0"), ("[::1]:9", "[::1]:9"),
            ("0.0.0.0:65535", "0.0.0.0:65535"), ("::1:9", nil), ("127.0.0.1", nil), ("127.0.0.1:65536", nil),
            ("127.0.0.1:-1", nil), ("example.org:80", nil), (":80", nil), ("[127.0.0.1]:80", nil),
            ("127.0.0.1:80 ", nil), ("", nil),
        ])
    func address(text: String, read: String?) { #expect(Address(text)?.description == read) }
}

extension Peer {
    /// Sends a request. Returns the future answer.
    fileprivate func begin(
        _ request: [UInt8], of peer: NodeID, at now: Instant = .zero, until end: Instant = .zero + .seconds(60)
    ) throws -> EventLoopFuture<Result<[UInt8], Endpoint.AskingFailure>> {
        let promise = group.next().makePromise(of: Result<[UInt8], Endpoint.AskingFailure>.self)
        try on { endpoint in
            endpoint.ask(request, of: peer, at: now, until: end) { promise.succeed($0) }
        }
        return promise.futureResult
    }
}
