import NIOHTTP1
import RaftCore

/// The members' IDs, and the headers with which they identify themselves to each other.
struct MemberNames {
    /// The nodes by the ports that they advertise to their peers.
    var ports: [Int: NodeID] = [:]
    private(set) var ids: [NodeID: UInt64] = [:]
    /// The headers of each member's last request that etcd checks before it accepts a message.
    private(set) var headers: [NodeID: [String: String]] = [:]

    private static let checkedHeaders = [
        "X-Server-From", "X-Server-Version", "X-Min-Cluster-Version", "X-Etcd-Cluster-ID", "X-PeerURLs",
    ]

    /// The member that a request comes from; `nil` if the request doesn't name one of the nodes. Remembers its headers.
    mutating func sender(of request: HTTPHeaders) -> NodeID? {
        guard let id = request.first(name: "X-Server-From").flatMap(MemberNames.id) else { return nil }
        let known = node(at: request.first(name: "X-PeerURLs") ?? "") ?? ids.first { $0.value == id }?.key
        guard let node = known else { return nil }
        ids[node] = id
        let checked = MemberNames.checkedHeaders.compactMap { name in request.first(name: name).map { (name, $0) } }
        headers[node] = Dictionary(uniqueKeysWithValues: checked)
        return node
    }

    /// Reads a member ID as etcd writes it.
    static func id(_ text: String) -> UInt64? { UInt64(text, radix: 16) }

    /// The node that advertises one of these URLs.
    private func node(at urls: String) -> NodeID? {
        for url in urls.split(separator: ",") {
            guard let end = url.split(separator: ":").last else { continue }
            if let port = Int(end.prefix { $0 != "/" }), let node = ports[port] { return node }
        }
        return nil
    }
}
