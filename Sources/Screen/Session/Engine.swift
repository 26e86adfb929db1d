import ClusterControl
import EtcdCluster
import Lessons
import ProgramCluster
import Script
import Shell

/// The Raft implementation that a cluster's nodes run.
package enum Engine: Hashable, Sendable, CustomStringConvertible {
    /// This program's own Raft.
    case raft
    /// Real etcd.
    case etcd
    /// The user's own program.
    case program(ProgramCommand)

    init(of cluster: any RunningCluster) {
        self = cluster is EtcdCluster || cluster is RunningEtcd ? .etcd : .raft
        if let cluster = cluster as? ProgramCluster { self = .program(cluster.command) }
    }

    package var description: String {
        switch self {
        case .raft: "raft-tui"
        case .etcd: "etcd"
        case .program(let command): command.text
        }
    }

    /// The lessons that work with this engine.
    package var lessons: [Lesson] {
        switch self {
        case .raft: Lesson.all
        case .etcd: Lesson.onEtcd
        case .program: Lesson.onPrograms
        }
    }
}

extension Lesson {
    /// The lesson called `name`.
    ///
    /// - Throws: ``Failure`` if there is no such lesson, or it doesn't work on `engine`.
    package static func find(_ name: String, on engine: Engine) throws -> Lesson {
        if let lesson = engine.lessons.first(where: { $0.name == name }) { return lesson }
        guard let own = Lesson(named: name) else { throw Failure(unknown(name)) }
        if engine == .raft { return own }
        let names = engine.lessons.map(\.name).joined(separator: ", ")
        throw Failure(
            "the lesson \(name) doesn't work on \(engine). \(names.isEmpty ? "None does yet." : "These do: \(names)")")
    }

    /// The script of the lesson called `name`.
    package static func read(_ name: String, on engine: Engine) throws -> Script {
        let lesson = try find(name, on: engine)
        do { return try lesson.script() } catch { throw Failure("the lesson \(name), \(error)") }
    }
}
