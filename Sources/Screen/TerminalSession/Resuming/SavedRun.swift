import ClusterControl
import Dashboard
import DashboardState
import Futures
import RaftAudit
import RaftCore
import RaftEvents
import RealNode

/// A run of the dashboard, as `--resume` needs it. Files of earlier versions lack the optional fields.
///
/// Real nodes restart from copies of their files, and the user's faults are applied again. Simulated nodes have no
/// files, so they replay the session's script without waiting, and with only the beginning of each load.
package struct SavedRun: Codable {
    /// The user's own cluster.
    package struct Cluster: Codable {
        package let nodes: Int
        package var contents: Contents
        /// The user's faults. Chaos ends with its run, and so does its fault.
        package var faults: Faults
        var console: [ConsoleLog.Entry] = []
        /// The lesson that `n` returns to.
        var ended: EndedLesson?
        /// The last committed entry. No disk has it, because nodes keep their commit index only in memory.
        var committed: LogPosition?
        /// The faults of real nodes in their order.
        var undoStack: [CommandPlanner.Fault]?
        var hasOwnWrite: Bool?
        /// See ``Run/hasChosenValue``.
        var hasChosenValue: Bool?
        var look: BoardLook?
        /// See ``ClusterState/lastBareTerm``.
        var lastBareTerm: Term?
        /// The arguments of the run that this cluster is from, if a later run has added its lesson.
        var arguments: [String]?
        var verdict: EarlierVerdict?
        /// The state of the user's data directory, to which that verdict applies.
        var stamp: DataDirectory.Stamp?
        /// The first of the user's keys, by which the user can tell the saved clusters apart.
        var keys: [String]?
        /// The time of saving, in seconds since 1970. It also identifies the cluster among the saved ones.
        var savedAt: Double?
    }

    package enum Contents: Codable, Equatable {
        /// The path of a folder with disks, which a resumed cluster copies. The file has only the folder's name.
        case folder(String)
        /// The absolute path of the user's data directory.
        case directory(String)
        /// The commands of a simulated cluster, which has no files.
        case script(String)
        /// The disks in a file of version 0.8.0 or earlier.
        case disks(DataDirectory.Copy)
    }

    private var format: Int = SavedRun.currentFormat
    /// The program's arguments, and the directory to which their paths are relative.
    package internal(set) var arguments: [String]
    package internal(set) var workingDirectory: String
    package var cluster: Cluster?
    package var step: Bookmark?
    var speed: Double
    var hasAutomaticPace: Bool
    var theme: String?
    /// The code and the port in the address of the audience's page; `nil` if that page was never open.
    var audienceCode: String?
    var audiencePort: Int?

    private static let currentFormat = 1

    package init(arguments: [String], workingDirectory: String, speed: ClockSpeed) {
        self.arguments = arguments
        self.workingDirectory = workingDirectory
        self.speed = speed.rate
        hasAutomaticPace = speed.isAutomatic
    }

    /// False if the file is of a later version, or has numbers that no run can have.
    var isValid: Bool {
        guard format == SavedRun.currentFormat, Command.speeds.contains(speed) else { return false }
        return (1...CommandPlanner.nodesMax).contains(cluster?.nodes ?? 1) && step?.number ?? 1 > 0
    }

    /// True if the cluster may have values of the user.
    package var hasValues: Bool { cluster.map { $0.hasOwnWrite != false } ?? false }
    var hasChosenValue: Bool { hasValues && cluster?.hasChosenValue != false }

    /// The user's data directory; `nil` if the run has none.
    var directory: String? { if case .directory(let path)? = cluster?.contents { path } else { nil } }

    package func needs(script name: String) -> Bool { cluster == nil && step?.lesson == name }

    /// Weakens the verdict if the data directory has changed since, as after SIGKILL or `run --data-dir`.
    mutating func checkStamp() {
        guard let directory, let saved = cluster else { return }
        let stamp = DataDirectory.Stamp(of: directory)
        guard stamp != saved.stamp else { return }
        cluster?.verdict = stamp.cluster == saved.stamp?.cluster ? saved.verdict?.afterUnseenRun : nil
    }

    /// Returns this run with the lesson of a later one, which has no values of its own.
    func followed(by later: SavedRun) -> SavedRun {
        var run = later.step == nil ? self : later
        let clusterArguments = cluster?.arguments ?? arguments
        if later.step == nil { (run.arguments, run.step) = (clusterArguments, nil) }
        run.cluster = cluster
        run.cluster?.arguments = clusterArguments
        run.audienceCode = later.audienceCode ?? audienceCode
        run.audiencePort = later.audiencePort ?? audiencePort
        return run
    }
}
