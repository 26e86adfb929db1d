import ClusterTime
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica

/// The clients of the live cluster, or those of one node's HTTP server. Confined to an event loop. This sends the
/// requests of each ``Client``, passes in the replies, and wakes it at its deadline.
package final class ClientHost {
    private let loop: any EventLoop
    private let events: EventQueue
    /// The clients that were called by name, or were created for ``request(_:once:completion:)``.
    private var clients: [String: HostedClient] = [:]
    private var hosts: [NodeID: HostReference] = [:]
    private var nodes: [NodeID] = []
    private var clock: ClusterClock
    /// The suffix of all session names. It makes them unique for as long as the cluster's disks exist.
    private var sessionSuffix: String
    private var owners: [RequestID: HostedClient] = [:]
    private var lastRequestID: RequestID = 0
    private var wake: (task: Scheduled<Void>, at: Instant)?
    private let callNumbers: CallNumbers
    /// The node whose HTTP server has these clients; `nil` if they know all nodes. That node forwards the requests that only
    /// the leader can handle.
    private let ownNode: NodeHost?
    private var knowsOnlyOne: Bool { ownNode != nil }
    /// Whether calls and their results are emitted as events.
    package var isObserved = true
    /// The clients without a call that ``request(_:once:completion:)`` can use, and the number of all clients that were
    /// created for it. Their names have the same prefix.
    private var idle: [HostedClient] = []
    private var clientCount = 0
    private let namePrefix: String
    private var load: LoadSchedule?
    /// The next check whether writes of the load are due.
    private var loadWake: Scheduled<Void>?
    private var isOver = false
    /// True while the node waits for its open calls before it stops. New calls would be cut off with an unknown result.
    package var isDraining: Bool = false
    /// Changes whenever a client is active.
    private var actionCount = 0

    /// The minimum time between two checks whether writes of the load are due. Writes that become due in between start
    /// together.
    private static let loadPause = TimeAmount.milliseconds(1)

    private let callTimeout: Interval
    /// `nil` in a node process, whose reader of events is never blocked.
    private let gate: CallGate?

    private final class HostedClient {
        var client: Client
        /// Receives the result of the open call; `nil` for a client that was called by name.
        var completion: ((ClientResult) -> Void)?
        /// The client whose name a write with an idempotency key uses; `nil` for other requests.
        var replaced: Client?

        init(client: Client) { self.client = client }
    }

    /// A random suffix that makes the session names of this run unique.
    package static var randomSuffix: String { "~" + String(UInt32.random(in: .min ... .max), radix: 36) }

    /// - Parameter node: The only node that the clients know, which must be on `loop`; `nil` if they know all.
    package init(
        loop: any EventLoop, events: EventQueue, clock: ClusterClock, callNumbers: CallNumbers, sessionSuffix: String,
        callTimeout: Interval, onlyNode node: HostReference? = nil
    ) {
        ownNode = node?.onLoop
        gate = events.isWeighed ? CallGate(loop: loop, events: events) : nil
        namePrefix = ownNode.map { "\($0.id)-" } ?? ""
        self.callTimeout = callTimeout
        self.loop = loop
        self.events = events
        self.clock = clock
        self.callNumbers = callNumbers
        self.sessionSuffix = sessionSuffix
        if isRecorded { events.record(.clientsBegan(sessionSuffix: sessionSuffix)) }
        guard let node, let ownNode else { return }
        setHosts([ownNode.id: node])
        ownNode.onCrash = { [weak self] in self?.forgetCalls() }
    }

    /// The journal has the clients of commands, but only the events of those of HTTP servers.
    private var isRecorded: Bool { !knowsOnlyOne && events.isRecording }

    private func newClient(_ name: String) -> Client {
        Client(name: name, session: name + sessionSuffix, callTimeout: callTimeout)
    }

    package func setHosts(_ hosts: [NodeID: HostReference]) {
        self.hosts = hosts
        nodes = hosts.keys.sorted()
    }

    /// Drops all clients before a new cluster starts. The results of their open calls are unknown.
    package func reset(sessionSuffix: String) {
        endCalls()
        idle = []
        clientCount = 0
        owners = [:]
        load = nil
        self.sessionSuffix = sessionSuffix
        if isRecorded { events.record(.clientsBegan(sessionSuffix: sessionSuffix)) }
    }

    /// Ends all open calls with an unknown result, and accepts no more.
    package func end() {
        isOver = true
        gate?.open()
        endCalls()
        load = nil
        wake?.task.cancel()
        loadWake?.cancel()
    }

    package func adopt(_ clock: ClusterClock) {
        self.clock = clock
        wake?.task.cancel()
        wake = nil
        scheduleWake(by: deadline)
        loadWake?.cancel()
        loadWake = nil
        continueLoad()
    }

    /// Starts a client's call.
    package func call(_ call: ClientCall) {
        let hosted = clients[call.client] ?? HostedClient(client: newClient(call.client))
        clients[call.client] = hosted
        begin(call, by: hosted)
    }

    private func begin(_ call: ClientCall, by hosted: HostedClient) {
        let actions = hosted.client.begin(call, at: clock.now, nodes: nodes, nextID: nextRequestID)
        carryOut(actions, for: hosted, after: .call(call))
    }

    // MARK: - Calls with a completion handler

    /// The maximum number of open calls with a completion handler.
    private static let openCallsMax = 4_096

    /// Makes a request with a free client, and passes the result to `completion`.
    ///
    /// - Parameter key: An idempotency key. It has its own session, so that a write is applied once whichever client
    ///   sends it.
    package func request(_ request: Request, once key: String?, completion: @escaping (ClientResult) -> Void) {
        guard let gate, !isOver else { return start(request, once: key, completion: completion) }
        gate.admit { isAdmitted in
            guard isAdmitted else {
                return completion(.error("nothing reads the output or the trace of raft-tui: read it, and retry"))
            }
            self.start(request, once: key, completion: completion)
        }
    }

    private func start(_ request: Request, once key: String?, completion: @escaping (ClientResult) -> Void) {
        guard !isOver, !isDraining else { return completion(.error("the node is stopping: ask another node")) }
        if let ownNode, ownNode.hasCrashed { return completion(.error(.down(ownNode.id))) }
        guard openCalls < ClientHost.openCallsMax else {
            return completion(.error("too many requests at a time: retry later"))
        }
        let hosted = idle.popLast() ?? newIdleClient()
        let name = hosted.client.name
        hosted.completion = completion
        if let key, !request.isRead {
            // The write has a client of its own, because the session belongs to the key. This client has the free
            // client's name.
            hosted.replaced = hosted.client
            hosted.client = Client(
                name: name, session: "once:" + key, callTimeout: callTimeout, saysWhenUndone: true, isForOneWrite: true)
        }
        begin(ClientCall(client: name, call: callNumbers.draw(), request: request), by: hosted)
    }

    private func newIdleClient() -> HostedClient {
        clientCount += 1
        let name = namePrefix + String(clientCount)
        let hosted = HostedClient(
            client: Client(name: name, session: name + sessionSuffix, callTimeout: callTimeout, saysWhenUndone: true))
        clients[name] = hosted
        return hosted
    }

    private func finish(_ answer: ClientReturn, of hosted: HostedClient) {
        guard let completion = hosted.completion.take() else { return }
        if let replaced = hosted.replaced.take() { hosted.client = replaced }
        idle.append(hosted)
        completion(answer.result)
    }

    /// Ends the calls of a node that has crashed, because they were in its memory. Otherwise the node would send them again
    /// after its restart, and an old write could replace a later one.
    private func forgetCalls() {
        gate?.open()
        for (_, hosted) in clients.sorted(by: { $0.key < $1.key }) where hosted.client.openCalls > 0 {
            carryOut(hosted.client.abandonCalls(), for: hosted, after: .deadline)
        }
    }

    /// Drops all clients, and ends their open calls with an unknown result.
    private func endCalls() {
        let ended = clients
        clients = [:]
        for (_, hosted) in ended.sorted(by: { $0.key < $1.key }) { hosted.completion?(.unknown) }
    }

    /// Passes replies from the nodes' event loops to this one.
    private lazy var replies = {
        let box = NIOLoopBound(Weak(self), eventLoop: loop)
        return ReplyChannel { [loop] replies in
            loop.execute {
                guard let host = box.value.object else { return }
                for reply in replies { host.handle(reply) }
            }
        }
    }()

    private func handle(_ reply: Reply) {
        guard !isOver, let hosted = owners.removeValue(forKey: reply.id) else { return }
        let actions = hosted.client.take(reply, at: clock.now, nodes: nodes, nextID: nextRequestID)
        carryOut(actions, for: hosted, after: .reply(reply.id))
        if load != nil { continueLoad() }
    }

    private func carryOut(_ actions: [Client.Action], for hosted: HostedClient, after cause: ClientTurn.Cause) {
        actionCount += 1
        if isObserved { emit(actions, of: hosted, after: cause) }
        for action in actions {
            switch action {
            case .send(let request, let node): send(request, to: node, for: hosted)
            case .finish(let answer):
                finish(answer, of: hosted)
                if load != nil, let number = Load.number(of: answer.client) { load?.finish(number) }
            }
        }
        scheduleWake(by: hosted.client.deadline)
    }

    private func emit(_ actions: [Client.Action], of hosted: HostedClient, after cause: ClientTurn.Cause) {
        var kinds: [Event.Kind] = []
        if case .call(let call) = cause { kinds.append(.called(call)) }
        for action in actions {
            switch action {
            case .send(let request, _):
                guard hosted.completion == nil, let attempt = hosted.client.attempt(of: request.id) else { continue }
                kinds.append(.attempted(attempt))
            case .finish(let answer): kinds.append(.returned(answer))
            }
        }
        let now = clock.now
        if isRecorded {
            let turn = ClientTurn(cause, of: hosted.client, actions, events: kinds, at: now)
            events.emit(kinds, at: now, recording: .client(turn))
        } else {
            events.emit(kinds, at: now)
        }
    }

    private func send(_ request: ClientRequest, to node: NodeID, for hosted: HostedClient) {
        owners[request.id] = hosted
        guard let host = hosts[node] else {
            return replies.deliver([Reply(id: request.id, result: .error("\(node) doesn't exist"))])
        }
        // The call ends at this time or earlier, because it began earlier.
        let end = clock.now + callTimeout
        // The node ends its turn later, so a direct call can't return here.
        if host.eventLoop === loop {
            return host.onLoop.submit([request], to: replies, forwardingUntil: knowsOnlyOne ? end : nil)
        }
        host.execute { [replies, knowsOnlyOne] in
            $0.submit([request], to: replies, forwardingUntil: knowsOnlyOne ? end : nil)
        }
    }

    private func nextRequestID() -> RequestID {
        lastRequestID += 1
        return lastRequestID
    }

    /// The time of the next action of a client.
    private var deadline: Instant? { clients.values.compactMap(\.client.deadline).min() }

    /// Schedules a wake-up at `moment`, unless an earlier one is scheduled. That one schedules the next.
    private func scheduleWake(by moment: Instant?) {
        guard let moment, wake.map({ moment < $0.at }) ?? true, let delay = clock.realDelay(until: moment) else {
            return
        }
        wake?.task.cancel()
        let box = NIOLoopBound(self, eventLoop: loop)
        wake = (loop.scheduleTask(in: .nanoseconds(delay)) { box.value.wakeUp() }, moment)
    }

    /// The number of calls of ``request(_:once:completion:)`` without a result. Between two attempts, such a call has no
    /// open request.
    package var openCalls: Int { clientCount - idle.count }

    /// The number of requests that wait for replies.
    package var openRequests: Int { owners.count }

    /// Returns the state of the clients for the command `step`.
    package func activity() -> ClientActivity { ClientActivity(actionCount: actionCount, deadline: deadline) }

    /// Wakes the clients whose deadline has been reached.
    package func wakeUp() {
        wake?.task.cancel()
        wake = nil
        let now = clock.now
        for name in clients.keys.sorted() {
            guard let hosted = clients[name], let deadline = hosted.client.deadline, deadline <= now else { continue }
            let actions = hosted.client.wake(at: now, nodes: nodes, nextID: nextRequestID)
            carryOut(actions, for: hosted, after: .deadline)
        }
        scheduleWake(by: deadline)
        continueLoad()
    }

    // MARK: - Load

    /// Starts or stops a steady load of writes. Open calls go on.
    package func setLoad(_ load: Load?) {
        let busy = clients.filter { $0.value.client.openCalls > 0 }.keys.compactMap { Load.number(of: $0) }
        self.load = load.map { LoadSchedule($0, at: clock.now, busy: Set(busy)) }
        loadWake?.cancel()
        loadWake = nil
        continueLoad()
    }

    /// Starts the writes that are due, unless the clock is stopped.
    private func continueLoad() {
        guard load != nil, !clock.isFrozen else { return }
        let now = clock.now
        // If the load emits more events than the reader can handle, slow it down, so that the screen stays up to date.
        while !events.isCrowded, let client = load?.next(at: now) {
            let number = callNumbers.draw()
            call(ClientCall(client: Load.client(client), call: number, request: Load.request(ofCall: number)))
        }
        guard loadWake == nil, let deadline = load?.deadline, let delay = clock.realDelay(until: deadline) else {
            return
        }
        let box = NIOLoopBound(self, eventLoop: loop)
        loadWake = loop.scheduleTask(in: max(.nanoseconds(delay), ClientHost.loadPause)) {
            box.value.loadWake = nil
            box.value.continueLoad()
        }
    }
}
