import Dispatch
import NIOCore
import NIOPosix
import Platform
import Synchronization

/// Resolves host names, each on a thread of its own.
///
/// A lookup can't be cancelled, and that of a stopped container may take ten seconds. NIO's resolver has one queue for
/// all names, in which the retries for a dead peer would delay the living ones.
package final class HostLookup: Sendable {
    package typealias Completion = @Sendable ([SocketAddress]) -> Void

    package static let system: HostLookup = HostLookup(resolve: HostLookup.addresses(of:))

    private let resolve: @Sendable (String) -> [SocketAddress]
    private let waiting = Mutex<[String: [Completion]]>([:])

    package init(resolve: @escaping @Sendable (String) -> [SocketAddress]) { self.resolve = resolve }

    /// Starts a lookup, or joins the one that is running for this name. An unknown name has no addresses.
    package func lookUp(_ name: String, completion: @escaping Completion) {
        let isFirst = waiting.withLock { waiting in
            waiting[name, default: []].append(completion)
            return waiting[name]?.count == 1
        }
        guard isFirst else { return }
        DispatchQueue(label: "lookup").async { [self] in
            let addresses = resolve(name)
            for completion in waiting.withLock({ $0.removeValue(forKey: name) }) ?? [] { completion(addresses) }
        }
    }

    /// Asks the system for a name's addresses, and blocks until it has answered. Their ports are zero.
    package static func addresses(of name: String) -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_protocol = Int32(IPPROTO_TCP)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(name, nil, &hints, &list) == 0, let list else { return [] }
        defer { freeaddrinfo(list) }
        return sequence(first: list) { $0.pointee.ai_next }.compactMap { address(in: $0.pointee) }
    }

    private static func address(in item: addrinfo) -> SocketAddress? {
        var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        guard getnameinfo(item.ai_addr, item.ai_addrlen, &text, socklen_t(NI_MAXHOST), nil, 0, NI_NUMERICHOST) == 0
        else { return nil }
        let bytes = text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
        return try? SocketAddress(ipAddress: String(decoding: bytes, as: UTF8.self), port: 0)
    }
}

extension ClientBootstrap {
    /// Connects to an IP address, or to one of the addresses that a name has now.
    package func connect(resolving host: String, port: Int, on loop: any EventLoop) -> EventLoopFuture<any Channel> {
        if let numeric = try? SocketAddress(ipAddress: host, port: port) { return connect(to: numeric) }
        let addresses = loop.makePromise(of: [SocketAddress].self)
        HostLookup.system.lookUp(host) { addresses.succeed($0) }
        return resolver(RunningLookup(addresses: addresses.futureResult)).connect(host: host, port: port)
    }
}

/// Passes the result of a lookup to NIO, which tries IPv6 and IPv4 in turn (RFC 8305).
private struct RunningLookup: Resolver, Sendable {
    let addresses: EventLoopFuture<[SocketAddress]>

    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { result(.inet, port) }
    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { result(.inet6, port) }
    func cancelQueries() {}

    private func result(_ family: NIOBSDSocket.ProtocolFamily, _ port: Int) -> EventLoopFuture<[SocketAddress]> {
        addresses.map { all in
            all.filter { $0.protocol == family }.map { address in
                var address = address
                address.port = port
                return address
            }
        }
    }
}
