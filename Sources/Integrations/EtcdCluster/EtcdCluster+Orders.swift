import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import OutsideView
import RaftCore
import RaftEvents

// How commands are carried out on real members.

extension EtcdCluster {
    /// Returns why etcd doesn't support a capability, or `nil` if it does.
    package func refusal(of capability: Capability) -> CommandError? { EtcdCluster.refusal(of: capability) }

    package static func refusal(of capability: Capability) -> CommandError? {
        switch capability {
        case .calls, .faults, .members, .messages, .clock, .steps, .load, .chaos, .reset: nil
        case .setIfAbsent: .onlyOwnNodes
        case .powerCuts:
            CommandError("etcd's writes are in the system's memory, which a killed process doesn't lose: use kill")
        case .diskFaults: CommandError("the disk of an etcd process can't be made to fail")
        case .preparedDisks: CommandError("only etcd itself writes its data")
        case .snapshots: CommandError("etcd takes snapshots when it wants to: every 10,000 or 100,000 entries")
        case .timers: CommandError("etcd reads its election timeout when it starts: hold-timer must come before that")
        case .firstTimers: nil
        case .timeouts: CommandError("the election timers of etcd processes can't be set: run timeout on several nodes")
        case .rules: CommandError("etcd's safety rules can't be switched off")
        case .options: CommandError("etcd reads its options when it starts: pass them after --")
        case .armedCommands: CommandError("etcd processes don't wait between their steps: use wait")
        case .maintenance: CommandError("compact and defragment are for clusters that run already: raft-tui etcd URL")
        case .goingBack: CommandError("real processes can't go back")
        }
    }

    @discardableResult
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        if let refusal = refusal(of: command.capability(isFirst: !hasStarted)) { throw refusal }
        try check(command)
        let (orders, done) = try planner.plan(command, by: owner, given: clusterState)
        observer.advance(to: clock.now)
        observer.emit(.command(done))
        var call: UInt64?
        for order in orders {
            if case .call(let client, let via) = order { call = startCall(client, via: via) } else { carryOut(order) }
        }
        return call
    }

    /// Rejects commands that the planner allows and etcd doesn't.
    private func check(_ command: Command) throws(CommandError) {
        switch command {
        case .reset where !directory.isTemporary:
            throw CommandError("reset would remove the data in \(directory.path): restart without --data-dir")
        case .speed(let rate) where rate > 1: throw CommandError("etcd can't run faster than real time")
        case .client(let client) where client.request.readMode == .lease:
            throw CommandError("etcd has no lease reads: leave lease out, or run get with local")
        case .client(let client) where client.isRetry:
            throw CommandError("etcd doesn't recognize repeated writes: a retry would be a new write")
        case .members(let added, let removed) where added.count + removed.count > 1:
            throw CommandError("etcd changes one member at a time")
        default: break
        }
    }

    func carryOut(_ order: Order) {
        switch order {
        case .node(let node, let intervention): carryOut(intervention, on: node)
        case .create(let node): joining.insert(node)
        case .clock(let rate): setRate(rate)
        case .step(let count): step(count)
        case .load(let load): setLoad(load)
        case .call(let client, let via): _ = startCall(client, via: via)
        case .restart: restart()
        // Rejected as a capability.
        case .settings: break
        }
    }

    func carryOut(_ intervention: Intervention, on node: NodeID) {
        if intervention.concernsProcess, isChanging(node) {
            waitingOrders[node, default: []].append(intervention)
            return
        }
        switch intervention {
        case .start: if !joining.contains(node) { start(node) }
        case .stop(let how): stop(node, how)
        case .unwipe: restoreData(of: node)
        case .pause:
            pulse { $0.pause(node) }
            observer.emit(.node(node, observer.term(of: node), .paused))
        case .resume:
            pulse { $0.resume(node) }
            observer.emit(.node(node, observer.term(of: node), .resumed))
        case .campaign: campaign(node)
        case .transfer(let target): transferLeadership(from: node, to: target)
        case .changeMembers(let added, let removed):
            for node in added { add(node) }
            for node in removed { remove(node) }
        case .link(let peer, let change): onProxies { $0.apply(change, from: node, to: peer) }
        case .messages(let action, let peer, let messages):
            onProxies { $0.handle(action, messages, from: node, to: peer) }
        case .holdTimer(let isHeld): holdTimer(of: node, isHeld)
        // Rejected as capabilities.
        case .snapshot, .setTimer, .startTimer, .disk, .salvage, .appendNoops: break
        }
    }

    // MARK: - Orders under way

    /// Runs `body` on the proxies' event loop.
    func onProxies(_ body: @escaping @Sendable (PeerProxies) -> Void) {
        follow(proxies.eventLoop.submit { [proxies] in body(proxies.value) })
    }

    /// Changes which members run at the moment.
    func pulse(_ body: @escaping @Sendable (Pulse) -> Void) {
        follow(watchers.eventLoop.submit { [watchers] in body(watchers.value.pulse) })
    }

    /// Counts `work` as an order in progress until it ends. Its failure is reported to the user.
    ///
    /// - Parameter change: The membership change that the work makes.
    func follow(_ work: EventLoopFuture<Void>, changing change: MemberTransition? = nil) {
        openOrders += 1
        work.hop(to: watchers.eventLoop).whenComplete { [watchers] result in
            var failure: EtcdFailure?
            if case .failure(let error) = result { failure = error as? EtcdFailure ?? EtcdFailure("\(error)") }
            watchers.value.put(.done(failure, change))
        }
    }

    // MARK: - Elections

    /// Makes a member start an election. etcd accepts the message from any member.
    private func campaign(_ node: NodeID) {
        let sender = observer.clusterState.leader?.id ?? planner.nodes.first { $0 != node } ?? node
        var message = RaftMessage(type: .timeoutNow)
        (message.from, message.to) = (memberID(of: sender), memberID(of: node))
        // A member is at least in term 1, even if its log wasn't read yet.
        let term = max(observer.term(of: node), Term(1))
        // A candidate accepts the message only with a later term, which makes it a follower.
        message.term = (observer.clusterState[node]?.role == .follower ? term : term.next).rawValue
        let others = candidates.filter { $0 != node }
        follow(
            proxies.eventLoop.flatSubmit { [proxies, message] in
                proxies.value.startElection(of: node, with: message, from: sender, connectedTo: others)
            })
    }

    private func transferLeadership(from leader: NodeID, to target: NodeID) {
        let given = client.transferLeadership(to: memberID(of: target), at: plan.member(leader).address)
        follow(
            given.flatMapErrorThrowing { error in
                throw EtcdFailure(
                    "\(leader) didn't transfer its leadership to \(target): \(error)")
            })
    }

    /// Returns etcd's ID of a member.
    func memberID(of node: NodeID) -> UInt64 {
        observer.memberIDs[node] ?? observer.ids.first { $0.value == node }?.key ?? 0
    }

    // MARK: - Time

    private func setRate(_ rate: Double) {
        clock = clock.changed(toRate: rate)
        observer.emit(.clock(rate: rate))
        onProxies { [clock] in $0.setClock(clock) }
        pulse { [clock] in $0.setClock(clock) }
    }

    /// Lets the members run for `count` ticks, one after the other.
    private func step(_ count: Int) {
        let tick = Interval.milliseconds(timing.heartbeat)
        let begin = clock.now
        clock = ClusterClock(rate: 0, from: begin + Interval(nanoseconds: tick.nanoseconds * Int64(count)))
        follow(
            watchers.eventLoop.flatSubmit { [watchers, proxies, clock] in
                watchers.value.pulse.step(count, of: tick, from: begin, endingWith: clock) {
                    proxies.value.setClock($0)
                }
            })
    }
}

extension Intervention {
    /// Whether it starts or ends a member's process, or needs it.
    fileprivate var concernsProcess: Bool {
        switch self {
        case .start, .stop, .unwipe, .pause, .resume, .holdTimer: true
        default: false
        }
    }
}
