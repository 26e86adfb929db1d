import KeyValue
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica
import Synchronization
import TestSupport

/// A node that consists only of a state machine. A test can make it lose its leader, return unknown results or wait.
final class NodeDouble: ServedNode {
    enum Mood: Sendable {
        case leads
        case hasNoLeader
        case knowsNothing
        case refuses(String)
        /// Requests wait until ``NodeDouble/release()`` is called.
        case waits
        case isDown
    }

    struct Call: Hashable, Sendable {
        var request: Request
        var once: String?
    }

    private struct State {
        var machine = StateMachine()
        var mood = Mood.leads
        var calls: [Call] = []
        var waiting: [CheckedContinuation<Void, Never>] = []
        var readers: [AsyncStream<[EventBatch]>.Continuation] = []
        var lines: [String] = []
        var leader: NodeID? = NodeID(1)
        var leaderAddress: String? = "127.0.0.1:8001"
        var halted: String?
    }

    let id = NodeID(1)
    private let state = Mutex(State())

    var calls: [Call] { state.withLock { $0.calls } }
    var lines: [String] { state.withLock { $0.lines } }
    var readerCount: Int { state.withLock { $0.readers.count } }
    var store: Store { state.withLock { $0.machine.store } }

    func become(_ mood: Mood) { state.withLock { $0.mood = mood } }

    func halt(_ reason: String) { state.withLock { $0.halted = reason } }

    func follow(_ leader: Int?, at address: String?) {
        state.withLock { ($0.leader, $0.leaderAddress) = (leader.map { NodeID($0) }, address) }
    }

    func release() {
        let waiting = state.withLock { state in
            state.mood = .leads
            defer { state.waiting = [] }
            return state.waiting
        }
        for continuation in waiting { continuation.resume() }
    }

    func emit(_ events: [Event]) {
        let rows = EventBatch.rows(of: events)
        for reader in state.withLock({ $0.readers }) { reader.yield(rows) }
    }

    func endHappenings() {
        for reader in state.withLock({ $0.readers }) { reader.finish() }
    }

    // MARK: - ServedNode

    func start(_ calls: [ServedCall]) {
        for one in calls {
            Task(executorPreference: OwnThreads.executor) {
                one.completion(await self.call(one.request, once: one.key))
            }
        }
    }

    func call(_ request: Request, once key: String?) async -> ClientResult {
        let mood = state.withLock { state in
            state.calls.append(Call(request: request, once: key))
            return state.mood
        }
        switch mood {
        case .leads: return answer(request, once: key)
        case .hasNoLeader: return .notLeader(nil)
        case .knowsNothing: return .unknown
        case .refuses(let sentence): return .error(.other(sentence))
        case .isDown: return .error("n1 is down")
        case .waits:
            await withCheckedContinuation { continuation in state.withLock { $0.waiting.append(continuation) } }
            return answer(request, once: key)
        }
    }

    private func answer(_ request: Request, once key: String?) -> ClientResult {
        state.withLock { state in
            switch request {
            case .get(let key, _): state.machine.store[key].map { .value($0) } ?? .notFound
            case .keys(let prefix, _, let page): KeySearch(of: prefix, on: page, in: state.machine.store).result
            case .write(let operation):
                ClientResult(
                    state.machine.apply(
                        SessionCommand(
                            client: key ?? "", sequence: operation.fingerprint, firstIncomplete: 0,
                            operation: operation)))
            }
        }
    }

    func status() async -> ServedStatus? {
        state.withLock { state -> ServedStatus? in
            if case .isDown = state.mood { return nil }
            var counters = NodeCounters()
            counters.messagesSent = 17
            var keyframe = NodeKeyframe(
                incarnation: .first, role: state.leader == id ? .leader : .follower, vote: id,
                leader: state.leader, commit: LogIndex(40), applied: LogIndex(39), durable: LogIndex(41),
                log: [TermRun(term: Term(2), count: 5), TermRun(term: Term(3), count: 7)],
                base: LogPosition(term: Term(2), index: LogIndex(30)),
                snapshot: LogPosition(term: Term(2), index: LogIndex(32)),
                members: Configuration([1, 2, 3].map { Configuration.Member(id: NodeID($0)) }), timer: nil,
                peers: [], store: [], storeCount: state.machine.store.count)
            keyframe.halted = state.halted
            return ServedStatus(
                term: Term(3), state: keyframe, leaderAddress: state.leaderAddress,
                clusterID: ClusterID(rawValue: 0x55), counters: counters)
        }
    }

    func isReadingDisk() async -> Bool { false }

    func faults() async -> [LastingFault] {
        let isDown = state.withLock { if case .isDown = $0.mood { true } else { false } }
        return isDown
            ? [LastingFault(command: "kill 1", undo: "revive 1")]
            : [LastingFault(command: "cut 1>2", undo: "heal 1>2")]
    }

    func eventStream() -> AsyncStream<[EventBatch]> {
        let (stream, continuation) = AsyncStream<[EventBatch]>.makeStream()
        state.withLock { $0.readers.append(continuation) }
        return stream
    }

    func perform(line: String, awaitsEffect: Bool) async -> OrderResult {
        state.withLock { $0.lines.append(line) }
        if line.hasPrefix("add ") { return awaitsEffect ? .undecided("no majority") : .done }
        return line.hasPrefix("cut ") ? .done : .failed("refused: \(line)")
    }
}
