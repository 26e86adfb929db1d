import HostLookup
import NIOCore

/// The address on which a node listens: a host and a port.
package struct Address: Hashable, Sendable {
    /// An IP address such as `127.0.0.1` or `::1`, or a host name.
    package let host: String
    /// The port, 0…65535; zero for any free one.
    package var port: Int

    /// `port` on 127.0.0.1.
    package static func loopback(port: Int) -> Address { Address(host: "127.0.0.1", port: port) }

    private init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    /// Parses an address such as `127.0.0.1:8001`, `[::1]:8001` or `localhost:8001`; `nil` if `text` isn't such an
    /// address.
    package init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":"), let port = UInt16(text[text.index(after: colon)...]) else {
            return nil
        }
        var host = String(text[..<colon])
        if host.hasPrefix("["), host.hasSuffix("]") {
            host = String(host.dropFirst().dropLast())
            guard host.contains(":") else { return nil }
        } else if host.contains(":") {
            return nil
        }
        if host == "localhost" { host = "127.0.0.1" }
        guard (try? SocketAddress(ipAddress: host, port: Int(port))) != nil else { return nil }
        self.init(host: host, port: Int(port))
    }

    /// Parses an address that may also be like `node-2.example:8002`.
    package init?(allowingName text: String) {
        if let numeric = Address(text) {
            self = numeric
            return
        }
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, let port = UInt16(parts[1]), parts[0].count <= 253, !parts[0].contains(".."),
            parts[0].contains(where: \.isLetter),
            parts[0].allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) })
        else { return nil }
        self.init(host: String(parts[0]), port: Int(port))
    }

    package var isLoopback: Bool { !isName && host.hasPrefix("127.") || host == "::1" }
    package var isName: Bool { (try? socketAddress()) == nil }

    /// Returns the IP address on which a node of this name listens; `nil` if the name is unknown. Blocks for the lookup.
    ///
    /// It prefers an address that other machines can reach, and then IPv4.
    package func resolved() -> Address? {
        guard isName else { return self }
        let all = HostLookup.addresses(of: host).compactMap(\.ipAddress).map { Address(host: $0, port: port) }
        let best = all.allSatisfy(\.isLoopback) ? all : all.filter { !$0.isLoopback }
        return best.first { !$0.host.contains(":") } ?? best.first
    }

    func socketAddress() throws -> SocketAddress { try SocketAddress(ipAddress: host, port: port) }
}

extension Address: CustomStringConvertible {
    /// The address in the form that ``init(_:)`` parses.
    package var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
