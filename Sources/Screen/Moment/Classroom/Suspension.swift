/// A place for a cluster that is set aside. The cluster is frozen there, and can return as it was.
package enum SuspensionSlot: Hashable, Sendable {
    /// The user's own cluster, during lessons and answers.
    case own
    /// The clusters before resets and changes of size, until the next write. The oldest has the number 0.
    case replaced(Int)
    /// A cluster that a letter has replaced, while that letter may still be the beginning of a command.
    case typing
    /// The cluster that a demonstration is about, with its lesson.
    case questioned
    /// The real nodes, during a what-if.
    case real
}

/// The dashboard's state of a cluster that is set aside.
package struct SuspendedRun: Sendable {
    package var run: Run

    package init(_ moment: Moment) { run = moment.run }
}

/// The facts that the dashboard needs about the clusters. Their owner derives them after each change.
package struct StageSummary: Equatable, Sendable {
    package struct Cluster: Equatable, Sendable {
        package let number: Int
        /// True if the user would miss it.
        package let isWorthKeeping: Bool
        /// The step of its unfinished lesson.
        package let bookmark: Bookmark?

        package init(_ suspended: SuspendedRun) {
            number = suspended.run.number
            isWorthKeeping = suspended.run.isUsed || suspended.run.hasData
            bookmark = suspended.run.presentation?.bookmark
        }
    }

    package var suspended: [SuspensionSlot: Cluster] = [:]
    /// The slots of the replaced clusters, the latest last.
    package var replaced: [SuspensionSlot] = []
    /// True if undo can bring a replaced cluster back, because no fault of the user has followed the replacement.
    package var undoesReplacement: Bool = false
    /// True while the cluster on the screen gets random faults.
    package var hasChaos: Bool = false

    package init() {}
}

extension Moment {
    /// True while the user's own cluster waits for the end of the lesson.
    package var hasOwnCluster: Bool { classroom.stage.suspended[.own] != nil }

    /// The effect of a lesson on the user's cluster, for the lists of lessons and answers; `nil` if it has none.
    package var fateOfCluster: String? {
        guard run.isUsed, activity.isFreeUse else { return nil }
        return canSetAside ? "your cluster waits" : "deletes your cluster"
    }

    package var canUndoReplacement: Bool { isLive && classroom.stage.undoesReplacement }
}
