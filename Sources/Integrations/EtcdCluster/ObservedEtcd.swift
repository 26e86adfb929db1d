import ClusterControl
import ClusterTime
import KeyValue
import Platform
import RaftCore
import RaftEvents

/// An etcd cluster that is observed from outside: ``EtcdCluster``, whose members this program has started, or
/// ``RunningEtcd``, whose members ran before.
protocol ObservedEtcd: RunningCluster {
    associatedtype Observation: Sendable

    /// Observations that other threads have made, and their times.
    var inbox: Inbox<(Observation, at: Instant)> { get }
    /// Creates events from the observations.
    var observer: Observer { get set }
    var load: LoadSchedule? { get set }
    /// The number of the last call by a client of this program.
    var lastCall: UInt64 { get }
    /// Why commands failed after they were accepted.
    var refusals: [CommandError] { get set }

    func handle(_ observation: Observation)

    /// Starts a client's call, and returns its number.
    ///
    /// - Parameters:
    ///   - nodes: The members to try, one after the other, until one can be reached.
    ///   - via: The member that the user has chosen.
    @discardableResult
    func startCall(_ request: Request, as client: String, at nodes: [NodeID], via: NodeID?) -> UInt64
}

extension ObservedEtcd {
    /// Always false: etcd processes can't pause after each step.
    package var holdsTurns: Bool {
        get { false }
        set {}
    }

    /// Does nothing, because members don't pause after a step.
    package func releaseTurns() {}

    package var eventDescriptor: Int32? { inbox.descriptor }

    package func takeEvents() -> [Event] {
        for (observation, moment) in inbox.take() {
            observer.advance(to: moment)
            handle(observation)
        }
        continueLoad()
        return observer.takeEvents()
    }

    package func takeRefusals() -> [CommandError] {
        defer { refusals = [] }
        return refusals
    }

    func refuse(_ sentence: String) { refusals.append(CommandError(sentence)) }

    /// Nanoseconds of real time until the load's next write; `nil` if none is due.
    package var delay: Int64? { load?.deadline.flatMap(clock.realDelay) }

    // MARK: - Clients

    /// The members that run and aren't paused, the leader first.
    var candidates: [NodeID] {
        let running = observer.clusterState.nodes.filter { $0.isRunning && !$0.isPaused }.map(\.id)
        guard let leader = observer.clusterState.leader?.id, running.contains(leader) else { return running }
        return [leader] + running.filter { $0 != leader }
    }

    /// Starts a client's call, and returns its number. If `via` is `nil`, the client tries the leader first, and then
    /// the next member whenever one can't be reached.
    func startCall(_ command: ClientCommand, via: NodeID?) -> UInt64 {
        startCall(command.request, as: command.client, at: via.map { [$0] } ?? candidates, via: via)
    }

    func setLoad(_ load: Load?) {
        observer.emit(.load(load))
        let busy = observer.clusterState.openCalls.compactMap { Load.number(of: $0.client) }
        self.load = load.map { LoadSchedule($0, at: clock.now, busy: Set(busy)) }
    }

    /// Starts the load's writes that are due.
    func continueLoad() {
        guard load != nil, !clock.isFrozen else { return }
        observer.advance(to: clock.now)
        while let number = load?.next(at: clock.now) {
            startCall(Load.request(ofCall: lastCall + 1), as: Load.client(number), at: candidates, via: nil)
        }
    }

    /// Lets the load's client whose call has ended write again.
    func continueLoad(after answer: ClientReturn) {
        if let number = Load.number(of: answer.client) { load?.finish(number) }
    }
}
