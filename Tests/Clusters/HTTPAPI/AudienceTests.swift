import Canvas
import HTTP
import Testing
import TestSupport

@testable import AudienceServer

/// Requests to the audience's page, like those of a browser.
@Suite(.ownThreads, .timeLimit(.minutes(1))) struct AudienceTests {
    private static let host = ["Host: localhost", "Origin: http://localhost"]

    private static let code = AudienceCode()

    /// Serves an audience while `body` runs.
    private func serve(_ audience: Audience, _ body: @Sendable (Int) async throws -> Void) async throws {
        let (ports, port) = AsyncStream<Int>.makeStream()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { port.finish() }
                try await AudienceService(audience, code: Self.code, options: ServiceOptions()).run { port.yield($0) }
            }
            for await port in ports {
                try await body(port)
                break
            }
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
        }
    }

    private func ask(
        _ port: Int, _ method: String, _ path: String, _ headers: [String] = [], body: String = "",
        after prefix: String = "/" + code.text
    ) async throws -> Answer {
        let wire = try await Wire.connect(port)
        defer { wire.close() }
        let lines =
            ["\(method) \(prefix)\(path) HTTP/1.1"] + Self.host + headers
            + ["Content-Length: \(body.utf8.count)", "Connection: close", "", body]
        try await wire.send(lines.joined(separator: "\r\n"))
        return try await wire.answer()
    }

    /// Opens the event stream like a page does. Returns the connection and the page's seat.
    private func open(_ port: Int, _ view: String) async throws -> (wire: Wire, seat: String) {
        let wire = try await Wire.connect(port)
        try await wire.send("GET /\(Self.code.text)/events?view=\(view) HTTP/1.1\r\nHost: localhost\r\n\r\n")
        let head = try await wire.until("\r\n\r\n")
        let cookie = try #require(head.firstRange(of: "seat="))
        return (wire, String(head[cookie.lowerBound...].prefix { $0 != ";" }))
    }

    private func canvas(_ text: String) -> Canvas {
        var canvas = Canvas(Size(rows: 2, columns: 10))
        canvas.write(text, row: 0, column: 0, style: Style(.sky, isBold: true))
        return canvas
    }

    @Test("without the room's code, nothing is served, and a phone may type the code in capitals")
    func accessCode() async throws {
        let code = Self.code.text
        try await serve(Audience {}) { port in
            let routes = [("GET", "/"), ("GET", "/events"), ("GET", "/try"), ("POST", "/vote"), ("POST", "/call")]
            for prefix in ["", "/aaaaaa", "/\(code.dropLast())", "/\(code)x", "/x/\(code)"] {
                for (method, path) in routes {
                    let answer = try await ask(port, method, path, after: prefix)
                    #expect(answer.code == 404 && answer.text.contains("lacks the right code"), "\(prefix)\(path)")
                    #expect(!answer.text.contains(code))
                }
            }
            for prefix in ["/\(code)", "/\(code)/", "/\(code.uppercased())", "/\(code)?from=chat"] {
                #expect(try await ask(port, "GET", "", after: prefix).code == 200, "\(prefix)")
            }
        }
        #expect(Set((1...20).map { _ in AudienceCode() }).count > 15)
    }

    @Test("candidates that ask together split the room, and a voter can vote only for the first", arguments: [7, 60])
    func election(count: Int) throws {
        for isSplit in [true, false] {
            var room = AudienceState()
            room.ask("Vote.", choices: ["Ada", "Ben"])
            let seats = (1...count).map { "seat \($0)" }
            room.beginElection(among: Set(seats), isSplit: isSplit)
            let id = try #require(room.poll?.id)
            for seat in seats + ["late"] {
                for choice in 1...2 { try? room.vote(choice, for: id, round: 1, from: seat) }
            }
            #expect(room.poll?.counts == (isSplit ? [count / 2, count / 2] : [count - count / 10, count / 10]))
        }
    }

    @Test("only the page, its events, votes and calls can be reached")
    func routes() async throws {
        try await serve(Audience {}) { port in
            let page = try await ask(port, "GET", "/")
            #expect(page.code == 200 && page.text.contains("<title>"))
            for path in ["/kv", "/set", "/fault", "/status", "/metrics", "/get?key=x"] {
                #expect(try await ask(port, "GET", path).code == 404)
            }
            #expect(try await ask(port, "POST", "/vote", body: "{}").code == 409, "without a cookie")
            #expect(try await ask(port, "POST", "/vote", ["Referer: http://evil.example/"]).code == 403)
        }
    }

    @Test("a page receives the screen even if the first port that was tried is in use")
    func nextPort() async throws {
        let audience = Audience {}
        try await serve(Audience {}) { taken in
            let service = AudienceService(audience, code: Self.code, options: ServiceOptions(port: taken))
            await #expect(throws: ListeningFailure.self) { try await service.run { _ in } }
        }
        try await serve(audience) { port in
            audience.show(screen: canvas("one"), stage: { ["stage": "1"] }, caption: "")
            let (wire, _) = try await open(port, "screen")
            defer { wire.close() }
            #expect(try await wire.until("\"one\"").contains("event: frame"))
        }
    }

    @Test("a page receives the whole screen first, and then only the lines that change")
    func frames() async throws {
        let audience = Audience {}
        try await serve(audience) { port in
            audience.show(screen: canvas("one"), stage: { ["stage": "1"] }, caption: "A caption.")
            let (wire, _) = try await open(port, "screen")
            defer { wire.close() }
            let whole = try await wire.until("\"one\"")
            #expect(whole.contains(##""sky-none-text":["#5fafff","none"]"##) && !whole.contains("\"stage\""))
            audience.show(screen: canvas("two"), stage: { ["stage": "1"] }, caption: "A caption.")
            let change = try await wire.until("\"two\"")
            let frame = try #require(change.split(separator: "event: frame").last)
            #expect(frame.contains("\"0\":") && !frame.contains("\"1\":"))
        }
    }

    @Test("a page for phones receives the whole scene first, and then only the parts that change")
    func scenes() async throws {
        let audience = Audience {}
        try await serve(audience) { port in
            audience.show(screen: canvas("one"), stage: { ["logs": "17", "motion": "18"] }, caption: "")
            let (wire, _) = try await open(port, "stage")
            defer { wire.close() }
            #expect(try await wire.until("\"motion\":18").contains("event: scene"))
            audience.show(screen: canvas("one"), stage: { ["logs": "17", "motion": "19"] }, caption: "")
            #expect(!(try await wire.until("event: scene\ndata: {\"motion\":19}")).contains("event: frame"))
        }
    }

    @Test("a wide letter, and one with marks, comes with its number of columns")
    func wideLetters() async throws {
        let audience = Audience {}
        try await serve(audience) { port in
            audience.show(screen: canvas("a漢b e\u{301}"), stage: { ["stage": "1"] }, caption: "")
            let (wire, _) = try await open(port, "screen")
            defer { wire.close() }
            let frame = try await wire.until("\"1\"]")
            #expect(
                frame.contains(
                    #"["a","sky-none-text bold"],["漢","sky-none-text bold","2"],["b ","sky-none-text bold"],["e\#u{301}","sky-none-text bold","1"]"#
                )
            )
        }
    }

    @Test("a seat's last vote counts, and the counts are shown only with the answer")
    func votes() async throws {
        let audience = Audience {}
        try await serve(audience) { port in
            audience.update { $0.ask("Who leads?", choices: ["n1", "n2"]) }
            let (wire, seat) = try await open(port, "stage")
            defer { wire.close() }
            #expect(!(try await wire.until("Who leads?")).contains("\"votes\""))
            for choice in [1, 2] {
                let id = audience.room.room.poll?.id ?? 0
                let vote = "{\"id\":\(id),\"round\":1,\"choice\":\(choice)}"
                #expect(try await ask(port, "POST", "/vote", ["Cookie: \(seat)"], body: vote).code == 204)
                try await wire.until("\"mine\":\(choice)")
            }
            #expect(audience.room.room.poll?.counts == [0, 1])
            #expect(audience.room.present == 1)
            audience.update { $0.reveal(2) }
            try await wire.until("\"votes\":[0,1]")
            let id = audience.room.room.poll?.id ?? 0
            let late = try await ask(
                port, "POST", "/vote", ["Cookie: \(seat)"], body: "{\"id\":\(id),\"round\":1,\"choice\":1}")
            #expect(late.code == 409 && late.text.contains("closed"))
        }
    }

    @Test("the audience can call the cluster only while the lecturer allows it, and only with the listed values")
    func calls() async throws {
        let (changes, change) = AsyncStream<Void>.makeStream()
        let audience = Audience { change.yield() }
        // A task outside of the group would wait for the threads that all tests share.
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                for await _ in changes {
                    for call in audience.takeCalls() { audience.answer(call.id, "\(call.key)=\(call.value ?? "?")") }
                }
            }
            try await call(audience)
            group.cancelAll()
        }
    }

    private func call(_ audience: Audience) async throws {
        try await serve(audience) { port in
            let (wire, cookie) = try await open(port, "stage")
            defer { wire.close() }
            let seat = ["Cookie: \(cookie)"]
            let set = "{\"op\":\"set\",\"key\":\"x\",\"value\":\"1\",\"node\":null}"
            #expect(try await ask(port, "POST", "/call", seat, body: set).code == 409)
            audience.update { ($0.play.isAllowed, $0.play.nodes) = (true, [1, 2, 3]) }
            let answer = try await ask(port, "POST", "/call", seat, body: set)
            #expect(answer.code == 200 && answer.text == "{\"result\":\"x=1\"}\n")
            let codes = try await withThrowingTaskGroup(of: Int.self) { group in
                for _ in 1...20 { group.addTask { try await ask(port, "POST", "/call", seat, body: set).code } }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            #expect(codes.contains(409), "one call a second")
            let stranger = try await ask(port, "POST", "/call", ["Cookie: seat=abcdefgh"], body: set)
            #expect(stranger.code == 409 && stranger.text.contains("Reload"), "only open pages have a say")
            for wrong in ["\"value\":\"99\"", "\"value\":\"\"", "\"value\":\"1\",\"node\":9"] {
                let body = "{\"op\":\"set\",\"key\":\"x\",\(wrong)}"
                #expect(try await ask(port, "POST", "/call", seat, body: body).code == 409)
            }
            #expect(try await ask(port, "POST", "/call", seat, body: "nonsense").code == 409)
        }
    }

    @Test("a browser that uses a tunnel's name gets a page with advice for a lecture")
    func foreignName() async throws {
        try await serve(Audience {}) { port in
            let wire = try await Wire.connect(port)
            defer { wire.close() }
            try await wire.send("GET / HTTP/1.1\r\nHost: tunnel.example\r\n\r\n")
            let answer = try await wire.answer()
            #expect(answer.code == 421 && answer.headers["content-type"]?.hasPrefix("text/html") == true)
            #expect(answer.text.contains("lecturer") && !answer.text.contains("--name"))
        }
    }
}

/// The votes and permissions of a room, without a network.
struct RoomTests {
    private func room(asking question: String = "Who leads?") throws -> (room: AudienceState, id: Int) {
        var room = AudienceState()
        room.ask(question, choices: ["n1", "n2"])
        return (room, try #require(room.poll).id)
    }

    @Test("after a discussion every seat votes again, and the first counts are kept")
    func again() throws {
        var (room, id) = try room()
        for seat in ["a", "b", "c"] { try room.vote(1, for: id, round: 1, from: seat) }
        room.close()
        #expect(throws: AudienceRefusal.self) { try room.vote(2, for: id, round: 1, from: "a") }
        room.voteAgain()
        #expect(room.poll?.counts == [0, 0] && room.poll?.before == [3, 0])
        #expect(throws: AudienceRefusal.self) { try room.vote(2, for: id, round: 1, from: "a") }
        try room.vote(2, for: id, round: 2, from: "a")
        #expect(room.poll?.counts == [0, 1])
        room.reveal(2)
        room.voteAgain()
        #expect(room.poll?.round == 2, "the answer is known")
    }

    @Test("a vote for a choice that doesn't exist is rejected")
    func choices() throws {
        var (room, id) = try room()
        for choice in [0, 3, -1] {
            #expect(throws: AudienceRefusal.self) { try room.vote(choice, for: id, round: 1, from: "a") }
        }
    }

    @Test("a question keeps its votes while it is hidden, and another question starts without any")
    func hides() throws {
        var (room, id) = try room()
        try room.vote(1, for: id, round: 1, from: "a")
        room.ask(nil, choices: [])
        #expect(room.poll == nil)
        room.ask("Who leads?", choices: ["n1", "n2"])
        #expect(room.poll?.id == id && room.poll?.counts == [1, 0])
        room.ask("Who follows?", choices: ["n1", "n2"])
        #expect(room.poll?.id != id && room.poll?.counts == [0, 0])
    }

    @Test("a question that is asked again after its answer was revealed starts a new vote")
    func repeats() throws {
        var (room, id) = try room()
        try room.vote(1, for: id, round: 1, from: "a")
        room.reveal(2)
        room.ask(nil, choices: [])
        room.ask("Who leads?", choices: ["n1", "n2"])
        #expect(room.poll?.id != id && room.poll?.isOpen == true)
        #expect(room.poll?.answer == nil && room.poll?.counts == [0, 0])
    }
}
