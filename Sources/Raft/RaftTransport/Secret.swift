import CSupport
import RaftCore

/// The cluster's shared secret.
///
/// Both ends of a new connection prove that they know it, without sending it: each sends a fresh random number, and
/// answers the other's with a keyed digest of the handshake (HMAC-SHA256, RFC 2104).
///
/// This keeps out strangers, but later data is neither encrypted nor authenticated. Where that matters, use a trusted
/// network or a tunnel.
package struct Secret: Sendable {
    private let key: [UInt8]

    /// The minimum length of a secret, in bytes, so that it can't be guessed.
    package static let bytesMin = 16
    static let nonceSize = 16
    static let proofSize = 32

    /// Creates a secret; `nil` if `bytes` are fewer than ``bytesMin``.
    package init?(_ bytes: [UInt8]) {
        guard bytes.count >= Secret.bytesMin else { return nil }
        key = bytes
    }

    /// True if the secret begins with the mark that some editors put at the beginning of a file.
    package var hasByteOrderMark: Bool { key.starts(with: [0xef, 0xbb, 0xbf]) }

    /// The side of a connection that gives a proof.
    enum Side: UInt8 {
        case caller = 1
        case called
    }

    /// Returns a fresh random number.
    static func nonce() -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        return (0..<nonceSize).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
    }

    /// Returns the HMAC-SHA256 of `bytes` under this secret (RFC 2104).
    package func digest(of bytes: [UInt8]) -> [UInt8] {
        precondition(Secret.isLibraryReady, "libsodium is missing")
        var digest = [UInt8](repeating: 0, count: Secret.proofSize)
        libsodium_digest(&digest, key, key.count, bytes, bytes.count)
        return digest
    }

    /// False if libsodium can't be loaded. No secret can be used then.
    package static let isLibraryReady: Bool = libsodium_load()

    /// Returns the proof that `side` knows the secret, for the connection that began with `hello` and was answered with
    /// `nonce`.
    func proof(of side: Side, _ hello: Hello, _ nonce: [UInt8]) -> [UInt8] {
        digest(of: Secret.said(by: side, hello, nonce))
    }

    /// Whether the proof is right. The comparison takes the same time for every wrong proof, and so leaks nothing.
    func accepts(_ proof: [UInt8], of side: Side, _ hello: Hello, _ nonce: [UInt8]) -> Bool {
        proof.count == Secret.proofSize && libsodium_are_equal(proof, self.proof(of: side, hello, nonce), proof.count)
    }

    private static func said(by side: Side, _ hello: Hello, _ nonce: [UInt8]) -> [UInt8] {
        var bytes = [side.rawValue]
        withUnsafeBytes(of: hello.cluster.littleEndian) { bytes.append(contentsOf: $0) }
        bytes += [hello.from.rawValue, hello.to.rawValue]
        withUnsafeBytes(of: hello.incarnation.rawValue.littleEndian) { bytes.append(contentsOf: $0) }
        return bytes + hello.nonce + nonce
    }
}
