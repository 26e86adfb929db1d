import NIOCore
import NIOHTTP1

/// The limits of a request's head.
package struct HeadLimits: Sendable {
    /// Maximum size of the request line in bytes, after percent-encoding. The target of a list's next page can have the
    /// longest key twice.
    package var requestLine = 132 << 10
    /// Maximum size of headers, chunk extensions and trailers together, in bytes. After a redirect, a client may repeat
    /// the target in `Referer`.
    package var headers = 256 << 10
    /// Maximum number of headers.
    package var headerCount = 256
}

/// Decodes the heads of a connection's requests. It follows the `Connection` in the pipeline, because SwiftNIO's decoder
/// passes its results to the next handler.
///
/// That decoder doesn't count all the bytes that it keeps, so it gets only bytes that are within the limits. It gets the
/// request line as it arrives, to reject another protocol at once, and the headers when they are complete. Each request
/// has a new decoder, which never sees the body.
final class HeadDecoder: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart

    private let limits: HeadLimits
    /// `nil` between two heads.
    private var decoder: HTTPRequestDecoder?
    /// The number of bytes that were searched for the end of the request line, or of the headers.
    private var searched = 0
    /// The number of bytes that the decoder no longer needs.
    private var decoded = 0
    /// `nil` until the request line is complete.
    private var lineSize: Int?
    private var head: HTTPRequestHead?

    init(limits: HeadLimits) { self.limits = limits }

    /// True once the first byte of a head has arrived.
    var hasBegun: Bool { decoder != nil }

    /// Consumes a head from `bytes` if it is complete. Otherwise returns `nil`, and needs the same bytes again.
    ///
    /// - Parameter context: The context of the handler before this one.
    func decode(_ bytes: inout ByteBuffer, _ context: ChannelHandlerContext) throws(HTTPError)
        -> (head: HTTPRequestHead, headersSize: Int)?
    {
        if !hasBegun { begin(&bytes, context) }
        guard hasBegun else { return nil }
        if lineSize == nil { findEndOfLine(in: &bytes) }
        guard let lineSize, lineSize <= limits.requestLine, let end = endOfHeaders(in: bytes, after: lineSize) else {
            try checkIncompleteHead(bytes, context)
            return nil
        }
        do { try feed(bytes, upTo: end, context) } catch {
            // After the head, the decoder objects only to its framing, which the caller checks.
            guard head != nil else { throw error }
        }
        // The preface of HTTP/2 also ends with an empty line.
        guard var head = head.take() else { throw .malformedRequest }
        reset(context)
        bytes.moveReaderIndex(forwardBy: end)
        head.headers.trimValues()
        // The decoder replaces a byte that isn't UTF-8 with three others.
        let headersSize = max(end - lineSize, head.headers.size)
        guard headersSize <= limits.headers else { throw .headersTooLong(limits) }
        return (head, headersSize)
    }

    /// Drops what the decoder has of a head. The connection also calls this when it closes.
    func reset(_ context: ChannelHandlerContext) {
        decoder.take()?.decoderRemoved(context: context)
        searched = 0
        decoded = 0
        lineSize = nil
    }

    private func begin(_ bytes: inout ByteBuffer, _ context: ChannelHandlerContext) {
        // Some clients send an empty line after a body (RFC 9112, 2.2).
        let emptyLines = bytes.withUnsafeReadableBytes { $0.prefix { $0 == .carriageReturn || $0 == .lineFeed }.count }
        bytes.moveReaderIndex(forwardBy: emptyLines)
        guard bytes.readableBytes > 0 else { return }
        var configuration = NIOHTTPDecoderLimitConfiguration()
        configuration.maxHeaderFieldCount = limits.headerCount
        configuration.maxHeaderFieldSize = .max
        configuration.maxHeaderListSize = .max
        decoder = HTTPRequestDecoder(limitConfiguration: configuration)
        decoder?.decoderAdded(context: context)
    }

    private func findEndOfLine(in bytes: inout ByteBuffer) {
        let lineEnd = bytes.withUnsafeReadableBytes { $0[searched...].firstIndex(of: .lineFeed) }.map { $0 + 1 }
        searched = bytes.encodeOutsideASCII(in: searched..<(lineEnd ?? bytes.readableBytes))
        if lineEnd != nil { lineSize = searched }
    }

    /// Returns the size of the head with the empty line that ends it; `nil` if no such line is within the limit.
    private func endOfHeaders(in bytes: ByteBuffer, after lineSize: Int) -> Int? {
        let unsearched = searched..<min(bytes.readableBytes, lineSize + limits.headers)
        searched = unsearched.upperBound
        return bytes.withUnsafeReadableBytes { unsearched.first(where: $0.endsEmptyLine) }.map { $0 + 1 }
    }

    /// Throws the first error in the order of the bytes, so that the answer doesn't depend on how they arrive.
    private func checkIncompleteHead(_ bytes: ByteBuffer, _ context: ChannelHandlerContext) throws(HTTPError) {
        let lineSize = lineSize ?? bytes.readableBytes
        try feed(bytes, upTo: min(lineSize, limits.requestLine), context)
        guard lineSize <= limits.requestLine else { throw .targetTooLong(limits) }
        guard bytes.readableBytes - lineSize <= limits.headers else { throw .headersTooLong(limits) }
    }

    private func feed(_ bytes: ByteBuffer, upTo end: Int, _ context: ChannelHandlerContext) throws(HTTPError) {
        var piece = bytes
        piece.moveWriterIndex(to: bytes.readerIndex + end)
        piece.moveReaderIndex(forwardBy: decoded)
        do {
            _ = try decoder?.decode(context: context, buffer: &piece)
        } catch HTTPParserError.headerOverflow {
            throw .tooManyHeaders(limits)
        } catch HTTPParserError.invalidContentLength, HTTPParserError.unexpectedContentLength {
            throw .ambiguousLength
        } catch {
            throw .malformedRequest
        }
        decoded = end - piece.readableBytes
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if case .head(let head) = unwrapInboundIn(data) { self.head = head }
    }

    /// Ignores the decoder's error, which it also throws.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {}
}

extension UnsafeRawBufferPointer {
    /// Whether an empty line ends at `index`, which follows a line that isn't empty. A bare line feed counts too, so that
    /// the decoder rejects it at once.
    fileprivate func endsEmptyLine(at index: Int) -> Bool {
        guard self[index] == .lineFeed else { return false }
        return self[self[index - 1] == .carriageReturn ? index - 2 : index - 1] == .lineFeed
    }
}

extension ByteBuffer {
    /// Percent-encodes the bytes that the decoder would reject. curl sends a query as it was typed. Returns the new end of
    /// `range`, which counts from the first readable byte.
    fileprivate mutating func encodeOutsideASCII(in range: Range<Int>) -> Int {
        guard withUnsafeReadableBytes({ $0[range].contains { $0 >= 0x80 } }) else { return range.upperBound }
        let (raw, rest) = withUnsafeReadableBytes { (Array($0[range]), Array($0[range.upperBound...])) }
        moveWriterIndex(to: readerIndex + range.lowerBound)
        for byte in raw { _ = byte < 0x80 ? writeInteger(byte) : writeString([byte].percentEncoded) }
        let end = readableBytes
        writeBytes(rest)
        return end
    }
}

extension HTTPHeaders {
    /// The number of bytes in the names and the values.
    var size: Int { reduce(0) { $0 + $1.name.utf8.count + $1.value.utf8.count } }

    /// Removes the blanks after each value (RFC 9112, 5). The decoder has removed those before it.
    fileprivate mutating func trimValues() {
        guard contains(where: { $0.value.utf8.last?.isBlank ?? false }) else { return }
        self = HTTPHeaders(
            map { name, value in
                let blanks = value.utf8.reversed().prefix(while: \.isBlank).count
                return (name, String(decoding: value.utf8.dropLast(blanks), as: UTF8.self))
            })
    }
}
