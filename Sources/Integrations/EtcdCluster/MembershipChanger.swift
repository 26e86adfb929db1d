import HTTP
import NIOCore
import RaftCore
import Synchronization

/// Changes the members of a running cluster one at a time, because etcd doesn't support more.
struct MembershipChanger: Sendable {
    let client: EtcdClient
    /// The members to ask, the leader first.
    let addresses: [NodeAddress]
    /// The addresses at which the same members listen for other members.
    let peers: [NodeAddress]
    /// Shows whether the change was cancelled.
    let pending: PendingChanges

    /// The delay before a retry.
    private static let pause = TimeAmount.milliseconds(300)
    /// The time limit for all retries.
    private static let timeout = TimeAmount.minutes(2)

    /// Adds a member as a learner, and returns its ID. Waits up to two minutes until all ``peers`` list it: at its
    /// start, the new member asks one of them for the list of members, and exits if it isn't included.
    func add(_ new: MemberPlan) -> EventLoopFuture<UInt64> {
        // Right after a removal, etcd can respond with its result to the addition of the next member.
        attempt(retryingAfter: "not found") { address in
            client.add(new, at: address).flatMapError { error in
                // An earlier attempt has succeeded, but its response was lost.
                guard "\(error)".contains("already exist") else {
                    return client.loop.makeFailedFuture(error)
                }
                return client.members(at: address)
            }
        }.flatMapThrowing { members in
            guard let added = members.first(where: { $0.peerURLs == [new.advertisedURL] }) else {
                throw EtcdFailure("etcd added \(new.node), but doesn't list it")
            }
            return added.id
        }.flatMap { id in
            EventLoopFuture.andAllSucceed(peers.map { learn(of: new, $0) }, on: client.loop).flatMapThrowing {
                guard !pending.hasEnded else { throw EtcdFailure("\(new.node) doesn't join: the cluster was reset") }
                return id
            }
        }
    }

    /// Completes when the member at `peer` lists the new member, or at the time limit.
    private func learn(
        of new: MemberPlan, _ peer: NodeAddress, until end: NIODeadline = .now() + timeout
    ) -> EventLoopFuture<Void> {
        let request = HTTPRequest(target: "/members")
        return HTTPClient(loop: client.loop).ask(request, of: peer).map { answer in
            String(decoding: answer.body, as: UTF8.self).contains(new.advertisedURL)
        }.flatMapErrorThrowing { _ in false }.flatMap { isKnown in
            guard !isKnown, .now() < end else { return client.loop.makeSucceededVoidFuture() }
            return client.loop.flatScheduleTask(in: .milliseconds(50)) { learn(of: new, peer, until: end) }.futureResult
        }
    }

    /// Makes a learner a voter, as soon as its log has caught up.
    func promote(_ id: UInt64) -> EventLoopFuture<Void> {
        attempt { address in
            client.promote(id, at: address).flatMapErrorThrowing { error in
                // An earlier attempt has succeeded, but its response was lost. A learner that isn't ready yet gets the same
                // sentence with another end.
                guard "\(error)".hasSuffix("can only promote a learner member") else { throw error }
                return []
            }
        }.map { _ in }
    }

    /// Removes a member. Also succeeds if it was removed already.
    func remove(_ id: UInt64) -> EventLoopFuture<Void> {
        attempt { address in
            client.remove(id, at: address).flatMapErrorThrowing { error in
                guard "\(error)".contains("not found") else { throw error }
                return []
            }
        }.map { _ in }
    }

    /// Sends a request to the members in turn, until one accepts it. etcd rejects the promotion of a learner whose log
    /// is behind, and new members until all links have been up for five seconds. Both are retried, and so is a request
    /// to a member that is ending.
    private func attempt(
        _ number: Int = 0, until end: NIODeadline = .now() + timeout, retryingAfter other: String = "unhealthy",
        _ ask: @escaping @Sendable (NodeAddress) -> EventLoopFuture<[EtcdMember]>
    ) -> EventLoopFuture<[EtcdMember]> {
        guard !pending.hasEnded else {
            return client.loop.makeFailedFuture(EtcdFailure("the members don't change: the cluster was reset"))
        }
        return ask(addresses[number % addresses.count]).flatMapError { error in
            let reason = "\(error)"
            let isEarly =
                error is HTTPClientError
                || ["unhealthy", "in sync", "leader", "stopped", other].contains { reason.contains($0) }
            guard isEarly, .now() < end, !pending.hasEnded else {
                return client.loop.makeFailedFuture(EtcdFailure("etcd refuses to change its members: \(reason)"))
            }
            return client.loop.flatScheduleTask(in: MembershipChanger.pause) {
                attempt(number + 1, until: end, retryingAfter: other, ask)
            }
            .futureResult
        }
    }
}

/// Membership changes in progress, which are cancelled together.
final class PendingChanges: Sendable {
    private let isOver = Atomic(false)

    var hasEnded: Bool { isOver.load(ordering: .relaxed) }

    func end() { isOver.store(true, ordering: .relaxed) }
}
