import TestSupport
import HTTP
import KeyValue
import RaftEvents
import Testing

@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct HTTPErrorTests {
    private let site = Site.current

    @Test(
        "an invalid body is rejected with the reason and an example",
        arguments: [
            ("", "missing argument 'key'"), ("value", "missing argument 'key'"), (#"{"key":"x""#, "not valid JSON"),
            (#"{"key":"x","value":"1"} x"#, "not valid JSON"), (#"{"key":"\ud800","value":"1"}"#, "not valid JSON"),
            ("{\"key\":\"a\nb\",\"value\":\"1\"}", "not valid JSON"),
            (String(repeating: "[", count: 100_000), "not valid JSON"),
            (#"{"key":"# + String(repeating: "[", count: 100_000), "not valid JSON"),
            (#"{"key":"x"}"#, "missing argument 'value'"), (#"{"value":"x"}"#, "missing argument 'key'"),
            (#"{"key":"x","value":1}"#, "'value' must be a string"),
            (#"{"key":"x","value":null}"#, "'value' must be a string"),
            (#"{"key":{},"value":"1"}"#, "'key' must be a string"), (#"["key"]"#, "JSON object"),
            (#"{"key":"","value":"1"}"#, "empty key"),
        ]) func invalidBody(_ body: String, _ reason: String) async throws
    {
        let answer = try await site.ask("POST", "/set", body: body)
        #expect(answer.code == 400)
        #expect(answer.headers["content-type"] == "application/json")
        #expect(answer.text.contains(reason), "\(answer.text)")
        #expect(answer.text.contains(#"send {\"key\": \"x\", \"value\": \"1\"}"#) || reason == "empty key")
        #expect(answer.text.hasPrefix("{\"error\":\"") && answer.text.hasSuffix("\"}\n"))
        #expect(site.node.calls.isEmpty)
    }

    @Test("a JSON body that isn't UTF-8 is rejected")
    func notUTF8() async throws {
        let answer = try await site.ask(
            "POST", "/set", body: Bytes(#"{"key":"x","value":""#.utf8) + [0xff] + Bytes("\"}".utf8))
        #expect(answer.code == 400)
        #expect(answer.text.contains("not valid UTF-8"))
    }

    @Test(
        "invalid parameters are rejected with the reason",
        arguments: [
            ("GET", "/get", "missing argument 'key'"), ("GET", "/get?key=", "empty key"),
            ("GET", "/kv/", "empty key"),
            ("GET", "/get?key=%", "invalid %"), ("GET", "/get?key=%4", "invalid %"),
            ("PUT", "/kv/%zz", "invalid %"), ("GET", "/get?key=a&key=b", "duplicate"),
            ("GET", "/get?key=a&read=dirty", "readindex, lease, leader, local"),
            ("POST", "/kv/x/incr?by=1.5", "integer"),
            ("POST", "/kv/x/incr?by=9223372036854775808", "integer"), ("DELETE", "/del", "missing argument 'key'"),
            ("POST", "/kv/x/cas", "missing argument 'old'"),
        ]) func invalidParameters(_ method: String, _ path: String, _ reason: String) async throws
    {
        let answer = try await site.ask(method, path)
        #expect(answer.code == 400)
        #expect(answer.text.contains(reason), "\(answer.text)")
        #expect(site.node.calls.isEmpty)
    }

    @Test(
        "an unknown path gets 404", arguments: ["/nowhere", "/set/", "//kv/x", "/KV/x", "*"])
    func unknownPath(_ path: String) async throws {
        let answer = try await site.ask("POST", path)
        #expect(answer.code == 404)
        #expect(answer.text.contains("GET / lists"))
    }

    @Test(
        "the response to an unsupported method lists the supported ones",
        arguments: [
            ("GET", "/set", "POST"), ("POST", "/get?key=x", "GET, HEAD"), ("PATCH", "/kv/x", "GET, HEAD, PUT, DELETE"),
            ("HEAD", "/del?key=x", "DELETE, GET"), ("OPTIONS", "/kv", "GET, HEAD"),
            ("GET", "/fault", "POST"), ("GET", "/kv/x/incr", "POST"), ("TRACE", "/", "GET, HEAD"),
        ]) func methods(_ method: String, _ path: String, _ allowed: String)
        async throws
    {
        let wire = try await site.open("\(method) \(path) HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
        let answer = try await wire.answer(hasBody: method != "HEAD")
        #expect((answer.code, answer.headers["allow"]) == (405, allowed))
        #expect(site.node.calls.isEmpty)
    }

    @Test("without a leader, the client should retry after a second")
    func noLeader() async throws {
        site.node.become(.hasNoLeader)
        for (method, path) in [("GET", "/get?key=x"), ("PUT", "/kv/x"), ("GET", "/kv")] {
            let answer = try await site.ask(method, path)
            #expect((answer.code, answer.headers["retry-after"]) == (503, "1"))
            #expect(answer.text.contains("no leader"))
        }
    }

    @Test("a node's own error reaches the client")
    func busy() async throws {
        site.node.become(.refuses("n1 is busy"))
        let answer = try await site.ask("PUT", "/kv/x")
        #expect((answer.code, answer.headers["retry-after"]) == (503, "1"))
        #expect(answer.text.contains("n1 is busy"))
    }

    @Test("an unknown result gets 504, with advice on how to retry")
    func unknownResult() async throws {
        site.node.become(.knowsNothing)
        let named = try await site.ask("PUT", "/kv/x", ["Idempotency-Key: a"])
        #expect(named.code == 504)
        #expect(named.text.contains("same Idempotency-Key"))
        #expect(try await site.ask("PUT", "/kv/x").text.contains("a retry may count twice"))
        let read = try await site.ask("GET", "/kv/x")
        #expect(read.code == 504)
        #expect(read.text.contains("timed out"))
    }

    @Test("a node that is down responds with its faults")
    func down() async throws {
        site.node.become(.isDown)
        let status = try await site.ask("GET", "/status")
        #expect(status.code == 503)
        #expect(status.text.contains("revive 1"))
        #expect(try await site.ask("GET", "/metrics").text.contains("raft_up 0\n"))
        #expect(try await site.ask("PUT", "/kv/x?redirect=1").code == 503)
    }

    @Test("an Idempotency-Key has 1 to 255 bytes")
    func idempotencyKey() async throws {
        let longest = String(repeating: "k", count: 255)
        #expect(try await site.ask("PUT", "/kv/x", ["Idempotency-Key: \(longest)"]).code == 200)
        #expect(try await site.ask("PUT", "/kv/x", ["Idempotency-Key: \(longest)k"]).code == 400)
        #expect(try await site.ask("PUT", "/kv/x", ["Idempotency-Key:"]).code == 400)
        #expect(site.node.calls.map(\.once) == [longest])
    }

    @Test("the size of key and value is limited")
    func size() async throws {
        let room = Bytes(repeating: 1, count: Operation.bytesMax - 1)
        #expect(try await site.ask("PUT", "/kv/x", body: room).code == 200)
        #expect(try await site.ask("GET", "/kv/x").body == room)
        let answer = try await site.ask("PUT", "/kv/xy", body: room)
        #expect(answer.code == 413)
        #expect(answer.text.contains("1048576 bytes"))
    }

    @Test("requests for unknown hosts are rejected", .serving { $0.names = ["raft.example"] })
    func hosts() async throws {
        for host in [
            "localhost", "127.0.0.1:1", "[::1]:80", "LOCALHOST:8001", "localhost.", "localhost.:80", "raft.example",
            "raft.example:80",
        ] {
            #expect(try await site.ask("GET", "/kv", ["Host: \(host)"]).code == 200, "\(host)")
        }
        for host in [
            "evil.example", "localhost.evil.example:80", "192.168.1.1", "localhost:x", "127.0.0.1.", "[::2]", "1",
            "@localhost", "localhost..", ".", "localhost\u{600}.",
        ] {
            #expect(try await site.ask("GET", "/kv", ["Host: \(host)"]).code == 421, "\(host)")
        }
        #expect(try await site.ask("GET", "/kv", ["Host:"]).code == 400)
        #expect(try await site.ask("GET", "/kv", ["Host: localhost", "Host: localhost"]).code == 400)
        let wire = try await site.open("GET /kv HTTP/1.1\r\n\r\n")
        #expect(try await wire.answer().code == 400)
    }

    @Test("an unsupported Expect header is rejected")
    func expectations() async throws {
        for expectation in ["foo", "100-continue, foo"] {
            let answer = try await site.ask("PUT", "/kv/x", ["Expect: \(expectation)"], body: "1")
            #expect(answer.code == 417)
            #expect(answer.text.contains("send 100-continue"))
        }
        #expect(site.node.calls.isEmpty)
        // HTTP/1.0 has no `Expect` header.
        let wire = try await site.open(
            "PUT /kv/x HTTP/1.0\r\nHost: localhost\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\n1")
        #expect(try await wire.answer().code == 200)
    }

    @Test(
        "a server on all addresses accepts any address as its host, but no unknown name",
        .serving { $0.host = "0.0.0.0" })
    func allAddresses() async throws {
        for host in ["192.168.1.1:80", "[fe80::1]"] {
            #expect(try await site.ask("GET", "/kv", ["Host: \(host)"]).code == 200, "\(host)")
        }
        for host in ["evil.example", "192.168.1.1.evil.example", "1.2.3.256"] {
            #expect(try await site.ask("GET", "/kv", ["Host: \(host)"]).code == 421, "\(host)")
        }
    }

    @Test("a page of another origin can't change anything", .serving { $0.token = "s" })
    func origins() async throws {
        let (foreign, local) = (["Origin: http://evil.example"], "Host: localhost:\(site.port)")
        for headers in [
            foreign, ["Origin: null"], ["Sec-Fetch-Site: cross-site"], ["Sec-Fetch-Site: same-site"],
            [local, "Origin: http://localhost:1"],
            ["Referer: http://evil.example/page"], [local, "Referer: http://localhost:\(site.port)1/"],
            [local, "Referer: http://localhost:\(site.port).evil.example/"],
        ] {
            for (method, path) in [
                ("GET", "/del?key=x"), ("PUT", "/kv/x"), ("DELETE", "/kv/x"), ("POST", "/set"),
                ("POST", "/kv/x/incr"),
                ("POST", "/kv/x/cas"), ("POST", "/fault"),
            ] {
                #expect(try await site.ask(method, path, headers).code == 403, "\(method) \(path) \(headers)")
            }
            #expect(try await site.ask("POST", "/set", headers, body: "{damaged").code == 403)
            #expect(try await site.ask("GET", "/kv", headers).code == 200)
        }
        #expect(!site.node.calls.contains { !$0.request.isRead })
        for headers in [
            [local, "Origin: http://localhost:\(site.port)", "Sec-Fetch-Site: same-origin"],
            ["Sec-Fetch-Site: none"], [local, "Referer: http://localhost:\(site.port)/page"], ["Referer:"],
        ] {
            #expect(try await site.ask("PUT", "/kv/x", headers).code == 200, "\(headers)")
        }
    }

    @Test("a redirected write may have its first URL as Referer, and no other page")
    func redirectedWrites() async throws {
        for (method, target, first) in [
            ("PUT", "/kv/x?redirect=1", "/kv/x?redirect=1"), ("GET", "/del?key=x&redirect=1", "/del?key=x&redirect=1"),
            ("PUT", "/kv/%2E%2E?redirect=true", "/behind/a/proxy/kv/..?redirect=true#top"),
            ("POST", "/set?redirect=1&key=x&value=100%25", "/set?redirect=1&key=x&value=100%25"),
            ("POST", "/set?key=%C3%A9&value=1&redirect=1", "/set?key=é&value=1&redirect=1"),
        ] {
            let referer = "Referer: http://node-2:9000" + first
            #expect(try await site.ask(method, target, [referer]).code == 200, "\(target)")
            for browser in ["Origin: http://node-2:9000", "Sec-Fetch-Site: cross-site"] {
                #expect(try await site.ask(method, target, [referer, browser]).code == 403, "\(target)")
            }
            for page in ["/", "/kv/y?redirect=1", "/page#" + first] {
                #expect(try await site.ask(method, target, ["Referer: http://node-2:9000" + page]).code == 403)
            }
        }
        #expect(try await site.ask("GET", "/del?key=x", ["Referer: http://evil.example/del?key=x"]).code == 403)
    }
}
