import Effort
import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import HTTP

private let host = "Host: localhost\r\n"

@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct MisbehaviourTests {
    private let site = Site.current

    private static let garbage: [Bytes] = [
        Bytes("hello\r\n\r\n".utf8), Bytes("GET / HTTP/9.9\r\n\r\n".utf8), Bytes("BREW / HTTP/1.1\r\n\r\n".utf8),
        [0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3], Bytes(repeating: 0, count: 100_000),
        Bytes("GET / HTTP/1.1\r\nHost\r\n\r\n".utf8), Bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8),
        Bytes("GET /\u{1} HTTP/1.1\r\n\r\n".utf8),
        Bytes("*1\r\n$4\r\nPING\r\n".utf8), Bytes("GET / HTTP/1.1\r\nHost: localhost\n\n".utf8),
    ]

    @Test("malformed requests get 400, and the connection is closed")
    func garbage() async throws {
        for bytes in MisbehaviourTests.garbage {
            let wire = try await Wire.connect(site.port)
            wire.push(bytes)
            let answer = try await wire.answer()
            #expect((answer.code, answer.headers["connection"]) == (400, "close"))
            #expect(answer.text.contains("HTTP/1.1"))
            #expect(await wire.rest() == "")
        }
        #expect(site.log.texts == [Complaint.garbage.message])
        let counted = "http_complaints_total{kind=\"garbage\"} \(MisbehaviourTests.garbage.count)\n"
        #expect(try await site.ask("GET", "/metrics").text.contains(counted))
    }

    @Test("a request is answered even if garbage follows it")
    func garbageAfterRequest() async throws {
        let wire = try await site.open("GET /kv HTTP/1.1\r\n\(host)\r\n\u{0}\u{0}\r\n\r\n")
        #expect(try await wire.answer().code == 200)
        _ = await wire.rest()
    }

    @Test("a body with invalid chunks isn't written", arguments: ["zz\r\n", "5\r\nabcdefgh\r\n", "-1\r\n"])
    func brokenChunks(_ chunks: String) async throws {
        let wire = try await site.open("PUT /kv/x HTTP/1.1\r\n\(host)Transfer-Encoding: chunked\r\n\r\n\(chunks)")
        #expect(try await wire.answer().code == 400)
        _ = await wire.rest()
        #expect(site.node.calls.isEmpty)
    }

    @Test(
        "an incomplete body isn't written",
        arguments: ["Content-Length: 10\r\n\r\nhello", "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n"])
    func incompleteBody(_ rest: String) async throws {
        let wire = try await site.open("PUT /kv/x HTTP/1.1\r\n\(host)\(rest)")
        try await wire.finish()
        _ = await wire.rest()
        #expect(site.node.calls.isEmpty)
    }

    @Test("a connection without a request times out", .serving { $0.limits.request = .milliseconds(50) })
    func silent() async throws {
        #expect(try await Wire.connect(site.port).rest() == "")
        #expect(site.log.texts == [Complaint.slowRequest.message])
    }

    @Test("an idle connection is closed without a response", .serving { $0.limits.idle = .milliseconds(50) })
    func idle() async throws {
        let wire = try await site.open("GET /kv HTTP/1.1\r\n\(host)\r\n")
        #expect(try await wire.answer().code == 200)
        #expect(await wire.rest() == "")
        #expect(site.log.texts.isEmpty)
    }

    @Test("a body with too large a Content-Length is rejected before it is sent")
    func declaredTooLarge() async throws {
        for expectation in ["", "Expect: 100-continue\r\n"] {
            let wire = try await site.open(
                "PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 1048577\r\n\(expectation)\r\n")
            let answer = try await wire.answer()
            #expect((answer.code, answer.headers["connection"]) == (413, "close"))
            #expect(answer.text.contains("1048576 bytes"))
            #expect(await wire.rest() == "")
        }
        #expect(site.log.texts == [Complaint.tooLarge.message])
        #expect(site.node.calls.isEmpty)
    }

    @Test(
        "a chunked body that becomes too large is rejected, and its rest is dropped",
        .serving { $0.limits.body = 1_000 })
    func tooLarge() async throws {
        for route in ["PUT /kv/x", "POST /set", "GET /kv"] {
            let wire = try await site.open("\(route) HTTP/1.1\r\n\(host)Transfer-Encoding: chunked\r\n\r\n")
            let chunk = Bytes("400\r\n".utf8) + Bytes(repeating: 1, count: 1_024) + Bytes("\r\n".utf8)
            for _ in 1...1_000 { wire.push(chunk) }
            #expect(try await wire.answer().code == 413)
            #expect(await wire.rest() == "")
        }
        #expect(!site.node.calls.contains { !$0.request.isRead })
    }

    @Test("a client that expects 100 Continue gets it")
    func expectContinue() async throws {
        let wire = try await site.open(
            "PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 1\r\nExpect: 100-continue\r\n\r\n")
        #expect(try await wire.answer().code == 100)
        try await wire.send("1")
        #expect(try await wire.answer().code == 200)
        #expect(site.node.store[Bytes("x".utf8)] == Bytes("1".utf8))
    }

    @Test("pipelined requests are answered in their order")
    func pipelining() async throws {
        let wire = try await Wire.connect(site.port)
        let add = "POST /kv/n/incr HTTP/1.1\r\n\(host)Content-Length: 0\r\n\r\n"
        try await wire.send(String(repeating: add, count: 100))
        for number in 1...100 { #expect(try await wire.answer().text == "{\"ok\":true,\"value\":\(number)}\n") }
    }

    @Test(
        "requests are answered even if they offer an upgrade, in whatever pieces they arrive",
        arguments: Effort.sample(of: 0..<20))
    func upgrades(seed: UInt64) async throws {
        var random = Generator(seed: seed)
        let offers = [
            "", "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAEAAEAA\r\n",
            "connection: keep-alive,  upgrade\r\nupgrade: websocket\r\n", "Upgrade: h2c\r\n", "Connection: upgrade\r\n",
            "Connection: Upgrade\r\nUpgrade:\r\n", "Connection:\tupgrade\t,\tx\r\nUpgrade: h2c\r\n",
            "Proxy-Connection: upgrade\r\nUpgrade: h2c\r\n",
        ]
        // A body must never run as a request.
        let trap = "GET /del?key=n HTTP/1.1\r\n\(host)\r\n"
        var rest = Bytes()
        for _ in 1...10 {
            let offer = offers[Int(random.below(UInt64(offers.count)))]
            let body = random.below(2) == 0 ? "" : trap
            rest += "PUT /kv/x HTTP/1.1\r\n\(host)\(offer)Content-Length: \(body.utf8.count)\r\n\r\n\(body)".utf8
            rest += "POST /kv/n/incr HTTP/1.1\r\n\(host)\(offer)\r\n".utf8
        }
        let wire = try await Wire.connect(site.port)
        while !rest.isEmpty {
            let count = min(rest.count, 1 + Int(random.below(300)))
            try await wire.send(Bytes(rest.prefix(count)))
            rest.removeFirst(count)
        }
        for number in 1...10 {
            #expect(try await wire.answer().text == "{\"ok\":true}\n")
            #expect(try await wire.answer().text == "{\"ok\":true,\"value\":\(number)}\n")
        }
    }

    @Test("no request is accepted after one that closes the connection")
    func requestAfterClose() async throws {
        let close = "GET /kv HTTP/1.1\r\n\(host)Connection: close, Upgrade\r\nUpgrade: h2c\r\n\r\n"
        let wire = try await site.open(close + "PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 0\r\n\r\n")
        #expect(try await wire.answer().headers["connection"] == "close")
        #expect(await wire.rest() == "")
        #expect(!site.node.calls.contains { !$0.request.isRead })
    }

    @Test("a request whose body is cut off gets one response")
    func cutOff() async throws {
        let wire = try await site.open("PUT /no HTTP/1.1\r\n\(host)Content-Length: 3\r\n\r\na")
        try await wire.finish()
        #expect(try await wire.answer().code == 400)
        #expect(await wire.rest() == "")
    }

    @Test("a client that has closed its side still gets its response")
    func halfClosed() async throws {
        let wire = try await site.open("GET /kv HTTP/1.1\r\n\(host)\r\n")
        try await wire.finish()
        #expect(try await wire.answer().code == 200)
        #expect(await wire.rest() == "")
    }

    @Test(
        "only HTTP/1.0 may leave out the host, as a load balancer's check does",
        arguments: [("1.0", 200), ("1.1", 400)])
    func withoutHost(version: String, code: Int) async throws {
        let wire = try await site.open("GET /status HTTP/\(version)\r\n\r\n")
        #expect(try await wire.answer().code == code)
    }

    @Test("an HTTP/1.0 connection ends after the response, unless the client asks to keep it")
    func oldClient() async throws {
        let wire = try await site.open("GET /kv HTTP/1.0\r\n\(host)Connection: keep-alive\r\n\r\n")
        #expect(try await wire.answer().headers["connection"] == "keep-alive")
        try await wire.send("GET /kv HTTP/1.0\r\n\(host)\r\n")
        #expect(try await wire.answer().headers["connection"] == "close")
        #expect(await wire.rest() == "")
    }

    @Test(
        "a finished connection is closed even if the client keeps it open",
        .serving { $0.limits.linger = .milliseconds(20) })
    func linger() async throws {
        let wire = try await site.open("GET /kv HTTP/1.1\r\n\(host)Connection: close\r\n\r\n")
        #expect(try await wire.answer().code == 200)
        while try await !site.ask("GET", "/metrics").text.contains("http_connections 1\n") {}
    }

    @Test(
        "a connection whose client doesn't read its response times out",
        .serving { $0.limits.answer = .milliseconds(50) }, arguments: [20_000, 1_000_000])
    func slowReader(size: Int) async throws {
        #expect(try await site.ask("PUT", "/kv/x", body: Bytes(repeating: 1, count: size)).code == 200)
        let wire = try await Wire.connect(site.port, reads: false)
        wire.push(Bytes(String(repeating: "GET /kv/x HTTP/1.1\r\n\(host)\r\n", count: 64_000_000 / size).utf8))
        await site.log.until(Complaint.slowReader.message)
        wire.close()
    }

    @Test(
        "at the connection limit, the connection that has been idle longest is closed",
        .serving { ($0.limits.connections, $0.limits.grace) = (3, .zero) })
    func room() async throws {
        let wires = [try await Wire.connect(site.port), try await Wire.connect(site.port)]
        for wire in wires.reversed() {
            try await wire.send("GET /kv HTTP/1.1\r\n\(host)\r\n")
            #expect(try await wire.answer().code == 200)
        }
        site.node.become(.waits)
        let busy = try await site.open("PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 0\r\n\r\n")
        #expect(await wires[1].rest() == "")
        while !site.node.calls.contains(where: { !$0.request.isRead }) { await Task.yield() }
        // The other idle connection makes room for the first of these. The one that waits for an answer stays open.
        for _ in 1...5 { #expect(try await site.ask("GET", "/status").code == 200) }
        site.node.release()
        #expect(try await busy.answer().code == 200)
        #expect(site.log.texts == [Complaint.tooManyConnections.message])
    }

    @Test(
        "at the connection limit, a connection is closed as soon as it becomes idle",
        .serving { ($0.limits.connections, $0.limits.grace) = (1, .zero) })
    func roomWhenIdle() async throws {
        site.node.become(.waits)
        let busy = try await site.open("PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 0\r\n\r\n")
        while site.node.calls.isEmpty { await Task.yield() }
        async let status = site.ask("GET", "/status")
        site.node.release()
        #expect(try await busy.answer().code == 200)
        #expect(try await status.code == 200)
        #expect(await busy.rest() == "")
    }

    @Test("a connection that was ended to make room accepts no request")
    func ended() throws {
        let idleness = Idleness()
        let since = try #require(idleness.since)
        #expect(idleness.wake())
        #expect(idleness.since == nil)
        #expect(!idleness.end(since))
        idleness.rest()
        #expect(idleness.end(try #require(idleness.since)))
        #expect(!idleness.wake())
        idleness.rest()
        #expect(idleness.since == nil)
    }

    @Test("the limit of open files limits the connections")
    func openFiles() {
        #expect(OpenFiles.connectionsMax(of: 4_096) == 3_840)
        #expect(OpenFiles.connectionsMax(of: 1_024) == 768)
        #expect(OpenFiles.connectionsMax(of: 256) == 128)
        #expect(OpenFiles.connectionsMax(of: 0) == 1)
        #expect(OpenFiles.connectionsMax(of: .max) > 2_048)
    }

    @Test(
        "connections above the limit wait until others close",
        .serving { ($0.limits.connections, $0.limits.grace) = (2, .seconds(60)) })
    func connectionLimit() async throws {
        var wires: [Wire] = []
        for _ in 1...2 {
            let wire = try await site.open("GET /kv HTTP/1.1\r\n\(host)\r\n")
            #expect(try await wire.answer().code == 200)
            wires.append(wire)
        }
        // Connections that arrive together are accepted together, so that the limit may be exceeded a little.
        var further: [Wire] = []
        for _ in 1...32 { further.append(try await Wire.connect(site.port)) }
        for wire in further { try await wire.send("PUT /kv/x HTTP/1.1\r\n\(host)Content-Length: 0\r\n\r\n") }
        try await wires[0].send("GET /kv HTTP/1.1\r\n\(host)\r\n")
        #expect(try await wires[0].answer().code == 200)
        #expect(site.log.texts == [Complaint.tooManyConnections.message])
        for wire in wires { wire.close() }
        for wire in further {
            #expect(try await wire.answer().code == 200)
            wire.close()
        }
    }
}
