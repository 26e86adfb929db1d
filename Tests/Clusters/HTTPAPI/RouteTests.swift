import HTTP
import KeyValue
import RaftEvents
import RaftReplica
import TestSupport
import Testing

@testable import HTTPAPI

@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct RouteTests {
    private let site = Site.current

    @Test("a value is written as JSON, and read with a newline after it")
    func setAndGet() async throws {
        let set = try await site.ask("POST", "/set", body: #"{"key":"x","value":"1"}"#)
        #expect((set.code, set.text) == (200, "{\"ok\":true}\n"))
        #expect(set.headers["content-type"] == "application/json")
        #expect(set.headers["date"]?.hasSuffix(" GMT") == true)
        let get = try await site.ask("GET", "/get?key=x")
        #expect((get.code, get.text) == (200, "1\n"))
    }

    @Test("a body is read as JSON even if curl labels it as a form")
    func contentType() async throws {
        let type = ["Content-Type: application/x-www-form-urlencoded"]
        #expect(
            try await site.ask("POST", "/set", type, body: #"{"key":"ä","value":"\u00e4\n\ud83d\ude00"}"#).code
                == 200)
        #expect(site.node.store[Bytes("ä".utf8)] == Bytes("ä\n😀".utf8))
        #expect(try await site.ask("GET", "/get?key=%C3%A4").text == "ä\n😀\n")
    }

    @Test("an absolute target is accepted, as proxies send it, if its host is known")
    func absoluteTarget() async throws {
        #expect(try await site.ask("PUT", "http://localhost/kv/x", body: "1").code == 200)
        #expect(try await site.ask("GET", "http://localhost:\(site.port)/get?key=x").text == "1\n")
        #expect(try await site.ask("GET", "http://elsewhere.example/kv/x").code == 421)
    }

    @Test("GET and DELETE both delete a key", arguments: ["GET", "DELETE"])
    func delete(_ method: String) async throws {
        _ = try await site.ask("POST", "/set", body: #"{"key":"a b","value":"1"}"#)
        #expect(try await site.ask(method, "/del?key=a+b").code == 200)
        #expect(try await site.ask("GET", "/get?key=a+b").code == 404)
        let again = try await site.ask(method, "/del?key=a%20b")
        #expect((again.code, again.text) == (404, "{\"error\":\"key 'a b' not found\"}\n"))
    }

    @Test(
        "a write with a condition is refused, and names cas",
        arguments: [
            ("", ["If-None-Match: *"]), ("", [#"If-Match: "a""#]), ("?cas=0", []), ("?prevExist=false", []),
            ("?%70revexist", []),
        ],
        ["PUT", "DELETE"])
    func condition(_ condition: (query: String, headers: [String]), method: String) async throws {
        _ = try await site.ask("PUT", "/kv/lock", body: "first")
        let answer = try await site.ask(method, "/kv/lock" + condition.query, condition.headers)
        #expect(answer.code == 400 && answer.text.contains("/cas"))
        #expect(site.node.store[Bytes("lock".utf8)] == Bytes("first".utf8))
    }

    @Test(
        "a prefetch, a preview or an image deletes nothing",
        arguments: ["Sec-Purpose: prefetch;prerender", "Range: bytes=0-32768", "Accept: image/avif,*/*;q=0.8"])
    func prefetch(header: String) async throws {
        _ = try await site.ask("PUT", "/kv/x", body: "1")
        #expect(try await site.ask("GET", "/del?key=x", [header]).code == 403)
        #expect(try await site.ask("GET", "/kv/x", [header]).text == "1")
        #expect(try await site.ask("GET", "/del?key=x", ["Accept: text/html,image/avif"]).code == 200)
    }

    @Test(
        "the stream of events has neither chunks nor a length for HEAD and HTTP/1.0",
        arguments: ["HEAD /events HTTP/1.1", "GET /events HTTP/1.0"])
    func streamHead(line: String) async throws {
        let wire = try await site.open("\(line)\r\nHost: localhost\r\n\r\n")
        defer { wire.close() }
        let head = try await wire.until("\r\n\r\n").lowercased()
        #expect(head.contains(" 200 ") && !head.contains("transfer-encoding") && !head.contains("content-length"))
    }

    @Test("the token's scheme may be in lowercase, and a missing token gets a challenge", .serving { $0.token = "abc" })
    func scheme() async throws {
        #expect(try await Site.current.ask("POST", "/fault", ["Authorization: bearer abc"], body: "heal").code != 403)
        let missing = try await Site.current.ask("POST", "/fault", body: "heal")
        #expect(missing.code == 403 && missing.headers["www-authenticate"]?.hasPrefix("Bearer") == true)
    }

    @Test("keys and values can be any bytes")
    func anyBytes() async throws {
        let value = Bytes(0...255) + Bytes("\r\n".utf8)
        #expect(try await site.ask("PUT", "/kv/%00%FF%2F", body: value).code == 200)
        #expect(site.node.store[[0, 255, 0x2f]] == value)
        let get = try await site.ask("GET", "/kv/%00%ff/".dropLast() + "%2f")
        #expect((get.code, get.body) == (200, value))
        #expect(try await site.ask("DELETE", "/kv/%00%FF%2F").code == 200)
        #expect(try await site.ask("GET", "/kv/%00%FF%2F").code == 404)
    }

    @Test("a value can be empty")
    func emptyValue() async throws {
        #expect(try await site.ask("PUT", "/kv/x").code == 200)
        let get = try await site.ask("GET", "/kv/x")
        #expect((get.code, get.body) == (200, []))
    }

    @Test("an integer can be incremented")
    func increment() async throws {
        #expect(try await site.ask("POST", "/kv/n/incr").text == "{\"ok\":true,\"value\":1}\n")
        #expect(try await site.ask("POST", "/kv/n/incr?by=-43").text == "{\"ok\":true,\"value\":-42}\n")
        _ = try await site.ask("PUT", "/kv/n", body: "one")
        let refused = try await site.ask("POST", "/kv/n/incr")
        #expect(refused.code == 409)
        #expect(refused.text.hasSuffix("\"value\":\"one\"}\n"))
    }

    @Test("cas writes the new value only if the present one is the old one")
    func compareAndSet() async throws {
        #expect(try await site.ask("POST", "/kv/x/cas", body: #"{"old":"1","new":"2"}"#).code == 404)
        _ = try await site.ask("PUT", "/kv/x", body: "1")
        #expect(try await site.ask("POST", "/kv/x/cas", body: #"{"old":"1","new":"2"}"#).code == 200)
        let refused = try await site.ask("POST", "/kv/x/cas", body: #"{"old":"1","new":"3"}"#)
        #expect(refused.code == 409)
        #expect(refused.text.hasPrefix("{\"error\":\"") && refused.text.hasSuffix("\",\"value\":\"2\"}\n"))
        _ = try await site.ask("PUT", "/kv/x", body: [0xff])
        #expect(
            try await site.ask("POST", "/kv/x/cas", body: #"{"old":"1","new":"3"}"#).text.hasPrefix(
                "{\"encoded\":\"%FF\",\"error\":"))
    }

    @Test("keys that aren't UTF-8 have a list of their own")
    func keys() async throws {
        #expect(try await site.ask("GET", "/kv").text == "{\"keys\":[]}\n")
        for key in ["b%22", "a", "bc", "b%FF"] { _ = try await site.ask("PUT", "/kv/\(key)") }
        #expect(
            try await site.ask("GET", "/kv?prefix=b").text
                == "{\"encoded\":[\"b%FF\"],\"keys\":[\"b\\\"\",\"bc\"]}\n")
    }

    @Test("each read can choose its consistency", arguments: ReadMode.allCases)
    func readModes(_ mode: ReadMode) async throws {
        _ = try await site.ask("GET", "/get?key=x&read=\(mode.rawValue)")
        _ = try await site.ask("GET", "/kv/x?read=\(mode.rawValue)")
        _ = try await site.ask("GET", "/kv?read=\(mode.rawValue)")
        #expect(site.node.calls.map(\.request.readMode) == [mode, mode, mode])
    }

    @Test("reads are linearizable by default")
    func defaultReadMode() async throws {
        for path in ["/get?key=x", "/kv/x", "/kv"] { _ = try await site.ask("GET", path) }
        #expect(site.node.calls.map(\.request.readMode) == [.readindex, .readindex, .readindex])
    }

    @Test("a write is applied once for each Idempotency-Key")
    func once() async throws {
        for _ in 1...3 {
            #expect(
                try await site.ask("POST", "/kv/n/incr", ["Idempotency-Key: a"]).text
                    == "{\"ok\":true,\"value\":1}\n")
        }
        #expect(try await site.ask("POST", "/kv/n/incr", ["idempotency-key: b"]).text == "{\"ok\":true,\"value\":2}\n")
        #expect(site.node.calls.map(\.once) == ["a", "a", "a", "b"])
    }

    @Test("an Idempotency-Key of a different write is rejected")
    func usedKey() async throws {
        let name = ["Idempotency-Key: a"]
        #expect(try await site.ask("PUT", "/kv/x", name, body: "1").code == 200)
        let other = try await site.ask("PUT", "/kv/y", name, body: "1")
        #expect(other.code == 422)
        #expect(try await site.ask("GET", "/kv/y").code == 404)
        #expect(try await site.ask("PUT", "/kv/x", name, body: "1").code == 200)
    }

    @Test("an Idempotency-Key has only printable ASCII characters")
    func printableKey() async throws {
        for name in ["\u{e9}", "e\u{301}", "a b", "a\tb"] {
            let answer = try await site.ask("POST", "/kv/n/incr", ["Idempotency-Key: \(name)"])
            #expect(answer.code == 400, "\(name)")
        }
        #expect(site.node.calls.isEmpty)
    }

    @Test("the number of listed keys is limited")
    func tooManyKeys() async throws {
        for number in 0...Store.listedMax.keys {
            _ = await site.node.call(.write(.set(key: Bytes("k\(number)".utf8), value: [])), once: nil)
        }
        let answer = try await site.ask("GET", "/kv?prefix=k")
        #expect(answer.code == 400)
        #expect(answer.text.contains("10000 keys") && answer.text.contains("limit="))
        #expect(try await site.ask("GET", "/kv?prefix=k99").text.hasPrefix("{\"keys\":[\"k99\",\"k990\""))
    }

    @Test("the status has one line for each field")
    func status() async throws {
        #expect(
            try await site.ask("GET", "/status").text == """
                {
                  "applied" : 39,
                  "commit" : 40,
                  "faults" : [
                    "cut 1>2"
                  ],
                  "founding" : "2a",
                  "keys" : 0,
                  "last" : 42,
                  "leader" : 1,
                  "leader_address" : "127.0.0.1:8001",
                  "members" : [
                    1,
                    2,
                    3
                  ],
                  "node" : 1,
                  "role" : "leader",
                  "snapshot" : 32,
                  "term" : 3,
                  "undo" : [
                    "heal 1>2"
                  ],
                  "voter" : true
                }

                """)
    }

    @Test("a node that has halted says so, and that its vote doesn't count")
    func halted() async throws {
        site.node.halt("its disk was replaced")
        let status = try await site.ask("GET", "/status").text
        #expect(status.contains(#""role" : "halted""#) && status.contains(#""voter" : false"#))
        #expect(status.contains(#""halted" : "its disk was replaced""#))
        let metrics = try await site.ask("GET", "/metrics").text
        for line in ["raft_halted 1", "raft_is_voter 0", "raft_is_leader 0"] { #expect(metrics.contains(line + "\n")) }
    }

    @Test("a key that a body can hold can be read and deleted in a URL, or is rejected")
    func longKeys() async throws {
        for (key, isAllowed) in [
            (String(repeating: "k", count: 65_536), true), (String(repeating: "k", count: 65_537), false),
            (String(repeating: "ü", count: 11_000), false),
        ] {
            let answer = try await site.ask("POST", "/set", body: #"{"key":"\#(key)","value":"1"}"#)
            #expect(answer.code == (isAllowed ? 200 : 413))
            guard isAllowed else { continue }
            #expect(try await site.ask("GET", "/kv/\(key)").code == 200)
            #expect(try await site.ask("DELETE", "/kv/\(key)").code == 200)
        }
    }

    @Test("the metrics have Prometheus' text format")
    func metrics() async throws {
        _ = try await site.ask("GET", "/get?key=x")
        _ = try await site.ask("GET", "/nowhere")
        let text = try await site.ask("GET", "/metrics").text
        for line in [
            "raft_up 1", "raft_term 3", "raft_commit_index 40", "raft_applied_index 39", "raft_last_index 42",
            "raft_is_leader 1", "raft_messages_sent_total 17", "# TYPE http_requests_total counter",
            "http_requests_total{code=\"404\",route=\"/get\"} 1",
            "http_requests_total{code=\"404\",route=\"other\"} 1",
            "http_request_duration_seconds_count{route=\"/get\"} 1",
            "http_request_duration_seconds_bucket{route=\"/get\",le=\"+Inf\"} 1",
        ] { #expect(text.contains(line + "\n"), "\(line)") }
    }

    @Test("redirect=1 redirects to the leader")
    func redirect() async throws {
        site.node.follow(2, at: "127.0.0.1:8002")
        let answer = try await site.ask("POST", "/set?redirect=1", body: #"{"key":"x","value":"1"}"#)
        #expect(answer.code == 307)
        #expect(answer.headers["location"] == "http://127.0.0.1:8002/set?redirect=1")
        let dots = try await site.ask("GET", "/kv/a/../.b//.?redirect=1&c=/..")
        #expect(dots.headers["location"] == "http://127.0.0.1:8002/kv/a/%2E%2E/.b//%2E?redirect=1&c=/..")
        #expect(site.node.calls.isEmpty)
        #expect(try await site.ask("GET", "/kv?redirect=0").code == 200)
        site.node.follow(2, at: nil)
        #expect(try await site.ask("GET", "/kv?redirect=1").code == 200)
        site.node.follow(1, at: "127.0.0.1:8001")
        #expect(try await site.ask("GET", "/kv?redirect=1").code == 200)
    }

    @Test("HEAD returns the headers of GET")
    func head() async throws {
        _ = try await site.ask("PUT", "/kv/x", body: "123")
        let wire = try await site.open(
            "HEAD /kv/x HTTP/1.1\r\nHost: localhost\r\n\r\nGET /kv/x HTTP/1.1\r\nHost: localhost\r\n\r\n")
        let head = try await wire.answer(hasBody: false)
        #expect((head.code, head.headers["content-length"]) == (200, "3"))
        #expect(try await wire.answer().text == "123")
        try await wire.send("HEAD /events HTTP/1.1\r\nHost: localhost\r\n\r\n")
        #expect(try await wire.answer(hasBody: false).code == 200)
        #expect(site.node.readerCount == 0)
    }

    @Test("GET / lists the routes")
    func index() async throws {
        let lines = try await site.ask("GET", "/").text.split(separator: "\n")
        for route in Route.all { #expect(lines.contains { $0.hasSuffix("  \(route.help)") }, "\(route.path)") }
        #expect(lines.contains { $0.hasPrefix("DELETE /del?key=x  ") })
        #expect(lines.contains { $0.hasPrefix("?read=readindex|") })
    }

    @Test(
        "a value that is text comes as plain text, and no value as a page",
        arguments: [
            (Bytes("<b>Grüße</b>\n".utf8), "text/plain; charset=utf-8"), ([0xff], "application/octet-stream"),
            ([0, 1], "application/octet-stream"),
        ])
    func valueType(value: Bytes, type: String) async throws {
        #expect(try await site.ask("PUT", "/kv/x", body: value).code == 200)
        for path in ["/kv/x", "/get?key=x"] {
            let headers = try await site.ask("GET", path).headers
            #expect(headers["content-type"] == type && headers["x-content-type-options"] == "nosniff")
        }
    }

    @Test(
        "a compressed or partial body is never stored",
        arguments: [
            ("Content-Encoding: gzip", 415), ("Content-Range: bytes 1-3/9", 400), ("Content-Encoding: Identity", 200),
        ])
    func codedBody(header: String, status: Int) async throws {
        #expect(try await site.ask("PUT", "/kv/x", [header], body: "abc").code == status)
        #expect(try await site.ask("GET", "/kv/x").code == (status == 200 ? 200 : 404))
    }
}
