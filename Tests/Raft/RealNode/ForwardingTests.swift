import ByteCoding
import KeyValue
import RaftEvents
import RaftReplica
import RaftTransport
import Testing

@testable import LiveCluster
@testable import RealNode

/// The encoding of requests and answers that nodes forward for clients.
struct ForwardingTests {
    @Test("a forwarded answer keeps its result and its flags")
    func encodedForPeer() throws {
        let results: [ClientResult] = [
            .ok, .value([1]), .keys([[1], []]), .mismatch([1]), .mismatch(nil), .notLeader(nil), .unknown, .error("no"),
        ]
        for result in results {
            for (isSessionGone, isFinal) in [(false, false), (true, false), (false, true), (true, true)] {
                let reply = Reply(id: 5, result: result, isSessionGone: isSessionGone, isFinal: isFinal)
                #expect(try Reply(id: 5, decoding: reply.encodedForPeer()) == reply)
            }
        }
    }

    @Test("a forwarded request with impossible sequence numbers is rejected")
    func impossibleRequests() throws {
        let set = KeyValue.Operation.set(key: [1], value: [2])
        func roundTrip(_ client: String, _ sequence: UInt64, _ firstIncomplete: UInt64) throws -> ClientRequest.Kind {
            let command = SessionCommand(
                client: client, sequence: sequence, firstIncomplete: firstIncomplete, operation: set)
            return try ClientRequest.Kind(decoding: ClientRequest.Kind.write(command).encoded())
        }
        let longest = String(repeating: "c", count: SessionCommand.clientBytesMax)
        let possible: [(String, UInt64, UInt64)] = [
            ("", 0, 0), ("c", 1, 1), ("c", 5, 3), (longest, set.fingerprint, 0),
        ]
        for (client, sequence, first) in possible {
            #expect(throws: Never.self) { try roundTrip(client, sequence, first) }
        }
        let impossible: [(String, UInt64, UInt64)] = [
            ("", 1, 0), ("", 1, 1), ("c", 3, 5), ("c", 7, 0), (longest + "c", 1, 1),
        ]
        for (client, sequence, first) in impossible {
            #expect(throws: (any Error).self) { try roundTrip(client, sequence, first) }
        }
    }

    @Test("an answer that is too large for a frame is replaced by an error with its size")
    func tooLarge() throws {
        let keys = [Bytes](repeating: Bytes(repeating: 7, count: 1 << 20), count: 32)
        let reply = try Reply(id: 5, decoding: Reply(id: 5, result: .keys(keys)).encodedForPeer())
        let size = Reply(id: 5, result: .keys(keys)).encoded().count
        #expect(size > Endpoint.payloadMax)
        try #require(reply.isFinal)
        guard case .error(.other(let reason)) = reply.result else { return #expect(Bool(false), "\(reply.result)") }
        #expect(reason.contains("\(size)") && reason.contains("\(Endpoint.payloadMax)"))
    }
}
