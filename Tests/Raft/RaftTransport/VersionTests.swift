import NIOCore
import RaftCore
import TestSupport
import Testing

@testable import RaftTransport

/// Callers that run other versions.
struct VersionTests {
    private func expect(_ answer: Frame, toCallerOf version: UInt8) throws {
        let peer = try Peer(n2)
        var hello = Hello(cluster: 7, from: n1, incarnation: .first, to: n2)
        hello.latestVersion = version
        let socket = try TestSocket(to: peer.port)
        try socket.write(Array(Frame.hello(hello).encoded().readableBytesView))
        let expected = Array(answer.encoded().readableBytesView)
        #expect(try socket.read(expected.count) == expected)
        withExtendedLifetime(peer) {}
    }

    @Test("a caller before 0.7.0 is refused with the upgrade step", arguments: [0, 10] as [UInt8])
    func outdated(version: UInt8) throws {
        let reason = Endpoint.refusal(ofOutdated: n1)
        #expect(reason.contains("first upgrade all nodes to 0.8.0"))
        try expect(.refusal(reason), toCallerOf: version)
    }

    // Without this frame, a node of 0.8.0 would send none of its stamps.
    @Test("any other caller first gets the highest version that both speak", arguments: [11, 12, 13] as [UInt8])
    func common(version: UInt8) throws { try expect(.version(min(version, 12)), toCallerOf: version) }
}
