import CTexts
import Essentials
import HTTP
import NIOCore
import NIOHTTP1
import Phones

/// Serves the audience's page over HTTP. It accepts only the requests of the page, not those of the nodes' API.
package struct AudienceService: Sendable {
    private let audience: Audience
    private let code: AudienceCode
    private let options: ServiceOptions

    package init(_ audience: Audience, code: AudienceCode, options: ServiceOptions) {
        self.audience = audience
        self.code = code
        self.options = options
    }

    /// The minimum time between two frames (changes of the screen).
    private static let framePause = Duration.milliseconds(250)
    private static let heartbeat = Duration.seconds(10)

    /// Serves until the task is cancelled.
    ///
    /// - Throws: ``ListeningFailure`` if the port can't be used.
    package func run(onListening: @escaping @Sendable (Int) async -> Void) async throws {
        let options = options.withinOpenFiles
        let responder = PageResponder(audience: audience, code: code, guards: ServerGuards(options))
        let server = GuardedServer(responder, options: options)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                for await _ in audience.frames() {
                    audience.sendFrames()
                    try await Task.sleep(for: AudienceService.framePause)
                }
            }
            group.addTask {
                while true {
                    try await Task.sleep(for: AudienceService.heartbeat)
                    audience.beat()
                }
            }
            defer { group.cancelAll() }
            try await server.run(onListening: onListening)
        }
    }
}

/// Answers the page's requests.
private struct PageResponder: Responder {
    let audience: Audience
    let code: AudienceCode
    let guards: ServerGuards

    func bodyMax(of head: HTTPRequestHead) -> Int { guards.limits.body }

    func handle(_ exchange: Exchange) {
        exchange.run {
            try await respond(to: exchange.request, on: exchange.channel)
        } completion: { result in
            do { exchange.respond(try result.get()) } catch { exchange.fail() }
        }
    }

    private func respond(to request: WebRequest, on channel: any Channel) async throws -> Response {
        do { try guards.hosts.check(request) } catch { return PageResponder.wrongName }
        let path = request.target.split(separator: "?", omittingEmptySubsequences: false)
        guard let route = code.route(of: path[0]) else { return PageResponder.wrongCode }
        do {
            switch (request.head.method, route) {
            case (.GET, "/"), (.HEAD, "/"): return page
            case (.GET, "/events"): return events(request, isStage: path.last == "view=stage", on: channel)
            case (.POST, "/vote"):
                let seat = try seat(of: request)
                try audience.vote(try body(of: request), from: seat)
                return Response(status: .noContent)
            case (.POST, "/call"):
                let seat = try seat(of: request)
                return Response(json: ["result": try await audience.call(try body(of: request), from: seat)])
            case (.POST, "/lectern"):
                let seat = try seat(of: request)
                let form: [String: Bool] = try body(of: request)
                return Response(json: ["code": try audience.useLectern(isForward: form["isForward"], from: seat)])
            case (.POST, "/seat"):
                try audience.takeSeat(by: try seat(of: request))
                return Response(status: .noContent)
            case (.POST, "/turn"):
                let seat = try seat(of: request)
                guard audience.seats.holders.contains(seat) else { throw SeatError.noSeat }
                let result: TurnResult = try body(of: request, bytesMax: TurnResult.bytesMax)
                let turn = try await audience.seats.turn(after: result, of: seat)
                return turn.map { Response(json: $0) } ?? Response(status: .noContent)
            case (.GET, "/try"):
                guard let own = audience.ownCluster, audience.room.room.play.ownCluster != nil else { fallthrough }
                return own.response(acceptsGzip: request.header("Accept-Encoding")?.contains("gzip") == true)
            default: throw HTTPError(.notFound, "There is only one page here: use the address on the lecturer's screen")
            }
        } catch let refused as AudienceRefusal {
            return HTTPError(.conflict, refused.reason).response
        } catch let error as SeatError {
            return HTTPError(.conflict, error.rawValue).response
        } catch let error as HTTPError {
            return error.response
        }
    }

    func endStreams() { audience.end() }

    /// The answer to a request by an unknown host name. A foreign web page may read it, so it has no address.
    private static let wrongName = Response(
        status: .misdirectedRequest, headers: ["Content-Type": "text/html; charset=utf-8"],
        body: ByteBuffer(
            string: """
                <!doctype html><meta name="viewport" content="width=device-width"><title>raft-tui</title>
                <p>The presentation's page doesn't open by this name. Use the address in digits on the lecturer's screen.
                <p>For the lecturer: the key A shows that address. A tunnel works if it is opened by its own address in \
                digits, or as localhost. Other names are refused, so that no foreign web page can read your screen.
                """))

    private static let wrongCode = Response(
        status: .notFound, headers: ["Content-Type": "text/html; charset=utf-8", "Cache-Control": "no-store"],
        body: ByteBuffer(
            string: """
                <!doctype html><meta name="viewport" content="width=device-width"><title>raft-tui</title>
                <p>This address lacks the right code. Type the whole address from the lecturer's screen, with the part \
                after the last slash.
                """))

    private var page: Response {
        Response(
            headers: [
                "Content-Type": "text/html; charset=utf-8", "Cache-Control": "no-store",
                "Content-Security-Policy":
                    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'; img-src data:",
            ], sharedBody: PageResponder.text)
    }

    /// The page with the scene's style, and its further scripts.
    private static let text: ByteBuffer = {
        func file(_ name: String) -> String {
            guard let text = text_of_file(name) else { preconditionFailure("texts.inc lacks \(name)") }
            return String(cString: text)
        }
        let scripts = [
            "elements", "ring", "space", "network", "motion", "logs", "diagram", "lenses", "futures", "scene",
            "lectern", "node",
            "seat",
        ]
        return ByteBuffer(
            string: file("audience.html").replacing("{{style}}", with: file("scene.css"))
                .replacing("{{scripts}}", with: scripts.map { file("\($0).js") }.joined(separator: "\n")))
    }()

    /// Streams the lecture as server-sent events while the page is open.
    private func events(_ request: WebRequest, isStage: Bool, on channel: any Channel) -> Response {
        let known = cookie(of: request)
        let seat =
            known ?? String(UInt64.random(in: .min ... .max), radix: 36)
            + String(UInt64.random(in: .min ... .max), radix: 36)
        guard
            let (id, signals) = audience.open(
                seat: seat, view: isStage ? .stage : .screen, from: channel.remoteAddress?.ipAddress ?? "")
        else { return HTTPError.unavailable("too many pages are open: try again later").response }
        channel.closeFuture.whenComplete { _ in audience.close(id) }
        var headers: HTTPHeaders = ["Content-Type": "text/event-stream", "Cache-Control": "no-store"]
        if known == nil {
            headers.add(name: "Set-Cookie", value: "seat=\(seat); Path=/; HttpOnly; SameSite=Strict")
        }
        return Response(headers: headers) { writer in
            defer { audience.close(id) }
            for await _ in signals {
                for event in try audience.news(for: id) { try await writer.write(event) }
            }
        }
    }

    private func cookie(of request: WebRequest) -> String? {
        let cookies = (request.header("Cookie") ?? "").split(separator: ";").map { $0.drop { $0 == " " } }
        guard let seat = cookies.first(where: { $0.hasPrefix("seat=") })?.dropFirst(5) else { return nil }
        return (8...32).contains(seat.utf8.count) && seat.allSatisfy(\.isASCII) ? String(seat) : nil
    }

    private func seat(of request: WebRequest) throws -> String {
        do { try guards.hosts.checkOrigin(of: request) } catch {
            throw HTTPError(.forbidden, "This works only at the address on the lecturer's screen. Open that one.")
        }
        guard let seat = cookie(of: request) else { throw AudienceRefusal("Reload the page, and allow its cookie.") }
        return seat
    }

    private func body<Form: Decodable>(of request: WebRequest, bytesMax: Int = 1_000) throws -> Form {
        guard let bytes = request.body, bytes.readableBytes <= bytesMax else {
            throw AudienceRefusal("This is too long.")
        }
        do {
            return try JSONDecoder().decode(Form.self, from: Data(bytes.readableBytesView))
        } catch is DecodingError {
            throw AudienceRefusal("The page sent something else than expected. Reload it.")
        }
    }
}
