import ClusterControl

/// The dashboard's present use. It decides which input is accepted, where leaving leads to, and what is saved.
package enum Activity: Sendable {
    case freeUse
    /// A recorded trace is replayed. Commands can't change its nodes, only the clock.
    case trace
    /// Commands become lines of a student's script, and the screen shows the cluster at that script's end.
    case task(TaskState)
    case script(ActiveLesson)

    package var isFreeUse: Bool { if case .freeUse = self { true } else { false } }
    package var isTrace: Bool { if case .trace = self { true } else { false } }
    package var isTask: Bool { if case .task = self { true } else { false } }
    package var isScript: Bool { if case .script = self { true } else { false } }
    package var task: TaskState? { if case .task(let task) = self { task } else { nil } }
    package var activeLesson: ActiveLesson? { if case .script(let activeLesson) = self { activeLesson } else { nil } }

    /// True for a task between two moves. Its clock stands still.
    package var isBetweenMoves: Bool { task.map { $0.progress.phase != .moving } ?? false }

    /// True if the user's commands alone change the cluster.
    package var takesOwnCommands: Bool { isFreeUse || isTask }

    /// False if the only accepted input is that which leaves the activity.
    package var acceptsInput: Bool { activeLesson?.subject.isRestoring != true }

    /// True if the cluster on the screen is the user's own work, which `--resume` and a reload bring back.
    package var savesCluster: Bool { isFreeUse || isTrace || activeLesson?.typed != nil }

    /// The place to which leaving an activity leads.
    package enum Exit: Hashable, Sendable {
        case quit
        /// Free use of the nodes on the screen.
        case freeUse
        /// Free use of new nodes.
        case newCluster
        case suspended(SuspensionSlot)
        case lesson(Bookmark)
    }
}

extension Run {
    /// The state of the script on the screen, for the many views that show a part of it.
    package var activeLesson: ActiveLesson? {
        get { activity.activeLesson }
        set { if let newValue { activity = .script(newValue) } }
    }
}

extension Moment {
    package var exit: Activity.Exit {
        switch (activeLesson?.subject, plan.origin) {
        case _ where run.isWhatIf: .suspended(.real)
        case _ where activity.isTask: hasOwnCluster ? .suspended(.own) : .newCluster
        case (nil, _), (.restoring, _): .quit
        case (.demonstration, _), (.story, _): .suspended(.questioned)
        case (.givenLogs, let origin?): .lesson(origin)
        default: hasOwnCluster ? .suspended(.own) : .freeUse
        }
    }

    /// True if the cluster can wait, frozen, while another one is on the screen.
    package var canSetAside: Bool {
        let canBeReplaced = hasLessons && run.limits[.reset] == nil
        return canBeReplaced && !setup.isTraced && !run.traits.hasPhones
    }

    package var hasOwnNodes: Bool { !activity.isTrace && plan.hasAnswers }
    package var hasLessons: Bool { !activity.isTrace && run.limits[.clock] == nil }

    /// Why the cluster can't be replaced by one of another size; `nil` if it can.
    package var resizeRefusal: String? {
        switch activity {
        case .trace: "a replay can't be changed: start raft-tui without a trace"
        case .task: "a task has its own number of nodes: q q leaves it"
        case .freeUse, .script: setup.sizeLimit ?? (run.traits.hasPhones ? nil : run.limits[.reset])
        }
    }

}
