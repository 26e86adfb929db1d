import ClusterControl
import Essentials
import HTTP
import NIOCore
import OutsideView
import Platform
import RaftCore
import RaftEvents

// Members start, end, join and leave.

extension EtcdCluster {
    /// Whether a member's process is about to start or to end. Its next orders wait until then.
    func isChanging(_ node: NodeID) -> Bool { starting.contains(node) || killed[node] != nil }

    /// Carries out the orders that have waited for a member.
    private func resumeOrders(of node: NodeID) {
        while !isChanging(node), let next = waitingOrders[node]?.first {
            waitingOrders[node]?.removeFirst()
            carryOut(next, on: node)
        }
        if waitingOrders[node]?.isEmpty == true { waitingOrders[node] = nil }
    }

    func start(_ node: NodeID) {
        // Without a log, a new member would form a cluster of its own.
        if learning[node] != nil, !FileManager.default.fileExists(atPath: data(of: node) + "/member/wal") {
            setDataAside(of: node)
        }
        guard !wiped.contains(node) else { return rejoin(node) }
        starting.insert(node)
        follow(launcher(of: node, isJoining: false)(), changing: .started(node))
    }

    /// Returns a function that starts a member's process.
    ///
    /// - Parameter isJoining: Whether the member was added to a running cluster, and has no data yet.
    private func launcher(of node: NodeID, isJoining: Bool) -> @Sendable () -> EventLoopFuture<Void> {
        let settings = startOptions(of: node)
        let arguments = plan.arguments(for: node, directory: directory.path, options: settings, isJoining: isJoining)
        let (member, log, watchers, changes) = (plan.member(node), log(of: node), watchers, changes)
        return {
            watchers.eventLoop.submit {
                guard !changes.hasEnded else { throw EtcdFailure("\(node) doesn't start: the cluster was reset") }
                try watchers.value.start(member, arguments: arguments, log: log, isJoining: isJoining)
            }
        }
    }

    /// Handles the start of a member's process.
    func noteStart(of node: NodeID, port: Int) {
        wiped.remove(node)
        starting.remove(node)
        observer.start(node, port: port, isJoining: learning[node] != nil)
        resumeOrders(of: node)
    }

    func stop(_ node: NodeID, _ how: CrashKind) {
        guard processes.isRunning(node) else { return noteEnd(of: node, how) }
        killed[node] = how
        processes.kill([node])
        onProxies { $0.dropConnections(of: node) }
    }

    /// Handles the end of a member's process.
    func end(_ node: NodeID, _ exit: MemberExit) {
        if let how = killed.removeValue(forKey: node) {
            noteEnd(of: node, how)
            return resumeOrders(of: node)
        }
        onProxies { $0.dropConnections(of: node) }
        planner.noteFailure(of: node)
        if exit.wasRemoved, !removed.contains(node) {
            // Another client has removed it.
            removed.insert(node)
            finish(.left(node), hasFailed: false)
        }
        if removed.contains(node) {
            // A removed member never gets its vote back: it can only join as a new one.
            setDataAside(of: node)
            return observer.stop(node, .wipe, hasLeft: true)
        }
        // A temporary directory is removed before its logs can be read.
        let advice = directory.isTemporary ? "" : "; see \(log(of: node))"
        observer.emit(.node(node, observer.term(of: node), .failed(reason: "etcd \(exit)\(advice)")))
    }

    private func noteEnd(of node: NodeID, _ how: CrashKind) {
        if how == .wipe { setDataAside(of: node) }
        observer.stop(node, how)
    }

    // MARK: - Data

    private func data(of node: NodeID) -> String { "\(directory.path)/\(node)" }

    private func log(of node: NodeID) -> String { data(of: node) + ".log" }

    /// Moves a member's data out of the way, so that `undo` can restore it.
    private func setDataAside(of node: NodeID) {
        wiped.insert(node)
        // A member that never joined has none.
        guard FileManager.default.fileExists(atPath: data(of: node)) else { return }
        let names = (1...).lazy.map { "\(self.data(of: node)).wiped-\($0)" }
        guard let aside = names.first(where: { !FileManager.default.fileExists(atPath: $0) }) else { return }
        if moveData(of: node, from: data(of: node), to: aside) { setAside[node] = aside }
    }

    @discardableResult
    private func moveData(of node: NodeID, from source: String, to target: String) -> Bool {
        // The log of another directory is read from its start.
        defer { watchers.eventLoop.execute { [watchers] in watchers.value.forget(node) } }
        if Platform.rename(source, target) == 0 { return true }
        refuse("can't move \(source) to \(target): \(SystemError().description.lowercased())")
        return false
    }

    func restoreData(of node: NodeID) {
        wiped.remove(node)
        if let aside = setAside.removeValue(forKey: node) { moveData(of: node, from: aside, to: data(of: node)) }
        observer.restoreDisk(of: node)
    }

    // MARK: - Membership

    /// Changes the membership through the running members; `nil` if none is running.
    ///
    /// - Parameter node: The member that changes. It isn't asked, because it may end before it responds.
    private func membership(changing node: NodeID) -> MembershipChanger? {
        let members = candidates.filter { $0 != node }.map(plan.member)
        guard !members.isEmpty else { return nil }
        return MembershipChanger(
            client: client, addresses: members.map(\.address),
            peers: members.map { NodeAddress(host: $0.address.host, port: $0.peerPort) }, pending: changes)
    }

    /// To etcd, a member that lost its data is a new one: the old one is removed, and the new one joins.
    private func rejoin(_ node: NodeID) {
        guard let membership = membership(changing: node) else {
            if observer.clusterState[node]?.isStarting == true { observer.stop(node, .wipe) }
            planner.noteFailure(of: node)
            return refuse("\(node) lost its data: revive \(node.rawValue) adds it again, while other nodes run")
        }
        let text = "remove \(node.rawValue), add \(node.rawValue): to etcd, a member without its data is a new one"
        observer.emit(.command(CommandDone(remark: text)))
        // The old data can't be used any more.
        if let aside = setAside.removeValue(forKey: node), directory.isTemporary {
            try? FileManager.default.removeItem(atPath: aside)
        }
        join(node, membership, replacing: memberID(of: node))
    }

    func add(_ node: NodeID) {
        joining.remove(node)
        guard let membership = membership(changing: node) else {
            finish(.joined(node, attempt: 0), hasFailed: true)
            return refuse("\(node) can't join: no other node is running")
        }
        join(node, membership)
    }

    /// Adds a member, starts its process, and makes it a voter when its log has caught up.
    ///
    /// - Parameter former: The ID of the member that it replaces, which is removed first.
    private func join(_ node: NodeID, _ membership: MembershipChanger, replacing former: UInt64? = nil) {
        do throws(EtcdFailure) { try openProxies(of: [node]) } catch {
            finish(.joined(node, attempt: 0), hasFailed: true)
            return refuse("\(error)")
        }
        removed.remove(node)
        starting.insert(node)
        lastJoin += 1
        learning[node] = lastJoin
        if !plan.members.contains(node) { plan.members = (plan.members + [node]).sorted() }
        let (launch, member, loop) = (launcher(of: node, isJoining: true), plan.member(node), client.loop)
        let started = afterOtherChanges {
            let removal = former.map(membership.remove) ?? loop.makeSucceededVoidFuture()
            return removal.flatMap { membership.add(member) }.flatMap { id in launch().map { id } }
        }
        follow(started.flatMap(membership.promote), changing: .joined(node, attempt: lastJoin))
    }

    /// Starts a change of the members when the one before it has ended, because etcd supports only one at a time.
    private func afterOtherChanges<Value: Sendable>(
        _ change: @escaping @Sendable () -> EventLoopFuture<Value>
    ) -> EventLoopFuture<Value> {
        let result = (lastChange ?? client.loop.makeSucceededVoidFuture()).flatMap(change)
        lastChange = result.map { _ in }.flatMapErrorThrowing { _ in }
        return result
    }

    func remove(_ node: NodeID) {
        guard let membership = membership(changing: node) else {
            return refuse("\(node) can't be removed: no node is running")
        }
        removed.insert(node)
        let id = memberID(of: node)
        follow(afterOtherChanges { membership.remove(id) }, changing: .left(node))
    }

    /// Handles the end of a membership change. The directory is updated only now, because the program may end before.
    func finish(_ change: MemberTransition, hasFailed: Bool) {
        switch change {
        case .started(let node):
            if hasFailed { noteFailedStart(of: node) }
            return
        case .joined(let node, _) where hasFailed:
            learning[node] = nil
            guard !processes.isRunning(node) else { return }
            // When the node is started next, it is added again.
            wiped.insert(node)
            return noteFailedStart(of: node)
        case .left(let node) where hasFailed: return removed.remove(node)
        case .joined(let node, _): learning[node] = nil
        case .left(let node): plan.members.removeAll { $0 == node }
        }
        do throws(EtcdFailure) { try directory.save(plan) } catch { refuse("\(error)") }
    }

    private func noteFailedStart(of node: NodeID) {
        starting.remove(node)
        planner.noteFailure(of: node)
        if observer.clusterState[node]?.isStarting == true { observer.stop(node, .kill) }
        resumeOrders(of: node)
    }

    // MARK: - Reset

    /// Ends all members, removes their data, and starts the initial ones again.
    func restart() {
        let loop = watchers.eventLoop
        changes.end()
        changes = PendingChanges()
        // Each earlier start has happened then, or will be rejected.
        try? loop.submit {}.wait()
        processes.kill(EtcdPlan.nodes)
        while EtcdPlan.nodes.contains(where: processes.isRunning) { RealTime.sleep(nanoseconds: 1_000_000) }
        let (latency, first) = (timing.latency, NodeSet(planner.nodes))
        try? loop.flatSubmit { [watchers, proxies] in
            for node in EtcdPlan.nodes {
                watchers.value.forget(node)
                proxies.value.dropConnections(of: node)
            }
            proxies.value.resetLinks(latency: latency)
            watchers.value.settle()
            let others = EtcdPlan.nodes.filter { !first.contains($0) }
            return EventLoopFuture.andAllComplete(others.map(proxies.value.close), on: loop)
        }.wait()
        // The remaining sightings are of the old cluster.
        for (sighting, _) in inbox.take() { if case .done = sighting { openOrders -= 1 } }
        for name in (try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? [] {
            try? FileManager.default.removeItem(atPath: "\(directory.path)/\(name)")
        }
        (heldTimers, wiped, removed, joining, starting) = ([], [], [], [], [])
        lastChange = nil
        (setAside, killed, waitingOrders, learning, load) = ([:], [:], [:], [:], nil)
        plan.members = planner.nodes
        begin()
        for node in planner.nodes { start(node) }
    }
}
