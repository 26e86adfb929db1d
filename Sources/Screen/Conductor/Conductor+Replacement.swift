import ClusterControl
import Dashboard
import Moment
import RaftEvents
import Script

// Replacing the cluster, setting it aside, and bringing it back.

/// The use of a new cluster.
package enum ClusterPurpose {
    /// A lesson with this name. If the user's own cluster is set aside, it keeps its ports.
    case lesson(String, isBesideOwn: Bool)
    /// Free use, with another number of nodes.
    case resize
    /// Free use in the place of the present cluster, which has vacated its data directory.
    case reset
}

extension Conductor {
    /// Presents a lesson from this step on, on a new cluster.
    package func begin(_ name: String, from step: Int) throws(CommandError) {
        let isDemonstration = name == Lecture.demonstrationName
        let text = isDemonstration ? dashboard?.moment.classroom.demonstration : name.hasPrefix("futures ") ? name : nil
        let script =
            if let made = text.flatMap({ try? Script(parsing: $0, nodes: nil) }) { made } else {
                try script(ofLesson: name)
            }
        if !isDemonstration { endDemonstration() }
        var shelf = dashboard?.shelfDuringLesson(hasFixedPlace: stage.cluster.hasFixedPlace)
        if isDemonstration, stage.shelves[.questioned] == nil { shelf = .questioned }
        let isBesideOwn = isDemonstration || shelf == .own || stage.shelves[.own] != nil
        let purpose = ClusterPurpose.lesson(name, isBesideOwn: isBesideOwn)
        try replaceCluster(nodes: script.nodes, for: purpose, keepingOn: shelf)
        present(script, named: name, from: min(step, max(1, script.slideCount)))
    }

    /// Brings back the cluster of which a demonstration shows a future, if there is one.
    package func endDemonstration() {
        if stage.shelves[.questioned] != nil { conduct(.bringBack(.questioned)) }
    }

    /// Starts a new cluster for free use.
    func resize(to nodes: Int) throws(CommandError) {
        endDemonstration()
        try replaceCluster(nodes: nodes, for: .resize, keepingOn: dashboard?.shelfAfterReplacement)
        stage.endLesson(given: present)
        update(.newCluster(limits: stage.cluster.limits))
        stage.cluster.start()
    }

    /// Carries out `reset` by starting a new cluster with the same settings, so that it can be undone. Returns false if
    /// the cluster must reset itself.
    func resetByReplacing() -> Bool {
        guard stage.presenter == nil, dashboard?.run.lecture == nil, let shelf = dashboard?.shelfAfterReplacement else {
            return false
        }
        let before = present
        do { try replaceCluster(nodes: before.began?.nodes, for: .reset, keepingOn: shelf) } catch { return false }
        update(.newCluster(limits: stage.cluster.limits))
        readEvents()
        if let settings = before.settings, let fresh = present.settings { attempt(settings.commands(changing: fresh)) }
        if before.rate == 0 { attempt([.freeze]) }
        stage.cluster.start()
        return true
    }

    /// Puts a new cluster on the stage. If that fails, the present one continues.
    private func replaceCluster(nodes: Int?, for purpose: ClusterPurpose, keepingOn shelf: Shelf?) throws(CommandError)
    {
        let frozen = shelf.map { _ in freeze() }
        let fresh: any RunningCluster
        do throws(CommandError) {
            if shelf == .replaced, stage.cluster.hasFixedPlace { try vacate() }
            readEvents()
            fresh = try openCluster(nodes: nodes, for: purpose)
        } catch {
            if let frozen { try thaw(frozen) }
            throw error
        }
        if let shelf { stage.put(frozen, on: shelf) }
        replaceCluster(by: fresh, keepingOn: shelf)
    }

    package func replaceCluster(by fresh: any RunningCluster, keepingOn shelf: Shelf? = nil) {
        update(.setAside(shelf))
        let former = stage.cluster
        stage.replace(by: fresh)
        adoptCluster(after: former)
    }

    func bringBack(from shelf: Shelf) throws(CommandError) {
        if shelf == .own || shelf == .replaced { endDemonstration() }
        // A write among these events empties the shelf.
        readEvents()
        guard let frozen = stage.take(from: shelf) else { throw CommandError("the old cluster is gone after a write") }
        let former = stage.cluster
        stage.replace(by: frozen.cluster)
        stage.presenter = frozen.presenter
        update(.broughtBack(shelf))
        adoptCluster(after: former)
        try thaw(frozen)
    }

    /// Returns to the moment on the screen, and carries out a command there.
    func branch(after sequence: UInt64, restoring restores: Bool, then command: Command) throws(CommandError) {
        guard let cluster = stage.cluster.branching, let dashboard else {
            throw CommandError("these nodes can't go back")
        }
        if dashboard.setup.isTraced {
            throw CommandError("can't branch while --trace records: restart without --trace")
        }
        let copy = dashboard.isAfterLetter ? cluster.copy() : nil
        let call = try cluster.branch(
            after: sequence, restoring: restores, then: command.withPatientClient, given: dashboard.run.clusterState)
        if let copy {
            _ = try? copy.perform(.freeze, given: present)
            stage.put(Stage.Frozen(cluster: copy, presenter: nil, faults: Faults(present)), on: .typing)
            update(.setAside(.typing))
        }
        stage.presenter = nil
        update(.branched)
        if let call { update(.called(call, line: command.description)) }
    }

    /// Returns nodes, disks, links and options to an earlier state.
    package func revert(to faults: Faults) {
        settle()
        attempt(faults.commands(from: Faults(present)))
    }

    private func freeze() -> Stage.Frozen {
        settle()
        let faults = Faults(present)
        attempt([.freeze])
        settle()
        return Stage.Frozen(cluster: stage.cluster, presenter: stage.presenter, faults: faults)
    }

    private func thaw(_ frozen: Stage.Frozen) throws(CommandError) {
        try frozen.cluster.reoccupy()
        revert(to: frozen.faults)
    }

    /// Stops the nodes, so that the next cluster can have their ports and their directory.
    private func vacate() throws(CommandError) {
        let running = present.nodes.filter { $0.isRunning }.map { NodeReference.node($0.id) }
        if !running.isEmpty { attempt([.nodes(.kill, running)]) }
        try stage.cluster.vacate()
    }

    /// Carries out commands that fail only if their effect is there already.
    private func attempt(_ commands: [Command]) {
        for command in commands { _ = try? stage.cluster.perform(command, given: present) }
    }
}
