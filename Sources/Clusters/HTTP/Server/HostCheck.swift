import NIOHTTP1

/// Rejects requests that a foreign web page sends through a user's browser. Such a page can reach the node under its
/// own host name if its name server returns the node's address (DNS rebinding), and could then read the responses.
/// Without rebinding it can still send requests whose response it needn't read.
package struct HostCheck: Sendable {
    private let names: Set<String>
    /// Whether any IP address is accepted, because the server listens on all addresses of the machine. This is safe,
    /// because DNS rebinding needs a host name.
    private let acceptsAddresses: Bool
    private let advice: String

    init(host: String, names: [String], advice: String) {
        self.advice = advice
        self.names = Set(
            (["localhost", "127.0.0.1", "[::1]", HostCheck.bracketed(host)] + names).map(HostCheck.normalized))
        acceptsAddresses = ["0.0.0.0", "::", "[::]"].contains(host)
    }

    /// Rejects a request for an unknown host.
    package func check(_ request: WebRequest) throws(HTTPError) {
        // Load balancers check health in this way (RFC 9112, 3.2). A browser always sends the header.
        if request.head.version == .http1_0, request.host == nil { return }
        guard let authority = request.host, !authority.isEmpty, request.hostHeaderCount == 1 else {
            throw HTTPError(.badRequest, "missing or repeated Host header: send one")
        }
        let name = HostCheck.withoutDot(HostCheck.name(of: authority))
        if names.contains(name) || acceptsAddresses && HostCheck.isAddress(name) { return }
        if names.contains(name.lowercased()) || names.contains(HostCheck.normalized(authority)) {
            return
        }
        throw HTTPError(
            .misdirectedRequest,
            "unknown host \(authority.quoted): \(advice)",
            complaint: .foreignHost)
    }

    /// Rejects a write that a page of another origin sends. Browsers send `Origin` with a POST, and `Sec-Fetch-Site`
    /// with every request to this machine. With a GET to another machine they send at most `Referer`, which the page
    /// can suppress. To be safe, don't let browsers reach the server.
    ///
    /// - Parameter mayBeRedirected: Whether another node may have redirected the request. Go's client then sends the
    ///   first URL as `Referer`. That node's name is unknown here, so only the target is compared. A page that imitates
    ///   this gains nothing over one that suppresses the header.
    package func checkOrigin(of request: WebRequest, mayBeRedirected: Bool = false) throws(HTTPError) {
        if let origin = request.header("Origin"), !request.ownOrigins.contains(origin) { throw foreign(origin) }
        if let site = request.header("Sec-Fetch-Site"), site != "same-origin", site != "none" { throw foreign(site) }
        try checkReferer(of: request, mayBeRedirected: mayBeRedirected)
    }

    /// The part of ``checkOrigin(of:mayBeRedirected:)`` that depends on the redirect.
    package func checkReferer(of request: WebRequest, mayBeRedirected: Bool) throws(HTTPError) {
        guard let page = request.header("Referer"), !page.isEmpty else { return }
        let isOwn = request.ownOrigins.contains { page == $0 || page.hasPrefix($0 + "/") }
        guard isOwn || mayBeRedirected && HostCheck.url(page, endsWith: request.target) else { throw foreign(page) }
    }

    /// Compares the decoded bytes, because a redirect may encode more of them.
    private static func url(_ url: String, endsWith target: String) -> Bool {
        let withoutFragment = url.utf8.prefix { $0 != UInt8(ascii: "#") }
        let url = [UInt8](percentEncoded: withoutFragment) ?? Array(withoutFragment)
        let target = [UInt8](percentEncoded: target.utf8) ?? Array(target.utf8)
        return url.suffix(target.count).elementsEqual(target)
    }

    private func foreign(_ origin: String) -> HTTPError {
        HTTPError(
            .forbidden,
            "cross-origin request from \(origin.quoted) rejected: send it without a browser",
            complaint: .foreignOrigin)
    }

    /// The host without its port.
    private static func name(of authority: String) -> String {
        let utf8 = authority.utf8
        guard let colon = utf8.lastIndex(of: UInt8(ascii: ":")) else { return authority }
        let port = utf8[utf8.index(after: colon)...]
        guard port.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }) else { return authority }
        return String(decoding: utf8[..<colon], as: UTF8.self)
    }

    /// A host with or without a port, in lowercase and without a trailing dot.
    private static func normalized(_ authority: String) -> String {
        let name = name(of: authority)
        return (withoutDot(name) + authority.dropFirst(name.count)).lowercased()
    }

    /// A host name without the trailing dot of a fully qualified name.
    private static func withoutDot(_ name: String) -> String {
        guard name.utf8.last == UInt8(ascii: ".") else { return name }
        let rest = String(decoding: name.utf8.dropLast(), as: UTF8.self)
        return isAddress(rest) ? name : rest
    }

    /// The host as it is written before a port: an IPv6 address in brackets.
    private static func bracketed(_ host: String) -> String {
        host.utf8.contains(UInt8(ascii: ":")) && !host.hasPrefix("[") ? "[\(host)]" : host
    }

    /// Whether `name` is an IP address. Host names neither end in a number nor have brackets.
    private static func isAddress(_ name: String) -> Bool {
        if name.hasPrefix("["), name.hasSuffix("]") { return true }
        let parts = name.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }
}

extension WebRequest {
    fileprivate var ownOrigins: [String] { ["http://", "https://"].map { $0 + (host ?? "") } }
}

extension String {
    /// A header's value in quotation marks for an error message, shortened if it is long.
    fileprivate var quoted: String { "'" + prefix(40) + (count > 40 ? "…" : "") + "'" }
}
