import ArgumentParser
import ProgramCluster
import Session

/// The option `--on`.
struct EngineOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "What the nodes run: raft-tui, etcd if it is installed, or your own program, such as './my-raft'.",
            valueName: "program"),
        transform: Engine.init)
    var on = Engine.raft
}

extension ProgramCluster {
    /// Opens clusters of the user's program.
    static func source(_ command: ProgramCommand, _ options: ClusterOptions) -> ClusterSource {
        { request in
            var chosen = try options.program(command, nodes: request.nodes ?? options.nodes)
            chosen.beginning = request.beginning ?? chosen.beginning
            return try ProgramCluster(chosen)
        }
    }
}

extension Engine: ExpressibleByArgument {
    package init?(argument: String) { try? self.init(argument) }

    /// - Throws: `ValidationError` if the text names neither an engine nor a program.
    init(_ text: String) throws {
        switch text {
        case "raft-tui": self = .raft
        case "etcd": self = .etcd
        default:
            do { self = .program(try ProgramCommand(text)) } catch {
                throw ValidationError("--on takes raft-tui, etcd or the command of your own node: \(error)")
            }
        }
    }
}
