import Testing

@testable import HTTP
@testable import HTTPAPI

/// The syntax of node addresses.
struct NodeAddressTests {
    @Test("an address may begin with http:// and end with a slash, and several form a list")
    func addresses() throws {
        #expect(try NodeAddress(parsing: "http://127.0.0.1:9001/") == NodeAddress(host: "127.0.0.1", port: 9001))
        #expect(try NodeAddress(parsing: "HTTP://[::1]:80").description == "http://[::1]:80")
        #expect(try NodeAddress.list(parsing: "http://a:1,b:2,[::1]:3").map(\.port) == [1, 2, 3])
    }

    @Test(
        "an invalid address is rejected",
        arguments: [
            "", "127.0.0.1", "9001", "ftp://a:1", "http://127.0.0.1", "http://:1", "http://a:0", "http://a:70000",
            "http://a b:1", "http://a:1,", "http://a:1/x", "http://::1:80", "http://a:1,a:1",
        ])
    func unreadable(text: String) {
        #expect(throws: AddressFailure.self) { try NodeAddress.list(parsing: text) }
    }

    @Test("an https address is rejected with that reason")
    func https() {
        #expect { try NodeAddress(parsing: "https://a:1") } throws: {
            "\($0)".contains("HTTPS")
        }
    }

    @Test("faults with control characters in their text are rejected")
    func controlCharacters() {
        func faults(_ text: String) -> FaultStatus? {
            let body = #"{"node":1,"faults":["\#(text)"],"undo":[]}"#
            return Survey.finding(in: HTTPResponse(status: 503, body: Array(body.utf8))).faults
        }
        #expect(faults("pause 1")?.faults == ["pause 1"])
        for text in [#"\u001b[2J"#, #"a\nb"#, #"\u009b"#] { #expect(faults(text) == nil) }
    }
}
