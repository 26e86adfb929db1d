import ClusterTime
import Essentials
import KeyValue
import NIOCore
import OutsideView
import Platform
import RaftCore
import RaftEvents

/// The network between the nodes of a user's program, and the nodes' processes. It speaks Maelstrom's protocol: JSON
/// lines on standard input and output. Everything here happens on one event loop.
final class ProgramNetwork {
    let loop: any EventLoop
    let command: ProgramCommand
    let nodes: [NodeID]
    /// The parent of the directories that the nodes may keep their data in.
    let directory: String
    let inbox: Inbox<ProgramReport>
    var observer: ShapeObserver
    var clock: ClusterClock
    let latency: ClosedRange<Interval>
    var links: Switchboard<NodeLine>
    /// The steady writes of clients; `nil` if there are none.
    var load: LoadSchedule?
    /// The calls of a load have numbers of their own.
    private static let firstLoadCall: UInt64 = 1 << 40
    private var loadCalls: UInt64 = 0
    /// The clock of the nodes' processes; `nil` if they have their own.
    let nodeClock: NodeClock?
    var pace = HeartbeatPace()
    var paused = NodeSet()
    var processes: [NodeID: ProgramProcess] = [:]
    /// The phones that run the nodes in the place of processes.
    var phones: PhoneLines?
    /// The nodes' turns; `nil` in real time.
    var turns: Turns?
    var messages: ProgramMessages
    var timer: Scheduled<Void>?
    /// The nodes that are to win an election, with the last term of each attempt. No request of another node reaches
    /// them until they lead, or have tried it a few times.
    var starved: [NodeID: [Term]] = [:]
    static let candidaciesMax = 3
    /// What each node has printed to standard error.
    var lastWords: [NodeID: LastWords] = [:]
    var clients = ProgramClients()

    init(
        _ command: ProgramCommand, nodes: [NodeID], latency: ClosedRange<Interval>, directory: String,
        beginning: (sequence: UInt64, at: Instant), clock: ClusterClock, seed: UInt64?, reader: MessageReader,
        loop: any EventLoop, inbox: Inbox<ProgramReport>
    ) {
        (self.command, self.nodes, self.directory, self.loop, self.inbox) = (command, nodes, directory, loop, inbox)
        self.latency = latency
        links = Switchboard(latency: latency, seed: seed ?? .random(in: .min ... .max))
        turns = seed.map(Turns.init)
        self.clock = clock
        nodeClock = seed == nil ? NodeClock(following: clock, in: directory) : nil
        pace.change(toRate: clock.rate)
        observer = ShapeObserver(nodes: nodes.count, engine: command.name, beginning: beginning)
        messages = ProgramMessages(reader: reader)
        openLinks()
    }

    func openLinks() {
        observer.emit(.clock(rate: clock.rate))
        for from in nodes {
            for to in nodes where to != from {
                observer.emit(.link(links.state(of: ClusterState.LinkID(from: from, to: to))))
            }
        }
    }

    /// Runs `body` at the present time, and reports the events that it leads to.
    func act(_ body: () -> Void) {
        observer.advance(to: clock.now)
        body()
        let events = observer.takeEvents()
        if !events.isEmpty { inbox.put(.events(events)) }
        schedule()
    }

    // MARK: - Lines

    func handle(_ line: LineReader.Line, _ isMessage: Bool, from node: NodeID) {
        switch line {
        case .tooLong(let beginning):
            let words = String(decoding: beginning.prefix(60), as: UTF8.self)
            print("a line of more than \(LineReader.bytesMax >> 20) MB, which is left out: \(words)", by: node)
        case .tooMany where !isMessage:
            print("more than \(10 * LineReader.wordsMax) lines a second, so some are left out", by: node)
        // The speed of the machine must leave no trace in simulated time.
        case .tooMany where turns != nil: break
        case .tooMany:
            print("more than \(10 * LineReader.linesMax) lines a second, so it is slowed down", by: node)
        case .whole(let bytes) where isMessage: turns == nil ? handle(bytes, from: node) : collect(bytes, from: node)
        case .whole(let bytes):
            let text = String(decoding: bytes.prefix(500), as: UTF8.self)
            lastWords[node, default: LastWords()].add(text)
            print(text, by: node)
        }
    }

    func print(_ text: String, by node: NodeID) { observer.emit(.printed(PrintedLine(text, by: node))) }

    func handle(_ line: [UInt8], from node: NodeID) {
        guard let message = JSONValue(line), let receiver = message["dest"]?.string, let body = message["body"] else {
            let words = String(decoding: line.prefix(200), as: UTF8.self)
            return print("no message, so print it to standard error: \(words)", by: node)
        }
        if let peer = nodes.first(where: { "\($0)" == receiver }) {
            if peer != node {
                send(line, body, from: node, to: peer)
            } else if phones == nil {
                _ = write(line, to: node)
            }
        } else if receiver.hasPrefix("c") {
            let leader = observer.clusterState.leader?.id
            if let answer = clients.answer(body, from: node, leader: leader, at: clock.now) { end(answer) }
        } else {
            print("a message to \(receiver), which doesn't exist here", by: node)
        }
    }

    func end(_ answer: ClientReturn) {
        observer.emit(.returned(answer))
        if let number = Load.number(of: answer.client) { load?.finish(number) }
    }

    /// Whether lines can be written to a node.
    func isReachable(_ node: NodeID) -> Bool { phones?.awake.contains(node) ?? (processes[node] != nil) }

    /// Writes a line to a node. Returns false if it doesn't run, or too much waits for it.
    func write(_ line: [UInt8], to node: NodeID) -> Bool {
        guard phones == nil else { return writeToPhone(line, of: node) }
        guard let process = processes[node] else { return false }
        guard turns != nil else { return process.write(line) }
        turns?.add(input: line, for: node)
        return true
    }

    // MARK: - Messages

    func send(_ line: [UInt8], _ body: JSONValue, from node: NodeID, to peer: NodeID) {
        if messages.pairing.isLapsed(body, from: node, to: peer) { return }
        let (number, route) = (links.nextNumber(), ClusterState.LinkID(from: node, to: peer))
        let fate = links.put(
            NodeLine(number: number, bytes: line), on: route, at: clock.now, isFrozen: clock.isFrozen)
        var due: Instant?
        if case .waits(let moment) = fate { due = moment }
        let message = ProgramMessages.Message(body: body, number: number, from: node, to: peer, due: due)
        if messages.report(message, on: &observer, describing: clients.text) { noteCandidate(node) }
        if let sent = observer.clusterState.inFlight[number]?.sent.message, sent.isFromLeader {
            starved[node] = nil
            if phones == nil, pace.note(sent, at: clock.now) { keepOwnClock() }
        }
        switch fate {
        case .passes: deliver(line, number, from: node, to: peer)
        case .lost(let loss): observer.lose(number, from: node, to: peer, because: loss.reason)
        case .waits: break
        }
    }

    func deliver(_ line: [UInt8], _ number: UInt64, from node: NodeID, to peer: NodeID) {
        guard isReachable(peer) else {
            return observer.lose(number, from: node, to: peer, because: .unreachable)
        }
        // The observer forgets its messages when thousands are in flight. Their effects would look like mistakes.
        guard let sent = observer.clusterState.inFlight[number]?.sent else {
            return observer.lose(number, from: node, to: peer, because: .full)
        }
        if starved[peer] != nil, sent.message.isFromLeader || sent.message.kind == .voteRequest {
            return observer.lose(number, from: node, to: peer, because: .dropped)
        }
        guard write(line, to: peer) else { return observer.lose(number, from: node, to: peer, because: .full) }
        messages.pairing.arrive(number, copyOf: sent.copyOf, sent.message)
        observer.deliver(number, from: node, to: peer)
    }

    func apply(_ change: LinkChange, from node: NodeID, to peer: NodeID) {
        let route = ClusterState.LinkID(from: node, to: peer)
        let lost = links.apply(change, to: route, at: clock.now)
        observer.emit(.link(links.state(of: route)))
        for message in lost { observer.lose(message.number, from: node, to: peer, because: .cut) }
    }

    func handle(_ action: MessageAction, _ messages: LinkMessages, from node: NodeID, to peer: NodeID) {
        let handled = links.handle(action, messages, on: ClusterState.LinkID(from: node, to: peer))
        for message in handled.delivered { deliver(message.bytes, message.number, from: node, to: peer) }
        for message in handled.lost { observer.lose(message.number, from: node, to: peer, because: .dropped) }
        for (copy, due) in handled.copies {
            guard let original = observer.clusterState.inFlight[copy.copyOf ?? 0]?.sent.message else { continue }
            observer.emit(
                .sent(MessageSent(number: copy.number, message: original, bytes: [], due: due, copyOf: copy.copyOf)))
        }
    }

    // MARK: - Time

    /// Replaces the cluster's clock, and sets the nodes' clocks by it. While it is frozen, the processes are
    /// suspended.
    func setClock(_ clock: ClusterClock) {
        self.clock = clock
        let rate = clock.rate
        pace.change(toRate: rate)
        for (node, process) in processes where rate == 0 && !paused.contains(node) { process.pause() }
        nodeClock?.follow(clock)
        for (node, process) in processes where rate > 0 && !paused.contains(node) { process.resume() }
        observer.emit(.clock(rate: rate))
    }

    /// Lets time pass as usual, because the nodes don't follow the cluster's clock.
    func keepOwnClock() {
        if clock.rate != 1 { setClock(clock.changed(toRate: 1)) }
        inbox.put(.ownClock(clock))
    }

    /// When the next message or client is due.
    var deadline: Instant? { [links.deadline, clients.deadline, load?.deadline].compactMap { $0 }.min() }

    /// Calls ``act(_:)`` at the ``deadline``.
    func schedule() {
        timer?.cancel()
        guard turns == nil, let delay = deadline.flatMap(clock.realDelay) else { return }
        timer = loop.assumeIsolated().scheduleTask(in: .nanoseconds(delay)) { [weak self] in
            self?.act { self?.continueWork() }
        }
    }

    func continueWork() {
        let now = clock.now
        while let (line, route) = links.next(by: now) {
            deliver(line.bytes, line.number, from: route.from, to: route.to)
        }
        for answer in clients.expire(at: now) { end(answer) }
        while let number = load?.next(at: now) {
            loadCalls += 1
            // Many programs have room for small numbers only.
            let request = Load.request(ofCall: loadCalls)
            let call = ClientCall(
                client: Load.client(number), call: ProgramNetwork.firstLoadCall + loadCalls, request: request, via: nil)
            observer.emit(.called(call))
            _ = clients.begin(call, at: now)
        }
        for call in clients.takeDue(at: now) { pass(call) }
    }

    /// Starts a steady load of writes, or ends it.
    func setLoad(_ load: Load?) {
        observer.emit(.load(load))
        let busy = observer.clusterState.openCalls.compactMap { Load.number(of: $0.client) }
        self.load = load.map { LoadSchedule($0, at: clock.now, busy: Set(busy)) }
    }
}

/// A message between nodes, as the line that was printed.
struct NodeLine: SwitchedMessage {
    var number: UInt64
    var copyOf: UInt64?
    var bytes: [UInt8]
    var isRepeatable: Bool { true }
}

/// A report of the network to the cluster.
enum ProgramReport: Sendable {
    case events([Event])
    /// A node's process has started.
    case started(NodeID, pid_t)
    /// A node has ended by itself.
    case failed(NodeID)
    /// The nodes don't follow the cluster's clock, which runs as usual again.
    case ownClock(ClusterClock)
    /// Simulated time has gone on.
    case simulatedClock(ClusterClock)
    /// A command has taken effect.
    case done
}
