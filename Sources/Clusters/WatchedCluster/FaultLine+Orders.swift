import ClusterControl
import HTTPAPI
import RaftCore
import RaftEvents

extension FaultLine {
    /// Returns the nodes' parts of `command`, for which `orders` were planned.
    ///
    /// - Parameter nodes: All nodes.
    /// - Throws: ``CommandError`` if node processes can't carry out an order.
    static func lines(
        for orders: [Order], of command: Command, among nodes: [NodeID]
    ) throws(CommandError) -> [FaultLine] {
        var lines: [FaultLine] = []
        for order in orders {
            switch order {
            case .settings: lines += nodes.map { FaultLine(node: $0, text: command.description) }
            // On `undo`, a process restores its wiped disk, and restarts the node if it was running.
            case .node(let node, .start) where orders.contains(.node(node, .unwipe)): break
            case .node(let node, let intervention):
                guard let part = intervention.command(for: node) else { throw impossible }
                lines.append(FaultLine(node: node, text: part.description))
            case .create(let node):
                throw CommandError(
                    "watch hasn't found \(node): start \(node), and if its address is missing, restart watch with that, too"
                )
            case .clock, .step, .load, .call, .restart: throw impossible
            }
        }
        return lines
    }

    /// The error for commands that node processes don't support.
    static let impossible = CommandError("this command doesn't work on node processes")
}

extension WatchedCluster {
    /// Returns why node processes don't support `capability`, or `nil` if they do. Some can't work, because the
    /// processes have their own clocks, sockets and data.
    package func refusal(of capability: Capability) -> CommandError? {
        switch capability {
        case .calls: nil
        case .setIfAbsent:
            CommandError("setnx doesn't work on node processes, because the HTTP API lacks it: use cas")
        case .clock, .steps: CommandError("the clock of node processes can't be stopped or slowed down")
        case .reset: CommandError("reset doesn't work on node processes: start them with new data directories")
        case .messages: CommandError("hold doesn't work on node processes: use cut, latency or loss")
        case .timeouts: CommandError("align doesn't work on node processes: use hold-timer or timeout")
        case .load: CommandError("load doesn't work on node processes: write over HTTP")
        case .preparedDisks: CommandError("only the process has its disk: stop it, and run raft-tui salvage")
        case .armedCommands: CommandError("scripts don't work on node processes: run raft-tui run")
        case .chaos: CommandError("chaos works only on nodes that this program has started: use kill or partition")
        case .maintenance: .onlyEtcd
        case .goingBack: CommandError("node processes can't go back: start raft-tui with --simulated")
        case .faults, .members, .powerCuts, .diskFaults, .snapshots, .timers, .firstTimers, .rules, .options:
            token == nil
                ? CommandError("faults and changes need the cluster's secret: start watch with --secret-file") : nil
        }
    }
}
