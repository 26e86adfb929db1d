import ClusterControl
import NIOCore
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica
import RealNode

/// The state of a standalone node that shows that a command has taken effect.
enum OrderEffect: Sendable {
    /// The node has opened, closed or restored its disk, if the command asked for that.
    case settled
    case election(after: Term)
    /// The node has a snapshot up to this index.
    case snapshot(LogIndex)
    case leader(NodeID)
    /// This entry, which changes the members, is committed. `note` describes a further effect of the change.
    case commit(LogPosition, note: String?)

    /// The effect of `orders`, which `host` has yet to carry out.
    init(of orders: [Order], on host: NodeHost) {
        self = .settled
        for case .node(host.id, let intervention) in orders {
            if case .campaign = intervention { self = .election(after: host.replica.term) }
            if case .snapshot = intervention { self = .snapshot(host.replica.memory.node?.applied ?? .zero) }
        }
    }

    /// Waits until the command has taken effect or failed, or until its time is over.
    func result(on host: HostReference) async -> OrderResult {
        // A node needs seconds to read a large store from its disk.
        let patience: Duration = if case .settled = self { .seconds(25) } else { .seconds(5) }
        let end = ContinuousClock.now + patience
        while true {
            guard let result = try? await host.submit({ progress(on: $0) }).get() else {
                return .undecided("the node is stopping: check the result with raft-tui status")
            }
            guard case .undecided = result, .now < end, !Task.isCancelled else { return result }
            try? await Task.sleep(for: .milliseconds(2))
        }
    }

    private func progress(on host: NodeHost) -> OrderResult {
        let id = host.id
        if let failure = host.diskOperationFailure { return .failed(failure) }
        guard host.replica.isSettled else {
            return .undecided("\(id) is still waiting for its disk: check the result with raft-tui status")
        }
        if case .settled = self { return .done }
        guard let node = host.replica.memory.node else {
            return .undecided("\(id) has stopped meanwhile: check the result with raft-tui status")
        }
        let raft = node.raft
        switch self {
        case .settled: return .done
        case .election(let term):
            if raft.currentTerm > term { return .done }
            if raft.role.name == .leader { return .failed("\(id) is already the leader") }
            guard host.replica.memory.standing == .voter else {
                return .failed("\(id) has no vote, so it can't start an election: raft-tui status says why")
            }
            return .failed("\(id) can't start an election during the leader's lease: use transfer \(id.rawValue)")
        case .snapshot(let index):
            if let last = raft.snapshot?.last.index, last >= index { return .done }
            if node.isWritingSnapshot { return .undecided("\(id) is still writing the snapshot: check GET /status") }
            return .failed(
                index == .zero ? "\(id) has not applied any entry yet" : "\(id) has taken no snapshot: check its disk")
        case .leader(let target):
            if raft.leader == target { return .done }
            if let other = raft.leader, other != id { return .failed("\(other) has won instead of \(target): retry") }
            if case .leader(let leadership) = raft.role, leadership.transfer == nil {
                return .failed("\(target) didn't take over in time: check that it runs, and that \(id) reaches it")
            }
            return .undecided("\(id) hasn't heard that \(target) leads: check the result with raft-tui status")
        case .commit(let entry, let note):
            guard raft.commitIndex >= entry.index else {
                return .undecided("no majority has stored the change yet: check the result with raft-tui status")
            }
            let term = raft.log.term(at: entry.index) ?? raft.currentTerm
            guard term == entry.term else {
                return .failed("\(id) lost its leadership before the change was committed: retry")
            }
            return note.map { .doneWithNote($0) } ?? .done
        }
    }
}
