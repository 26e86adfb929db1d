import NIOCore
import NIOHTTP1

/// The life of an HTTP connection. It handles one request at a time: the next one is read when the socket has taken the
/// whole response.
enum ConnectionState {
    /// No byte of a request has arrived. A new connection has less time for its first request.
    case idle(since: NIODeadline, isNew: Bool)
    case readingHead(since: NIODeadline)
    case readingBody(PartialRequest)
    /// The responder has the request.
    case waiting(Framing, since: NIODeadline)
    /// A response of unknown length is under way. `progress` is `nil` while the socket has taken all of it so far.
    case streaming(Framing, progress: NIODeadline?)
    /// The end of the response waits for the socket, which last took a piece at `progress`.
    case sending(isLast: Bool, progress: NIODeadline)
    /// The last response is written, and further input is dropped. Closing with unread bytes would reset the
    /// connection, and lose what is still on its way (RFC 9112, 9.6).
    case lingering(since: NIODeadline)
    case closed

    struct PartialRequest {
        let head: HTTPRequestHead
        let bodyMax: Int
        let since: NIODeadline
        var body = ByteBuffer()
    }

    /// The connection's next step after it has read a part of a request.
    enum Action {
        case readOn
        /// Send `100 Continue`, and read on.
        case invite
        case handle(WebRequest)
    }

    var wantsInput: Bool {
        switch self {
        case .idle, .readingHead, .readingBody: true
        case .waiting, .streaming, .sending, .lingering, .closed: false
        }
    }

    /// The size of the head and the body of a request whose body is still arriving.
    var partialRequestSize: Int {
        if case .readingBody(let request) = self { request.head.size + request.body.readableBytes } else { 0 }
    }

    /// The time at which the request that is arriving began.
    private func requestStart(_ now: NIODeadline) -> NIODeadline {
        switch self {
        case .idle(let since, isNew: true), .readingHead(let since): since
        default: now
        }
    }

    // MARK: - The request

    mutating func noteIncompleteHead(at now: NIODeadline) {
        if case .idle = self { self = .readingHead(since: requestStart(now)) }
    }

    mutating func receive(_ head: HTTPRequestHead, length: Int?, bodyMax: Int, at now: NIODeadline) -> Action {
        guard length ?? 0 <= bodyMax else { return complete(head, body: nil, at: now) }
        self = .readingBody(PartialRequest(head: head, bodyMax: bodyMax, since: requestStart(now)))
        // An HTTP/1.0 client's `Expect` is ignored (RFC 9110, 10.1.1). The responder rejects other expectations.
        let expects = head.version != .http1_0 && head.headers.first(name: "expect")?.lowercased() == "100-continue"
        return expects ? .invite : .readOn
    }

    /// Takes the size of the next chunk.
    mutating func expect(_ size: Int, at now: NIODeadline) -> Action {
        guard case .readingBody(let request) = self else { preconditionFailure("a chunk without a head") }
        let fits = request.body.readableBytes + size <= request.bodyMax
        return fits ? .readOn : complete(request.head, body: nil, at: now)
    }

    /// Takes a piece of the body, or `nil` for its end.
    mutating func receive(_ piece: ByteBuffer?, at now: NIODeadline) -> Action {
        guard case .readingBody(var request) = self else { preconditionFailure("a body without a head") }
        guard let piece else { return complete(request.head, body: request.body, at: now) }
        // Without a second reference, the body grows in place.
        self = .closed
        request.body.writeImmutableBuffer(piece)
        self = .readingBody(request)
        return .readOn
    }

    private mutating func complete(_ head: HTTPRequestHead, body: ByteBuffer?, at now: NIODeadline) -> Action {
        var framing = Framing(for: head)
        // The rest of a body that is too large is never decoded, so no request can follow.
        if body == nil { framing.isLast = true }
        self = .waiting(framing, since: now)
        return .handle(WebRequest(head: head, body: body))
    }

    /// Gives up a malformed request. The connection responds to it, and ends.
    mutating func abandonRequest(at now: NIODeadline) { self = .waiting(Framing(), since: now) }

    // MARK: - The response

    /// Returns how to encode the response; `nil` if no request waits for one.
    mutating func beginResponse(isStream: Bool, isLast: Bool, at now: NIODeadline) -> Framing? {
        guard case .waiting(var framing, _) = self else { return nil }
        // A body without a length and without chunks ends with its connection.
        if isLast || isStream && !framing.hasChunks { framing.isLast = true }
        self = isStream ? .streaming(framing, progress: nil) : .sending(isLast: framing.isLast, progress: now)
        return framing
    }

    /// Returns how to encode the next piece of a stream, or its end; `nil` if the connection has closed.
    mutating func continueStream(isEnd: Bool, at now: NIODeadline) -> Framing? {
        guard case .streaming(let framing, _) = self else { return nil }
        self = isEnd ? .sending(isLast: framing.isLast, progress: now) : .streaming(framing, progress: now)
        return framing
    }

    /// Notes that the socket has taken a piece, and whether that was the last one that was written.
    mutating func noteProgress(isAll: Bool, at now: NIODeadline) {
        switch self {
        case .streaming(let framing, _): self = .streaming(framing, progress: isAll ? nil : now)
        case .sending(let isLast, _) where !isAll: self = .sending(isLast: isLast, progress: now)
        case .sending(let isLast, _): self = isLast ? .lingering(since: now) : .idle(since: now, isNew: false)
        case .idle, .readingHead, .readingBody, .waiting, .lingering, .closed: break
        }
    }

    // MARK: - Timeouts

    /// The time at which the state ends, and the client's error if it does. `nil` while the client only waits for this
    /// node.
    ///
    /// - Parameter mayBeGone: Whether the client has closed its side. It may still read, or may have left.
    func deadline(_ limits: ServiceLimits, mayBeGone: Bool, isStopping: Bool) -> (at: NIODeadline, Complaint?)? {
        switch self {
        case .idle(let since, _) where isStopping: (since + TimeAmount(limits.farewell), nil)
        case .readingHead(let since) where isStopping: (since + TimeAmount(limits.farewell * 2), nil)
        case .readingBody(let request) where isStopping: (request.since + TimeAmount(limits.farewell * 2), nil)
        case .idle(let since, isNew: false): (since + TimeAmount(limits.idle), nil)
        case .idle(let since, isNew: true), .readingHead(let since): (since + TimeAmount(limits.request), .slowRequest)
        case .readingBody(let request): (request.since + TimeAmount(limits.request), .slowRequest)
        case .waiting(_, let since): mayBeGone ? (since + TimeAmount(limits.abandoned), nil) : nil
        case .streaming(_, let progress?), .sending(_, let progress):
            (progress + TimeAmount(limits.answer), .slowReader)
        case .lingering(let since): (since + TimeAmount(isStopping ? limits.farewell : limits.linger), nil)
        case .streaming(_, progress: nil), .closed: nil
        }
    }
}

extension HTTPRequestHead {
    /// The number of bytes in the target and the headers.
    var size: Int { uri.utf8.count + headers.size }
}
