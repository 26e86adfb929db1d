import RaftCore
import RaftEvents

// Which nodes can form a majority, as an observer sees it.

extension ClusterState {
    /// The members according to the leader. Without one, the latest configuration that any node knows.
    package var members: Configuration {
        if let members = leader?.members { return members }
        let known = nodes.filter { $0.members != nil }
        let latest = known.max { ($0.log.end, $0.membersIndex) < ($1.log.end, $1.membersIndex) }
        if let members = latest?.members { return members }
        return nodes.isEmpty ? Configuration(count: 1) : Configuration(nodes.map { Configuration.Member(id: $0.id) })
    }

    /// The nodes that lead and aren't halted, the latest term first. Some may not know that they were replaced.
    package var leaders: [NodeState] { nodes.filter { $0.standing == .leader }.sorted { $0.term > $1.term } }

    /// The nodes that can answer and vote. A node whose state is unknown counts.
    package var workingNodes: NodeSet { workingNodes(among: members) }

    private func workingNodes(among members: Configuration) -> NodeSet {
        NodeSet(nodes.filter { impediment(of: $0, among: members) == nil }.map { $0.id })
    }

    /// The leader that can exchange messages with a majority.
    package var ableLeader: NodeState? { leaders.first { $0.isAwake && canReachMajority($0) } }
    /// Whether some working node can exchange messages with a majority.
    package var hasMajority: Bool { nodes.contains { canLead($0) && hasMajority(around: $0.id) } }

    /// Whether a node can exchange messages with a majority of the members that it knows.
    func hasMajority(around id: NodeID) -> Bool {
        guard let node = self[id] else { return false }
        return tally(of: node, among: NodeSet(nodes.map { $0.id }.filter { isOpen(between: id, and: $0) })).isMajority
    }

    /// Returns the voters of a side of a partition, as the node with the best chance to lead it counts them. Each node
    /// uses the latest members in its own log (paper §6), so two sides may count differently.
    package func tally(of side: NodeSet) -> Tally {
        let candidates = nodes.filter { side.contains($0.id) && canLead($0) }.sorted { $0.log.end > $1.log.end }
        let tallies = candidates.map { node in
            // A link that loses all messages stays broken within a side.
            let reached = side.filter { max(link(from: node.id, to: $0).loss, link(from: $0, to: node.id).loss) < 1 }
            return tally(of: node, among: NodeSet(reached))
        }
        return tallies.first { $0.isMajority } ?? tallies.first ?? Tally(members, yes: [])
    }

    /// A node that knows other members from a newer log refuses its vote (paper §5.4.1).
    private func tally(of node: NodeState, among reached: NodeSet) -> Tally {
        let members = node.members ?? members
        let newer = nodes.filter { $0.members != node.members && $0.log.end > node.log.end && node.role != .leader }
        let voters = workingNodes(among: members).intersection(reached)
        let refusing = NodeSet(newer.map { $0.id }).intersection(voters)
        return Tally(members, yes: voters.subtracting(refusing), no: refusing)
    }

    /// Whether a node leads or could be elected. A leader can commit without its own disk (thesis §10.2.1).
    func canLead(_ node: NodeState) -> Bool {
        node.isUnseen || node.isStarting || node.isAwake && (node.disk == .ok || node.role == .leader)
    }

    func isOpen(between one: NodeID, and other: NodeID) -> Bool {
        !link(from: one, to: other).isBroken && !link(from: other, to: one).isBroken
    }

    /// The groups of nodes between which all links are cut in both directions, ordered by their first node.
    package var groups: [NodeSet] {
        let all = NodeSet(nodes.map { $0.id })
        guard links.values.contains(where: { $0.isCut }) else { return [all] }
        var groups: [NodeSet] = []
        var rest = all
        while let first = rest.first(where: { _ in true }) {
            var group: NodeSet = [first]
            var unvisited = [first]
            while let node = unvisited.popLast() {
                for other in rest.subtracting(group) where !isCutBothWays(node, other) {
                    group.insert(other)
                    unvisited.append(other)
                }
            }
            groups.append(group)
            rest = rest.subtracting(group)
        }
        return groups
    }

    /// Returns the two groups after a partition that cuts `side` off; the present groups if it is `nil`.
    package func groups(cuttingOff side: NodeSet?) -> [NodeSet] {
        guard let side else { return groups }
        let all = NodeSet(nodes.map { $0.id })
        let halves = [all.intersection(side), all.subtracting(side)].filter { !$0.isEmpty }
        return nodes.first.map { side.contains($0.id) } == true ? halves : halves.reversed()
    }

    private func isCutBothWays(_ one: NodeID, _ other: NodeID) -> Bool {
        link(from: one, to: other).isCut && link(from: other, to: one).isCut
    }

    /// Whether a majority can receive a leader's entries, accept them and answer.
    func canReachMajority(_ leader: NodeState) -> Bool {
        let members = leader.members ?? members
        let working = workingNodes(among: members)
        let reached = nodes.filter { working.contains($0.id) && ($0.id == leader.id || isConnected($0, to: leader)) }
        return members.isMajority(NodeSet(reached.map { $0.id }))
    }

    /// Whether a leader reaches a majority over links that hold no messages, and have no heavy loss.
    func hasFreeWayToMajority(_ leader: NodeState) -> Bool {
        let members = leader.members ?? members
        let working = workingNodes(among: members)
        let reached = nodes.filter { node in
            let ways = [link(from: leader.id, to: node.id), link(from: node.id, to: leader.id)]
            return working.contains(node.id) && isConnected(node, to: leader)
                && ways.allSatisfy { !$0.isHeld && $0.loss < LinkState.heavyLoss }
        }
        return members.isMajority(NodeSet(reached.map { $0.id }))
    }

    /// Whether a node's messages arrive at a majority, whatever becomes of the answers.
    func isHeardByMajority(_ node: NodeState) -> Bool {
        let members = node.members ?? members
        let hearers = workingNodes(among: members).filter { !link(from: node.id, to: $0).isBroken }
        return members.isMajority(NodeSet(hearers))
    }

    /// Whether a node can receive a leader's entries, accept them and answer.
    func reaches(_ node: NodeState, from leader: NodeState) -> Bool { node.isAwake && isConnected(node, to: leader) }

    private func isConnected(_ node: NodeState, to leader: NodeState) -> Bool {
        node.term <= leader.term && isOpen(between: node.id, and: leader.id)
    }

    /// Returns the voters that a leader knows to have an entry on disk. It counts itself.
    package func copies(of index: LogIndex, knownTo leader: NodeState) -> Tally {
        let followers = leader.peers.values.filter { $0.isCounted && $0.match >= index }.map { $0.peer }
        let own = !shows(.decisions) || leader.durable >= index ? [leader.id] : []
        return Tally(leader.members ?? members, yes: NodeSet(followers + own))
    }

    /// Returns the copies by which a leader commits; `nil` if they can't be named.
    func copies(for commit: Committed, by leader: NodeState) -> Tally? {
        let tally = copies(of: commit.to, knownTo: leader)
        return tally.yes.count == commit.stored ? tally : nil
    }

    /// Returns the voters that have confirmed a leader for a read (thesis §6.4).
    func confirmations(in round: ReadRoundStep, of leader: NodeState) -> Tally {
        Tally(leader.members ?? members, yes: NodeSet(round.confirmedBy))
    }
}

extension LinkState {
    /// The share of lost messages from which a leader can't be said to be able to commit.
    fileprivate static let heavyLoss = 0.5

    /// True if no new message can cross the link.
    var isBroken: Bool { isCut || loss >= 1 }
}

extension NodeState {
    /// True if the node runs, and is neither paused nor halted.
    var isAwake: Bool { isRunning && !isPaused && halted == nil }
}
