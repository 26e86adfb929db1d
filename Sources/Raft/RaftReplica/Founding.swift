import RaftCore

/// The way of a standalone node from an empty disk into a cluster.
///
/// An empty disk may replace one that has voted or acknowledged entries (thesis §3.8), so it has no vote by itself.
/// All first members together give their disks a vote, in three rounds of ``RollCall``:
///
/// 1. Each reports a random ticket, if it has no log and is in term 0.
/// 2. Each proposes the ``ClusterID`` that follows from all tickets.
/// 3. Each marks its disk with that ID, once all have proposed it. The first election waits until all are marked.
///
/// Only a disk with the cluster's mark counts as a first member's. A node draws a new ticket at each start. So no late
/// answer can give a second disk the mark of a cluster that exists, and the rounds begin again if a node crashes in them.
package struct Founding: Sendable {
    /// The reason why the node is in no cluster yet.
    package enum Obstacle: Hashable, Sendable {
        /// This peer belongs to a cluster with these voters.
        case cluster(of: NodeID, voters: NodeSet)
        /// The disk of this node or peer is meant for a cluster that exists.
        case spareDisk(of: NodeID)
        case otherMembers(of: NodeID, NodeSet)
        /// These peers haven't answered lately.
        case silence(of: NodeSet)
        /// These peers answer, but aren't marked yet.
        case unmarked(NodeSet)
    }

    private let id: NodeID
    private let members: NodeSet
    /// `nil` if this node's disk is meant for a cluster that exists.
    private var ticket: UInt64?
    private var answers: [(call: RollCall, at: Instant)] = []
    private let answerLifetime: Interval
    private let heartbeat: Interval
    /// The time of the next roll call.
    private(set) var deadline: Instant
    /// The incarnation with which the node will follow a leader, once that number is on disk.
    private(set) var nextIncarnation: Incarnation?

    init(_ id: NodeID, among members: NodeSet, ticket: UInt64?, _ timing: Timing, at now: Instant) {
        self.id = id
        self.members = members
        self.ticket = ticket
        answerLifetime = max(.seconds(1), timing.electionTimeout.upperBound)
        heartbeat = timing.heartbeat
        deadline = now
    }

    var peers: NodeSet { members.without(id) }

    /// The pledges of all peers; `nil` while one is missing.
    private var pledges: [RollCall.Pledge]? {
        let all = peers.compactMap { pledge(of: $0) }
        return all.count == peers.count ? all : nil
    }

    private func pledge(of peer: NodeID) -> RollCall.Pledge? {
        guard let call = answers.first(where: { $0.call.from == peer })?.call, call.firstMembers == members else {
            return nil
        }
        return if case .unused(let pledge) = call.disk { pledge } else { nil }
    }

    private var proposal: ClusterID? {
        guard let ticket, let pledges else { return nil }
        return ClusterID(random: pledges.reduce(ticket) { $0 ^ $1.ticket })
    }

    /// The ID that all first members propose; `nil` until they do.
    var agreedID: ClusterID? {
        guard let proposal, pledges?.allSatisfy({ $0.proposal == proposal }) == true else { return nil }
        return proposal
    }

    /// Whether all first members have marked their disks with `mark`, this node's own.
    func isComplete(with mark: ClusterID) -> Bool {
        agreedID == mark && pledges?.allSatisfy { $0.mark == mark } == true
    }

    mutating func note(_ call: RollCall, at now: Instant) {
        answers.removeAll { $0.call.from == call.from }
        answers.insert((call, now), at: answers.firstIndex { $0.call.from > call.from } ?? answers.count)
    }

    /// Returns this node's next roll call, and forgets the answers of silent peers.
    mutating func call(markedWith mark: ClusterID, at now: Instant) -> RollCall {
        answers.removeAll { now - $0.at > answerLifetime }
        deadline = now + heartbeat
        let pledge = ticket.map { RollCall.Pledge(ticket: $0, proposal: proposal ?? ClusterID(), mark: mark) }
        return RollCall(from: id, firstMembers: members, disk: pledge.map { .unused($0) } ?? .spare)
    }

    /// Gives up founding a cluster, in order to follow a leader as `incarnation`.
    mutating func join(as incarnation: Incarnation) {
        ticket = nil
        nextIncarnation = incarnation
    }

    /// The obstacle that the operator must remove first; `nil` if there is none.
    package var obstacle: Obstacle? {
        let calls = answers.map { $0.call }
        for call in calls {
            if case .used(let voters) = call.disk { return .cluster(of: call.from, voters: voters) }
        }
        if ticket == nil { return .spareDisk(of: id) }
        if let call = calls.first(where: { $0.disk == .spare }) { return .spareDisk(of: call.from) }
        if let call = calls.first(where: { $0.firstMembers != members }) {
            return .otherMembers(of: call.from, call.firstMembers)
        }
        let silent = peers.subtracting(NodeSet(calls.map { $0.from }))
        if !silent.isEmpty { return .silence(of: silent) }
        let unmarked = NodeSet(peers.filter { pledge(of: $0)?.mark != proposal })
        return unmarked.isEmpty ? nil : .unmarked(unmarked)
    }
}
