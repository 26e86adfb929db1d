import CSupport
import HTTP
import NIOCore
import NIOHTTP1
import NIOPosix
import Platform
import Synchronization

/// The files for TLS, as in etcdctl's options.
package struct TLSFiles: Hashable, Sendable {
    /// The trusted certificate authorities; `nil` for the system's.
    package var authority: String?
    /// The client's certificate.
    package var certificate: String?
    /// The key of the client's certificate.
    package var key: String?

    package init(authority: String? = nil, certificate: String? = nil, key: String? = nil) {
        (self.authority, self.certificate, self.key) = (authority, certificate, key)
    }

    package var isEmpty: Bool { self == TLSFiles() }

    fileprivate func check() throws(EtcdFailure) {
        guard (certificate == nil) == (key == nil) else {
            throw EtcdFailure("a client certificate needs --cert and --key")
        }
        for path in [authority, certificate, key].compactMap({ $0 }) where access(path, R_OK) != 0 {
            throw EtcdFailure("can't read \(path): \(SystemError().description.lowercased())")
        }
    }
}

/// Sends requests over HTTPS with the system's libcurl. Its requests block threads of their own.
final class TLSTransport: MemberTransport {
    let loop: any EventLoop
    private let files: TLSFiles
    private let threads = NIOThreadPool(numberOfThreads: TLSTransport.threadCount)
    /// Idle connections for reuse, because a new one costs a member far more than a request.
    private let idle = Mutex<[NodeAddress: [Connection]]>([:])

    /// There must be threads left for clients' requests, even if a status request to every member is waiting.
    private static let threadCount = 16
    private static let isLoaded = curl_load()
    private static let bodyMax = 16 << 20

    private struct Connection: Sendable {
        /// Only the thread that has taken the connection out of ``idle`` uses it.
        nonisolated(unsafe) let pointer: OpaquePointer
    }

    init(loop: any EventLoop, files: TLSFiles) throws(EtcdFailure) {
        guard TLSTransport.isLoaded else {
            throw EtcdFailure("HTTPS needs libcurl: install the package libcurl4 (on Fedora: libcurl, on Arch: curl)")
        }
        try files.check()
        (self.loop, self.files) = (loop, files)
        threads.start()
    }

    deinit {
        threads.shutdownGracefully { _ in }
        for connection in idle.withLock({ $0.values.flatMap { $0 } }) { curl_close(connection.pointer) }
    }

    func ask(
        _ request: HTTPRequest, of member: NodeAddress, within timeout: TimeAmount
    ) -> EventLoopFuture<HTTPResponse> {
        threads.runIfActive(eventLoop: loop) { [self] in
            let connection = try idle.withLock { $0[member]?.popLast() } ?? open()
            defer { idle.withLock { $0[member, default: []].append(connection) } }
            let header = request.headers.first.map { "\($0.key): \($0.value)" }
            let answer = curl_ask(
                connection.pointer, "https://\(member.authority)\(request.target)", header,
                request.method == .POST ? request.body : nil, request.body.count,
                Int(timeout.nanoseconds / 1_000_000), TLSTransport.bodyMax, !request.isRepeatable)
            guard answer.error == 0 else { throw TLSTransport.trouble(answer) }
            let body = UnsafeBufferPointer(start: answer.body, count: answer.length)
            return HTTPResponse(status: answer.status, body: Array(body))
        }
    }

    private func open() throws -> Connection {
        guard let pointer = curl_open(files.authority, files.certificate, files.key) else {
            throw HTTPClientError.unreachable("no memory for a connection")
        }
        return Connection(pointer: pointer)
    }

    private static func trouble(_ answer: curl_answer) -> HTTPClientError {
        let reason = withUnsafeBytes(of: answer.reason) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
        return trouble(Int(answer.error), reason)
    }

    /// Converts an error of libcurl.
    static func trouble(_ code: Int, _ reason: String) -> HTTPClientError {
        let end = reason.split(separator: ":").last.map { $0.trimmingPrefix { $0 == " " } } ?? ""
        let text = end.prefix(1).lowercased() + end.dropFirst()
        switch code {
        case 6: return .unreachable("unknown host name")
        case 7: return .unreachable(text)
        case 28: return .silent
        // A server without TLS answers unencrypted, or closes the connection.
        case 35
        where ["wrong version number", "reset by peer", "unexpected eof", "SSL_ERROR_SYSCALL"].contains(
            where: reason.contains):
            return .unreachable("no TLS there: write http:// if the cluster uses none")
        case _ where reason.contains("alert") && reason.contains("certificate"):
            return .unreachable("the member rejects the client's certificate: check --cert and --key")
        // The member's certificate isn't trusted, or belongs to another host.
        case 60: return .unreachable("the member's certificate is invalid (\(text)): check --cacert")
        // A TLS connection failed, or a file can't be used.
        case 35, 58, 77: return .unreachable(text)
        default: return .broken(text)
        }
    }
}
