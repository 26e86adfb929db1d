import RaftEvents

/// The reason why a cluster is set aside. It is frozen meanwhile, and can return as it was.
package enum SuspensionSlot: Hashable, Sendable {
    /// The user's own cluster, during lessons and answers.
    case own
    /// The clusters before resets and changes of size, until the next write. Only this slot holds several.
    case replaced
    /// A cluster that a letter has replaced, while that letter may still be the beginning of a command.
    case typing
    /// The cluster that a demonstration is about, with its lesson.
    case questioned
    /// The real nodes, during a what-if.
    case real

    /// True if the cluster on the screen is only temporary, and the one in this slot keeps its ports.
    package var isInterrupted: Bool { self != .replaced && self != .typing }
}

/// The runs of the clusters that are set aside.
package struct SuspendedRuns: Sendable {
    package struct Item: Sendable {
        package let slot: SuspensionSlot
        @Indirect package var run: Run
        /// The user's faults before the cluster was frozen.
        package let faults: Faults
        /// The rate at which its clock would continue.
        package let rate: Double

        package init(_ run: Run, with faults: Faults, rate: Double, in slot: SuspensionSlot) {
            self.slot = slot
            self.run = run
            self.faults = faults
            self.rate = rate
        }
    }

    /// The latest is the last.
    package private(set) var items: [Item] = []

    /// The latest run in a slot.
    package subscript(slot: SuspensionSlot) -> Run? { items.last { $0.slot == slot }?.run }

    package func has(_ slot: SuspensionSlot) -> Bool { items.contains { $0.slot == slot } }

    package func runs(in slot: SuspensionSlot) -> [Run] { items.filter { $0.slot == slot }.map { $0.run } }

    package func item(numbered number: Int) -> Item? { items.first { $0.run.number == number } }

    package mutating func add(_ item: Item) { items.append(item) }

    package mutating func remove(numbered number: Int) { items.removeAll { $0.run.number == number } }
}

extension Moment {
    package var suspendedRuns: SuspendedRuns { classroom.suspendedRuns }

    /// True while the user's own cluster waits for the end of the lesson.
    package var hasOwnCluster: Bool { suspendedRuns.has(.own) }

    /// The effect of a lesson on the user's cluster, for the lists of lessons and answers; `nil` if it has none.
    package var fateOfCluster: String? {
        guard run.isUsed, activity.isFreeUse else { return nil }
        return canSetAside ? "your cluster waits" : "deletes your cluster"
    }

    /// True if undo can bring a replaced cluster back, because no fault of the user has followed the replacement.
    package var canUndoReplacement: Bool {
        guard isLive, activity.isFreeUse, !run.isWhatIf else { return false }
        return !run.faultControl.canUndo && suspendedRuns.has(.replaced)
    }

    /// The run of the activity, or the one to which a what-if or a demonstration returns.
    package var mainRun: Run { suspendedRuns[.real] ?? suspendedRuns[.questioned] ?? run }

    /// Returns the user's faults in a run, as they were before it was set aside.
    package func userFaults(in run: Run) -> Faults {
        suspendedRuns.item(numbered: run.number)?.faults ?? run.present.userFaults
    }

    /// The run that the user has worked with; `nil` if there is none, or if its nodes are other programs.
    ///
    /// No write has followed a reset that can still be undone. It may have been a slip, so the data before it comes first.
    package var ownRun: Run? {
        let used = (suspendedRuns.runs(in: .replaced) + [suspendedRuns[.own] ?? mainRun]).filter {
            $0.isUsed && $0.activity.savesCluster && $0.present.shows(.algorithm)
        }
        return used.last { $0.hasOwnWrite } ?? used.last { $0.hasData } ?? used.last
    }
}
