import RaftEvents

@testable import RaftCore
@testable import RaftReplica
@testable import RaftSimulator
@testable import ScreenContent

/// Remembers the memory of simulated nodes over their latest turns. News is in the past tense, so one of these turns
/// must bear it out.
package struct NewsWitness {
    private var turns: [[NodeID: Raft]] = []

    package init() {}

    package mutating func observe(_ cluster: SimulatedCluster) {
        if turns.count > 2_000 { turns.removeFirst(1_000) }
        turns.append(cluster.world.servers.reduce(into: [:]) { $0[$1.id] = $1.replica.memory.node?.raft })
    }

    /// True also for news about clients and links, which the nodes' memory doesn't show.
    package func hasSeen(_ news: News) -> Bool {
        zip(turns, turns.dropFirst()).reversed().contains { NewsWitness.holds(news, before: $0, after: $1) ?? true }
    }

    /// Compares news with the nodes before and after a turn. Returns `nil` if their memory doesn't decide it.
    package static func holds(_ news: News, before: [NodeID: Raft], after: [NodeID: Raft]) -> Bool? {
        func log(_ node: NodeID) -> Log? { after[node]?.log }
        func names(in raft: Raft?) -> [String] {
            raft.map { $0.log.entries(from: $0.log.firstIndex).map { ObservedEntry($0).words } } ?? []
        }
        switch news {
        case .sent(let node, let entry, _): return log(node)?.term(at: entry.index) == after[node]?.currentTerm
        // The nodes of a line have stored the entry in different turns.
        case .stored(let nodes, let name, _): return nodes.contains { names(in: after[$0]).contains(name) }
        case .committed(let node, let entry, _, let copies, _):
            // A script can kill a leader in the turn of its commit. Only the copies are then left as evidence.
            if let leader = before[node], after[node] == nil {
                return leader.configuration.isMajority(NodeSet(before.filter { $1.log.contains(entry) }.keys))
            }
            let isMajority = copies?.isMajority ?? true
            return before[node]?.commitIndex ?? .zero < entry.index && entry.index <= after[node]?.commitIndex ?? .zero
                && (isMajority || after[node]?.settings.rules != RuleSet.all)
        case .committedOlder(let node, let entry, _):
            return after[node].map { entry.index < $0.commitIndex && entry.term < $0.currentTerm } ?? false
        case .fate(let fate): return holds(fate, among: Array(after.values))
        case .askedAgain(let node, let name): return names(in: after[node]).contains(name)
        case .won(let node, let term, let voters):
            return after[node]?.role.name == .leader
                && voters.compactMap { after[$0] }.allSatisfy { $0.currentTerm != term || $0.votedFor == node }
        case .repaired(let node, let leader, let step):
            guard let follower = after[node], let leader = after[leader] else { return false }
            return holds(step, of: follower, by: leader)
        case .caughtUp(let nodes):
            // The nodes of a run have caught up in different turns.
            return nodes.contains { node in
                after.values.contains { $0.role.name == .leader && $0.log.last == log(node)?.last }
            }
        case .changedVoters(let node, let voters):
            return after[node].map {
                $0.configuration.voters == voters && $0.configurations.latestIndex <= $0.commitIndex
            }
        case .overwritten(let entries, let name, let node):
            return (name?.split(separator: " and ") ?? []).allSatisfy {
                names(in: before[node]).contains(where: $0.hasSuffix)
            }
                && hasRemoved(entries, before: before[node], after: after[node])
        case .askedForPreVotes(let node): return after[node]?.role.name != .follower
        case .askedForVotes(let node, let term, _):
            return after[node]?.currentTerm == term && after[node]?.votedFor == node
        case .stalledAsCandidate(let node, let term, _):
            // A node whose disk fails at this vote is gone within its turn.
            return after[node].map { $0.currentTerm == term && $0.votedFor == node }
                ?? (before[node]?.currentTerm.next == term)
        case .steppedDown(let node, _, _):
            return before[node]?.role.name == .leader && after[node]?.role.name != .leader
        case .reached(_, let node, _, _), .checkedLeadership(let node, _), .confirmedLeader(let node, _):
            return after[node]?.role.name == .leader
        default: return nil
        }
    }

    /// A node of a later term must have committed what decides the fate.
    package static func holds(_ fate: WriteFate, among nodes: [Raft]) -> Bool {
        let entry = fate.entry
        return nodes.contains { node in
            guard node.currentTerm > entry.term else { return false }
            // After a snapshot, the nodes' logs don't show it any more.
            guard node.log.base.index < entry.index else { return true }
            if case .committed(let index) = fate.retry, node.commitIndex < index { return false }
            let isDecided = node.commitIndex >= entry.index
            return switch fate.outcome {
            case .kept, .committed: isDecided && node.log.contains(entry)
            case .lost: isDecided && !node.log.contains(entry)
            case .doomed: !node.log.contains(entry) && node.log.term(at: node.commitIndex) ?? .zero > entry.term
            }
        }
    }

    private static func hasRemoved(_ entries: Range<LogIndex>, before: Raft?, after: Raft?) -> Bool {
        guard let before, let after, entries.upperBound <= before.log.lastIndex.next else { return false }
        return (entries.lowerBound.rawValue..<entries.upperBound.rawValue).map { LogIndex($0) }.allSatisfy {
            before.log.term(at: $0) != after.log.term(at: $0) || !after.settings.rules[.logMatching]
        }
    }

    private static func holds(_ step: RepairStep, of follower: Raft, by leader: Raft) -> Bool {
        guard case .leader(let leadership) = leader.role else { return false }
        let next = leadership.peers.first { $0.peer == follower.id }?.next
        func agree(at index: LogIndex) -> Bool {
            index <= follower.log.base.index || follower.log.term(at: index) == leader.log.term(at: index)
        }
        switch step {
        case .refused(let position, let own):
            return follower.log.term(at: position.index) == own && own != position.term
                && (leader.log.contains(position) || position.index < leader.log.base.index)
        case .wentBack(let index, _): return next == index
        case .refusedAgain(let index, let isMissing, _):
            return next == index && !agree(at: index) && isMissing == (follower.log.lastIndex < index)
        case .sendsMissing(let entries):
            return follower.log.lastIndex.next == entries.lowerBound && agree(at: follower.log.lastIndex)
                && entries.upperBound <= leader.log.lastIndex.next
        case .sendsOthers(let entries):
            return agree(at: entries.lowerBound.previous) && entries.upperBound <= leader.log.lastIndex.next
                && entries.lowerBound <= follower.log.lastIndex
        // The follower has replaced the entry in the same turn.
        case .foundConflict(let index): return agree(at: index.previous) && agree(at: index)
        }
    }
}
