import NIOCore
import NIOHTTP1

/// An HTTP request. A ``RaftEvents/Request`` is a request to the store.
package final class WebRequest: Sendable {
    package let head: HTTPRequestHead
    /// The whole body; `nil` if it is larger than the responder allows.
    package let body: ByteBuffer?
    /// The host name and port in the request. Those of an absolute target count before the header (RFC 9112, 3.2.2).
    let host: String?
    let hostHeaderCount: Int
    /// The path and the query.
    package let target: String
    /// A bit for the length of each header's name. Most headers that a route looks for are missing, and need no search.
    private let nameLengths: UInt64

    init(head: HTTPRequestHead, body: ByteBuffer?) {
        (self.head, self.body) = (head, body)
        var (lengths, hostCount): (UInt64, Int) = (0, 0)
        var host: String?
        for index in head.headers.indices {
            let (name, value) = head.headers[index]
            lengths |= 1 &<< UInt64(name.utf8.count)
            if name.isHeaderName("Host") { (host, hostCount) = (value, hostCount + 1) }
        }
        (nameLengths, hostHeaderCount) = (lengths, hostCount)
        let absolute = WebRequest.parts(ofAbsolute: head.uri)
        (self.host, target) = (absolute?.host ?? host, absolute?.target ?? head.uri)
    }

    /// Returns the parts of an absolute target, as proxies send it.
    private static func parts(ofAbsolute uri: String) -> (host: String, target: String)? {
        let scheme = "http://"
        guard uri.utf8.first != UInt8(ascii: "/"), uri.lowercased().hasPrefix(scheme) else { return nil }
        let rest = uri.dropFirst(scheme.count)
        let end = rest.firstIndex { $0 == "/" || $0 == "?" } ?? rest.endIndex
        return (String(rest[..<end]), rest[end...].hasPrefix("/") ? String(rest[end...]) : "/" + rest[end...])
    }

    /// The value of a header; `nil` if it is missing. Repeated headers are joined by commas.
    package func header(_ name: String) -> String? {
        guard nameLengths & (1 &<< UInt64(name.utf8.count)) != 0 else { return nil }
        var joined: String?
        for index in head.headers.indices {
            let (other, value) = head.headers[index]
            if other.isHeaderName(name) { joined = joined.map { $0 + ", " + value } ?? value }
        }
        return joined
    }
}

extension String {
    /// Compares with a name of letters and hyphens, without regard to case.
    fileprivate func isHeaderName(_ name: String) -> Bool {
        utf8.count == name.utf8.count && (self == name || utf8.elementsEqual(name.utf8) { $0 | 0x20 == $1 | 0x20 })
    }
}
