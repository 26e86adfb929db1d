import OutsideView
import RaftCore
import RaftEvents

/// Derives events from the recorded calls of a test. Each call is a message and its answer.
struct LabObserver {
    private var observer: ShapeObserver
    private var reader: LabMessages
    private let servers: LabServers
    private let nodes: [LabName: NodeID]
    /// The latest term of any request.
    private var term = Term.zero
    private var hasSentEntries = false
    /// The ends of each node's present start.
    private var ends: [NodeID: [LabName]] = [:]
    /// The server behind each end.
    private var receivers: [LabName: LabName] = [:]
    /// The ends that pass nothing on.
    private var disabled: Set<LabName> = []
    /// How often each server was started, and whether it was stopped since.
    private var starts: [LabName: Int] = [:]
    private var stopped: Set<LabName> = []
    /// The calls without an answer.
    private var open: [Int: Call] = [:]
    /// The calls of stopped servers over ends that were disabled, by the end. They count if it is enabled meanwhile.
    private var held: [LabName: [Int: LabLine]] = [:]
    /// The end of each of these calls.
    private var heldEnds: [Int: LabName] = [:]

    private struct Call {
        var from: NodeID
        var to: NodeID
        var name: String
        var kind: RequestKind
        /// Whether the sender was stopped before.
        var isStray: Bool
    }

    /// - Parameter nodes: The servers of one group.
    init(_ servers: LabServers, nodes: [LabName: NodeID], _ dialect: Dialect) {
        self.servers = servers
        self.nodes = nodes
        reader = LabMessages(dialect)
        observer = ShapeObserver(nodes: nodes.count, engine: "Go lab")
        observer.emit(.clock(rate: 1))
        if let conflict = dialect.numbering.conflict { noteGap("logs and commits, because \(conflict)") }
    }

    /// The messages that aren't understood, and other reasons why a rule can't be checked.
    private(set) var gaps: Set<String> = []

    private static let gapsMax = 20

    /// The nodes that the test has taken off the network.
    var disconnected: NodeSet {
        NodeSet(ends.filter { !$0.value.isEmpty && $0.value.allSatisfy(disabled.contains) }.map(\.key))
    }

    private mutating func noteGap(_ reason: String) {
        if gaps.count < LabObserver.gapsMax { gaps.insert(reason) }
        observer.emit(.dropped(count: 1))
    }

    private mutating func noteGap(in name: String, _ reading: Reading) {
        if case .unclear(let reason) = reading { return noteGap("\(name) \(reason)") }
        noteGap("\(name) isn't understood")
    }

    /// Returns the events since the last call.
    mutating func takeEvents() -> [Event] { observer.takeEvents() }

    mutating func handle(_ line: TestLine) {
        observer.advance(to: Instant(nanoseconds: line.at))
        observer.emit(.printed(PrintedLine(line.text)))
    }

    /// - Parameter time: In nanoseconds since the recording began.
    mutating func handle(_ line: LabLine, at time: Int64) {
        observer.advance(to: Instant(nanoseconds: time))
        if line.isGap { noteGap("a part of the recording is missing") }
        if let server = line.up {
            let life = LabServers.Life(server: server, number: starts[server] ?? 0)
            if let node = nodes[server] { ends[node] = servers.ends(of: life) }
            starts[server, default: 0] += 1
            stopped.remove(server)
            if let node = nodes[server], !isRunning(node) { observer.start(node) }
        }
        if let server = line.down {
            stopped.insert(server)
            if let node = nodes[server] { observer.stop(node) }
        }
        if line.call == nil { reader.bodies.learnTypes(from: line) }
        guard let call = line.call else { return handleEnd(line) }
        if line.ok != nil { finish(call, line) } else { begin(call, line) }
    }

    private mutating func handleEnd(_ line: LabLine) {
        guard let end = line.end else { return }
        if let server = line.server { receivers[end] = server }
        guard let isEnabled = line.isEnabled else { return }
        guard isEnabled else {
            disabled.insert(end)
            return
        }
        disabled.remove(end)
        for (call, line) in held.removeValue(forKey: end) ?? [:] { begin(call, line) }
    }

    private func isRunning(_ node: NodeID) -> Bool { observer.clusterState[node]?.isRunning == true }

    /// Handles the beginning of a call.
    private mutating func begin(_ number: Int, _ line: LabLine) {
        guard let end = line.end, let name = line.method, servers.isRaft(name), let server = receivers[end],
            let to = nodes[server], !reader.dialect.ignores(name)
        else { return }
        guard let owner = servers.owner(of: end), let from = nodes[owner.server] else {
            return noteGap("\(name) was called over an end that belongs to no server")
        }
        // Skip a server's calls to itself. They contain nothing new.
        if from == to { return }
        // A stopped server runs on for a moment, and what it does then isn't on the disk of the one that replaces it. Some
        // tests connect its ends again, so that the others hear it.
        let isStray =
            owner.number + 1 < starts[owner.server] ?? 0
            || owner.number + 1 == starts[owner.server] && stopped.contains(owner.server)
        if isStray, disabled.contains(end) {
            held[end, default: [:]][number] = line
            heldEnds[number] = end
            return
        }
        // A server may run before the others can reach it.
        if !isStray, !isRunning(from) { observer.start(from) }
        let hadMismatch = reader.indices.mismatch != nil
        let reading = reader.request(line, named: name)
        guard let request = reading.message else { return noteGap(in: name, reading) }
        if !hadMismatch, let mismatch = reader.indices.mismatch { noteGap("logs and commits after \(mismatch)") }
        // An entry that was never sent can be of a leader that has crashed at once. But its election was recorded.
        // A candidate has no entry of its new term, so that is a placeholder.
        if request.kind == .vote, let last = request.last, last.term > term, last.term < request.term,
            !hasSentEntries,
            gaps.isEmpty
        {
            let mayBePlaceholder = last.index.rawValue <= 1 && last.term.rawValue == 1
            noteGap(
                mayBePlaceholder
                    ? "whether the first entry is a placeholder, or from before the recording"
                    : "the servers had entries on their disks before the recording began")
        }
        term = max(term, request.term)
        hasSentEntries = hasSentEntries || request.entries?.isEmpty == false
        open[number] = Call(from: from, to: to, name: name, kind: request.kind, isStray: isStray)
        observer.send(request, named: name, event(of: number), from: from, to: to, isStray: isStray)
    }

    /// Handles the end of a call. Its message arrived at some time before, if there is an answer.
    private mutating func finish(_ number: Int, _ line: LabLine) {
        if let end = heldEnds.removeValue(forKey: number) { held[end]?[number] = nil }
        guard let call = open.removeValue(forKey: number) else { return }
        let request = event(of: number)
        guard line.ok == true else {
            return observer.lose(request, from: call.from, to: call.to, because: .unreachable)
        }
        observer.deliver(request, from: call.from, to: call.to)
        let name = LabLine.answerName(of: call.name)
        let reading = reader.answer(line, named: name, to: call.kind)
        guard let answer = reading.message else { return noteGap(in: name, reading) }
        // Each answer in a recording has all its fields, so one of them must say yes or no.
        guard answer.answer != nil || call.kind == .snapshot else {
            return noteGap("\(name) has no field that is known to say yes or no")
        }
        observer.send(answer, named: name, request + 1, to: request)
        if call.isStray {
            observer.lose(request + 1, from: call.to, to: call.from, because: .unreachable)
        } else {
            observer.deliver(request + 1, from: call.to, to: call.from)
        }
    }

    private func event(of call: Int) -> UInt64 { 2 * UInt64(call) }
}
