import Explanations
import RaftEvents

@testable import ClusterTime
@testable import RaftCore
@testable import RaftReplica
@testable import ScreenContent

// The claims of the headline, compared with the nodes' memory.
extension Truth {
    /// The voters that must be named, because they can't take part.
    package var absentVoters: NodeSet {
        let able = leaders.first { isAwake($0.id) && reachesMajority($0.id) }
        // While the nodes disagree about the members, only those count that vote in all configurations.
        let all = able.map { [$0.configuration] } ?? configurations
        let absent = replicas.keys.filter { node in
            all.allSatisfy { members in
                guard members.electorate.contains(node) else { return false }
                guard working(members).contains(node) else { return true }
                if let able { return !areLinked(node, able.id) }
                let others = working(members).without(node)
                let hubs = others.filter { hub in members.isMajority(NodeSet(others.filter { areLinked(hub, $0) })) }
                return !hubs.isEmpty && !others.contains { areLinked(node, $0) }
            }
        }
        return NodeSet(absent)
    }

    func areLinked(_ one: NodeID, _ other: NodeID) -> Bool { one == other || passes(one, other) && passes(other, one) }

    private func passes(_ from: NodeID, _ to: NodeID) -> Bool {
        !isCut(from, to) && replicas[from]?.links[to].loss != 1
    }

    private var isAnyCommitPossible: Bool { leaders.contains { isAwake($0.id) && reachesMajority($0.id) } }

    private func leadership(of node: NodeID) -> LeaderState? {
        if case .leader(let leadership)? = raft(node)?.role { leadership } else { nil }
    }

    func holds(_ claim: Claim, _ picture: Picture) -> Bool {
        switch claim {
        case .leaderUnknown: return false
        case .preview: return picture.isPreview
        // Findings have their own witness.
        case .violation: return !areAllRulesKept || hasHad(.salvage)
        case .lostCommit: return !areAllRulesKept || hasHad(.salvage) || hasHad(.wipe)
        case .majorityWaitsForUser: return !isAnyCommitPossible && Set(replicas.values.map(\.isTimerHeld)).count == 2
        case .waitsForUser(let defeat, _):
            return !isAnyCommitPossible && replicas.values.contains(where: \.isTimerHeld)
                && defeat.map { !leads($0.candidate, $0.term) } ?? true
        case .waitsForWrite(let node, let term, _, _): return leads(node, term) && raft(node)?.log.last.term != term
        case .leaders(let all): return NodeSet(all.map(\.node)) == NodeSet(leaders.map(\.id)) && all.allSatisfy(holds)
        case .noLeader: return leaders.isEmpty
        case .asksForVotes(let node, let term, let tally, let isRemoved):
            return raft(node)?.role.name == .candidate && raft(node)?.currentTerm == term
                && raft(node).map { isBallot(tally, of: $0) } == true
                && (tally?.yes.isEmpty == false || replicas[node]?.disk == .ok)
                && (!isRemoved || configurations.contains { !$0.contains(node) })
        case .askForPreVotes(let nodes): return nodes.allSatisfy { raft($0)?.role.name == .precandidate }
        case .compete(let nodes, let term, let isSplit):
            return nodes.allSatisfy { competes($0, in: term, isSplit: isSplit) }
        case .absent(let absences, let remainder):
            return absences.allSatisfy(holds) && holds(remainder, without: absences)
        case .links(let words, let fault): return holds(words, fault)
        case .tooSlow(let isHeartbeat): return hasHad(.option) || !isHeartbeat && hasHad(.latency)
        case .waits(let call, let reason): return openCallCount > 0 && holds(reason, of: call)
        case .othersWait(let count, _): return count + 1 == openCallCount
        case .holdsBack(let node, let index, let term):
            guard let leader = raft(node), leader.commitIndex < index, term < leader.currentTerm else { return false }
            return leader.log.term(at: index) == term && leader.configuration.isMajority(copies(of: index, leader))
        case .changesMembers([], _):
            return configurations.contains { !$0.isSettled }
                || replicas.keys.compactMap(raft).contains { $0.configurations.latestIndex > $0.commitIndex }
        case .changesMembers(let learners, let reason):
            return configurations.contains { learners.subtracting($0.learners).isEmpty }
                && learners.allSatisfy { node in reason.map { holds($0, of: node) } ?? isAwake(node) }
        case .handsOver(let node, let target): return leadership(of: node)?.transfer?.target == target
        case .repairs(let node, let followers):
            return leadership(of: node) != nil && followers.allSatisfy { raft($0)?.log.last != raft(node)?.log.last }
        case .areBehind(let followers):
            let committed = leaders.map(\.commitIndex).max() ?? .zero
            return followers.allSatisfy { raft($0).map { $0.log.last.index < committed } == true }
        case .slowNodes(_, let latency):
            return replicas.values.contains { replica in
                replicas.keys.contains { replica.links[$0].latency.upperBound == latency }
            }
        case .sendsSnapshot(let node, let followers):
            let receivers = leadership(of: node)?.peers.filter { $0.installing != nil }.map(\.peer) ?? []
            return followers.allSatisfy(receivers.contains)
        }
    }

    private func holds(_ leader: Claim.Leader) -> Bool {
        guard leads(leader.node, leader.term), leader.isReplaced == (latestLedTerm > leader.term) else { return false }
        let isAble = isAwake(leader.node) && reachesMajority(leader.node)
        return switch leader.ability {
        case nil: true
        case .canCommit: isAble
        case .cannotCommit, .lacksMajority: !isAble
        case .outdated: !isAble && replicas.values.contains { $0.term > leader.term }
        }
    }

    private func competes(_ node: NodeID, in term: Term, isSplit: Bool) -> Bool {
        guard let own = raft(node), own.role.name == .candidate, own.currentTerm == term else { return false }
        let possible = replicas.keys.compactMap(raft).filter { voter in
            let hasVoted = voter.currentTerm == term && voter.votedFor == node
            let isFree = voter.currentTerm < term || voter.votedFor == nil
            return hasVoted || isFree && working(own.configuration).contains(voter.id)
        }
        return !isSplit || !own.configuration.isMajority(NodeSet(possible.map(\.id)))
    }

    private func holds(_ absence: Absence) -> Bool {
        absence.nodes.allSatisfy { node in
            holds(absence.reason, of: node) && configurations.contains { $0.electorate.contains(node) }
        }
    }

    private func holds(_ reason: Absence.Reason, of node: NodeID) -> Bool {
        switch reason {
        case .down: raft(node) == nil
        case .paused: replicas[node]?.memory.isPaused == true
        case .halted: raft(node)?.violation != nil
        case .unreachable, .emptyDisk, .foreignDisk: false
        case .disk(let condition): replicas[node]?.disk == condition
        case .lostDisk, .otherDisk:
            configurations.contains {
                $0.electorate.contains(node) && $0.incarnation(of: node) != raft(node)?.incarnation
            }
        case .cutOff(from: .leader(let leader)):
            leadership(of: leader) != nil && !passes(node, leader) && !passes(leader, node)
        case .oneWay(let leader, let hears):
            leadership(of: leader) != nil && passes(leader, node) == hears && passes(node, leader) != hears
        case .cutOff(from: .others): replicas.keys.contains { isCut(node, $0) && isCut($0, node) }
        case .cutOff(from: .majority), .partlyCutOff:
            configurations.contains { !$0.isMajority(NodeSet(working($0).filter { areLinked(node, $0) })) }
        }
    }

    private func holds(_ remainder: Claim.Remainder, without absences: [Absence]) -> Bool {
        switch remainder {
        case .majority(let tally):
            configurations.contains { members in
                let rest = absences.reduce(members.electorate) { $0.subtracting($1.nodes) }
                return rest.subtracting(working(members)).isEmpty && members.isMajority(rest)
                    && tally.counts(rest, in: members)
            }
        case .uncounted: true
        case .cannotCommit, .noMajority: !isAnyCommitPossible
        case .noMajoritySeen: false
        }
    }

    private func holds(_ words: LinkWords, _ fault: Claim.LinkFault) -> Bool {
        let faulty = replicas.keys.flatMap { sender in
            replicas.keys.filter { receiver in
                guard sender != receiver, let link = replicas[sender]?.links[receiver] else { return false }
                return switch fault {
                case .cut: link.isCut
                case .held: link.isHeld
                case .slow: hasHad(.latency)
                case .lossy: link.loss > 0
                case .losesAll: link.loss >= 1
                }
            }.flatMap { [sender, $0] }
        }
        let named = replicas.keys.filter { words.description.contains("\($0)") }
        return !faulty.isEmpty && named.allSatisfy(faulty.contains)
    }

    private func holds(_ reason: Claim.Wait, of call: String) -> Bool {
        switch reason {
        case .copies(let node, let tally, let isReplaced):
            guard !isReplaced || latestLedTerm > replicas[node]?.term ?? .zero, let leader = raft(node),
                !tally.isMajority
            else { return false }
            let name = call.trimmingPrefix(/The \w+ \w+\s/).prefix { $0 != "…" }
            return leader.log.entries(from: leader.commitIndex.next).enumerated().contains { offset, entry in
                ObservedEntry(entry).shorthand.hasPrefix(name)
                    && tally.counts(
                        copies(of: leader.commitIndex.advanced(by: offset + 1), leader), in: leader.configuration)
            }
        case .confirmation(let node, let isReplaced):
            return !reachesMajority(node) && isReplaced == (latestLedTerm > replicas[node]?.term ?? .zero)
        case .node(let node): return !isAwake(node) || raft(node)?.violation != nil
        case .leader: return leaders.isEmpty
        case .unknown: return true
        }
    }
}
