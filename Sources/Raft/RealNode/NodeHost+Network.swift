import ClusterTime
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport

// Messages over the sockets.

extension NodeHost: EndpointDelegate {
    package func endpoint(_ endpoint: Endpoint, received message: Message, number: UInt64) {
        guard resources?.endpoint === endpoint else { return }
        counters.messagesReceived += 1
        step(.message(message, number: number))
    }

    package func endpoint(_ endpoint: Endpoint, received notice: PeerNotice) {
        guard resources?.endpoint === endpoint else { return }
        step(.notice(notice))
    }

    package func endpointFinishedReading(_ endpoint: Endpoint) {
        guard resources?.endpoint === endpoint else { return }
        endTurn()
    }

    package func endpoint(_ endpoint: Endpoint, closedConnectionBecause reason: String) {
        guard resources?.endpoint === endpoint else { return }
        change { $0.emit(.hungUp(reason: reason)) }
        endTurn()
    }
}

extension NodeHost {
    /// The running node's side of the network.
    package var endpoint: Endpoint? { resources?.endpoint }

    /// Sends a message over the socket.
    func transmit(_ message: Message, number: UInt64) {
        if let endpoint, message.incarnation > endpoint.incarnation {
            endpoint.replaceIncarnation(by: message.incarnation)
        }
        // The command `step` must know which messages were handled. It needs a stopped clock. So while the clock is slow
        // or stopped, each message asks its receiver for a confirmation. For earlier ones, ``activity()`` asks.
        switch resources?.endpoint.send(message, number: number, wantsHandled: clock.rate < 1) ?? .unreachable {
        case .sent: counters.count(message)
        case .unreachable: emitLost(number, to: message.to, .unreachable)
        case .full: emitLost(number, to: message.to, .full)
        }
    }

    private func emitLost(_ number: UInt64, to peer: NodeID, _ reason: MessageLost.Reason) {
        guard replica.isObserved else { return }
        let lost = MessageLost(number: number, from: id, to: peer, reason: reason)
        events.emit([.lost(lost)], at: clock.now)
    }

    /// Returns the HTTP address of this node or of a peer; `nil` if it has none, or isn't connected.
    package func httpAddress(of node: NodeID) -> String? {
        let address = node == id ? httpAddress : resources?.endpoint.httpAddresses[node]
        return address == "" ? nil : address
    }

    /// Returns the state of the node for the command `step`. Asks peers to confirm the messages that they haven't
    /// confirmed yet.
    package func activity() -> NodeActivity {
        NodeActivity(
            id: id, isIdle: replica.isAtRest, isPaused: replica.memory.isPaused,
            awaited: resources?.endpoint.awaitedPeers() ?? [],
            actionCount: actionCount, due: replica.due)
    }
}
