import ClusterTime
import NIOCore
import OutsideView
import Phones
import RaftCore
import RaftEvents

// Phones in the place of processes. A phone that is away is a paused node, and messages to it are lost.

/// The network's side of the phones' seats.
struct PhoneLines {
    let seats: PhoneSeats.Lease
    var messages = PhoneMessages()
    /// The nodes that the observer knows as running and not paused.
    var awake = NodeSet()
    /// The nodes of which a dropped message was reported.
    var reported = NodeSet()
    /// The cluster's time that the phones have got.
    var time: Instant
    var ticker: RepeatedTask?

    /// The real time between two steps of the phones' clocks.
    static let tick = TimeAmount.milliseconds(100)
}

extension ProgramNetwork {
    func open(_ seats: PhoneSeats) {
        let network = NIOLoopBound(self, eventLoop: loop)
        let lease = seats.open { [loop] in loop.execute { network.value.act(network.value.followPhones) } }
        (phones, clients.areForPhones) = (PhoneLines(seats: lease, time: clock.now), true)
        phones?.ticker = loop.scheduleRepeatedTask(initialDelay: PhoneLines.tick, delay: PhoneLines.tick) { _ in
            network.value.act(network.value.tickPhones)
        }
    }

    func closePhones() {
        phones?.ticker?.cancel()
        phones?.seats.close()
        phones = nil
    }

    func startPhone(_ node: NodeID) {
        guard let seats = phones?.seats, !seats.isRunning(node) else { return }
        let keepsData = seats.start(node)
        phones?.awake.insert(node)
        greet(node, keepsData: keepsData)
        followPhones()
    }

    /// Writes a line to a node's phone. Returns false if it is paused or away.
    func writeToPhone(_ line: [UInt8], of node: NodeID) -> Bool {
        guard let phones, phones.awake.contains(node) else { return false }
        return phones.seats.write(String(decoding: line, as: UTF8.self), to: node)
    }

    /// Writes an input that no other node can send.
    func orderPhone(_ fields: String, of node: NodeID) {
        _ = writeToPhone(Array(#"{"src":"c0","body":{\#(fields)}}"#.utf8), of: node)
    }

    private func tickPhones() {
        followPhones()
        guard let before = phones?.time, clock.now > before else { return }
        let now = clock.now
        phones?.time = now
        // After this process was held up, the leader's heartbeats must come before the followers' timeouts.
        let milliseconds = min(400, Double((now - before).nanoseconds) / 1e6)
        for node in nodes { orderPhone(#""type":"tick","milliseconds":\#(milliseconds)"#, of: node) }
    }

    /// Reports the phones that have left or come back, and sends the messages of those that are here.
    func followPhones() {
        guard let seats = phones?.seats else { return }
        for node in nodes where seats.isRunning(node) {
            let isAwake = seats.isPresent(node) && !paused.contains(node)
            if isAwake != phones?.awake.contains(node) {
                if isAwake { phones?.awake.insert(node) } else { phones?.awake.remove(node) }
                observer.emit(.node(node, observer.term(of: node), isAwake ? .resumed : .paused))
                orderPhone(#""type":"wake""#, of: node)
            }
            if isAwake { for text in seats.takeMessages(of: node) { admit(text, from: node) } }
        }
    }

    private func admit(_ text: String, from node: NodeID) {
        if let line = phones?.messages.admit(text, from: node) { return handle(line, from: node) }
        guard phones?.reported.contains(node) == false else { return }
        phones?.reported.insert(node)
        print("a message beyond the limits for phones, so such messages are dropped", by: node)
    }
}
