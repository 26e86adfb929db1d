import TestSupport
import ByteCoding
import NIOCore
import RaftCore
import Testing

@testable import RaftTransport

/// Connections between nodes with and without the cluster's secret.
@Suite(.ownThreads, .timeLimit(.minutes(1)))
struct SecretTests {
    private let secret = Secret(Array("a secret of the tests".utf8))
    private let other = Secret(Array("another secret of the tests".utf8))

    @Test("nodes with the same secret can connect, and send no messages before it is verified")
    func same() throws {
        let (one, two) = (try Peer(n1, secret: secret), try Peer(n2, secret: secret))
        try one.connect(to: two)
        try one.send(1, to: n2)
        try two.until { $0.numbers == [1] }
        try two.connect(to: one)
        try two.send(2, to: n1)
        try one.until { $0.numbers == [2] }
        #expect(try one.clientErrors().isEmpty)
        #expect(try two.clientErrors().isEmpty)
    }

    @Test("nodes with different secrets can't exchange messages, and both report the reason")
    func different() throws {
        let (one, two) = (try Peer(n1, secret: secret), try Peer(n2, secret: other))
        try one.connect(to: two)
        try one.until { $0.clientErrors.contains { $0.hasPrefix("n2 ") && $0.contains("different") } }
        #expect(try two.numbers().isEmpty)
        try two.connect(to: one)
        try two.until { $0.clientErrors.contains { $0.hasPrefix("n1 ") && $0.contains("different") } }
        #expect(try one.numbers().isEmpty)
    }

    @Test("a node without the secret learns that the cluster has one")
    func none() throws {
        let (one, two) = (try Peer(n1), try Peer(n2, secret: secret))
        try one.connect(to: two)
        try one.until { $0.clientErrors.contains { $0.hasPrefix("n2 ") && $0.contains("n1 has no secret") } }
        try two.connect(to: one)
        try two.until { $0.clientErrors.contains { $0.hasPrefix("n1 ") && $0.contains("n1 has no secret") } }
    }

    @Test("a caller that can't prove that it knows the secret is rejected, whatever else it sends")
    func impostor() throws {
        let one = try Peer(n1, secret: secret)
        let hello = Hello(cluster: 7, from: n2, incarnation: .first, to: n1, nonce: Array(repeating: 5, count: 16))
        let fence = bytes(.hello(hello)) + bytes(.fence)
        guard case .challenge? = try speak(ByteBuffer(bytes: fence), to: one) else {
            Issue.record("not asked for a proof")
            return
        }
        let guess = bytes(.hello(hello)) + bytes(.proof(Array(repeating: 0, count: 32)))
        _ = try speak(ByteBuffer(bytes: guess), to: one)
        try one.until { $0.clientErrors.contains { $0.hasPrefix("n2 ") && $0.contains("different") } }
        let form = MessageForm(term: Term(1), body: .timeoutNow)
        let talk = bytes(.hello(hello)) + bytes(.message(frame: 1, number: 1, wantsHandled: false, form))
        _ = try speak(ByteBuffer(bytes: talk), to: one)
        try one.until { $0.clientErrors.count >= 3 }
        #expect(try one.numbers().isEmpty)
    }

    @Test("a proof is invalid in another connection, from the other side and for another node")
    func replay() throws {
        let secret = try #require(secret)
        let hello = Hello(cluster: 7, from: n2, incarnation: .first, to: n1, nonce: Array(1...16))
        let proof = secret.proof(of: .caller, hello, Array(1...16))
        #expect(secret.accepts(proof, of: .caller, hello, Array(1...16)))
        #expect(!secret.accepts(proof, of: .caller, hello, Array(2...17)))
        #expect(!secret.accepts(proof, of: .called, hello, Array(1...16)))
        var other = hello
        other.from = n3
        #expect(!secret.accepts(proof, of: .caller, other, Array(1...16)))
        other = hello
        other.nonce[0] = 9
        #expect(!secret.accepts(proof, of: .caller, other, Array(1...16)))
        #expect(try #require(self.other).accepts(proof, of: .caller, hello, Array(1...16)) == false)
    }

    @Test("a secret of fewer than 16 bytes is rejected")
    func strength() {
        #expect(Secret(Array("fifteen letters".utf8)) == nil)
        #expect(Secret(Array("sixteen letters!".utf8)) != nil)
    }

    private func bytes(_ frame: Frame) -> [UInt8] { Array(frame.encoded().readableBytesView) }
}
