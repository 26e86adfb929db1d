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

        var sent: FaultLine { needsUndo ? FaultLine(node: line.node, text: Healing.undo) : line }
    }

    package typealias Findings = [(address: NodeAddress, finding: Survey.Finding)]

    private static let undo = Command.undo.description

    /// Sends each node the commands that undo its faults, until none is left that wasn't tried.
    ///
    /// - Parameter found: The nodes' addresses and status.
    package static func heal(_ found: Findings, token: String) throws -> [Step] { try begin(found, token).wait() }

    /// Like ``heal(_:token:)``, without blocking a thread.
    package static func steps(_ found: Findings, token: String) async throws -> [Step] {
        try await begin(found, token).get()
    }

    private static func begin(_ found: Findings, _ token: String, after done: [Step] = []) -> EventLoopFuture<[Step]> {
        let client = HTTPClient(loop: MultiThreadedEventLoopGroup.singleton.next())
        let answers = next(of: found.flatMap(repairs), after: done).map { repair in
            client.send(repair.sent, to: repair.address, token: token, awaitsEffect: true)
                .map { Step(line: repair.line, refusal: $0) }
        }
        guard !answers.isEmpty else { return client.loop.makeSucceededFuture(done) }
        let addresses = found.map(\.address)
        return EventLoopFuture.whenAllSucceed(answers, on: client.loop).flatMap { steps in
            Survey.begin(addresses).flatMap { begin(zip(addresses, $0).map { ($0, $1) }, token, after: done + steps) }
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
