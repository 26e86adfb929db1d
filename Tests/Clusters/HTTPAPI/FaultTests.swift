import TestSupport
import Testing

@testable import HTTP

@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct FaultTests {
    private let site = Site.current

    @Test("a node without a token accepts no faults")
    func off() async throws {
        for token in [nil, ""] {
            try await Site.run({ $0.token = token }) { (site) async throws in
                for headers in [[], ["Authorization: Bearer "], ["Authorization: Bearer"]] {
                    #expect(try await site.ask("POST", "/fault", headers, body: "cut 1-2").code == 403)
                }
                #expect(site.node.lines.isEmpty)
            }
        }
    }

    @Test("a fault needs the exact token", .serving { $0.token = "much secret" })
    func token() async throws {
        for value in [
            "", "Bearer", "Bearer ", "Bearer much", "Bearer much secrets", "Bearer much secreT", "much secret",
            "Basic much secret",
        ] {
            #expect(
                try await site.ask("POST", "/fault", ["Authorization: \(value)"], body: "cut 1-2").code == 403,
                "\(value)")
        }
        #expect(site.node.lines.isEmpty)
        let answer = try await site.ask("POST", "/fault", ["Authorization: Bearer much secret"], body: "cut 1-2\n")
        #expect((answer.code, answer.text) == (200, "{\"ok\":true}\n"))
        #expect(site.node.lines == ["cut 1-2"])
        #expect(site.log.texts == [Complaint.wrongSecret.message])
    }

    @Test("a command without an effect so far gets 504, or 202 if the client won't wait", .serving { $0.token = "s" })
    func undecided() async throws {
        let token = ["Authorization: Bearer s"]
        #expect(try await site.ask("POST", "/fault", token, body: "add 4").code == 504)
        #expect(try await site.ask("POST", "/fault", token + ["Prefer: respond-async"], body: "add 4").code == 202)
    }

    @Test("the response to a rejected command has the reason", .serving { $0.token = "s" })
    func rejected() async throws {
        let answer = try await site.ask("POST", "/fault", ["Authorization: Bearer s"], body: "shoot 1")
        #expect((answer.code, answer.text) == (400, "{\"error\":\"refused: shoot 1\"}\n"))
    }

    @Test("the length of a command is limited", .serving { $0.token = "s" })
    func length() async throws {
        let longest = "cut " + String(repeating: "1", count: 1_020)
        #expect(try await site.ask("POST", "/fault", ["Authorization: Bearer s"], body: longest).code == 200)
        let answer = try await site.ask("POST", "/fault", ["Authorization: Bearer s"], body: longest + "1")
        #expect(answer.code == 413)
        #expect(answer.text.contains("1024 bytes"))
        #expect(site.node.lines == [longest])
    }

    @Test("the help shows a valid command")
    func help() async throws {
        let help = try await site.ask("GET", "/").text
        #expect(help.contains("/fault cut 1-2 "))
    }

    @Test(
        "a command is exactly one line", .serving { $0.token = "s" },
        arguments: ["", "\n", "cut 1-2\ncut 1-3", "cut\u{0}1", "cut 1-2\r\n"])
    func oneLine(_ body: String) async throws {
        #expect(try await site.ask("POST", "/fault", ["Authorization: Bearer s"], body: body).code == 400)
        #expect(site.node.lines.isEmpty)
    }
}
