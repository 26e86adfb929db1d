import HTTP
import NIOCore
import NIOPosix
import RaftCore

/// Requests the status of several nodes once, all at the same time.
package enum Survey {
    /// The result for one address.
    package enum Finding: Hashable, Sendable {
        /// The node is running.
        case up(NodeStatus)
        /// Its process answered, but the node is down.
        case stopped(FaultStatus)
        /// There is no valid answer, for this reason.
        case down(String)

        /// The node's status, if it is running.
        package var status: NodeStatus? { if case .up(let status) = self { status } else { nil } }

        /// Its standing faults, if it answered.
        package var faults: FaultStatus? {
            switch self {
            case .up(let status): FaultStatus(node: status.node, faults: status.faults, undo: status.undo)
            case .stopped(let faults): faults
            case .down: nil
            }
        }
    }

    /// Requests the status at all `addresses`. Blocks until each has answered or timed out.
    package static func ask(_ addresses: [NodeAddress]) -> [Finding] {
        (try? begin(addresses).wait()) ?? []
    }

    /// Like ``ask(_:)``, without blocking a thread.
    package static func answers(of addresses: [NodeAddress], within timeout: Duration) async -> [Finding] {
        (try? await begin(addresses, within: TimeAmount(timeout)).get()) ?? []
    }

    static func begin(_ addresses: [NodeAddress], within timeout: TimeAmount = .seconds(2)) -> EventLoopFuture<
        [Finding]
    > {
        let client = HTTPClient(loop: MultiThreadedEventLoopGroup.singleton.next())
        let findings = addresses.map { address in
            client.ask(HTTPRequest(target: "/status"), of: address, within: timeout).map { Survey.finding(in: $0) }
                .recover { .down("\($0)") }
        }
        return EventLoopFuture.whenAllSucceed(findings, on: client.loop)
    }

    static func finding(in answer: HTTPResponse) -> Finding {
        let finding: Finding? =
            switch answer.status {
            case 200: answer.json(NodeStatus.self).map { .up($0) }
            case 503: answer.json(FaultStatus.self).map { .stopped($0) }
            default: nil
            }
        // The commands are printed on the user's terminal, which control characters could change.
        guard let finding, let faults = finding.faults,
            !(faults.faults + faults.undo).joined().unicodeScalars.contains(where: {
                $0.properties.generalCategory == .control
            })
        else { return .down("not a raft-tui node (HTTP \(answer.status))") }
        return finding
    }
}
