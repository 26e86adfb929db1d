import ClusterControl
import Dashboard
import Futures
import Lessons
import Moment
import RaftEvents
import Script

// Replacing the cluster, setting it aside, and bringing it back.

/// The use of a new cluster.
package enum ClusterPurpose {
    /// An activity with a script. If the user's own cluster is set aside, it keeps its ports.
    case script(Activity, isBesideOwn: Bool)
    /// Free use, with another number of nodes.
    case resize
    /// Free use in the place of the present cluster, which has vacated its data directory.
    case reset
}

extension EffectRunner {
    /// Starts an activity at this step, on a new cluster.
    package func begin(_ activity: Activity, from step: Int) throws(CommandError) {
        let (script, isDemonstration) = (try script(of: activity), activity.isDemonstration)
        if !isDemonstration { endDemonstration() }
        var slot = dashboard?.slotDuringLesson(hasFixedPlace: stage.cluster.hasFixedPlace)
        if isDemonstration, stage.suspended[.questioned] == nil { slot = .questioned }
        let isBesideOwn = isDemonstration || slot == .own || stage.suspended[.own] != nil
        let purpose = ClusterPurpose.script(activity, isBesideOwn: isBesideOwn)
        try replaceCluster(nodes: script.nodes, for: purpose, keepingIn: slot)
        present(script, as: activity, from: min(step, max(1, script.slideCount)))
    }

    private func script(of activity: Activity) throws(CommandError) -> Script {
        let text: String
        switch activity {
        case .freeUse: return Script([])
        case .lesson(let name), .answer(let name): return try script(ofLesson: name)
        case .replay(let script, _): return script
        case .givenLogs(let board): return try Script(startingWith: board)
        case .story(let story): text = story.text
        case .demonstration(let script): text = script
        }
        do { return try Script(parsing: text, nodes: nil) } catch { throw CommandError(error.message) }
    }

    /// Brings back the cluster of which a demonstration shows a future, if there is one.
    package func endDemonstration() {
        if stage.suspended[.questioned] != nil { execute(.bringBack(.questioned)) }
    }

    /// Starts a new cluster for free use. It keeps the options that the user has chosen.
    func resize(to nodes: Int) throws(CommandError) {
        endDemonstration()
        let chosen = dashboard?.run.activity == .freeUse && !present.isForeign ? present.settings : nil
        try replaceCluster(nodes: nodes, for: .resize, keepingIn: dashboard?.slotAfterReplacement)
        stage.endLesson(given: present)
        update(.newCluster(limits: stage.cluster.limits))
        adopt(chosen)
        stage.cluster.start()
    }

    /// Carries out `reset` by starting a new cluster with the same settings, so that it can be undone. Returns false if
    /// the cluster must reset itself.
    func resetByReplacing() -> Bool {
        guard stage.presenter == nil, dashboard?.run.presentation == nil, let slot = dashboard?.slotAfterReplacement
        else {
            return false
        }
        let before = present
        do { try replaceCluster(nodes: before.began?.nodes, for: .reset, keepingIn: slot) } catch { return false }
        update(.newCluster(limits: stage.cluster.limits))
        adopt(before.settings)
        if before.rate == 0 { attempt([.freeze]) }
        stage.cluster.start()
        return true
    }

    private func adopt(_ settings: SettingsChanged?) {
        guard let settings else { return }
        readEvents()
        if let fresh = present.settings { attempt(settings.commands(changing: fresh)) }
    }

    /// Puts a new cluster on the stage. If that fails, the present one continues.
    private func replaceCluster(nodes: Int?, for purpose: ClusterPurpose, keepingIn slot: SuspensionSlot?)
        throws(CommandError)
    {
        let faults = slot.map { _ in freeze() }
        let fresh: any RunningCluster
        do throws(CommandError) {
            if case .replaced = slot, stage.cluster.hasFixedPlace { try vacate() }
            readEvents()
            fresh = try openCluster(nodes: nodes, for: purpose)
        } catch {
            if let faults { try thaw(to: faults) }
            throw error
        }
        if let slot, let faults { suspend(stage.cluster, with: faults, in: slot) }
        replaceCluster(by: fresh)
    }

    private func suspend(_ cluster: any RunningCluster, with faults: Faults, in slot: SuspensionSlot) {
        guard let view = dashboard.map({ SuspendedRun($0.moment) }) else { return }
        stage.put(
            Stage.SuspendedCluster(cluster: cluster, presenter: stage.presenter, faults: faults, view: view), in: slot)
    }

    package func replaceCluster(by fresh: any RunningCluster) {
        update(.replacing)
        let former = stage.cluster
        stage.replace(by: fresh)
        reportStage()
        adoptCluster(after: former)
    }

    func bringBack(from slot: SuspensionSlot) throws(CommandError) {
        if slot != .typing, slot != .questioned { endDemonstration() }
        // A write among these events empties the slot.
        readEvents()
        guard let frozen = stage.take(from: slot) else { throw CommandError("the old cluster is gone after a write") }
        let former = stage.cluster
        stage.replace(by: frozen.cluster)
        stage.presenter = frozen.presenter
        update(.broughtBack(frozen.view, from: slot))
        adoptCluster(after: former)
        try thaw(to: frozen.faults)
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
            after: sequence, restoring: restores, then: command.withClient(timeout: Activity.freeUse.callTimeout),
            given: dashboard.run.clusterState)
        if let copy {
            _ = try? copy.perform(.freeze, given: present)
            suspend(copy, with: Faults(present), in: .typing)
            update(.replacing)
        }
        stage.presenter = nil
        update(.branched)
        if let call { update(.called(call, line: command.description)) }
    }

    /// Returns nodes, disks, links and options to an earlier state.
    ///
    /// - Parameter onlyRepairs: True to leave out the faults that have ended since.
    package func revert(to faults: Faults, onlyRepairs: Bool = false) {
        settle()
        attempt(faults.commands(from: Faults(present)).filter { !onlyRepairs || !$0.causesFault })
    }

    /// Stops the clock, and returns the state before that.
    private func freeze() -> Faults {
        settle()
        let faults = Faults(present)
        attempt([.freeze])
        settle()
        return faults
    }

    private func thaw(to faults: Faults) throws(CommandError) {
        try stage.cluster.reoccupy()
        revert(to: faults)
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
