import HTTP
import RaftCore

/// The names and ports of a cluster's members. They never change, because etcd stores the ports in the members' data.
struct EtcdPlan: Hashable, Sendable, Codable {
    /// The first port, from which all others follow.
    let port: Int
    /// The cluster's token, from which etcd derives the cluster's ID.
    let token: String
    /// The members, in ascending order.
    var members: [NodeID]

    /// All nodes that a cluster can have. Each has its own ports.
    static let nodes = (1...9).map { NodeID($0) }

    /// A new cluster.
    ///
    /// - Parameter size: The number of members; `nil` for 3.
    init(size: Int?, ports: Ports) throws(EtcdFailure) {
        let size = size ?? 3
        guard 1...EtcdPlan.nodes.count ~= size else {
            throw EtcdFailure("an etcd cluster has 1 to 9 members, not \(size)")
        }
        let token = "raft-tui-\(UInt32.random(in: 0...(.max)))"
        self.init(port: ports.first, token: token, members: Array(EtcdPlan.nodes[..<size]))
    }

    init(port: Int, token: String, members: [NodeID]) {
        (self.port, self.token, self.members) = (port, token, members)
    }

    /// Whether the plan is valid. It may come from a file.
    var isPossible: Bool {
        1...65_000 ~= port && !members.isEmpty && members.allSatisfy(EtcdPlan.nodes.contains) && !token.isEmpty
    }

    /// Returns a member's name and ports.
    func member(_ node: NodeID) -> MemberPlan { MemberPlan(node: node, port: port) }

    /// All ports that a cluster may need, from its first port.
    static func ports(from port: Int) -> [Int] { nodes.flatMap { MemberPlan(node: $0, port: port).ports } }
}

/// The name and ports of one member.
struct MemberPlan: Hashable, Sendable {
    /// The member's number, from 1 to 9.
    let node: NodeID
    /// The first port of the cluster.
    let port: Int

    /// The port for clients, over HTTP and gRPC.
    var clientPort: Int { port + Int(node.rawValue) }
    /// The port that the other members know. A proxy listens there.
    var advertisedPort: Int { port + 10 + Int(node.rawValue) }
    /// The port where the member itself listens to the others, behind the proxy.
    var peerPort: Int { port + 20 + Int(node.rawValue) }

    var ports: [Int] { [clientPort, advertisedPort, peerPort] }

    /// The address at which the member serves clients over HTTP.
    var address: NodeAddress { NodeAddress(host: "127.0.0.1", port: clientPort) }
    /// The address that the other members know, as etcd writes it.
    var advertisedURL: String { "http://127.0.0.1:\(advertisedPort)" }
}

/// The options with which members are started.
struct EtcdOptions: Hashable, Sendable {
    var timing: EtcdTiming
    /// Whether members use pre-votes; `nil` for etcd's default: no in 3.4, yes from 3.5 on.
    var preVote: Bool?
    /// The user's flags. They come last, and override the others.
    var flags: [String] = []
}

extension EtcdPlan {
    /// The arguments that start a member.
    ///
    /// - Parameters:
    ///   - directory: The directory with all members' data.
    ///   - isJoining: Whether the member was added to a running cluster.
    func arguments(
        for node: NodeID, directory: String, options: EtcdOptions, isJoining: Bool = false
    ) -> [String] {
        let member = member(node)
        let clients = member.address.description
        let cluster = members.map { "\($0)=\(self.member($0).advertisedURL)" }.joined(separator: ",")
        let pairs = [
            ("--name", "\(node)"), ("--data-dir", "\(directory)/\(node)"),
            ("--listen-client-urls", clients), ("--advertise-client-urls", clients),
            ("--listen-peer-urls", "http://127.0.0.1:\(member.peerPort)"),
            ("--initial-advertise-peer-urls", member.advertisedURL), ("--initial-cluster", cluster),
            ("--initial-cluster-state", isJoining ? "existing" : "new"), ("--initial-cluster-token", token),
            ("--heartbeat-interval", "\(options.timing.heartbeat)"),
            ("--election-timeout", "\(options.timing.election)"),
            // Version 3.4 has another default format.
            ("--logger", "zap"),
        ]
        let preVote = options.preVote.map { ["--pre-vote=\($0)"] } ?? []
        return pairs.flatMap { [$0, $1] } + preVote + options.flags
    }
}
