import OutsideView
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import ProgramCluster

/// Messages between the nodes of a program, each of which arrives when the test says so.
struct Conversation {
    private(set) var observer: ShapeObserver
    private var messages = ProgramMessages()
    private var last: UInt64 = 0
    private var events: [Event] = []

    init(nodes: Int) {
        observer = ShapeObserver(nodes: nodes, engine: "test")
        for node in 1...nodes { observer.start(NodeID(node)) }
        for from in 1...nodes {
            for to in 1...nodes where to != from {
                observer.emit(.link(LinkState(from: NodeID(from), to: NodeID(to))))
            }
        }
    }

    var state: ClusterState { observer.clusterState }

    /// Sends a message. Returns its number.
    mutating func send(_ body: JSONValue, from: Int, to: Int) -> UInt64 {
        last += 1
        let message = ProgramMessages.Message(body: body, number: last, from: NodeID(from), to: NodeID(to))
        _ = messages.report(message, on: &observer, describing: { _ in nil })
        return last
    }

    mutating func send(_ body: String, from: Int, to: Int) throws -> UInt64 {
        send(try #require(JSONValue(Array(body.utf8))), from: from, to: to)
    }

    /// Lets a message arrive.
    mutating func deliver(_ number: UInt64) {
        guard let sent = state.inFlight[number]?.sent else { return }
        messages.pairing.arrive(number, copyOf: sent.copyOf, sent.message)
        observer.deliver(number, from: sent.message.from, to: sent.message.to)
    }

    /// Doubles a message that hasn't arrived. Returns the copy's number.
    mutating func double(_ number: UInt64) -> UInt64 {
        guard let sent = state.inFlight[number]?.sent else { return 0 }
        last += 1
        observer.emit(.sent(MessageSent(number: last, message: sent.message, bytes: [], due: nil, copyOf: number)))
        return last
    }

    mutating func lose(_ number: UInt64) {
        guard let message = state.inFlight[number]?.sent.message else { return }
        observer.lose(number, from: message.from, to: message.to, because: .dropped)
    }

    /// Sends a message, and lets it arrive at once.
    mutating func say(_ body: String, from: Int, to: Int) throws { deliver(try send(body, from: from, to: to)) }

    /// Kills a node, and starts it again with its data.
    mutating func restart(_ node: Int) {
        observer.stop(NodeID(node))
        messages.pairing.restart(NodeID(node))
        observer.start(NodeID(node))
    }

    /// The verdict on everything so far.
    mutating func audit() -> Audit {
        var audit = Audit()
        events += observer.takeEvents()
        for event in events { audit.check(event.kind, sequence: event.sequence) }
        audit.finish()
        return audit
    }
}
