import NIOCore
import NIOPosix

/// The ports of one cluster. While this object exists, no other cluster takes or tests them, although no program may
/// listen on them: a member's ports are free until it has started, and while it is down.
final class Ports: Sendable {
    /// The first port, from which all others follow.
    let first: Int
    /// A UDP socket on the first port, as a lock. It holds for all users, and ends with this process.
    private let lock: any Channel

    /// The default range. It is below the system's ports for outgoing connections, because such a connection could take
    /// a stopped member's port.
    static let defaultRange = 20_000..<32_000

    /// Reserves the ports from `first` on; `nil` if another cluster has them.
    init?(from first: Int) {
        let bootstrap = DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        guard let lock = try? bootstrap.bind(host: "127.0.0.1", port: first).wait() else { return nil }
        (self.first, self.lock) = (first, lock)
    }

    deinit { try? lock.close().wait() }

    /// Reserves ports on which no program listens.
    static func free(in range: Range<Int>) throws(EtcdFailure) -> Ports {
        for first in stride(from: range.lowerBound, to: range.upperBound, by: 100).shuffled() {
            if let ports = Ports(from: first), EtcdPlan.ports(from: first).allSatisfy(isFree) { return ports }
        }
        throw EtcdFailure("no free ports from \(range.lowerBound) on")
    }

    /// Whether a program could listen on this port now. During the test, none can.
    static func isFree(_ port: Int) -> Bool {
        let listener = try? ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            // Allow ports whose connections have just ended.
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .bind(host: "127.0.0.1", port: port).wait()
        try? listener?.close().wait()
        return listener != nil
    }
}
