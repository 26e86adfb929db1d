import KeyValue
import RaftCore
import RaftEvents

/// The cluster as its clients see it: their calls and answers, removed entries, and how long the cluster took to
/// recover from each fault.
package struct CallHistory: Sendable {
    package struct Operation: Sendable {
        package var call: ClientCall
        package var at: Instant
        /// The timeline index of the event that reported the call.
        package var index: Int
        /// `nil` while the call is open.
        package var answer: Answer?
    }

    package struct Answer: Sendable {
        package var result: ClientResult
        package var at: Instant
        package var index: Int
    }

    /// A command that caused a fault, and how long the cluster took to recover.
    package struct Fault: Sendable {
        package var text: String
        package var at: Instant
        /// Whether the cluster was without a leader at some time after this fault and before the next one.
        package var lostLeader: Bool = false
        /// When the cluster had a leader again; `nil` if it hasn't yet, or never lost its leader.
        package var leader: Instant?
        /// When a client first waited for a write after the fault; `nil` if none did.
        package var asked: Instant?
        /// When the first entry after ``asked`` was committed; `nil` if none was yet.
        package var commit: Instant?
    }

    package private(set) var operations: [Operation] = []
    package private(set) var faults: [Fault] = []
    /// When the cluster lost its leader; `nil` if it has one, or if the time is unknown.
    package private(set) var leaderlessSince: Instant?
    /// The positions of clients' entries that nodes removed, because the leader has other entries there.
    private var struck: Set<LogPosition> = []

    /// The number of clients' entries that were removed from logs. An entry counts once, even if several nodes removed
    /// it.
    package var struckOut: Int { struck.count }

    private static let operationsMax = 200
    private static let faultsMax = 50

    /// Counts the entries that an event removes. `clusterState` doesn't include the event yet, so that they are still in
    /// its logs.
    mutating func noteRemovals(by event: Event, given clusterState: ClusterState) {
        guard case .node(let node, _, .raft(.truncated(let truncated))) = event.kind, let log = clusterState[node]?.log,
            truncated.first <= truncated.last
        else { return }
        for raw in truncated.first.rawValue...truncated.last.rawValue {
            guard let entry = log.entry(at: LogIndex(raw)), entry.isCommand else { continue }
            struck.insert(LogPosition(term: entry.term, index: LogIndex(raw)))
        }
    }

    /// Applies an event that `clusterState` already includes.
    mutating func apply(_ event: Event, index: Int, given clusterState: ClusterState) {
        switch event.kind {
        case .began(let began):
            self = CallHistory()
            // If the cluster was already running, it is unknown since when it has had no leader.
            leaderlessSince = began.running == nil ? event.at : nil
        case .called(let call): begin(call, at: event.at, index: index)
        case .returned(let answer):
            guard let number = operations.lastIndex(where: { $0.call.call == answer.call }) else { return }
            operations[number].answer = Answer(result: answer.result, at: event.at, index: index)
        case .command(let command) where command.isFault:
            let isAsked =
                clusterState.load != nil || operations.contains { $0.answer == nil && !$0.call.request.isRead }
            faults.append(Fault(text: command.text, at: event.at, asked: isAsked ? event.at : nil))
            if faults.count > CallHistory.faultsMax { faults.removeFirst() }
        case .node(_, _, .raft(.committed(let committed))) where committed.stored != nil:
            for index in faults.indices where faults[index].asked != nil && faults[index].commit == nil {
                faults[index].commit = event.at
            }
        case .node(_, _, .raft(.roleChanged)), .node(_, _, .stopped), .node(_, _, .started), .node(_, _, .failed),
            .node(_, _, .paused), .node(_, _, .resumed), .node(_, _, .raft(.termChanged)), .node(_, _, .state):
            noteLeader(clusterState.leader.map { !$0.isPaused } ?? false, at: event.at)
        default: break
        }
    }

    private mutating func begin(_ call: ClientCall, at moment: Instant, index: Int) {
        guard Load.number(of: call.client) == nil else { return }
        // An earlier fault hasn't delayed this call, if no client waited for a write before the last fault.
        if !call.request.isRead, let last = faults.indices.last, faults[last].asked == nil {
            faults[last].asked = moment
        }
        operations.append(Operation(call: call, at: moment, index: index))
        if operations.count > 2 * CallHistory.operationsMax { operations.removeFirst(CallHistory.operationsMax) }
    }

    private mutating func noteLeader(_ hasLeader: Bool, at moment: Instant) {
        if !hasLeader {
            if leaderlessSince == nil { leaderlessSince = moment }
            if let last = faults.indices.last, faults[last].leader == nil { faults[last].lostLeader = true }
        } else if leaderlessSince != nil {
            leaderlessSince = nil
            for index in faults.indices where faults[index].lostLeader && faults[index].leader == nil {
                faults[index].leader = moment
            }
        }
    }
}
