import NIOCore
import NIOHTTP1

/// A part of a request, in the order of arrival.
enum RequestPart {
    /// `length` is the announced size of the body; `nil` if it comes in chunks.
    case head(HTTPRequestHead, length: Int?)
    /// The announced size of the next chunk.
    case chunkSize(Int)
    case body(ByteBuffer)
    case end
}

/// Keeps the bytes that a client has sent, and divides them into requests on demand (RFC 9112, 6.3).
///
/// SwiftNIO decodes only the heads, because it doesn't limit all the bytes that it keeps.
struct RequestReader {
    private enum Place {
        case head
        case body(left: Int)
        case chunks(ChunkDecoder)
        /// No further request is read, and input is dropped.
        case stopped
    }

    let heads: HeadDecoder
    private let limits: HeadLimits
    private var place = Place.head
    private var bytes = ByteBuffer()
    /// True once the client has closed its side.
    var isAtEnd = false

    /// The buffer may have twice the size of its bytes, and this much more.
    private static let spareCapacity = 4 << 10

    init(limits: HeadLimits) {
        self.limits = limits
        heads = HeadDecoder(limits: limits)
    }

    /// The number of bytes that are kept: an incomplete head, or what follows the last part.
    var backlog: Int { bytes.readableBytes }

    var isInRequest: Bool { if case .head = place { heads.hasBegun } else { !isStopped } }

    var isStopped: Bool { if case .stopped = place { true } else { false } }

    mutating func append(_ more: ByteBuffer) {
        guard !isStopped else { return }
        guard bytes.readableBytes > 0 else { return bytes = more }
        bytes.discardReadBytes()
        bytes.writeImmutableBuffer(more)
    }

    /// Drops all bytes, and those that will follow.
    mutating func stop(_ context: ChannelHandlerContext) {
        place = .stopped
        bytes = ByteBuffer()
        heads.reset(context)
    }

    /// Returns the next part of a request; `nil` if more bytes are needed.
    ///
    /// - Parameter context: The context of the handler before ``heads``.
    mutating func next(_ context: ChannelHandlerContext) throws(HTTPError) -> RequestPart? {
        defer { releaseSpareCapacity() }
        switch place {
        case .head:
            guard let (head, headersSize) = try heads.decode(&bytes, context) else { return nil }
            let length = try head.bodyLength
            if head.hasUnsizedBody(isFollowedByBytes: bytes.readableBytes > 0) { throw .missingLength }
            place = length.map(Place.body) ?? .chunks(ChunkDecoder(limits: limits, headersSize: headersSize))
            return .head(head, length: length)
        case .body(left: 0):
            place = .head
            return .end
        case .body(let left):
            guard bytes.readableBytes > 0 else { return nil }
            let piece = bytes.readSlice(upTo: left)
            place = .body(left: left - piece.readableBytes)
            return .body(piece)
        case .chunks(var chunks):
            let part = try chunks.next(from: &bytes)
            place = if case .end? = part { .head } else { .chunks(chunks) }
            return part
        case .stopped: return nil
        }
    }

    /// Prevents a few bytes from keeping the large buffer in which they have arrived.
    private mutating func releaseSpareCapacity() {
        if bytes.readableBytes == 0 {
            bytes = ByteBuffer()
        } else if bytes.storageCapacity > 2 * bytes.readableBytes + RequestReader.spareCapacity {
            bytes = ByteBuffer(bytes: bytes.readableBytesView)
        }
    }
}

extension HTTPRequestHead {
    /// The size of the body; `nil` if it comes in chunks. Throws if a proxy might see another end of it (RFC 9112, 6.1 and
    /// 6.3). The decoder has already rejected a `Content-Length` that is repeated or isn't a number.
    fileprivate var bodyLength: Int? {
        get throws(HTTPError) {
            let length = headers.first(name: "content-length")
            guard headers.contains(name: "transfer-encoding") else { return length.map { Int($0) ?? .max } ?? 0 }
            guard length == nil, version != .http1_0, hasOneFinalChunkedCoding else { throw .ambiguousLength }
            return nil
        }
    }

    /// Whether an HTTP/1.0 client may mean a body to last until it closes the connection (RFC 1945, 7.2.2). A POST often has no
    /// body, as for an increment.
    fileprivate func hasUnsizedBody(isFollowedByBytes: Bool) -> Bool {
        guard version == .http1_0, !headers.contains(name: "content-length") else { return false }
        let showsBody = headers.contains(name: "content-type") || isFollowedByBytes && !isKeepAlive
        return method == .PUT || method == .POST && showsBody
    }

    private var hasOneFinalChunkedCoding: Bool {
        let list = headers["transfer-encoding"].joined(separator: ",")
        // Without this check, the Kelvin sign would count as a k.
        guard list.utf8.allSatisfy({ $0 < 0x80 }) else { return false }
        let codings = list.lowercased().split(separator: ",", omittingEmptySubsequences: false)
        let words = codings.map { $0.split(whereSeparator: \.isWhitespace) }
        return !words.contains([]) && words.firstIndex(of: ["chunked"]) == words.count - 1
    }
}

extension ByteBuffer {
    /// Consumes `length` bytes, or all if there are fewer.
    mutating func readSlice(upTo length: Int) -> ByteBuffer {
        readSlice(length: min(length, readableBytes)) ?? ByteBuffer()
    }
}
