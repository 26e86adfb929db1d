import HTTP
import NIOCore
import NIOPosix
import RaftCore
import RaftEvents

/// Undoes the standing faults of nodes over HTTP.
package enum Healing {
    /// A command that undoes a fault, and its outcome.
    package struct Step: Hashable, Sendable {
        /// The command, as the node has listed it.
        let line: FaultLine
        /// Why it was rejected, as a sentence; `nil` if it was carried out.
        package let refusal: String?

        /// The outcome as a line for the user.
        package var report: String {
            refusal ?? "healed: \(line.text == Healing.undo ? "\(line.node) has its wiped disk back" : line.text)"
        }
    }

    private struct Repair {
        let line: FaultLine
        let address: NodeAddress
        /// True if the node may be wiped. Only `undo` brings its disk back then.
        let needsUndo: Bool
    }

    private static let undo = Command.undo.description

    /// Sends each node the commands that undo its faults, until none is left that wasn't tried.
    package static func heal(_ addresses: [NodeAddress], token: String) -> EventLoopFuture<[Step]> {
        heal(addresses, after: [], token, HTTPClient(loop: MultiThreadedEventLoopGroup.singleton.next()))
    }

    /// Like ``heal(_:token:)``, but blocks until the end.
    package static func healAndWait(_ addresses: [NodeAddress], token: String) throws -> [Step] {
        try heal(addresses, token: token).wait()
    }

    private static func heal(
        _ addresses: [NodeAddress], after done: [Step], _ token: String, _ client: HTTPClient
    ) -> EventLoopFuture<[Step]> {
        Survey.begin(addresses).hop(to: client.loop).flatMap { findings in
            let all = zip(addresses, findings).flatMap { repairs(at: $0, for: $1) }
            let steps = next(of: all, after: done).map { repair in
                let sent = repair.needsUndo ? FaultLine(node: repair.line.node, text: undo) : repair.line
                return client.send(sent, to: repair.address, token: token, awaitsEffect: true)
                    .map { [line = repair.line] in Step(line: line, refusal: $0) }
            }
            guard !steps.isEmpty else { return client.loop.makeSucceededFuture(done) }
            return EventLoopFuture.whenAllSucceed(steps, on: client.loop).flatMap {
                heal(addresses, after: done + $0, token, client)
            }
        }
    }

    private static func repairs(at address: NodeAddress, for finding: Survey.Finding) -> [Repair] {
        guard let faults = finding.faults else { return [] }
        let revival = Command.nodes(.revive, [.node(faults.node)]).description
        return faults.undo.map { text in
            let needsUndo = text == undo || text == revival && faults.wiped == nil
            return Repair(line: FaultLine(node: faults.node, text: text), address: address, needsUndo: needsUndo)
        }
    }

    /// `undo` reverts the latest fault, so it comes when no other is left. A node that was down before its wipe asks for
    /// `revive` after that.
    private static func next(of all: [Repair], after done: [Step]) -> [Repair] {
        let open = all.filter { repair in !done.contains { $0.line == repair.line } }
        let others = open.filter { !$0.needsUndo }
        return others.isEmpty ? Array(open.prefix(1)) : others
    }
}
