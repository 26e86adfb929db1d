/// The members of a cluster: its voters, its learners, and the incarnation of each member's disk (paper §6, thesis §4).
///
/// A node counts towards a majority only with the incarnation in the configuration (``Rule/rememberIdentity``).
public struct Configuration: Hashable, Sendable {
    /// A node and the incarnation of its disk.
    public struct Member: Hashable, Sendable, Codable {
        public var id: NodeID
        /// The incarnation with which the node became a voter. For a learner, it may still be unknown.
        public var incarnation: Incarnation

        public init(id: NodeID, incarnation: Incarnation = .first) {
            self.id = id
            self.incarnation = incarnation
        }
    }

    /// The voters and learners, in ascending order of their numbers.
    public let members: [Member]
    /// The members that vote and count towards a majority.
    public let voters: NodeSet
    /// In a joint configuration, the previous voters, of which a majority is needed as well (paper §6). Otherwise
    /// empty.
    public let outgoing: NodeSet
    /// The voters after the change in progress. They differ from ``voters`` while learners catch up.
    public let target: NodeSet

    /// Creates a configuration in which all members vote. They must be different nodes.
    public init(_ members: [Member]) {
        self.init(members, voters: NodeSet(members.map { $0.id }))
    }

    /// Creates a configuration. With `outgoing` voters, it is a joint one.
    public init(_ members: [Member], voters: NodeSet, outgoing: NodeSet = [], target: NodeSet? = nil) {
        self.members = members.sorted { $0.id < $1.id }
        self.voters = voters
        self.outgoing = outgoing
        self.target = target ?? voters
        let all = NodeSet(members.map { $0.id })
        precondition(all.count == members.count, "a configuration names each node once")
        precondition(
            voters.union(outgoing).union(self.target).subtracting(all).isEmpty, "every voter is a member")
    }

    /// Creates a configuration of the voters 1…`count` with their first incarnations.
    public init(count: Int) { self.init((1...count).map { Member(id: NodeID($0)) }) }

    /// All nodes that vote. In a joint configuration, both the old and the new voters.
    public var electorate: NodeSet { voters.union(outgoing) }

    /// The members that don't vote yet.
    public var learners: NodeSet { NodeSet(members.lazy.map { $0.id }).subtracting(electorate) }

    /// The voters that the change in progress will remove once its learners have caught up.
    package var leavingVoters: NodeSet { voters.subtracting(target) }

    /// Whether this is a joint configuration, in which two majorities are needed.
    public var isJoint: Bool { !outgoing.isEmpty }

    /// Whether no change is in progress.
    public var isSettled: Bool { !isJoint && target == voters }

    /// The value of ``target`` after a change that adds `added` and removes `removed`. Removing a learner cancels the
    /// removals that wait for it.
    public func target(adding added: NodeSet, removing removed: NodeSet) -> NodeSet {
        target.union(added).union(votersKept(byRemoving: removed)).subtracting(removed)
    }

    /// The voters whose removal is cancelled, because a learner of their change is among `removed`.
    package func votersKept(byRemoving removed: NodeSet) -> NodeSet {
        removed.intersection(learners).isEmpty ? [] : leavingVoters.subtracting(removed)
    }

    /// Whether the change only removes learners. It is then allowed during another change, because that one would never
    /// end if a learner never catches up.
    public func onlyRemovesLearners(adding added: NodeSet, removing removed: NodeSet) -> Bool {
        added.isEmpty && removed.subtracting(learners).isEmpty && !isJoint
    }

    public func contains(_ node: NodeID) -> Bool { incarnation(of: node) != nil }

    /// The incarnation of the disk with which `node` is a member; `nil` if `node` isn't a member.
    public func incarnation(of node: NodeID) -> Incarnation? {
        for member in members where member.id == node { return member.incarnation }
        return nil
    }

    /// Whether `nodes` includes a majority of the voters (paper §5.2); in a joint configuration, of both the old and
    /// the new voters (§6).
    public func isMajority(_ nodes: NodeSet) -> Bool { isQuorum(nodes, Configuration.majority(of:)) }

    /// Whether `nodes` includes at least `size` of the voters; in a joint configuration, of both the old and the new
    /// voters.
    func isQuorum(_ nodes: NodeSet, _ size: (NodeSet) -> Int) -> Bool {
        voters.intersection(nodes).count >= size(voters)
            && (outgoing.isEmpty || outgoing.intersection(nodes).count >= size(outgoing))
    }

    /// The size of a majority of `voters`.
    public static func majority(of voters: NodeSet) -> Int { voters.count / 2 + 1 }

    /// The size of a majority of the voters.
    public var majority: Int { Configuration.majority(of: voters) }

    /// The greatest index that a majority of the voters has reached; in a joint configuration, a majority of both the
    /// old and the new voters (paper §5.4.2, §6). `matched` returns a voter's index. Zero if there are no voters.
    public func index(reachedByMajority matched: (NodeID) -> LogIndex) -> LogIndex {
        index(reachedBy: Configuration.majority(of:), matched)
    }

    /// The greatest index that at least `size` of the voters have reached; in a joint configuration, of both the old
    /// and the new voters.
    func index(reachedBy size: (NodeSet) -> Int, _ matched: (NodeID) -> LogIndex) -> LogIndex {
        let index = Configuration.index(reachedBy: size(voters), of: voters, matched)
        return outgoing.isEmpty
            ? index : min(index, Configuration.index(reachedBy: size(outgoing), of: outgoing, matched))
    }

    /// Counts the voters for each candidate index. Clusters are small, so this needs no sorting or allocation.
    private static func index(reachedBy quorum: Int, of voters: NodeSet, _ matched: (NodeID) -> LogIndex) -> LogIndex {
        var best = LogIndex.zero
        for candidate in voters {
            let index = matched(candidate)
            guard index > best else { continue }
            var reached = 0
            for voter in voters where matched(voter) >= index { reached += 1 }
            if reached >= quorum { best = index }
        }
        return best
    }

    /// Creates a configuration from an untrusted source. Returns `nil` if it is invalid.
    public init?(checking members: [Member], voters: NodeSet, outgoing: NodeSet, target: NodeSet?) {
        let all = NodeSet(members.map { $0.id })
        guard all.count == members.count,
            voters.union(outgoing).union(target ?? voters).subtracting(all).isEmpty
        else { return nil }
        self.init(members, voters: voters, outgoing: outgoing, target: target)
    }
}

extension Configuration: CustomStringConvertible {
    /// `n1,n2,n3`; with a learner, `n1,n2,n3 +n4`; for a joint configuration, `n2,n3,n4 with n1,n2,n3`.
    public var description: String {
        let learning = learners.isEmpty ? "" : learners.map { " +\($0)" }.joined()
        return "\(voters)" + (isJoint ? " with \(outgoing)" : "") + learning
    }
}

/// The configurations of a log: the one at its start, and each later one with the index of its entry. A node uses the
/// latest, committed or not (thesis §4.1).
package struct ConfigurationHistory: Hashable, Sendable {
    struct Change: Hashable, Sendable {
        var index: LogIndex
        var configuration: Configuration
    }

    /// The configuration as of the snapshot's last entry; without a snapshot, the one that the cluster started with.
    private(set) var base: Configuration
    /// The configurations after ``base``, in the order of their entries.
    private(set) var changes: [Change] = []

    /// Collects the configurations that `log` has after `index`. `base` is the configuration at `index`.
    init(base: Configuration, log: Log, after index: LogIndex) {
        self.base = base
        var index = max(index.next, log.firstIndex)
        while index <= log.lastIndex {
            if case .configuration(let configuration) = log[index].payload { append(configuration, at: index) }
            index = index.next
        }
    }

    /// The latest configuration, which the node uses.
    var latest: Configuration { changes.last?.configuration ?? base }

    /// The index of the latest configuration's entry; zero for ``base``.
    package var latestIndex: LogIndex { changes.last?.index ?? .zero }

    /// The configuration as of `index`.
    func configuration(at index: LogIndex) -> Configuration {
        changes.last { $0.index <= index }?.configuration ?? base
    }

    mutating func append(_ configuration: Configuration, at index: LogIndex) {
        changes.append(Change(index: index, configuration: configuration))
    }

    /// Removes the configurations from `index` on.
    mutating func truncate(from index: LogIndex) { changes.removeAll { $0.index >= index } }

    /// Makes the configuration as of `index` the base, because a snapshot includes the log up to there.
    mutating func compact(to index: LogIndex) {
        base = configuration(at: index)
        changes.removeAll { $0.index <= index }
    }
}
