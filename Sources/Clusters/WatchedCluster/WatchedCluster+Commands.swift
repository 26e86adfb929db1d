import ClusterControl
import HTTP
import HTTPAPI
import KeyValue
import NIOCore
import NIOHTTP1
import Platform
import RaftCore
import RaftEvents

// Commands and calls, which are sent to each node's own address.

/// A command that was sent to nodes.
struct SentCommand {
    let done: CommandDone
    /// When it was sent.
    let at: Instant
    /// The number of nodes that haven't answered yet.
    var open: Int
    /// Whether the command's event was emitted. That happens when the first node has carried out its part.
    var isEmitted = false
}

extension WatchedCluster {
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        if let refusal = refusal(of: command.capability) { throw refusal }
        // The planner's state is wrong after a failed command, and doesn't include nodes that joined later.
        if hasFailedOrders || clusterState.nodes.contains(where: { !planner.nodes.contains($0.id) }) {
            planner.adopt(clusterState)
            hasFailedOrders = false
        }
        var copy = planner
        let orders = try copy.plan(command, given: clusterState).orders
        if case .call(let call, let via)? = orders.first {
            let number = try begin(call, via: via, given: clusterState)
            planner = copy
            return number
        }
        try send(orders, of: command)
        planner = copy
        return nil
    }

    // MARK: - Orders

    private func send(_ orders: [Order], of command: Command) throws(CommandError) {
        var parts: [(line: FaultLine, address: NodeAddress)] = []
        for line in try FaultLine.lines(for: orders, of: command, among: members) {
            guard let address = address(of: line.node) else {
                throw CommandError("\(line.node) is not connected yet: its address is unknown")
            }
            parts.append((line, address))
        }
        lastCommand += 1
        commands[lastCommand] = SentCommand(done: CommandDone(command), at: timeOfDay, open: parts.count)
        for (line, address) in parts { send(line, to: address, lastCommand) }
    }

    /// Sends a node its part of a command, after the node has answered the previous ones.
    private func send(_ line: FaultLine, to address: NodeAddress, _ number: Int) {
        let (client, inbox, token) = (client, inbox, token ?? "")
        let before = tails[line.node] ?? client.loop.makeSucceededVoidFuture()
        tails[line.node] = before.flatMap {
            // The node's events show the effect.
            client.send(line, to: address, token: token, awaitsEffect: false)
        }.map { inbox.put(.order(number, refusal: $0)) }
    }

    /// Handles a node's answer. `refusal` is `nil` if the node has carried out its part.
    func end(_ number: Int, _ refusal: String?) {
        guard var command = commands[number] else { return }
        command.open -= 1
        if let refusal {
            refuse(refusal)
        } else if !command.isEmitted {
            command.isEmitted = true
            emit(.command(command.done), at: command.at)
        }
        commands[number] = command.open > 0 ? command : nil
    }

    // MARK: - Calls

    private func begin(_ call: ClientCommand, via: NodeID?, given clusterState: ClusterState) throws(CommandError)
        -> UInt64
    {
        let targets = try targets(via, given: clusterState)
        lastCall += 1
        let number = lastCall
        let name = writeName(of: call, number)
        guard let httpRequest = HTTPRequest(call.request, once: name) else {
            throw CommandError("cas over HTTP needs UTF-8 values")
        }
        if !call.request.isRead { writeNames[call.client] = name }
        let now = timeOfDay
        emit(.command(CommandDone(.client(call))), at: now)
        let begun = ClientCall(
            client: call.client, call: number, request: call.request, via: via, isRetry: call.isRetry)
        emit(.called(begun), at: now)
        ownCalls.begin(begun, at: now)
        let attempts = CallAttempts(
            client: client, request: call.request, httpRequest: httpRequest, deadline: .now() + CallAttempts.timeout)
        attempts.send(to: targets).whenSuccess { [inbox] in inbox.put(.call(number, $0)) }
        return number
    }

    /// Returns the addresses to try in turn: only that of `via` if it is given; otherwise the leader's, then those of
    /// the other running nodes, then the rest.
    private func targets(_ via: NodeID?, given clusterState: ClusterState) throws(CommandError) -> [NodeAddress] {
        if let via {
            guard let address = address(of: via) else {
                throw CommandError("\(via) is not connected yet: its address is unknown")
            }
            return [address]
        }
        let running = clusterState.nodes.filter(\.isRunning).map(\.id)
        let first = [clusterState.leader?.id].compactMap { $0 } + running
        let known = first.compactMap(address) + addresses
        return known.enumerated().filter { !known[..<$0.offset].contains($0.element) }.map(\.element)
    }

    /// Returns the idempotency key of a write. A retry has the key of the client's last write.
    private func writeName(of call: ClientCommand, _ number: UInt64) -> String {
        if call.isRetry, let last = writeNames[call.client] { return last }
        return "watch-\(run)-\(number)"
    }

    /// Handles the result of a call.
    func end(_ number: UInt64, _ result: ClientResult) {
        guard let client = ownCalls.client(of: number) else { return }
        let now = timeOfDay
        ownCalls.end(number, at: now)
        emit(.returned(ClientReturn(client: client, call: number, result: result)), at: now)
    }
}
