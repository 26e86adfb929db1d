import ClusterControl
import Essentials
import Futures
import Moment
import Platform
import RaftCore
import RaftEvents
import RealNode
import Shell

/// The last dashboard that did something, for `--resume`.
///
/// It is one file, which is replaced atomically and read at once, so dashboards that run together need no lock.
package struct LastRun: Codable {
    /// The user's own cluster.
    package struct Cluster: Codable {
        package let nodes: Int
        package var contents: Contents
        /// The user's faults. Chaos ends with its run, and so does its fault.
        var faults: Faults
        let console: [ConsoleLog.Entry]
        /// The lesson that `n` returns to.
        var ended: EndedLesson?
        /// The last committed entry. No disk has it, because nodes keep their commit index only in memory.
        var committed: LogPosition?
        /// The faults of real nodes in their order. This field and the next are `nil` in a file of version 0.2.0.
        var undoStack: [CommandPlanner.Fault]?
        var hasOwnWrite: Bool?
        var look: BoardLook?
        /// See ``ClusterState/lastBareTerm``.
        var lastBareTerm: Term?
        /// The arguments of the run that this cluster is from, if a later run has added its lesson.
        var arguments: [String]?
    }

    package enum Contents: Codable {
        case disks(DataDirectory.Copy)
        /// The absolute path of the user's data directory.
        case directory(String)
        /// The commands of a simulated cluster, which has no files.
        case script(String)
    }

    var format: Int = LastRun.currentFormat
    /// The program's arguments, and the directory to which their paths are relative.
    package internal(set) var arguments: [String]
    package let workingDirectory: String
    var cluster: Cluster?
    var step: Bookmark?
    let speed: Double
    let hasAutomaticPace: Bool
    let theme: String?
    /// `nil` in a run that began with version 0.2.0. It keeps the timing of that version.
    var allowsTextbookTiming: Bool?

    /// The largest size of all disks together.
    static let bytesMax: Int = 64 << 20
    private static let currentFormat = 1

    private static func path() throws -> String {
        guard let directory = StateDirectory.path else { throw Failure("HOME is not set") }
        return directory + "/last-run"
    }

    /// True if a run has ended within the last ten minutes, perhaps by accident.
    static var isRecent: Bool {
        let date = try? FileManager.default.attributesOfItem(atPath: path())[.modificationDate] as? Date
        return date.map { $0.timeIntervalSinceNow > -600 } ?? false
    }

    package static func read() throws -> LastRun {
        let path = try path()
        guard access(path, F_OK) == 0 else {
            throw Failure("there is no run to resume: start without --resume, and press s for your lessons and tasks")
        }
        let bytes = try Files.bytes(path, max: 3 * bytesMax)
        guard let run = try? JSONDecoder().decode(LastRun.self, from: Data(bytes)), run.format == currentFormat,
            Command.speeds.contains(run.speed), (1...9).contains(run.cluster?.nodes ?? 1), run.step?.number ?? 1 > 0
        else { throw Failure("\(path) is damaged, or from a later version: start without --resume") }
        if case .directory(let directory)? = run.cluster?.contents, access(directory, F_OK) != 0 {
            throw Failure("the last run's disks were in \(directory), which is gone: start without --resume")
        }
        return run
    }

    package func needs(script name: String) -> Bool { cluster == nil && step?.lesson == name }

    /// Keeps the cluster of an earlier run if that has data, and this run has written none.
    ///
    /// - Returns: Whether the earlier cluster was kept.
    mutating func keepData(of earlier: LastRun) -> Bool {
        guard cluster?.hasOwnWrite != true, var kept = earlier.cluster, kept.hasOwnWrite != false else { return false }
        // This run has changed the same disks, so the earlier faults no longer describe them.
        if case .directory(let path) = kept.contents, case .directory(path)? = cluster?.contents {
            cluster?.hasOwnWrite = true
            return false
        }
        kept.arguments = kept.arguments ?? earlier.arguments
        if step == nil {
            self = earlier
            (arguments, step) = (kept.arguments ?? arguments, nil)
        }
        cluster = kept
        return true
    }

    func write() throws {
        StateDirectory.create()
        let mask = umask(0o077)
        defer { umask(mask) }
        try Files.write(bytes: Array(JSONEncoder().encode(self)), to: LastRun.path())
    }

    /// The command that resumes the run. It works in any directory. Read it before the working directory changes.
    package static var command: String {
        let name = CommandLine.arguments[0]
        let isRelative = name.contains("/") && !name.hasPrefix("/")
        return (isRelative ? FileManager.default.currentDirectoryPath + "/" + name : name).shellWord + " --resume"
    }
}
