import RaftCore
import RaftEvents

/// Finds the outcomes of commands that end later: transfers of leadership, and changes of members. Other programs' nodes
/// report their own.
package struct OpenCommands: Sendable {
    package struct Outcome: Hashable, Sendable {
        package let command: Command
        /// The sequence number of the command's event.
        package let sequence: UInt64
        package let text: String
        package let isFailure: Bool
    }

    private enum Aim: Sendable {
        /// `isTold` once the leader has asked the target to start an election.
        case leader(NodeID, isTold: Bool)
        case members(adding: NodeSet, removing: NodeSet)
    }

    private struct Open: Sendable {
        let command: Command
        let sequence: UInt64
        var aim: Aim
        /// The leader when the command was given.
        let leader: NodeState?
        /// The configuration that has cancelled a removal since then.
        var cancellation: Configured?
    }

    private typealias Ending = (text: String, isFailure: Bool)

    private var open: [Open] = []

    package static let names: [CommandName] = [.transfer, .add, .remove]
    private static let openMax = 16

    package init() {}

    /// The commands that have no outcome yet.
    package var commands: [Command] { open.map { $0.command } }

    /// Returns the outcomes that an event decides. `state` includes the event.
    package mutating func apply(_ event: Event, given state: ClusterState) -> [Outcome] {
        if case .began = event.kind { open = [] }
        if case .command(let done) = event.kind, let command = done.command, state.shows(.algorithm) {
            begin(command, sequence: event.sequence, state)
        }
        var outcomes: [Outcome] = []
        for index in open.indices.reversed() {
            guard let (text, isFailure) = OpenCommands.ending(of: &open[index], after: event, state) else { continue }
            let ended = open.remove(at: index)
            outcomes.append(Outcome(command: ended.command, sequence: ended.sequence, text: text, isFailure: isFailure))
        }
        return outcomes
    }

    private mutating func begin(_ command: Command, sequence: UInt64, _ state: ClusterState) {
        let aim: Aim
        switch command {
        case .transfer(let reference):
            guard let target = state.node(reference) else { return }
            aim = .leader(target, isTold: false)
        case .members(let added, let removed):
            aim = .members(adding: NodeSet(added), removing: NodeSet(removed.compactMap(state.node)))
        default: return
        }
        let new = Open(command: command, sequence: sequence, aim: aim, leader: state.leader)
        open = open.suffix(OpenCommands.openMax - 1) + [new]
    }

    private static func ending(of open: inout Open, after event: Event, _ state: ClusterState) -> Ending? {
        switch (open.aim, event.kind) {
        case (.leader(let target, let isTold), .node(let node, _, .raft(.transfer(let step))))
        where step.target == target:
            open.aim = .leader(target, isTold: isTold || step.stage == .timeoutNowSent)
            let lack = isTold ? "hadn't taken over" : "hadn't confirmed the whole log"
            return step.stage == .cancelled ? ("\(node) gave up: \(target) \(lack) in time", true) : nil
        case (.leader(let target, _), .node(let node, let term, .raft(.roleChanged(let change))))
        where change.role == .leader && term > open.leader?.term ?? .zero:
            return node == target ? ("\(target) won term \(term)", false) : ("failed: \(node) won term \(term)", true)
        // A watched process may be quicker than the answer to its command.
        case (.leader(let target, _), .command) where open.leader?.id == target:
            return ("\(target) has taken over", false)
        case (.leader(let target, let isTold), _):
            return ending(ofTransferTo: target, isTold: isTold, open.leader, state)
        case (.members(let added, let removed), .node(let node, _, .raft(.changeRejected(let rejected))))
        where rejected.added == added && rejected.removed == removed:
            return ("\(node) refused: \(rejected.reason.sentence)", true)
        // A follower may be catching up through an earlier cancellation.
        case (.members, .node(state.leader?.id, _, .raft(.configured(let configured)))) where configured.kept != nil:
            open.cancellation = configured
            return nil
        case (.members(let added, let removed), _):
            if let kept = open.cancellation?.committedKept(in: state) {
                let isGivenUp = !removed.intersection(kept).isEmpty
                return ("\(isGivenUp ? "not done" : "done"): the removal of \(kept) is cancelled", isGivenUp)
            }
            return ending(ofAdding: added, removing: removed, open.leader, state)
        }
    }

    private static func ending(ofTransferTo target: NodeID, isTold: Bool, _ old: NodeState?, _ state: ClusterState)
        -> Ending?
    {
        guard let old, state[old.id]?.role != .leader else { return nil }
        // A watched process may have asked the target before the command's event.
        if !isTold, state[target]?.role != .candidate {
            return ("failed: \(old.id) stopped leading before it could hand over", true)
        }
        return state[target]?.isRunning == true ? nil : ("failed: \(target) is down", true)
    }

    private static func ending(
        ofAdding added: NodeSet, removing removed: NodeSet, _ old: NodeState?, _ state: ClusterState
    )
        -> Ending?
    {
        guard let leader = state.leader, let members = leader.members, members.isSettled,
            leader.membersIndex <= leader.commit, leader.commitTerm == leader.term
        else { return nil }
        if added.subtracting(members.voters).isEmpty, !removed.contains(where: members.contains) {
            return ("done: the voters are \(members.voters)", false)
        }
        guard let old, leader.term > old.term || leader.id == old.id && leader.membersIndex > old.membersIndex else {
            return nil
        }
        return ("not done: the voters are \(members.voters)", true)
    }
}

extension Configured {
    /// Returns ``kept`` once the leader has committed this configuration.
    fileprivate func committedKept(in state: ClusterState) -> NodeSet? {
        guard let leader = state.leader, leader.commit >= index else { return nil }
        return leader.members?.target == members.target ? kept : nil
    }
}
