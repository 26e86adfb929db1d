import ClusterTime
import HTTP
import KeyValue
import NIOCore
import Platform
import RaftCore
import RaftEvents

/// A response from a running cluster, or its failure to respond.
enum MemberAnswer: Sendable {
    /// A member's Raft state.
    case raft(NodeID, RaftStatus, requestedAt: Instant)
    /// A member's version, database and alarms.
    case status(NodeID, MaintenanceStatus)
    /// A member can't be reached.
    case lost(NodeID, reason: String)
    /// The cluster's members.
    case members([EtcdMember])
    /// A client's call has ended. `next` is the next page if it has listed keys, and more follow.
    case answered(ClientReturn, next: KeyPage?)
    /// A command was carried out, or has failed.
    case done(Command, failure: String?)
}

/// Passes findings to the thread that converts them to events.
typealias FindingInbox = Inbox<(MemberAnswer, at: Instant)>

/// Requests the state of each member of a running cluster, again and again. Runs on one event loop.
final class MemberPolls {
    private let client: EtcdClient
    private let inbox: FindingInbox
    private let clock: ClusterClock
    private var members: [NodeID: Polled] = [:]
    private var timer: RepeatedTask?
    private var round = 0

    private struct Polled {
        let address: NodeAddress
        var isRequestOpen = false
        var isReachable = true
        /// The number of consecutive failures.
        var failureCount = 0
        /// Whether the member publishes its whole Raft state.
        var isOpen = true
        /// The next round in which the member is asked for its maintenance status instead of its Raft state.
        var statusRound = 0
    }

    /// The time between two rounds of requests. Each request costs a member less than half a millisecond.
    private static let pause = TimeAmount.milliseconds(500)
    /// The number of rounds between two requests for the maintenance status: five seconds.
    private static let statusRounds = 10
    /// The same number for a member that doesn't publish its Raft state: one second.
    private static let quickStatusRounds = 2

    init(client: EtcdClient, inbox: FindingInbox, clock: ClusterClock) {
        (self.client, self.inbox, self.clock) = (client, inbox, clock)
        let polls = NIOLoopBound(self, eventLoop: client.loop)
        timer = client.loop.scheduleRepeatedTask(initialDelay: .zero, delay: MemberPolls.pause) { _ in
            polls.value.beginRound()
        }
    }

    /// Polls these members from now on, and no others.
    func follow(_ addresses: [NodeID: NodeAddress]) {
        members = addresses.reduce(into: [:]) { polled, new in
            let known = members[new.key]
            polled[new.key] = known?.address == new.value ? known : Polled(address: new.value)
        }
        beginRound()
    }

    func end() { timer?.cancel() }

    private func beginRound() {
        for (node, member) in members where !member.isRequestOpen {
            guard round >= member.statusRound else {
                if member.isOpen { requestRaftStatus(node, member.address) }
                continue
            }
            members[node]?.statusRound =
                round + (member.isOpen ? MemberPolls.statusRounds : MemberPolls.quickStatusRounds)
            requestMaintenanceStatus(node, member.address)
        }
        if round % MemberPolls.statusRounds == MemberPolls.statusRounds - 1 { requestMembers() }
        round += 1
    }

    private func requestRaftStatus(_ node: NodeID, _ address: NodeAddress) {
        let requestedAt = clock.now
        handle(client.status(of: address), from: node, at: address) { polls, status in
            polls.inbox.put((.raft(node, status, requestedAt: requestedAt), polls.clock.now))
        }
    }

    private func requestMaintenanceStatus(_ node: NodeID, _ address: NodeAddress) {
        let requestedAt = clock.now
        handle(client.maintenanceStatus(of: address), from: node, at: address) { polls, status in
            polls.inbox.put((.status(node, status), polls.clock.now))
            guard polls.members[node]?.isOpen == false else { return }
            polls.inbox.put((.raft(node, RaftStatus(status), requestedAt: requestedAt), polls.clock.now))
        }
    }

    private func requestMembers() {
        guard let member = members.values.first(where: \.isReachable) else { return }
        let polls = NIOLoopBound(self, eventLoop: client.loop)
        client.members(at: member.address).whenSuccess { members in
            polls.value.inbox.put((.members(members), polls.value.clock.now))
        }
    }

    private func handle<Answer: Sendable>(
        _ answer: EventLoopFuture<Answer>, from node: NodeID, at address: NodeAddress,
        _ take: @escaping @Sendable (MemberPolls, Answer) -> Void
    ) {
        members[node]?.isRequestOpen = true
        let polls = NIOLoopBound(self, eventLoop: client.loop)
        answer.whenComplete { result in
            let own = polls.value
            guard own.members[node]?.address == address else { return }
            own.members[node]?.isRequestOpen = false
            switch result {
            case .success(let answer):
                own.members[node]?.isReachable = true
                own.members[node]?.failureCount = 0
                take(own, answer)
            case .failure(let error): own.fail(node, error)
            }
        }
    }

    private func fail(_ node: NodeID, _ error: any Error) {
        guard let trouble = error as? HTTPClientError else {
            // The member answers, but doesn't publish its Raft state.
            if error is EtcdFailure { members[node]?.isOpen = false }
            return
        }
        members[node]?.failureCount += 1
        // A single late response isn't a failure.
        if trouble == .silent, members[node]?.failureCount == 1 { return }
        guard members[node]?.isReachable == true else { return }
        members[node]?.isReachable = false
        inbox.put((.lost(node, reason: "\(trouble)"), clock.now))
    }
}
