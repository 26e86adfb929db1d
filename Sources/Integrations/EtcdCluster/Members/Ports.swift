import NIOCore
import NIOPosix

/// The ports of this machine that clusters may use.
enum Ports {
    /// The default range. It is below the system's ports for outgoing connections, because such a connection could take
    /// a stopped member's port.
    static let defaultRange = 20_000..<32_000

    /// Returns the first port of a free range for a cluster; `nil` if no range is free.
    static func free(in range: Range<Int>) -> Int? {
        stride(from: range.lowerBound, to: range.upperBound, by: 100).shuffled()
            .first { port in EtcdPlan.ports(from: port).allSatisfy(isFree) }
    }

    /// Whether a program could listen on this port now.
    static func isFree(_ port: Int) -> Bool {
        let listener = try? ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            // Allow ports whose connections have just ended.
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .bind(host: "127.0.0.1", port: port).wait()
        try? listener?.close().wait()
        return listener != nil
    }
}
