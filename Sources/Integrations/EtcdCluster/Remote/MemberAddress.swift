import HTTP

/// An address at which a member serves clients: `https://10.0.0.1:2379`.
package struct MemberAddress: Hashable, Sendable {
    /// Whether requests use HTTPS.
    package var isSecure: Bool
    package var address: NodeAddress

    package init(_ address: NodeAddress, isSecure: Bool) { (self.address, self.isSecure) = (address, isSecure) }

    /// Parses an address. `isSecure` applies if the text has no scheme.
    package init(parsing text: String, isSecure: Bool = false) throws(EtcdFailure) {
        let parts = text.split(separator: "://", maxSplits: 1)
        let scheme = parts.count == 2 ? parts[0].lowercased() : isSecure ? "https" : "http"
        guard ["http", "https"].contains(scheme), let rest = parts.last,
            let address = try? NodeAddress(parsing: String(rest))
        else { throw EtcdFailure("invalid address '\(text)': use one like http://127.0.0.1:2379") }
        (self.isSecure, self.address) = (scheme == "https", address)
    }
}

extension MemberAddress: CustomStringConvertible {
    package var description: String { "\(isSecure ? "https" : "http")://\(address.authority)" }
}
