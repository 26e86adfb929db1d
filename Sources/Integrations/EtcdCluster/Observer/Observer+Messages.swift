import OutsideView
import RaftCore
import RaftEvents

// Messages on the wire. Each reveals its sender's state at that moment.

extension Observer {
    /// The maximum size of messages whose bytes the events include.
    private static let shownBytesMax = 16_384

    mutating func handle(_ report: ProxyReport) {
        switch report {
        case .sent(let wire, let due):
            let message = told(wire)
            if wire.copyOf == nil, !wire.isInjected {
                ids[wire.message.from] = wire.from
                ids[wire.message.to] = wire.to
                learn(from: message)
            }
            let bytes = wire.bytes.count > Observer.shownBytesMax ? [] : wire.bytes
            emit(
                .sent(MessageSent(number: wire.number, message: message, bytes: bytes, due: due, copyOf: wire.copyOf)))
        case .delivered(let delivered):
            let message = clusterState.inFlight[delivered.number]?.sent.message
            emit(.delivered(delivered))
            if let message { handleDelivery(message) }
        case .lost(let lost): emit(.lost(lost))
        case .link(let state): emit(.link(state))
        }
    }
}
