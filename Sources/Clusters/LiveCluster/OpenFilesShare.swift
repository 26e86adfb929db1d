import Basics
import ClusterControl
import Essentials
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
    private static let others = 40

    deinit { release() }

    /// Enlarges the share to what a cluster of this size needs: for each node its event loops, its port, its disk and two
    /// connections to each other node.
    func reserve(nodes: Int, limit: Int = System.raiseOpenFilesLimit()) throws(CommandError) {
        let more = max(0, 9 * nodes + 2 * nodes * (nodes - 1) - count)
        let refusal: String? = Self.total.withLock { total in
            let needed = max(Self.others + total, Self.openCount) + more
            if needed <= limit {
                total += more
                return nil
            }
            let hasOtherCluster = total > count
            let need = hasOtherCluster ? "another cluster needs" : nodes.of("node needs", "nodes need")
            return "only \(limit) open files are allowed, and \(need) \(needed)\(hasOtherCluster ? " in all" : ""): "
                + "raise the limit with ulimit -n \(max(1_024, needed)), or start fewer nodes"
        }
        if let refusal { throw CommandError(refusal) }
        count += more
    }

    func release() {
        Self.total.withLock { $0 -= count }
        count = 0
    }

    /// The number of open files. It includes the connections of HTTP clients, which have no share.
    private static var openCount: Int { (try? FileManager.default.contentsOfDirectory(atPath: "/dev/fd").count) ?? 0 }
}
