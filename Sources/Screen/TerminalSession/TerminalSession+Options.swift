import AudienceServer
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import Lessons
import LiveCluster
import Phones
import RaftCore
import RaftEvents
import Script

/// Opens a cluster. If it can't replace the present one, it throws an error with the reason.
package typealias ClusterSource = (ClusterRequest) throws -> any RunningCluster

/// Opens a cluster whose nodes are the phones on these seats.
package typealias PhoneSource = (PhoneSeats, ClusterBeginning) throws -> any RunningCluster

/// The cluster that a session needs.
package struct ClusterRequest {
    /// The number of nodes; `nil` for the default.
    package var nodes: Int?
    /// Whether a script will be presented on it.
    package var isForScript: Bool
    /// `nil` for the session's first cluster. A later one needs empty disks, and must not change existing data.
    package var beginning: ClusterBeginning?
    /// True if a later cluster gets the data directory nevertheless, because its predecessor has vacated it.
    package var inheritsDirectory: Bool = false
    /// True if a cluster that is set aside has the ports that the user has chosen.
    package var needsOtherPorts: Bool = false
    /// The contents of a resumed cluster, and its last committed entry.
    package var contents: SavedRun.Contents?
    package var committed: LogPosition?
    package var lastBareTerm: Term?

    /// Throws if the user would go on without the data directory, and lose what seems to be kept there.
    package func check(dataDirectory: String?) throws {
        guard let dataDirectory, beginning != nil, !isForScript, !inheritsDirectory else { return }
        throw Failure(ClusterRequest.sizeLimit(of: dataDirectory))
    }

    /// Why nodes with a data directory aren't replaced by another number of nodes.
    static func sizeLimit(of dataDirectory: String) -> String {
        "the nodes belong to \(dataDirectory): use add and remove, or start raft-tui with -n and another --data-dir"
    }
}

/// The number and the time of a cluster's first event.
package typealias ClusterBeginning = (sequence: UInt64, at: Instant)

extension TerminalSession {
    /// A lesson or the user's own script, with the name under which the dashboard lists it.
    package typealias Part = (name: String, script: Script)

    /// The cluster to open, the scripts to present, and the output.
    package struct Options {
        let open: ClusterSource
        let openPhones: PhoneSource
        /// The Raft that the nodes of ``open`` run; `nil` for this program's own.
        package var outsideRaft: OutsideRaft?
        /// Returns the disks and ports behind a cluster of ``open``; `nil` unless its nodes are real, and in this process.
        package var realNodes: (any RunningCluster) -> LiveCluster? = { _ in nil }
        /// The cluster of ``open``, if that plays a trace, and what the dashboard knows at its end.
        package var replay: (cluster: Replay, end: TraceEnd)?
        /// Whether the prompt's lines are saved for later sessions.
        package var savesHistory = true
        /// True for lines of text instead of a screen.
        package var isPlain = false
        /// Whether a refusal or a problem in those lines makes the exit status 1.
        package var isStrict = false
        /// Whether their last line counts the refusals and problems.
        package var countsProblems = false
        package var isASCII = false
        package var display = DisplaySettings()
        /// The files for the screen's recording, and for the events.
        package var recordingPath: String?
        package var tracePath: String?
        /// The scripts to present, and the step of the first one to begin with.
        package var lecture: [Part] = []
        package var firstStep = 1
        /// The name of an exercise, a story or a task to begin with.
        package var firstItem: String?
        /// True if the dashboard opens at the list of the course.
        package var listsCourse = false
        /// Whether the lecture has these parts only. Otherwise, the next lesson follows.
        package var isPlan = false
        /// The names of the lessons that the summary offers.
        package var encores: [String] = []
        package var speed: ClockSpeed = ClockSpeed(rate: 1)
        /// True if that speed applies only once the first leader is elected.
        package var electsInRealTime: Bool = false
        /// The directory in which the nodes' disks outlast the session.
        package var dataDirectory: String?
        /// True if the user has asked for the paper's Raft.
        package var isPaperMode = false
        /// The commands that nodes with typed logs get before they start.
        package var boardSetup: [Command] = []
        /// A sentence to show at the start.
        package var warning: String?
        /// A sentence to show once the first lesson has begun. It doesn't count as a problem.
        package var remark: String?
        /// The nodes' HTTP servers.
        package var http: HTTPServers.Options?
        /// Whether the audience's page opens at the start.
        package var opensAudience = false
        /// The code in that page's address.
        var audienceCode = AudienceCode()
        /// Whether phones become the nodes: in the lesson `phones`, or at once without a lesson.
        package var wantsPhones = false
        /// `nil` if the session can't be resumed.
        package var launch: Launch?
        let seats = PhoneSeats()

        package init(open: @escaping ClusterSource, openPhones: @escaping PhoneSource) {
            self.open = open
            self.openPhones = openPhones
        }

        /// The lessons that the nodes can play.
        var lessons: [Lesson] { outsideRaft?.lessons ?? Lesson.all }
    }
}
