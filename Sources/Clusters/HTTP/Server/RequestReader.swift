import DequeModule
import NIOCore
import NIOHTTP1

/// Keeps the bytes that a client has sent, and decodes them on demand. It follows the `Connection` in the pipeline,
/// because SwiftNIO's decoder passes its results to the next handler.
///
/// The decoder gets one line at a time, or a body or a chunk of a known length, so it never sees more than one request.
/// That allows a new decoder after an offer to upgrade the connection, at which SwiftNIO's may stop. Java's HTTP client
/// offers HTTP/2 with its first request.
final class RequestReader: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart

    private enum Place {
        case beforeRequest, requestLine, headers
        /// `length` is the number of bytes that are left; `nil` for chunks.
        case body(length: Int?, offersUpgrade: Bool)
    }

    private var decoder = HTTPRequestDecoder()
    private var place = Place.beforeRequest
    private var chunks = ChunkCursor.start
    private var bytes = ByteBuffer()
    /// The number of `bytes` that the decoder has seen, and still needs.
    private var seen = 0
    private var parts = Deque<HTTPServerRequestPart>()
    /// True once the client has closed its side.
    var isAtEnd = false

    /// The number of bytes that wait to be decoded.
    var backlog: Int { bytes.readableBytes - seen }

    var isInRequest: Bool { if case .beforeRequest = place { false } else { true } }

    func append(_ more: ByteBuffer) {
        guard bytes.readableBytes > 0 else { return bytes = more }
        bytes.discardReadBytes()
        bytes.writeImmutableBuffer(more)
    }

    /// Returns the next part of a request; `nil` if more bytes are needed.
    ///
    /// - Parameter context: The context of the handler before this one.
    func next(_ context: ChannelHandlerContext) throws -> HTTPServerRequestPart? {
        while parts.isEmpty, let length = nextPiece() {
            guard var piece = bytes.getSlice(at: bytes.readerIndex, length: seen + length) else { break }
            _ = try decoder.decode(context: context, buffer: &piece)
            bytes.moveReaderIndex(forwardBy: seen + length - piece.readableBytes)
            seen = piece.readableBytes
        }
        let part = parts.popFirst()
        if case .end? = part { endRequest(context) }
        return part
    }

    /// Returns the number of bytes to decode next; `nil` if there are none.
    private func nextPiece() -> Int? {
        if case .beforeRequest = place {
            // Some clients send an empty line after a body (RFC 9112, 2.2).
            bytes.moveReaderIndex(forwardBy: bytes.readableBytesView.prefix { $0 == 0x0d || $0 == 0x0a }.count)
        }
        guard backlog > 0 else { return nil }
        if case .body(let length, _) = place {
            return length.map { min($0, backlog) } ?? chunks.advance(in: bytes.readableBytesView.dropFirst(seen))
        }
        let lineEnd = bytes.withUnsafeReadableBytes { $0[seen...].firstIndex(of: 0x0a) }
        let length = lineEnd.map { $0 + 1 - seen } ?? backlog
        if case .headers = place { return length }
        place = lineEnd == nil ? .requestLine : .headers
        return encodeOutsideASCII(inNext: length)
    }

    /// Percent-encodes the bytes that the decoder would reject. curl sends a query as it was typed. Returns the new length.
    private func encodeOutsideASCII(inNext length: Int) -> Int {
        guard bytes.withUnsafeReadableBytes({ $0[seen..<seen + length].contains { $0 >= 0x80 } }) else { return length }
        let all = bytes.readableBytesView
        let encoded = all.dropFirst(seen).prefix(length).flatMap { $0 < 0x80 ? [$0] : Array([$0].percentEncoded.utf8) }
        bytes = ByteBuffer(bytes: Array(all.prefix(seen)) + encoded + all.dropFirst(seen + length))
        return encoded.count
    }

    private func endRequest(_ context: ChannelHandlerContext) {
        if case .body(_, offersUpgrade: true) = place {
            decoder.decoderRemoved(context: context)
            decoder = HTTPRequestDecoder()
            decoder.decoderAdded(context: context)
        }
        place = .beforeRequest
        chunks = .start
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var part = unwrapInboundIn(data)
        switch (part, place) {
        case (.head(var head), _):
            head.headers.trimValues()
            place = .body(length: head.contentLength, offersUpgrade: head.headers.contains(name: "upgrade"))
            part = .head(head)
        case (.body(let chunk), .body(let length?, let offersUpgrade)):
            place = .body(length: length - chunk.readableBytes, offersUpgrade: offersUpgrade)
        case (.body, _), (.end, _): break
        }
        parts.append(part)
    }

    /// Ignores the decoder's error, which it also throws.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {}

    func handlerAdded(context: ChannelHandlerContext) { decoder.decoderAdded(context: context) }
    func handlerRemoved(context: ChannelHandlerContext) { decoder.decoderRemoved(context: context) }
}

extension HTTPRequestHead {
    /// The announced size of the body; `nil` if there is none.
    var contentLength: Int? { headers.first(name: "content-length").map { Int($0) ?? .max } }
}

extension HTTPHeaders {
    /// Removes the blanks after each value (RFC 9112, 5). The decoder has removed those before it.
    fileprivate mutating func trimValues() {
        func isBlank(_ byte: UInt8?) -> Bool { byte == 0x20 || byte == 0x09 }
        guard contains(where: { isBlank($0.value.utf8.last) }) else { return }
        self = HTTPHeaders(
            map { name, value in
                let blanks = value.utf8.reversed().prefix(while: isBlank).count
                return (name, String(decoding: value.utf8.dropLast(blanks), as: UTF8.self))
            })
    }
}
