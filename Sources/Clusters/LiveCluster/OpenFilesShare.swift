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

    deinit { release() }

    /// Enlarges the share to what a cluster of this size needs: its own event loops, and for each node two more, its port,
    /// its disk, and two connections to each other node.
    ///
    /// - Parameter extra: The files that its user needs besides, as for HTTP servers.
    func reserve(nodes: Int, besides extra: Int = 0) throws(CommandError) {
        let more = max(0, 12 + 9 * nodes + 2 * nodes * (nodes - 1) + extra - count)
        let limit = System.raiseOpenFilesLimit()
        let total = Self.total.withLock { $0 }
        let needed = Self.others + total + more
        guard needed <= limit else {
            let need = total > count ? "all clusters need" : nodes.of("node needs", "nodes need")
            throw CommandError(
                "only \(limit) open files are allowed, and \(need) \(needed): "
                    + "raise the limit with ulimit -n \(max(1_024, needed)), or start fewer nodes")
        }
        guard SpareFiles.suffice(for: more) else { throw CommandError(SpareFiles.shortage(for: "more nodes")) }
        Self.total.withLock { $0 += more }
        count += more
    }

    func release() {
        Self.total.withLock { $0 -= count }
        count = 0
    }
}
