import ClusterTime
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RealNode
import Synchronization

// The command `step`: while the clock is stopped, it carries out the action that would be due next. It blocks no
// thread: the thread that takes the cluster's events queries all nodes and clients, and continues when it takes events
// after they have answered.

extension LiveCluster {
    /// Adds `count` steps to those in progress.
    func beginSteps(_ count: Int) {
        isSettled = false
        stepping = stepping ?? Stepping(query: query(after: clients.eventLoop.makeSucceededVoidFuture()))
        stepping?.remaining += count
    }

    /// Continues the steps as far as the nodes and clients have answered.
    func advanceSteps() {
        while let steps = stepping, let activity = steps.query.activity { stepping = next(after: steps, activity) }
    }

    /// Returns the steps that are still in progress; `nil` if all are done.
    private func next(after steps: Stepping, _ activity: ClusterActivity) -> Stepping? {
        guard let earlier = steps.earlier, earlier.isQuiet(until: activity) else {
            var steps = steps
            // If all nodes are idle now, query them again at once to confirm it. If not, pause first.
            let pause = activity.isIdle ? .zero : steps.takePause()
            steps.earlier = activity
            steps.query = query(after: clients.eventLoop.scheduleTask(in: pause) {}.futureResult)
            return steps
        }
        // Everything is quiet: a step is over, and the next may begin.
        guard steps.remaining > 0 else { return nil }
        guard let due = activity.due else {
            events.emit([.stepped(ClockStepped())], at: clock.now)
            return nil
        }
        // If the clients have something to do before that, let them do it first. It doesn't count as a step.
        if let moment = activity.clients.deadline, moment <= due.at {
            return Stepping(remaining: steps.remaining, query: move(to: moment, for: nil))
        }
        return Stepping(remaining: steps.remaining - 1, query: move(to: due.at, for: due))
    }

    /// Moves the stopped clock to `moment`, which fires no timer. When all nodes and clients have the new time, carries
    /// out `due`, or wakes the clients if it is `nil`.
    ///
    /// - Returns: A query for what is active after that.
    private func move(to moment: Instant, for due: Due?) -> ActivityQuery {
        clock = clock.moved(to: max(clock.now, moment))
        if let due { events.emit([.stepped(due.event)], at: clock.now) }
        var adoptions = hosts.values.map { $0.order { [clock] in $0.adopt(clock) } }
        adoptions.append(clients.eventLoop.submit { [clients, clock] in clients.value.adopt(clock) })
        return query(after: .andAllComplete(adoptions, on: clients.eventLoop)) { [clients, hosts] in
            if let due { hosts[due.node]?.execute { $0.handle(.due(due)) } } else { clients.value.wakeUp() }
        }
    }

    /// Queries all nodes and clients when `start` has completed and `act` has run. Earlier orders take effect first.
    ///
    /// - Parameter start: A future of the clients' event loop.
    private func query(
        after start: EventLoopFuture<Void>, _ act: @escaping @Sendable () -> Void = {}
    ) -> ActivityQuery {
        let query = ActivityQuery()
        let hosts = nodes.compactMap { self.hosts[$0] }
        start.flatMapThrowing { [weak query] in
            guard query != nil else { throw CancellationError() }
            act()
        }.flatMap { [clients] in
            EventLoopFuture.whenAllSucceed(hosts.map { $0.whenSettled { $0.activity() } }, on: clients.eventLoop)
        }.whenSuccess { [weak query, clients, events] nodes in
            query?.activity = ClusterActivity(nodes: nodes, clients: clients.value.activity())
            events.signal()
        }
        return query
    }
}

/// The state of the steps in progress.
struct Stepping {
    /// The number of steps that have not begun yet.
    var remaining = 0
    var query: ActivityQuery
    /// The answer to the last query; `nil` if a step or the clients have acted since.
    var earlier: ClusterActivity?
    private var pause = TimeAmount.microseconds(100)

    private static let pauseMax = TimeAmount.milliseconds(5)

    init(remaining: Int = 0, query: ActivityQuery) { (self.remaining, self.query) = (remaining, query) }

    /// Returns the pause before the next query while a node is active. It doubles each time.
    mutating func takePause() -> TimeAmount {
        defer { pause = min(pause + pause, Stepping.pauseMax) }
        return pause
    }
}

/// A query for the activity of all nodes and clients. It is cancelled when nothing refers to it.
final class ActivityQuery: Sendable {
    private let answer = Mutex<ClusterActivity?>(nil)

    /// The answer; `nil` until it has arrived.
    var activity: ClusterActivity? {
        get { answer.withLock { $0 } }
        set { answer.withLock { $0 = newValue } }
    }
}

/// The activity of all nodes and clients.
struct ClusterActivity: Sendable {
    var nodes: [NodeActivity]
    var clients: ClientActivity

    /// Whether nothing is active, as far as a single query can show.
    var isIdle: Bool {
        // A paused node handles nothing, so that its peers don't have to wait for it.
        let paused = NodeSet(nodes.filter(\.isPaused).map(\.id))
        return nodes.allSatisfy { $0.isIdle && $0.awaited.allSatisfy(paused.contains) }
    }

    /// Whether nothing was active between this query and the `later` one, so nothing is in progress. One query
    /// isn't enough, because a node that has answered may still get work from one that hasn't.
    func isQuiet(until later: ClusterActivity) -> Bool {
        isIdle && later.isIdle && nodes.map(\.actionCount) == later.nodes.map(\.actionCount)
            && clients.actionCount == later.clients.actionCount
    }

    /// The next action that depends only on time.
    var due: Due? { nodes.compactMap(\.due).min() }
}
