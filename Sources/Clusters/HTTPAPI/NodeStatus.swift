import NodeForHTTP
import RaftCore
import RaftEvents

/// The response to `GET /status`.
package struct NodeStatus: Codable, Hashable, Sendable {
    package var node: NodeID
    /// The node's role, or `halted`.
    package var role: StateWord
    /// Whether its vote counts.
    package var isVoter: Bool
    /// Why the node has halted for good; `nil` while it works.
    package var halted: String?
    /// Why the node takes no part in the cluster; `nil` if it does, as far as it knows.
    package var excluded: String?
    /// The cluster ID in hexadecimal digits; `nil` until the first commit, and if there is no ID.
    package var clusterID: String?
    package var term: Term
    /// The leader, if the node knows one.
    package var leader: NodeID?
    /// The leader's HTTP address as `host:port`.
    package var leaderAddress: String?
    /// The index of the last committed entry.
    package var commit: LogIndex
    /// The index of the last applied entry.
    package var applied: LogIndex
    /// The index of the last entry in the log.
    package var last: LogIndex
    /// The index of the last entry in the snapshot.
    package var snapshot: LogIndex?
    /// The members according to the node's log.
    package var members: [NodeID]
    /// The number of keys.
    package var keys: Int
    /// As in ``FaultStatus``.
    package var faults: [String]
    package var undo: [String]
    /// The members with which the cluster began, while they are still its members; otherwise `nil`.
    package var firstMembers: [NodeID]?
    /// `nil` if there are none.
    package var problems: [NodeProblem]?
    /// The voters that keep up with this leader, with itself; `nil` from other nodes.
    package var answeringVoters: [NodeID]?
    /// `nil` unless the disk hangs.
    package var diskHangSeconds: Int?
    /// The members that wait to become voters; `nil` if there are none.
    package var learners: [NodeID]?
    /// The old and the new voters during joint consensus; otherwise `nil`.
    package var jointVoters: [[NodeID]]?

    private enum CodingKeys: String, CodingKey {
        case node, role, halted, excluded, term, leader, commit, applied, last, snapshot, members, keys,
            faults, undo, problems, learners
        case clusterID = "founding"
        case answeringVoters = "answering_voters"
        case diskHangSeconds = "disk_hang_seconds"
        case jointVoters = "joint_voters"
        case firstMembers = "first_members"
        case isVoter = "voter"
        case leaderAddress = "leader_address"
    }

    /// Returns the leader of the highest term; `nil` if no node leads in that term.
    package static func leader(of all: [NodeStatus]) -> NodeStatus? {
        let all = all.filter { $0.excluded == nil }
        let latest = all.map(\.term).max()
        return all.first { $0.role == .leader && $0.term == latest }
    }
}

/// A node's standing faults: those that commands have caused and not undone. While the node is down, its process
/// responds with them to `GET /status`.
package struct FaultStatus: Codable, Hashable, Sendable {
    /// That the node is down, and how to continue; `nil` while it runs.
    var error: String?
    package var node: NodeID
    /// The commands that cause these faults.
    package var faults: [String]
    /// The commands that undo these faults.
    package var undo: [String]
    /// True while the node reads its disk; otherwise `nil`.
    package var starting: Bool?
    /// Whether the disk of a stopped node is wiped; `nil` from 0.8.0, which reports a wipe as a kill.
    package var wiped: Bool?
}
