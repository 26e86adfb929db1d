import HTTP
import NIOCore
import NIOPosix

/// Undoes the standing faults of nodes over HTTP.
package enum Healing {
    /// A command that undoes a fault, and its outcome.
    package struct Step: Hashable, Sendable {
        /// The command.
        package var command: String
        /// Why it was rejected, as a sentence; `nil` if it was carried out.
        package var refusal: String?
    }

    /// Sends each node the commands that undo its faults, and waits until all have answered.
    ///
    /// - Parameter found: The nodes' addresses and status.
    package static func heal(
        _ found: [(address: NodeAddress, finding: Survey.Finding)], token: String
    ) -> [Step] {
        (try? begin(found, token).wait()) ?? []
    }

    /// Like ``heal(_:token:)``, without blocking a thread.
    package static func steps(
        _ found: [(address: NodeAddress, finding: Survey.Finding)], token: String
    ) async -> [Step] {
        (try? await begin(found, token).get()) ?? []
    }

    private static func begin(
        _ found: [(address: NodeAddress, finding: Survey.Finding)], _ token: String
    ) -> EventLoopFuture<[Step]> {
        let client = HTTPClient(loop: MultiThreadedEventLoopGroup.singleton.next())
        let steps = found.flatMap { address, finding -> [EventLoopFuture<Step>] in
            guard let faults = finding.faults else { return [] }
            return faults.undo.map { command in
                client.send(FaultLine(node: faults.node, text: command), to: address, token: token, awaitsEffect: true)
                    .map { Step(command: command, refusal: $0) }
            }
        }
        return EventLoopFuture.whenAllSucceed(steps, on: client.loop)
    }
}
