import ArgumentParser
import ClusterControl
import EtcdCluster
import ProgramCluster
import Script

/// The Raft implementation that a cluster's nodes run.
enum Engine: Hashable, Sendable, ExpressibleByArgument, CustomStringConvertible {
    /// This program's own Raft.
    case raft
    /// Real etcd.
    case etcd
    /// The user's own program.
    case program(ProgramCommand)

    init?(argument: String) { try? self.init(argument) }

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

    init(of cluster: any RunningCluster) {
        self = cluster is EtcdCluster || cluster is RunningEtcd ? .etcd : .raft
        if let cluster = cluster as? ProgramCluster { self = .program(cluster.command) }
    }

    var description: String {
        switch self {
        case .raft: "raft-tui"
        case .etcd: "etcd"
        case .program(let command): command.text
        }
    }

    /// The lessons that work with this engine.
    var lessons: [Lesson] {
        switch self {
        case .raft: Lesson.all
        case .etcd: Lesson.onEtcd
        case .program: Lesson.onPrograms
        }
    }
}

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
