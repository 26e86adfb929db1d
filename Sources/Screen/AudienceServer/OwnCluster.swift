import CZlib
import HTTP
import NIOCore
import NIOHTTP1

/// The dashboard for browsers, which gives each student a cluster of their own.
package struct OwnCluster: Sendable {
    /// The size of the download and the page's version, for its button.
    package struct Offer: Encodable, Hashable, Sendable {
        var bytes: Int
        var version: String
    }

    private let page: ByteBuffer
    /// The page in the gzip format; `nil` if zlib has failed.
    private let packed: ByteBuffer?
    package let offer: Offer

    /// Returns `nil` for another file than `raft-tui.html`, because the whole network can read it.
    package init?(_ bytes: [UInt8]) {
        let beginning = String(decoding: bytes.prefix(2_000), as: UTF8.self)
        guard beginning.hasPrefix("<!doctype html>"), beginning.contains("<title>raft-tui</title>") else { return nil }
        page = ByteBuffer(bytes: bytes)
        packed = OwnCluster.gzip(bytes).map { ByteBuffer(bytes: $0) }
        // The page's policy has the hash of its script, and the program follows in compressed form.
        let hash = (bytes.prefix(2_000) + bytes.suffix(100_000)).reduce(UInt32(0)) { $0 &* 31 &+ UInt32($1) }
        offer = Offer(bytes: (packed ?? page).readableBytes, version: "\(bytes.count)-\(String(hash, radix: 36))")
    }

    /// Its address has the version, so browsers can keep it. Its policy allows WebAssembly, and no connection.
    func response(acceptsGzip: Bool) -> Response {
        var headers: HTTPHeaders = [
            "Content-Type": "text/html; charset=utf-8", "Cache-Control": "public, max-age=31536000, immutable",
            "Vary": "Accept-Encoding",
            "Content-Security-Policy":
                "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:; "
                + "style-src 'unsafe-inline'; img-src data:",
        ]
        guard acceptsGzip, let packed else { return Response(headers: headers, sharedBody: page) }
        headers.add(name: "Content-Encoding", value: "gzip")
        return Response(headers: headers, sharedBody: packed)
    }

    /// Most of the page is a compressed program in base 64. Huffman codes alone undo that, in milliseconds.
    private static func gzip(_ bytes: [UInt8]) -> [UInt8]? {
        var stream = z_stream()
        // 16 more window bits ask for the gzip format.
        let start = deflateInit2_(
            &stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_HUFFMAN_ONLY, ZLIB_VERSION,
            Int32(MemoryLayout<z_stream>.size))
        guard start == Z_OK else { return nil }
        defer { deflateEnd(&stream) }
        var input = bytes
        var output = [UInt8](repeating: 0, count: Int(deflateBound(&stream, UInt(bytes.count))))
        let status = input.withUnsafeMutableBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                stream.next_in = input.baseAddress
                stream.avail_in = UInt32(clamping: input.count)
                stream.next_out = output.baseAddress
                stream.avail_out = UInt32(clamping: output.count)
                return deflate(&stream, Z_FINISH)
            }
        }
        return status == Z_STREAM_END ? Array(output.prefix(Int(stream.total_out))) : nil
    }
}
