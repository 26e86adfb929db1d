/// A place for a cluster that is set aside. The cluster is frozen there, and can return as it was.
package enum Shelf: Hashable, Sendable {
    /// The user's own cluster, during lessons and answers.
    case own
    /// The cluster before a reset or a change of size, until the next write.
    case replaced
    /// A lesson's cluster, or the one before a branch, while the letter that has replaced it may be the beginning of a command.
    case typing
    /// The cluster of which a demonstration shows a future, with its lesson.
    case questioned
}

/// The dashboard's state of a cluster that is set aside.
package struct ShelvedRun: Sendable {
    package let number: Int
    package var run: Run
    package let setup: Setup
}

extension Classroom {
    /// Notes that another cluster takes the place of this one, and keeps this one if there is a shelf.
    package mutating func setAside(_ run: Run, _ setup: Setup, on shelf: Shelf?) {
        if let shelf { shelves[shelf] = ShelvedRun(number: clusterNumber, run: run, setup: setup) }
        clusterCount += 1
        clusterNumber = clusterCount
    }
}

extension Moment {
    /// True while the user's own cluster waits for the end of the lesson.
    package var hasOwnCluster: Bool { classroom.shelves[.own] != nil }

    /// The effect of a lesson on the user's cluster, for the lists of lessons and answers; `nil` if it has none.
    package var fateOfCluster: String? {
        guard run.isUsed, lecture == nil, !display.isWriting else { return nil }
        return setup.canSetAside ? "your cluster waits" : "deletes your cluster"
    }

    /// True if undo brings the previous cluster back, because this one has no fault to undo.
    package var canUndoReplacement: Bool {
        guard isLive, classroom.shelves[.replaced] != nil, !clusterState.hasFaults else { return false }
        return !clusterState.nodes.contains { $0.standing == .down }
            && !clusterState.links.values.contains { $0.isHeld || $0.loss > 0 }
    }
}
