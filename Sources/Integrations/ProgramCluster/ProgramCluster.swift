import ClusterControl
import ClusterTime
import Essentials
import KeyValue
import NIOCore
import NIOPosix
import OutsideView
import Phones
import Platform
import RaftCore
import RaftEvents
import Scratch

/// A cluster whose nodes are processes of the user's own program. All messages between them pass through
/// ``ProgramNetwork``.
package final class ProgramCluster: RunningCluster {
    package struct Options: Sendable {
        package var command: ProgramCommand
        package var size: Int
        package var latency: ClosedRange<Interval> = .milliseconds(10) ... .milliseconds(30)
        /// The rate of the cluster's clock.
        package var speed = 1.0
        /// The seed of a run in simulated time, in which the nodes take the time as an input; `nil` for real time.
        package var seed: UInt64?
        /// What is known of the program's messages from an earlier cluster.
        package var reader = MessageReader()
        /// The number of the last event and its time, if this cluster replaces another: the events continue from there.
        package var beginning: (sequence: UInt64, at: Instant) = (0, .zero)

        /// The seats of the phones that are the nodes; `nil` for processes.
        fileprivate var seats: PhoneSeats?

        package init(_ command: ProgramCommand, size: Int) { (self.command, self.size) = (command, size) }

        package init(phones seats: PhoneSeats) throws(ProgramFailure) {
            (command, size, self.seats) = (try ProgramCommand("phones"), PhoneSeats.count, seats)
        }
    }

    package let command: ProgramCommand
    /// True if the nodes are phones.
    package let hasPhones: Bool
    private let isSimulated: Bool
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let inbox = Inbox<ProgramReport>()
    /// The ends of turns in simulated time; false if nothing was due.
    private let turnEnds = Inbox<Bool>()
    private let scratch: ScratchDirectory
    private var network: NIOLoopBound<ProgramNetwork>
    private var planner: CommandPlanner
    private var openOrders = 0
    private var lastCall: UInt64 = 0
    private var isClosed = false
    package private(set) var hasStarted = false
    package private(set) var clock: ClusterClock
    private var processes: [NodeID: pid_t] = [:]
    /// Whether the nodes' heartbeats don't follow the clock.
    private var ignoresClock = false

    package init(_ options: Options) throws(ProgramFailure) {
        (command, hasPhones) = (options.command, options.seats != nil)
        isSimulated = options.seed != nil
        do throws(ProgramFailure) {
            if !hasPhones { try command.check() }
            if options.speed != 1, !isSimulated, !NodeClock.reaches(command.path ?? "") {
                throw ProgramFailure("no --speed for this program: \(ProgramCluster.ownClock)")
            }
        } catch {
            try? group.syncShutdownGracefully()
            throw error
        }
        let nodes = (1...options.size).map { NodeID($0) }
        let parent = ScratchDirectory.usualParent
        // The dynamic linker takes these characters in the path of the clock's library for its end.
        let isSplit = parent.contains(" ") || parent.contains(":")
        do { scratch = try ScratchDirectory(for: "nodes", in: isSplit ? "/tmp" : parent) } catch {
            try? group.syncShutdownGracefully()
            throw ProgramFailure("\(error)")
        }
        let directory = scratch.path
        let (rate, start) = (options.speed, options.beginning.at)
        clock = isSimulated ? .simulated(rate: rate, at: start) : ClusterClock(rate: rate, from: start)
        planner = CommandPlanner(nodes: nodes, settings: Settings(), speed: options.speed, latency: options.latency)
        let (loop, inbox, clock) = (group.next(), inbox, clock)
        let opened = loop.submit {
            NIOLoopBound(
                ProgramNetwork(
                    options.command, nodes: nodes, latency: options.latency, directory: directory,
                    beginning: options.beginning, clock: clock, seed: options.seed, reader: options.reader, loop: loop,
                    inbox: inbox
                ),
                eventLoop: loop)
        }
        do { network = try opened.wait() } catch { preconditionFailure("the event loop ended: \(error)") }
        // The seats must be open before the cluster that this one replaces is closed, or the phones would lose them.
        if let seats = options.seats { try? loop.submit { [network] in network.value.open(seats) }.wait() }
        act { _ in }
    }

    /// Runs `body` on the network's event loop.
    private func act(_ body: @escaping @Sendable (ProgramNetwork) -> Void) {
        openOrders += 1
        network.eventLoop.execute { [network, inbox] in
            network.value.act { body(network.value) }
            inbox.put(.done)
        }
        if isSimulated { try? network.eventLoop.flatSubmit { [network] in network.value.awaitNodes() }.wait() }
    }

    private static let ownClock = CommandError(
        "the nodes have their own clock: their program is in Go, linked statically, or makes system calls itself")

    /// Whether a node's process doesn't follow the cluster's clock.
    package var hasOwnClock: Bool {
        ignoresClock || !isSimulated && processes.values.contains { !NodeClock.reaches($0) }
    }

    // MARK: - The cluster

    package var members: [NodeID] { planner.nodes }

    package var isSettled: Bool { openOrders == 0 }

    package var holdsTurns: Bool {
        get { false }
        set {}
    }

    package func releaseTurns() {}

    package var eventDescriptor: Int32? { inbox.descriptor }

    package var delay: Int64? { nil }

    package var restoringCommands: [Command] { planner.restoringCommands }
    package var canUndo: Bool { planner.canUndo }
    package var chaosFault: ChaosFault { planner.chaosFault }

    package func refusal(of capability: Capability) -> CommandError? {
        switch capability {
        case .load where hasPhones: CommandError("the logs of phones are too short for a load")
        case .clock where hasPhones || isSimulated, .calls, .faults, .messages, .load, .chaos, .reset: nil
        case .setIfAbsent: CommandError("the protocol of such nodes has no setnx: use cas")
        case .members: CommandError("the protocol of such nodes can't change the members or transfer the leadership")
        case .powerCuts, .diskFaults, .preparedDisks: CommandError("the disks of such nodes can't be seen")
        case .snapshots: CommandError("the program decides when it takes snapshots")
        case .timers, .firstTimers, .timeouts: CommandError("the program's election timers can't be reached")
        case .rules, .options: CommandError("the program has its own rules and options")
        case .armedCommands, .steps: CommandError("such nodes don't wait between their steps")
        case .clock:
            NodeClock.path == nil
                ? CommandError("the nodes have their own clock: put libraft-tui-clock.so beside raft-tui")
                : NodeClock.reaches(command.path ?? "") ? nil : ProgramCluster.ownClock
        case .maintenance: .onlyEtcd
        case .goingBack: CommandError("real processes can't go back")
        }
    }

    package func prepare(_ boot: Boot) throws(CommandError) { throw refusal(of: .preparedDisks) ?? .alreadyStarted }

    package func start() {
        guard !hasStarted else { return }
        hasStarted = true
        carryOut(planner.startAll())
    }

    @discardableResult
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        if let refusal = refusal(of: command.capability(isFirst: !hasStarted)) { throw refusal }
        if command.capability == .clock, hasOwnClock { throw ProgramCluster.ownClock }
        let (orders, done) = try planner.plan(command, by: owner, given: clusterState)
        act { $0.observer.emit(.command(done)) }
        return carryOut(orders)
    }

    /// Carries out orders. Returns the number of the last client's call among them.
    @discardableResult
    private func carryOut(_ orders: [Order]) -> UInt64? {
        var number: UInt64?
        for order in orders {
            switch order {
            case .node(let node, let intervention):
                if case .stop = intervention { processes[node] = nil }
                act { $0.carryOut(intervention, on: node) }
            case .call(let client, let via):
                lastCall += 1
                number = lastCall
                let call = ClientCall(client: client.client, call: lastCall, request: client.request, via: via)
                act { $0.begin(call, isInBackground: client.isBackground) }
            case .clock(let rate):
                clock = clock.changed(toRate: rate)
                act { [clock] in $0.setClock(clock) }
            case .load(let load): act { $0.setLoad(load) }
            case .restart: act { $0.restart() }
            // Rejected as capabilities.
            case .create, .step, .settings: break
            }
        }
        return number
    }

    package func takeEvents() -> [Event] {
        var events: [Event] = []
        for report in inbox.take() {
            switch report {
            case .events(let new): events += new
            case .started(let node, let process): processes[node] = process
            case .failed(let node):
                processes[node] = nil
                planner.noteFailure(of: node)
            case .ownClock(let usual): (ignoresClock, clock) = (true, usual)
            case .simulatedClock(let later): clock = later
            case .done: openOrders -= 1
            }
        }
        return events
    }

    package func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        if isSimulated, isSettled { return takeTurns(until: moment, orReadable: descriptor) }
        RealTime.wait(forReadable: [inbox.descriptor, descriptor], nanoseconds: moment.flatMap(clock.realDelay))
    }

    /// Lets simulated time go on, and waits for the end of the nodes' turns, so that their events come together.
    private func takeTurns(until moment: Instant?, orReadable descriptor: Int32) {
        _ = turnEnds.take()
        openOrders += 1
        network.eventLoop.execute { [network, inbox, turnEnds] in
            network.value.takeTurns(until: moment).whenSuccess { wasAnyDue in
                inbox.put(contentsOf: [.simulatedClock(network.value.clock), .done])
                turnEnds.put(wasAnyDue)
            }
        }
        RealTime.wait(forReadable: [turnEnds.descriptor, descriptor])
        // Only a command can change anything now.
        if turnEnds.take() == [false] { RealTime.wait(forReadable: [descriptor], nanoseconds: 100_000_000) }
    }

    /// What is known of the program's messages by now.
    package var reader: MessageReader {
        (try? network.eventLoop.submit { [network] in network.value.messages.reader }.wait()) ?? MessageReader()
    }

    /// Ends the nodes, and removes their data.
    package func close() {
        guard !isClosed else { return }
        isClosed = true
        try? network.eventLoop.submit { [network] in network.value.endAll() }.wait()
        try? group.syncShutdownGracefully()
        scratch.remove()
    }

    deinit { close() }
}

extension ProgramNetwork {
    fileprivate func carryOut(_ intervention: Intervention, on node: NodeID) {
        switch intervention {
        case .start: start(node)
        case .stop(let how): kill(node, wipes: how == .wipe)
        case .pause: pause(node, true)
        case .resume: pause(node, false)
        case .link(let peer, let change): apply(change, from: node, to: peer)
        case .messages(let action, let peer, let messages): handle(action, messages, from: node, to: peer)
        case .unwipe: unwipe(node)
        case .campaign: phones == nil ? starve(node) : orderPhone(#""type":"timeout""#, of: node)
        // Rejected as capabilities.
        case .snapshot, .changeMembers, .transfer, .holdTimer, .setTimer, .startTimer, .disk, .salvage, .appendNoops:
            break
        }
    }
}
