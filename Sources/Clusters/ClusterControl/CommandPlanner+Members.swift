import RaftCore
import RaftEvents

// Commands that change the cluster's members (paper §6).

extension CommandPlanner {
    /// The largest number of nodes.
    package static let nodesMax = 9

    mutating func changeMembers(
        adding added: [NodeID], removing references: [NodeReference], _ names: Names
    ) throws(CommandError) -> [Order] {
        let leader = try names.node(.leader)
        guard let clusterState = names.clusterState[leader] else { throw .noLeader }
        let present = clusterState.members ?? Configuration(count: firstCount)
        var removed = NodeSet()
        for reference in references { removed.insert(try member(reference, of: present, names)) }
        let forgetful = NodeSet(names.clusterState.nodes.filter { $0.hasForgottenVotes }.map { $0.id })
        if let node = added.first(where: forgetful.intersection(present.voters).contains) {
            throw CommandError(
                "\(node) has a new disk, but is still a member", remedy: .members(adding: [], removing: [.node(node)]))
        }
        var orders: [Order] = []
        for node in added { orders += try join(node, present, removed) }
        try checkChange(of: present, adding: NodeSet(added), removing: removed, on: clusterState)
        return orders + [.node(leader, .changeMembers(adding: NodeSet(added), removing: removed))]
    }

    private func member(
        _ reference: NodeReference, of present: Configuration, _ names: Names
    ) throws(CommandError) -> NodeID {
        // A member can be removed by its number even if its node no longer exists.
        if case .node(let node) = reference, present.contains(node) { return node }
        let node = try names.node(reference)
        guard present.contains(node) else { throw CommandError("\(node) is not a member") }
        return node
    }

    /// Checks that `node` can become a member, and creates it if it doesn't exist.
    private mutating func join(
        _ node: NodeID, _ present: Configuration, _ removed: NodeSet
    ) throws(CommandError) -> [Order] {
        if removed.contains(node) { throw CommandError("can't add and remove \(node) at once") }
        if present.electorate.contains(node) { throw CommandError("\(node) is already a voter") }
        if present.contains(node) {
            throw CommandError("\(node) is already a learner: it becomes a voter when it has the log")
        }
        if nodes.contains(node) {
            guard faults[node].isAwake else {
                let (state, remedy): (String, NodeAction) =
                    faults[node].isDown ? ("down", .revive) : ("paused", .resume)
                throw CommandError(
                    "\(node) is \(state), so it can't receive the log", remedy: .nodes(remedy, [.node(node)]))
            }
            return []
        }
        let next = Int(nodes.max()?.rawValue ?? 0) + 1
        guard next <= CommandPlanner.nodesMax else {
            throw CommandError("a cluster has at most \(CommandPlanner.nodesMax) nodes")
        }
        guard Int(node.rawValue) == next else {
            throw CommandError("\(node) doesn't exist: the next new node is \(next)")
        }
        let isRestored =
            restoredLatency != untouchedLatency && !allLinks.isEmpty
            && allLinks.allSatisfy { isInEffect(.latency(restoredLatency), on: $0) }
        nodes.append(node)
        layLinks(of: node)
        let newLinks = isRestored ? allLinks.filter { $0.from == node || $0.to == node } : []
        return [.create(node)] + change(newLinks, .latency(restoredLatency)) + start(node)
    }

    private func checkChange(
        of present: Configuration, adding added: NodeSet, removing removed: NodeSet, on leader: NodeState
    ) throws(CommandError) {
        if let target = leader.transferTarget {
            throw CommandError("\(leader.id) is transferring its leadership to \(target): retry later")
        }
        let target = present.target(adding: added, removing: removed)
        if target.isEmpty {
            throw CommandError(
                "can't remove \(present.target): no voter would remain")
        }
        let forgetful = NodeSet(present.voters.filter { leader.peers[$0]?.isCounted == false })
        if target.subtracting(forgetful).count < Configuration.majority(of: target) {
            throw CommandError(
                "too few of \(target) can vote, because the disk of \(forgetful) was wiped: remove and add \(forgetful) first"
            )
        }
        if settings.rules[.oneChangeAtATime] {
            if leader.membersIndex > leader.commit {
                throw CommandError(
                    "another membership change is in progress: entry \(leader.membersIndex) isn't committed yet")
            }
            if !present.isSettled, !present.onlyRemovesLearners(adding: added, removing: removed) {
                let what = present.isJoint ? "joint consensus isn't over yet" : "\(present.learners) is still a learner"
                throw CommandError("another membership change is in progress: \(what)")
            }
        }
        if settings.rules[.configurationAfterOwnCommit], leader.commitTerm != leader.term {
            throw CommandError("\(leader.id) has not committed an entry of its own term yet: retry later")
        }
    }
}
