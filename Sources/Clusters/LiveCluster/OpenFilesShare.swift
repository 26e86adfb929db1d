import Basics
import ClusterControl
import Platform
import Synchronization

/// A cluster's share of the files that this process may open. SwiftNIO ends the process if an event loop gets none.
///
/// A cluster that is set aside keeps its share, and so does a node that is down, because both can return at any time.
final class OpenFilesShare {
    private var count = 0

    /// The shares of all clusters together.
    private static let total = Mutex(0)
    /// The files for everything else, such as the terminal and a trace.
    private static let others = 28
    /// The files of a cluster's own event loops.
    private static let perCluster = 12
    /// The files of a node's two event loops, its port and its disk.
    private static let perNode = 9
    /// A node's connections to another one.
    private static let perPeer = 2

    deinit { release() }

    /// Enlarges the share to what a cluster of this size needs.
    ///
    /// - Parameter extra: The files that its user needs besides, as for HTTP servers.
    func reserve(nodes: Int, besides extra: Int = 0) throws(CommandError) {
        let connections = Self.perPeer * nodes * (nodes - 1)
        let more = max(0, Self.perCluster + Self.perNode * nodes + connections + extra - count)
        let limit = System.raiseOpenFilesLimit()
        try Self.total.withLock { total throws(CommandError) in
            let needed = Self.others + total + more
            guard needed <= limit else {
                let need = total > count ? "all clusters need" : nodes.of("node needs", "nodes need")
                throw CommandError(
                    "only \(limit) open files are allowed, and \(need) \(needed): "
                        + "raise the limit with ulimit -n \(max(1_024, needed)), or start fewer nodes")
            }
            guard SpareFiles.suffice(for: more) else { throw CommandError(SpareFiles.shortage(for: "more nodes")) }
            total += more
        }
        count += more
    }

    func release() {
        Self.total.withLock { $0 -= count }
        count = 0
    }
}
