import NIOHTTP1

/// An error response: a status, and one sentence that says what is wrong, where, and what to do.
package struct HTTPError: Error, Sendable {
    package var status: HTTPResponseStatus
    var reason: String
    /// The key's present value, if that is why the write failed.
    var value: [UInt8]?
    var headers: HTTPHeaders
    /// The kind of client error to count and log, if any.
    package var complaint: Complaint?

    package init(
        _ status: HTTPResponseStatus, _ reason: String, value: [UInt8]? = nil, headers: HTTPHeaders = [:],
        complaint: Complaint? = nil
    ) {
        self.status = status
        self.reason = reason
        self.value = value
        self.headers = headers
        self.complaint = complaint
    }

    package var response: Response {
        Response(json: ErrorBody(reason, present: value), status: status, headers: headers)
    }

    static let malformedRequest = HTTPError(.badRequest, "malformed HTTP request: use HTTP/1.1")

    static let incompleteRequest = HTTPError(.badRequest, "incomplete HTTP request: send all of it before you close")

    static let abandonedRequest = HTTPError(
        .gatewayTimeout,
        "the request timed out, and a write may still be applied: keep the connection open to wait longer"
    )

    static let unfinishedRequest = HTTPError(
        .gatewayTimeout,
        "the node stopped serving before it had an answer, and a write may still be applied: read the key before you retry"
    )

    static let stoppingServer = unavailable("the server is stopping, and nothing was changed: ask another node")

    static let ambiguousLength = HTTPError(
        .badRequest,
        "the length of the body is ambiguous: send one Content-Length, or Transfer-Encoding: chunked with HTTP/1.1")

    static let missingLength = HTTPError(
        .badRequest, "the body has no length, and nothing was changed: send Content-Length, even if it is 0")

    static let malformedChunks = HTTPError(
        .badRequest, "malformed chunk in the body: send each size in hexadecimal digits, and end each line with CRLF")

    static func targetTooLong(_ limits: HeadLimits) -> HTTPError {
        let reason = "the URL is too long: shorten the request line to \(limits.requestLine) bytes, including its CRLF"
        return HTTPError(.uriTooLong, reason, complaint: .tooLarge)
    }

    static func headersTooLong(_ limits: HeadLimits) -> HTTPError {
        let reason =
            "the headers, chunk extensions and trailers are too long: shorten them to \(limits.headers) bytes in all"
        return HTTPError(.requestHeaderFieldsTooLarge, reason, complaint: .tooLarge)
    }

    static func tooManyHeaders(_ limits: HeadLimits) -> HTTPError {
        let reason = "the request has too many headers: send at most \(limits.headerCount)"
        return HTTPError(.requestHeaderFieldsTooLarge, reason, complaint: .tooLarge)
    }

    static func memoryIsFull(_ limits: ServiceLimits) -> HTTPError {
        var error = unavailable(
            "the open requests have reached their limit of \(limits.memory) bytes, and nothing was changed: retry")
        error.complaint = .memoryIsFull
        return error
    }

    package static func tooLarge(_ reason: String) -> HTTPError {
        HTTPError(.payloadTooLarge, reason, complaint: .tooLarge)
    }

    /// Returns the error for a request that can't be served now and has changed nothing, so that the client may retry.
    package static func unavailable(_ reason: String) -> HTTPError {
        HTTPError(.serviceUnavailable, reason, headers: ["Retry-After": "1"])
    }
}
