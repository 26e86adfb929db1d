import ClusterTime
import NIOCore
import OutsideView
import RaftCore

// Simulated time. A node gets the time with its messages in a `tick`, and the time stands still until it has answered.
// So a run depends on its seed, and not on the speed of the machine.

/// The nodes' turns in simulated time.
struct Turns {
    /// The source of the nodes' seeds.
    var random: Generator
    /// The lines for each node's next turn.
    fileprivate var inputs: [NodeID: [[UInt8]]] = [:]
    /// The lines that each node has printed in this turn.
    fileprivate var outputs: [NodeID: [[UInt8]]] = [:]
    /// When each node wants its next turn.
    fileprivate var alarms: [NodeID: Instant] = [:]
    /// The nodes that are starting, or haven't finished their turn.
    fileprivate var awaited = NodeSet()
    fileprivate var end: EventLoopPromise<Void>?
    /// The turns since all nodes were last without work.
    fileprivate var busyCount = 0

    /// The real time after which a node that doesn't answer is ended.
    fileprivate static let timeoutSeconds: Int64 = 30
    /// After this many turns without a rest, each takes a millisecond, or a node could stop the time with messages to
    /// itself.
    fileprivate static let freeCount = 20

    init(seed: UInt64) { random = Generator(seed: seed, stream: 1) }

    mutating func add(input line: [UInt8], for node: NodeID) { inputs[node, default: []].append(line) }

    mutating func expect(_ node: NodeID) { awaited.insert(node) }
}

extension ProgramNetwork {
    /// Gives a turn to the nodes that have inputs. If none has, moves the clock to whatever is due next, at most to
    /// `moment`. The result is false if nothing is due.
    func takeTurns(until moment: Instant?) -> EventLoopFuture<Bool> {
        guard !clock.isFrozen else { return loop.makeSucceededFuture(false) }
        if readyNodes.isEmpty {
            let alarms = awakeNodes.map { turns?.alarms[$0] }
            guard let next = (alarms + [moment, deadline]).compactMap({ $0 }).min() else {
                return loop.makeSucceededFuture(false)
            }
            clock = clock.moved(to: max(next, clock.now))
            turns?.busyCount = 0
            act(continueWork)
        } else if turns?.busyCount == Turns.freeCount {
            clock = clock.moved(to: clock.now + .milliseconds(1))
            act(continueWork)
        } else {
            turns?.busyCount += 1
        }
        for node in readyNodes { tick(node) }
        return awaitNodes().assumeIsolated().map {
            self.act(self.handleOutputs)
            return true
        }.nonisolated()
    }

    /// Returns a future that completes when all nodes have started, and have finished their turns.
    func awaitNodes() -> EventLoopFuture<Void> {
        guard turns?.awaited.isEmpty == false else { return loop.makeSucceededVoidFuture() }
        let end = loop.makePromise(of: Void.self)
        turns?.end = end
        let limit = loop.assumeIsolated().scheduleTask(in: .seconds(Turns.timeoutSeconds)) { [weak self] in
            self?.act { self?.endSilentNodes() }
        }
        return end.futureResult.always { _ in limit.cancel() }
    }

    /// Keeps a node's line until all nodes have finished their turns, so that the lines have a fixed order.
    func collect(_ line: [UInt8], from node: NodeID) {
        let message = line.firstRange(of: #""c0""#.utf8).flatMap { _ in JSONValue(line) }
        let body = message?["dest"]?.string == "c0" ? message?["body"] : nil
        switch body?["type"]?.string {
        case "tick_ok":
            let wait = body?["wait"].flatMap { Double($0.json) } ?? 10
            turns?.alarms[node] = clock.now + .milliseconds(Int64(min(max(1, wait.rounded(.up)), 86_400_000)))
            endTurn(of: node)
        case "error" where body?["in_reply_to"]?.int == 0: end(node, because: "has refused a tick")
        default: turns?.outputs[node, default: []].append(line)
        }
    }

    func endTurn(of node: NodeID) {
        turns?.awaited.remove(node)
        guard turns?.awaited.isEmpty == true, let end = turns?.end.take() else { return }
        // The caller may be in the middle of its work.
        loop.execute { end.succeed() }
    }

    /// Forgets the lines and the alarm of a node that has ended.
    func cancelTurns(of node: NodeID) {
        turns?.inputs[node] = nil
        turns?.outputs[node] = nil
        turns?.alarms[node] = nil
        endTurn(of: node)
    }

    private var awakeNodes: [NodeID] { nodes.filter { processes[$0] != nil && !paused.contains($0) } }

    private var readyNodes: [NodeID] {
        awakeNodes.filter { node in
            turns?.inputs[node] != nil || turns?.alarms[node].map { $0 <= clock.now } == true
        }
    }

    private func tick(_ node: NodeID) {
        let messages = turns?.inputs.removeValue(forKey: node) ?? []
        let milliseconds = clock.now.nanoseconds / 1_000_000
        let start =
            #"{"src":"c0","dest":"\#(node)","body":{"type":"tick","msg_id":0,"now":\#(milliseconds),"messages":["#
        turns?.expect(node)
        _ = processes[node]?.write(Array(start.utf8) + messages.joined(separator: ",".utf8) + "]}}".utf8)
    }

    private func handleOutputs() {
        for node in nodes {
            for line in turns?.outputs.removeValue(forKey: node) ?? [] { handle(line, from: node) }
        }
    }

    private func endSilentNodes() {
        for node in nodes where turns?.awaited.contains(node) == true {
            end(node, because: "hasn't answered a tick in \(Turns.timeoutSeconds) s")
        }
    }

    private func end(_ node: NodeID, because reason: String) {
        guard let process = processes.removeValue(forKey: node) else { return endTurn(of: node) }
        process.end()
        fail(node, "\(command.name) \(reason): answer it with tick_ok, or leave out --simulated")
        loseMessages(to: node)
    }
}
