import ClusterTime
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport
import RealNode

/// Lifecycle events of a standalone node.
package enum ServerReport: Sendable {
    case started(NodeStarted)
    /// The node has carried out this command, which came over HTTP.
    case ordered(String)
    /// The node's term, role or leader has changed.
    case state(ServerState)
    /// The node has closed a connection, for this reason.
    case hungUp(String)
    /// An event that the node's operator should know.
    case noticed(Event)
    /// A problem with a peer has lasted for some seconds.
    case problem(NodeProblem)
    /// The node can't start, or has stopped because of a failure, for this reason.
    case failed(String)
}

/// The term, role and leader of a node.
package struct ServerState: Hashable, Sendable {
    package let term: Term
    package let role: RoleName
    /// The leader that the node knows.
    package let leader: NodeID?
}

/// Turns the events of a standalone node into reports. Confined to the node's event loop.
final class NodeReporter {
    private let report: (ServerReport) -> Void
    private var lastState: ServerState?
    /// The run whose start was reported last. A second start within one run is that of a new incarnation.
    private var startedRun: UInt64?

    /// The present problems, each with the number of checks that have found it.
    private var ages: [NodeProblem: Int] = [:]

    /// The number of checks after which a problem is reported. Shorter ones are part of every start.
    private static let reportedAge = 3

    init(_ report: @escaping (ServerReport) -> Void) { self.report = report }

    /// Reports each lasting problem once. Call this every second.
    func checkProblems(of host: NodeHost) {
        host.endpoint?.reconnect()
        let problems = host.problems
        ages = problems.reduce(into: [:]) { $0[$1] = ages[$1, default: 0] + 1 }
        for problem in problems where ages[problem] == NodeReporter.reportedAge { report(.problem(problem)) }
    }

    /// Reports what the operator should know of a turn's events, and the node's term, role and leader if one of them has
    /// changed.
    func listen(to host: NodeHost, _ events: [Event.Kind]) {
        for case .node(let node, let term, let event) in events {
            switch event {
            case .failed(let reason): report(.failed(reason))
            case .hungUp(let reason): report(.hungUp(reason))
            case .started where startedRun == host.replica.runCount: break
            case .started(let started):
                startedRun = host.replica.runCount
                report(.started(started))
            default:
                guard event.isForOperator else { continue }
                report(.noticed(Event(at: host.clock.now, sequence: 0, kind: .node(node, term, event))))
            }
        }
        guard let role = host.replica.memory.node?.raft.role.name else { return }
        let state = ServerState(term: host.replica.term, role: role, leader: host.replica.memory.node?.raft.leader)
        guard state != lastState else { return }
        lastState = state
        report(.state(state))
    }
}
