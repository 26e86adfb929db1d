import Effort
import Foundation
import HTTP
import KeyValue
import TestSupport
import Testing

/// The places and forms in which clients send arguments and keys.
@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct ArgumentTests {
    private let site = Site.current

    private func value(of key: String) -> String? {
        site.node.store[Bytes(key.utf8)].map { String(decoding: $0, as: UTF8.self) }
    }

    @Test(
        "an argument that would change the meaning is refused, wherever it is",
        arguments: [
            ("DELETE", "/kv/lock", "prevValue=bob"), ("DELETE", "/kv/lock", #"{"old":"bob"}"#),
            ("DELETE", "/kv/lock", "{'old': 'bob'}"), ("DELETE", "/kv/lock?recurse", ""),
            ("DELETE", "/kv/lock?cas=0", ""),
            ("GET", "/del?key=lock&prefix=true", ""), ("DELETE", "/del", #"{"key":"lock","range_end":"z"}"#),
            ("POST", "/set", #"{"key":"lock","value":"bob","prevExist":false}"#),
            ("POST", "/set", #"{"key":"lock","value":"bob","old":"carol"}"#), ("POST", "/set", "key=lock&value=bob&NX"),
            ("POST", "/set?ttl=5", #"{"key":"lock","value":"bob"}"#), ("PUT", "/kv/lock?value=bob", ""),
            ("POST", "/set?key=other", #"{"key":"lock","value":"bob"}"#), ("GET", "/kv/lock?wait=true", ""),
            ("POST", "/kv/lock/cas", #"{"old":"alice","new":"bob","lease":7}"#), ("GET", "/kv?separator=/", ""),
            ("POST", "/kv/lock/cas", #"{"old":"alice","old":"bob","new":"1"}"#),
            ("PUT", "/kv/n?version=7", "9"), ("PUT", "/kv/n?mod_revision=7", "9"), ("PUT", "/kv/n?revision=0", "9"),
            ("PUT", "/kv/n?if_version=7", "9"), ("POST", "/set", #"{"key":"n","value":"9","expectedValue":"8"}"#),
            ("POST", "/kv/n/incr?version=7", ""), ("DELETE", "/kv/n?IF-VALUE=8", ""), ("POST", "/kv/n/incr", "-3"),
            ("POST", "/kv/n/incr", "+3\n"), ("POST", "/kv/n/incr?3", ""), ("POST", "/kv/n/incr", #"{"value":3}"#),
            ("POST", "/kv/n/incr?By=3", ""), ("POST", "/kv/n/incr", "by: 3"), ("PUT", "/kv/n?putIfAbsent=true", "9"),
            ("PUT", "/kv/n?overwrite=false", "9"), ("PUT", "/kv/n?not_exists=1", "9"), ("DELETE", "/kv/n?value=1", ""),
        ])
    func refused(method: String, target: String, body: String) async throws {
        let answer = try await site.ask(method, target, body: body)
        #expect(answer.code == 400, "\(answer.text)")
        #expect(site.node.calls.isEmpty)
    }

    @Test("a multipart form is read like any other")
    func multipart() async throws {
        func form(_ fields: KeyValuePairs<String, String>) -> String {
            fields.map { "--b\r\nContent-Disposition: form-data; name=\"\($0)\"\r\n\r\n\($1)\r\n" }.joined()
                + "--b--\r\n"
        }
        let type = ["Content-Type: multipart/form-data; boundary=b"]
        #expect(try await site.ask("POST", "/set", type, body: form(["key": "x", "value": "a\r\nb"])).code == 200)
        #expect(try await site.ask("DELETE", "/kv/x", type, body: form(["prevValue": "c"])).code == 400)
        #expect(value(of: "x") == "a\r\nb")
    }

    @Test(
        "an argument that the route has is used, wherever it is",
        arguments: [
            ("/kv/n/incr", "by=5"), ("/kv/n/incr", #"{"by":5}"#), ("/kv/n/incr?by=5", #"{"by":"5"}"#),
            ("/set", "key=n&value=5\n"), ("/set?key=n&value=5", ""), ("/set?key=n", #"{"value":"5"}"#),
        ])
    func used(target: String, body: String) async throws {
        let answer = try await site.ask("POST", target, body: body)
        #expect(answer.code == 200 && answer.headers["ignored-arguments"] == nil)
        #expect(value(of: "n") == "5")
    }

    @Test(
        "a write with any unknown argument changes nothing",
        arguments: [
            ("DELETE", "/kv/n?dryRun=All", ""), ("PUT", "/kv/n?append=1", "9"), ("PUT", "/kv/n?replace=false", "9"),
            ("POST", "/set", #"{"key":"n","value":"9","note":[{"a":"\":"}]}"#), ("POST", "/kv/n/incr?by=2&count=7", ""),
            ("PUT", "/kv/n?key=other", "9"), ("PUT", "/kv/n?redirect=maybe", "9"), ("GET", "/del?key=n&_=1", ""),
            ("POST", "/kv/n/cas?read=local", "old=1&new=2"), ("PUT", "/kv/n?ttl=0", "9"),
        ])
    func unknown(method: String, target: String, body: String) async throws {
        let answer = try await site.ask(method, target, body: body)
        #expect(answer.code == 400 && answer.text.contains("nothing was changed"), "\(answer.text)")
        #expect(site.node.calls.isEmpty)
    }

    @Test("other arguments of a read pass, and a header names them")
    func ignored() async throws {
        let answer = try await site.ask("GET", "/kv?a%0Ab&wait=false")
        #expect((answer.code, answer.headers["ignored-arguments"]) == (200, "a%0Ab, wait"))
        #expect(try await site.ask("GET", "/kv/x?key=y").headers["ignored-arguments"] == "key")
    }

    @Test("the body of PUT is the value, even if it looks like arguments")
    func valueAsItIs() async throws {
        #expect(try await site.ask("PUT", "/kv/x", body: "prevValue=1&ttl=5").code == 200)
        #expect(value(of: "x") == "prevValue=1&ttl=5")
    }

    @Test("a key may have slashes in a path, and letters outside ASCII in a query")
    func keys() async throws {
        #expect(try await site.ask("PUT", "/kv/app/café", body: "1").code == 200)
        #expect(try await site.ask("POST", "/kv/app/café/incr").code == 200)
        #expect(try await site.ask("GET", "/get?key=app/café").text == "2\n")
        #expect(try await site.ask("GET", "/kv/app%2Fcaf%C3%A9").text == "2")
        let mistake = try await site.ask("PUT", "/kv/app/cas")
        #expect(mistake.code == 405 && mistake.text.contains("%2F"))
    }

    @Test("the limit applies to key, old and new value together, and not to their JSON", .long)
    func size() async throws {
        let half = Operation.bytesMax / 2
        let (old, new) = (String(repeating: #"\u0001"#, count: half), String(repeating: "y", count: half - 1))
        #expect(try await site.ask("POST", "/set", body: #"{"key":"x","value":"\#(old)"}"#).code == 200)
        #expect(try await site.ask("POST", "/kv/x/cas", body: #"{"old":"\#(old)","new":"\#(new)y"}"#).code == 413)
        #expect(try await site.ask("POST", "/kv/x/cas", body: #"{"old":"\#(old)","new":"\#(new)"}"#).code == 200)
    }

    @Test(
        "a header's value may have blanks around it, and a host name a final dot",
        .serving { $0.names = ["Node-1.example.", "other.example"] },
        arguments: [
            "Idempotency-Key:  a \t", "Host: 127.0.0.1 ", "Host: node-1.example.:80", "Host: node-1.example",
            "Host: other.example.",
        ])
    func headers(header: String) async throws {
        #expect(try await site.ask("PUT", "/kv/x", [header]).code == 200)
    }

    @Test("the pages of a list have each key once, in order", arguments: [1, 3, 7, 8])
    func pages(limit: Int) async throws {
        let keys = ["a b", "a&b", "a/1", "a/2", "a/3", "a?", "aé"]
        for key in keys.reversed() + ["b"] {
            #expect(try await site.ask("POST", "/set", body: #"{"key":"\#(key)","value":""}"#).code == 200)
        }
        let pages = try await pages(from: "/kv?prefix=a&limit=\(limit)")
        #expect(pages.flatMap(\.self) == keys && pages.count == (keys.count + limit - 1) / limit)
        #expect(try await site.ask("GET", "/kv?limit=1&read=leader").code == 400)
        #expect(try await site.ask("GET", "/kv?limit=-1").code == 400)
    }

    @Test("the next page can be read after the longest key, even with all of it as the prefix")
    func longestNext() async throws {
        let prefix = String(repeating: "k", count: (64 << 10) - 1)
        for end in ["a", "b"] { #expect(try await site.ask("PUT", "/kv/" + prefix + end).code == 200) }
        let pages = try await pages(from: "/kv?read=local&limit=1&prefix=" + prefix)
        #expect(pages.map { $0.map(\.last) } == [["a"], ["b"]])
    }

    @Test("a page that ends at a key from the dashboard, too long for a URL, has a next page or says why not")
    func overlongKeys() async throws {
        let long = String(repeating: "é", count: 100_000)
        for key in ["a" + long, "b", "c" + long + "1", "c" + long + "2"] {
            _ = await site.node.call(.write(.set(key: Bytes(key.utf8), value: [])), once: nil)
        }
        #expect(try await pages(from: "/kv?limit=2").map(\.count) == [2, 2])
        let first = try await site.ask("GET", "/kv?limit=1")
        let next = try #require(try fields(of: first)["next"] as? String)
        #expect(try fields(of: await site.ask("GET", next))["keys"] as? [String] == ["b"])
        let refusal = try await site.ask("GET", "/kv?limit=3")
        #expect(refusal.code == 400 && refusal.text.contains("change 'limit'"))
    }

    /// Returns the keys of each page of a list.
    private func pages(from first: String) async throws -> [[String]] {
        var (pages, target): ([[String]], String?) = ([], first)
        while let next = target {
            let fields = try fields(of: await site.ask("GET", next))
            pages.append(try #require(fields["keys"] as? [String]))
            target = fields["next"] as? String
        }
        return pages
    }

    private func fields(of answer: Answer) throws -> [String: Any] {
        try #require(JSONSerialization.jsonObject(with: Data(answer.body)) as? [String: Any])
    }
}
