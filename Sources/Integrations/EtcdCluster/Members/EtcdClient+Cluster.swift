import Essentials
import HTTP
import NIOCore

extension EtcdClient {
    /// Waits for changes of any keys at a member. Never fails.
    ///
    /// - Parameter revision: The first revision whose changes are reported, from 1.
    /// - Returns: Some changes in the order of their revisions; none if the watch has failed, or if the history from
    ///   `revision` on is no longer known.
    func changes(from revision: UInt64, of member: NodeAddress) -> EventLoopFuture<[StoreChange]> {
        let changes = loop.makePromise(of: [StoreChange].self)
        HTTPClient(loop: loop).connect(to: member) { WatchStream(from: revision, of: member, changes) }
            .whenFailure { _ in changes.succeed([]) }
        return changes.futureResult
    }

    /// Reads a member's keys and values, all in one request.
    ///
    /// - Parameter limit: The maximum number of keys in the response.
    func contents(of member: NodeAddress, limit: Int) -> EventLoopFuture<GatewayAnswer> {
        let body = #"{"key":"AA==","range_end":"AA==","serializable":true,"limit":"\#(limit)"}"#
        return ask(GatewayCall(path: "kv/range", body: body), of: member)
    }

    /// Returns the members according to the member's log, even without a leader.
    func members(at member: NodeAddress) -> EventLoopFuture<[EtcdMember]> {
        change("list", #"{"linearizable":false}"#, at: member)
    }

    /// Adds a member as a learner. etcd rejects this while a link between members is younger than 5 s.
    ///
    /// - Returns: The members after the change.
    func add(_ new: MemberPlan, at member: NodeAddress) -> EventLoopFuture<[EtcdMember]> {
        change("add", #"{"peerURLs":["\#(new.advertisedURL)"],"isLearner":true}"#, at: member)
    }

    /// Makes a learner a voter. etcd rejects this while the member's log is behind.
    func promote(_ id: UInt64, at member: NodeAddress) -> EventLoopFuture<[EtcdMember]> {
        change("promote", #"{"ID":"\#(id)"}"#, at: member)
    }

    /// Removes a member. Its process then ends by itself.
    func remove(_ id: UInt64, at member: NodeAddress) -> EventLoopFuture<[EtcdMember]> {
        change("remove", #"{"ID":"\#(id)"}"#, at: member)
    }

    private func change(_ path: String, _ body: String, at member: NodeAddress) -> EventLoopFuture<[EtcdMember]> {
        ask(GatewayCall(path: "cluster/member/" + path, body: body), of: member).map { $0.members ?? [] }
    }

    /// Transfers leadership.
    ///
    /// - Parameter leader: The address of the current leader. Other members reject the request.
    func transferLeadership(to id: UInt64, at leader: NodeAddress) -> EventLoopFuture<Void> {
        ask(GatewayCall(path: "maintenance/transfer-leadership", body: #"{"targetID":"\#(id)"}"#), of: leader)
            .map { _ in }
    }

    /// Returns the state of a member's database.
    func maintenanceStatus(of member: NodeAddress) -> EventLoopFuture<MaintenanceStatus> {
        ask(GatewayCall(path: "maintenance/status", body: "{}"), of: member, as: MaintenanceStatus.self)
    }
}

/// A member of the cluster, according to its log.
struct EtcdMember: Hashable, Sendable, Decodable {
    var id: UInt64
    /// The member's name; empty before its first start.
    var name: String
    /// The addresses for the other members.
    var peerURLs: [String]
    /// The addresses for clients.
    var clientURLs: [String]
    /// Whether the member isn't a voter yet.
    var isLearner: Bool

    private enum CodingKeys: String, CodingKey {
        case id = "ID"
        case name, peerURLs, clientURLs, isLearner
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        id = try fields.number(.id)
        name = try fields.decodeIfPresent(String.self, forKey: .name) ?? ""
        peerURLs = try fields.decodeIfPresent([String].self, forKey: .peerURLs) ?? []
        clientURLs = try fields.decodeIfPresent([String].self, forKey: .clientURLs) ?? []
        isLearner = try fields.decodeIfPresent(Bool.self, forKey: .isLearner) ?? false
    }
}

/// The status of a member's database, and its view of the cluster.
struct MaintenanceStatus: Hashable, Sendable, Decodable {
    /// The member's id, and the cluster's.
    var (id, cluster): (UInt64, UInt64)
    var version: String
    /// The size of the database in bytes, and the part of it that is in use.
    var (databaseSize, usedSize): (UInt64, UInt64)
    /// The leader's ID; 0 if the member knows no leader.
    var leader: UInt64
    /// The term of the last entry that was applied.
    var term: UInt64
    /// The indices of the last committed and the last applied entry.
    var (commit, applied): (UInt64, UInt64)
    /// Alarms, and "etcdserver: no leader".
    var errors: [String]

    private enum CodingKeys: String, CodingKey {
        case header, version, leader, raftTerm, raftIndex, raftAppliedIndex, dbSize, dbSizeInUse, errors
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        let header = try fields.decode(AnswerHeader.self, forKey: .header)
        (id, cluster) = (header.member, header.cluster)
        version = try fields.decode(String.self, forKey: .version)
        (databaseSize, usedSize) = (try fields.number(.dbSize), try fields.number(.dbSizeInUse))
        (leader, term) = (try fields.number(.leader), try fields.number(.raftTerm))
        (commit, applied) = (try fields.number(.raftIndex), try fields.number(.raftAppliedIndex))
        errors = try fields.decodeIfPresent([String].self, forKey: .errors) ?? []
    }
}
