import TestSupport
import KeyValue
import Testing

@testable import HTTP

@Suite(.ownThreads, .timeLimit(.minutes(1))) struct RunningTests {
    @Test("a server can restart on the same port")
    func restart() async throws {
        let port = FreePort.any()
        for _ in 1...10 {
            #expect(try await RunningTests.port { $0.port = port } == port)
        }
    }

    /// Runs a service, sends one request, and stops the service with the connection still open. Returns its port.
    private static func port(_ change: (inout ServiceOptions) -> Void) async throws -> Int {
        let site = try await Site.run(change) { (site) async throws in
            let wire = try await site.open("GET /kv HTTP/1.1\r\nHost: localhost\r\n\r\n")
            #expect(try await wire.answer().code == 200)
            return site
        }
        #expect(site.log.texts.isEmpty, "a service that ends says nothing")
        return site.port
    }

    @Test("the error for a port in use names it")
    func usedPort() async throws {
        try await Site.run { (site) async throws in
            let failure = await #expect(throws: ListeningFailure.self) {
                try await Site.run({ $0.port = site.port }) { _ in }
            }
            let description = try #require(failure).description
            #expect(description.contains("port \(site.port) of 127.0.0.1") && description.contains("in use"))
        }
    }

    @Test("the error for an address of another machine names it")
    func foreignAddress() async throws {
        let failure = await #expect(throws: ListeningFailure.self) {
            try await Site.run({ ($0.host, $0.port) = ("203.0.113.7", 8_001) }) { _ in }
        }
        #expect(failure?.description.contains("port 8001 of 203.0.113.7") == true)
    }

    @Test("a server ends while events are read")
    func endWithReader() async throws {
        let reader = try await Site.run { (site) async throws in
            let reader = try await site.open("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n")
            try await reader.until("retry: 1000\n\n")
            return reader
        }
        _ = await reader.rest()
    }

    @Test("a server that ends refuses an incomplete request")
    func endWithSilentClient() async throws {
        let silent = try await Site.run({ $0.limits.ending = .seconds(30) }) { (site) async throws in
            let wire = try await site.open(
                "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n")
            #expect(try await wire.answer().code == 100)
            return wire
        }
        #expect(try await silent.answer().code == 503)
    }

    @Test("connections that arrive while a server ends do no harm")
    func connectAtEnd() async throws {
        for _ in 1...50 {
            let wires = try await Site.run({ $0.limits.farewell = .zero }) { (site) async throws in
                try await withThrowingTaskGroup(of: Wire.self) { group in
                    for _ in 1...8 { group.addTask { try await Wire.connect(site.port) } }
                    return try await group.reduce(into: [Wire]()) { $0.append($1) }
                }
            }
            for wire in wires { wire.close() }
        }
    }

    @Test("a running request is answered when a server ends")
    func answerAtEnd() async throws {
        let asking = try await Site.run({ $0.limits.ending = .seconds(30) }) { (site) async throws in
            site.node.become(.waits)
            let asking = try await site.open("PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
            while site.node.calls.isEmpty { await Task.yield() }
            // The node answers only after the service has stopped listening.
            Task(executorPreference: OwnThreads.executor) {
                while (try? await Wire.connect(site.port))?.close() != nil {}
                site.node.release()
            }
            return asking
        }
        #expect(try await asking.answer().code == 200)
    }

    @Test("a request that is still open when a server ends gets 504")
    func openAtEnd() async throws {
        let asking = try await Site.run({ $0.limits.ending = .milliseconds(20) }) { (site) async throws in
            site.node.become(.waits)
            let asking = try await site.open("PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
            while site.node.calls.isEmpty { await Task.yield() }
            return asking
        }
        let answer = try await asking.answer()
        #expect(answer.code == 504 && answer.text.contains("may still be applied"))
    }

    @Test("the Date header has HTTP's format")
    func date() {
        #expect(DateLine.text(of: 784_111_777) == "Sun, 06 Nov 1994 08:49:37 GMT")
        #expect(DateLine.text(of: 951_782_400) == "Tue, 29 Feb 2000 00:00:00 GMT")
    }
}
