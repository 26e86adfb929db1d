import ClusterTime
import Essentials
import NIOCore
import OutsideView
import Phones
import Platform
import RaftCore
import RaftEvents

// The life of the nodes' processes.

extension ProgramNetwork {
    func start(_ node: NodeID) {
        guard phones == nil else { return startPhone(node) }
        guard processes[node] == nil else { return }
        let data = "\(directory)/\(node)"
        let keepsData = !((try? FileManager.default.contentsOfDirectory(atPath: data)) ?? []).isEmpty
        do {
            try FileManager.default.createDirectory(
                atPath: data, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            let process = try ProgramProcess.start(command, data: data, clock: nodeClock, on: loop) {
                [weak self] line, isMessage in
                self?.act { self?.handle(line, isMessage, from: node) }
            } end: { [weak self] process in
                self?.act { self?.noteEnd(of: node, process) }
            }
            let network = NIOLoopBound(self, eventLoop: loop)
            turns?.expect(node)
            process.whenComplete { result in
                network.value.act { network.value.begin(node, result, keepsData: keepsData) }
            }
        } catch {
            fail(node, "can't start: \(error)")
        }
    }

    func begin(_ node: NodeID, _ result: Result<ProgramProcess, any Error>, keepsData: Bool) {
        guard case .success(let process) = result else { return fail(node, "can't start") }
        processes[node] = process
        lastWords[node] = nil
        if clock.isFrozen { process.pause() }
        inbox.put(.started(node, process.process))
        greet(node, keepsData: keepsData)
        endTurn(of: node)
    }

    /// Reports a node's start, and sends it its name.
    func greet(_ node: NodeID, keepsData: Bool) {
        messages.pairing.restart(node)
        observer.start(node, forgets: !keepsData)
        let names = nodes.map { "\"\($0)\"" }.joined(separator: ",")
        var greeting = #""type":"init","msg_id":1,"node_id":"\#(node)","node_ids":[\#(names)]"#
        if let seed = turns?.random.below(1 << 31) { greeting += #","seed":\#(seed)"# }
        _ = write(Array(#"{"id":0,"src":"c0","dest":"\#(node)","body":{\#(greeting)}}"#.utf8), to: node)
    }

    func fail(_ node: NodeID, _ reason: String) {
        observer.fail(node, reason)
        inbox.put(.failed(node))
        cancelTurns(of: node)
    }

    /// Handles a process that has closed its standard output, and so has ended by itself. Its last words may still
    /// come.
    func noteEnd(of node: NodeID, _ process: pid_t) {
        guard processes[node]?.process == process else { return }
        loop.assumeIsolated().scheduleTask(in: ProgramNetwork.farewell) { [weak self] in
            self?.act { self?.reportEnd(of: node, process) }
        }
    }

    static let farewell = TimeAmount.milliseconds(50)

    func reportEnd(of node: NodeID, _ number: pid_t) {
        guard processes[node]?.process == number, let process = processes.removeValue(forKey: node) else { return }
        let isRunning = process.isRunning
        let status = process.end()
        let end =
            isRunning
            ? "has closed its standard input or output, so it is ended"
            : status & 0x7f == 0 ? "ended with status \(status >> 8 & 0xff)" : "was ended by signal \(status & 0x7f)"
        fail(node, "\(command.name) \(end)" + (lastWords[node]?.reason.map { ": \($0)" } ?? ""))
        loseMessages(to: node)
    }

    /// Loses the messages on their way to a node that has ended. The next process would take their answers for those to
    /// its own requests.
    func loseMessages(to node: NodeID) {
        for (message, route) in links.clear(where: { $0.to == node }) {
            observer.lose(message.number, from: route.from, to: node, because: .unreachable)
        }
    }

    func kill(_ node: NodeID, wipes: Bool) {
        paused.remove(node)
        starved[node] = nil
        processes.removeValue(forKey: node)?.end()
        cancelTurns(of: node)
        phones?.seats.stop(node, wipes: wipes)
        phones?.awake.remove(node)
        if wipes {
            try? FileManager.default.removeItem(atPath: wipedData(of: node))
            rename("\(directory)/\(node)", wipedData(of: node))
        }
        observer.stop(node, wipes ? .wipe : .kill)
        loseMessages(to: node)
    }

    /// Makes a node's election timer run out.
    func starve(_ node: NodeID) { starved[node] = [] }

    /// Notes that a node asks for votes.
    func noteCandidate(_ node: NodeID) {
        let term = observer.term(of: node)
        guard let terms = starved[node], !terms.contains(term) else { return }
        starved[node] = terms.count < ProgramNetwork.candidaciesMax - 1 ? terms + [term] : nil
    }

    /// The directory with the data of a wiped node, until the node starts without it.
    func wipedData(of node: NodeID) -> String { "\(directory)/\(node).wiped" }

    func unwipe(_ node: NodeID) {
        rename(wipedData(of: node), "\(directory)/\(node)")
        phones?.seats.unwipe(node)
        observer.emit(.node(node, observer.term(of: node), .unwiped))
    }

    func pause(_ node: NodeID, _ isPaused: Bool) {
        if isPaused { paused.insert(node) } else { paused.remove(node) }
        phones?.seats.pause(node, isPaused)
        guard phones == nil else { return followPhones() }
        if isPaused { processes[node]?.pause() } else if !clock.isFrozen { processes[node]?.resume() }
        observer.emit(.node(node, observer.term(of: node), isPaused ? .paused : .resumed))
    }

    /// Starts the cluster again, with new nodes.
    func restart() {
        for node in nodes { kill(node, wipes: true) }
        _ = links.reset(latency: latency)
        (lastWords, load, clients) = ([:], nil, ProgramClients(areForPhones: phones != nil))
        (messages, starved) = (ProgramMessages(reader: messages.reader), [:])
        let beginning = (sequence: observer.sequence, at: clock.now)
        inbox.put(.events(observer.takeEvents()))
        observer = ShapeObserver(nodes: nodes.count, engine: command.name, beginning: beginning)
        openLinks()
        for node in nodes { start(node) }
    }

    /// Ends all nodes.
    func endAll() {
        timer?.cancel()
        closePhones()
        let ended = Array(processes.values)
        for process in ended { process.end() }
        processes = [:]
        for node in nodes { cancelTurns(of: node) }
        // The next cluster begins on a quiet machine. A container without an init process never clears them away.
        for _ in 0..<200 where ended.contains(where: \.hasChildren) { usleep(5_000) }
    }
}
