import ClusterControl
import DashboardState
import RaftEvents

/// The cluster that is to replace the one on the screen.
package enum Successor: Equatable, Sendable {
    /// A new cluster for a lesson, or a task.
    case start(ActivityStart)
    /// A new cluster of this size, for free use.
    case newCluster(Int)
    /// A new cluster like the present one, or like the real nodes behind a what-if.
    case reset(endsWhatIf: Bool)
    case phones
    case branch(Branch)
    /// The cluster with this number, which is set aside.
    case bringBack(Int)

    package static func lesson(_ name: String, step: Int) -> Successor {
        .start(ActivityStart(ActivitySubject(named: name), step: step))
    }

    package static func lesson(_ place: Bookmark) -> Successor { .lesson(place.lesson, step: place.number) }
}

/// All that the model has decided about one change of clusters. ``DashboardMessage/replaced(_:_:faults:)`` repeats it.
///
/// The model changes only on that reply, and further input waits for it. If a what-if or a demonstration must end
/// first, the reply to that replacement asks for the next one. The test table `replacements.txt` has the result of each
/// way.
package struct Replacement: Equatable, Sendable {
    package struct Suspension: Equatable, Sendable {
        /// The number by which ``Successor/bringBack(_:)`` and ``Effect/close(_:)`` name the cluster.
        package let number: Int
        let slot: SuspensionSlot
        /// True if its nodes must stop, because the successor gets their ports and their directory.
        package let vacates: Bool
    }

    package let successor: Successor
    /// The activity on the successor; `nil` for free use, and for a cluster that has an activity already.
    package internal(set) var start: ActivityStart?
    /// The way in which the present cluster is set aside; `nil` if it is closed.
    package internal(set) var suspension: Suspension?
    /// True if the user's own cluster waits afterwards, and keeps its ports.
    package internal(set) var isBesideOwn: Bool = false
    /// True if a new cluster gets the options of the present one.
    package internal(set) var keepsOptions: Bool = false
    /// True if a lesson speaks to one student, and not to a class.
    package internal(set) var isForStudent: Bool = false
    /// The cluster that is wanted next, if this replacement only ends a detour.
    var sequel: Successor?

    /// Creates a replacement that closes the present cluster.
    package init(by successor: Successor) {
        self.successor = successor
        if case .start(let start) = successor { self.start = start }
    }
}

/// A request to continue from the moment on the screen.
package struct Branch: Equatable, Sendable {
    package let point: BranchPoint
    /// The cluster's state at that point.
    @Indirect package var state: ClusterState
    /// The clock's rate from then on.
    package let rate: Double
    /// Whether the faults of a lesson are undone first.
    package let restores: Bool
    /// The commands of one key or line.
    package let commands: [Command]

    /// True if the commands are about single messages, whose effect the user wants to see step by step.
    package var freezes: Bool { point.message != nil || commands.contains { $0.actsOnMessages } }

    /// The point determines the state.
    package static func == (one: Branch, other: Branch) -> Bool {
        (one.point, one.rate, one.restores, one.commands) == (other.point, other.rate, other.restores, other.commands)
    }
}

extension ActivityStart {
    /// Throws unless the session has what the activity needs.
    ///
    /// - Parameter moment: `nil` without a screen.
    package func check(at moment: Moment?) throws(CommandError) {
        if subject.isInCourseOnly, moment?.hasOwnNodes != true {
            throw CommandError("stories and tasks need the dashboard: start raft-tui without --plain and --on")
        }
        if subject.isDemonstration || subject.isTask, moment?.canSetAside == false {
            throw CommandError("stories and tasks need raft-tui's own nodes: start raft-tui without --trace and phones")
        }
    }
}
