import HTTP
import RaftCore

/// The members of a running cluster, and their numbers on the screen.
struct MemberList: Sendable {
    struct Member: Hashable, Sendable {
        var id: UInt64
        var name: String
        /// The address for requests; `nil` if the member has no usable one.
        var address: NodeAddress?
        var isLearner: Bool
    }

    private(set) var members: [NodeID: Member] = [:]
    /// The nodes by their member IDs, including removed members.
    private(set) var nodes: [UInt64: NodeID] = [:]
    /// The addresses that the user gave, by the IDs of the members that answer there. They are known to work from this
    /// machine.
    let given: [UInt64: NodeAddress]
    let isSecure: Bool

    static let membersMax = 9

    init(given: [UInt64: NodeAddress], isSecure: Bool) { (self.given, self.isSecure) = (given, isSecure) }

    /// Updates the members. The first members are numbered in the order of their names. Members that join later get the
    /// next free numbers.
    mutating func update(_ list: [EtcdMember]) throws(EtcdFailure) {
        guard list.count <= MemberList.membersMax else {
            throw EtcdFailure("a dashboard shows at most \(MemberList.membersMax) members, not \(list.count)")
        }
        members = [:]
        for member in list.sorted(by: {
            ($0.name.isEmpty ? 1 : 0, $0.name, $0.id) < ($1.name.isEmpty ? 1 : 0, $1.name, $1.id)
        }) {
            guard let node = nodes[member.id] ?? freeNode(in: list) else { continue }
            nodes[member.id] = node
            members[node] = Member(
                id: member.id, name: member.name, address: given[member.id] ?? address(of: member),
                isLearner: member.isLearner)
        }
    }

    /// Returns the lowest number that no member has had. If all were used, returns the number of a removed member.
    private mutating func freeNode(in list: [EtcdMember]) -> NodeID? {
        let all = (1...MemberList.membersMax).map { NodeID($0) }
        if let node = all.first(where: { !nodes.values.contains($0) }) { return node }
        guard let former = nodes.first(where: { known in !list.contains { $0.id == known.key } }) else { return nil }
        nodes[former.key] = nil
        return former.value
    }

    /// Returns the member's first address for clients with the cluster's scheme, so that a cluster with TLS is never
    /// asked without it.
    private func address(of member: EtcdMember) -> NodeAddress? {
        member.clientURLs.lazy.compactMap { try? MemberAddress(parsing: $0) }.first { $0.isSecure == isSecure }?.address
    }

    /// The members as a Raft configuration.
    var configuration: Configuration {
        Configuration(
            members.keys.map { Configuration.Member(id: $0) },
            voters: NodeSet(members.filter { !$0.value.isLearner }.map(\.key)))
    }
}
