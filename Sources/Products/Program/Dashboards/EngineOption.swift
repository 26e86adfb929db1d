import ArgumentParser
import ClusterControl
import Lessons
import Phones
import ProgramCluster
import TerminalSession

/// The Raft implementation that a cluster's nodes run.
enum Engine: Hashable, Sendable, CustomStringConvertible {
    /// This program's own Raft.
    case raft
    /// Real etcd.
    case etcd
    /// The user's own program.
    case program(ProgramCommand)

    var description: String { outsideRaft?.name ?? "raft-tui" }

    /// The engine's name and lessons, for a session; `nil` for this program's own Raft.
    var outsideRaft: OutsideRaft? {
        switch self {
        case .raft: nil
        case .etcd: OutsideRaft(name: "etcd", argument: "etcd", lessons: Lesson.onEtcd)
        case .program(let command):
            OutsideRaft(name: command.text, argument: command.quoted, lessons: Lesson.onPrograms)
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

    /// Opens a cluster whose nodes are phones.
    static func open(on seats: PhoneSeats, at beginning: ClusterBeginning) throws -> any RunningCluster {
        var options = try Options(phones: seats)
        options.beginning = beginning
        return try ProgramCluster(options)
    }
}

extension Engine: ExpressibleByArgument {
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
}
