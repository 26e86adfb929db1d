import CommandLineIO
import Platform
import RaftTransport

/// A file with a secret: its bytes, without the white space at their end.
struct SecretFile {
    /// The secret that authenticates the nodes' connections.
    let secret: Secret
    /// The token for fault injection over HTTP, a keyed digest of the secret (HMAC-SHA256, RFC 2104). It is sent in the
    /// clear, so that the secret itself never is. An eavesdropper can send the token again, but it allows nothing
    /// except faults.
    let token: String
    /// The advice for restricting the file's permissions. It is `nil` if no other user can read or change the file.
    let remedy: String?

    /// The text whose digest is the token.
    private static let tokenText = "raft-tui fault"

    /// Reads the file at `path`.
    ///
    /// - Parameter isForNodes: Whether the secret is for nodes that start now, not for nodes that run already. The
    ///   error for a short secret depends on it.
    /// - Throws: ``Failure`` if the file can't be read, the secret is too short, or libsodium is missing.
    init(_ path: String, isForNodes: Bool) throws {
        var trimmed = Substring(try Files.readExactly(path))
        while trimmed.last?.isWhitespace == true { trimmed.removeLast() }
        let bytes = Array(trimmed.utf8)
        guard let secret = Secret(bytes) else {
            let advice =
                isForNodes
                ? "create a new one with head -c 32 /dev/urandom | base64 > \(path)"
                : "use the file that the nodes were started with"
            throw Failure(
                "the secret in \(path) is too short (\(bytes.count) bytes, minimum \(Secret.bytesMin)): \(advice)")
        }
        guard Secret.isLibraryReady else {
            throw Failure(
                "the secret in \(path) needs libsodium: install the package libsodium (on Debian and Ubuntu, libsodium-dev)"
            )
        }
        if !isForNodes, secret.hasByteOrderMark {
            Console.report("\(path) begins with a byte order mark: it matches only if the nodes' secret has one, too")
        }
        self.secret = secret
        token = SecretFile.token(of: secret)
        remedy = FileAccess(path: path)?.remedy(for: geteuid())
    }

    /// Returns the token of a secret, in hexadecimal digits.
    static func token(of secret: Secret) -> String {
        secret.digest(of: Array(tokenText.utf8)).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }
}
