import HTTP
import NIOCore
import NIOHTTP1
import RaftCore

/// A node's part of a command, as the text that is sent to its process.
package struct FaultLine: Hashable, Sendable {
    package var node: NodeID
    package var text: String

    package init(node: NodeID, text: String) { (self.node, self.text) = (node, text) }
}

extension HTTPClient {
    /// Sends a node its part of a command. Returns why the node rejects it or doesn't answer; `nil` if the node has
    /// carried it out.
    ///
    /// - Parameter awaitsEffect: If false, the node answers as soon as it has begun.
    package func send(_ line: FaultLine, to address: NodeAddress, token: String, awaitsEffect: Bool)
        -> EventLoopFuture<String?>
    {
        var headers = ["Authorization": "Bearer \(token)"]
        if !awaitsEffect { headers["Prefer"] = "respond-async" }
        let request = HTTPRequest(method: .POST, target: "/fault", headers: headers, body: Array(line.text.utf8))
        return ask(request, of: address, within: .seconds(awaitsEffect ? 30 : 2))
            .map { FaultAnswer.refusal(in: $0, of: line) }
            .recover { "\(line.node) doesn't answer (\($0)): if its process has ended, start it again" }
    }
}

/// Interprets a node's answer to a fault command.
enum FaultAnswer {
    /// Returns why the node rejects the command, as a sentence, or `nil` if it accepts it.
    static func refusal(in answer: HTTPResponse, of line: FaultLine) -> String? {
        switch answer.status {
        case 200, 202: return nil
        case 403:
            return
                "\(line.node) rejects the secret: start watch and all nodes with the same --secret-file"
        default:
            let reason = answer.json(ErrorBody.self)?.error ?? "unexpected HTTP status \(answer.status)"
            return "\(line.node) rejects '\(line.text)': \(reason)"
        }
    }
}
