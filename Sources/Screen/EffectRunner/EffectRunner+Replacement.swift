import ClusterControl
import Dashboard
import Futures
import Homework
import KeyValue
import Lessons
import Moment
import RaftEvents
import Script

// Replacing the cluster, setting it aside, and bringing it back.

/// The use of a new cluster.
package enum ClusterPurpose {
    /// An activity with a script. If the user's own cluster is set aside, it keeps its ports.
    case script(Subject, isBesideOwn: Bool)
    /// Free use, with another number of nodes.
    case resize
    /// Free use in the place of the present cluster, which has vacated its data directory.
    case reset
}

extension EffectRunner {
    /// Starts an activity on a new cluster.
    package func begin(_ start: Start) throws(CommandError) {
        let (script, isDemonstration) = (try script(of: start.subject), start.subject.isDemonstration)
        if start.subject.isInCourseOnly, dashboard?.moment.hasOwnNodes != true {
            throw CommandError("stories and tasks need the dashboard: start raft-tui without --plain and --on")
        }
        if isDemonstration || start.subject.isTask, dashboard?.moment.canSetAside == false {
            throw CommandError("stories and tasks need raft-tui's own nodes: start raft-tui without --trace and phones")
        }
        if !isDemonstration { endDetours() }
        let slot = isDemonstration && stage.suspended[.questioned] == nil ? .questioned : slotDuringLesson
        if case .task(_, let name) = start.subject {
            let workbench = Workbench(Assignment(script, named: name))
            if let slot { suspend(stage.occupant, with: freeze(), in: slot) }
            replaceOccupant(by: .task(workbench))
            return open(workbench)
        }
        let isBesideOwn = isDemonstration || slot == .own || stage.suspended[.own] != nil
        let purpose = ClusterPurpose.script(start.subject, isBesideOwn: isBesideOwn)
        let cluster = try replaceCluster(nodes: script.nodes, for: purpose, keepingIn: slot)
        update(.limits(cluster.limits))
        var start = start
        start.step = min(start.step, max(1, script.slideCount))
        present(script, start)
    }

    /// The slot for the present cluster while a lesson plays; `nil` if it isn't worth keeping.
    private var slotDuringLesson: SuspensionSlot? {
        guard let dashboard, dashboard.moment.canSetAside else { return nil }
        let (run, hasFixedPlace) = (dashboard.run, stage.cluster?.hasFixedPlace == true)
        let isOwn =
            run.isUsed || dashboard.setup.isServed || !stage.replaced.isEmpty || hasFixedPlace && run.ended == nil
        if run.activity.isFreeUse, isOwn { return .own }
        return dashboard.isAfterLetter && !hasFixedPlace ? .typing : nil
    }

    private func script(of subject: Subject) throws(CommandError) -> Script {
        let text: String
        switch subject {
        case .lesson(let name), .answer(let name): return try script(ofLesson: name)
        case .task(let script, _), .savedSession(let script), .restoring(let script, _, _): return script
        case .givenLogs(let board): text = board.script(after: stage.boardSetup.map { $0.description })
        case .story(let story, _): text = story.text
        case .demonstration(let script): text = script
        }
        do { return try Script(parsing: text, nodes: nil) } catch { throw CommandError(error.message) }
    }

    /// Ends a demonstration and a what-if, which bring back the clusters that they are about.
    package func endDetours() {
        if stage.suspended[.questioned] != nil { execute(.bringBack(.questioned)) }
        endWhatIf()
    }

    /// Starts a new cluster for free use. It keeps the options that the user has chosen.
    func resize(to nodes: Int) throws(CommandError) {
        endDetours()
        let chosen = dashboard?.run.activity.isFreeUse == true && !present.isForeign ? present.settings : nil
        let cluster = try replaceCluster(nodes: nodes, for: .resize, keepingIn: dashboard?.slotAfterReplacement)
        stage.endLesson(given: present)
        update(.newCluster(limits: cluster.limits))
        adopt(chosen)
        cluster.start()
    }

    /// Carries out `reset` by starting a new cluster with the same settings, so that it can be undone. Returns false if
    /// the cluster must reset itself.
    func resetByReplacing() throws(CommandError) -> Bool {
        guard stage.presenter == nil, dashboard?.run.activity.isScript == false,
            let slot = dashboard?.slotAfterReplacement
        else {
            return false
        }
        let before = present
        let cluster = try replaceCluster(nodes: before.began?.nodes, for: .reset, keepingIn: slot)
        update(.newCluster(limits: cluster.limits))
        adopt(before.settings)
        if before.rate == 0 { attempt([.freeze]) }
        cluster.start()
        return true
    }

    private func adopt(_ settings: SettingsChanged?) {
        guard let settings else { return }
        readEvents()
        if let fresh = present.settings { attempt(settings.commands(changing: fresh)) }
    }

    /// Puts a new cluster on the stage. If that fails, the present one continues.
    private func replaceCluster(nodes: Int?, for purpose: ClusterPurpose, keepingIn slot: SuspensionSlot?)
        throws(CommandError) -> any RunningCluster
    {
        let faults = slot.map { _ in freeze() }
        let fresh: any RunningCluster
        do throws(CommandError) {
            if case .replaced = slot, stage.cluster?.hasFixedPlace == true { try vacate() }
            readEvents()
            fresh = try openCluster(nodes: nodes, for: purpose)
        } catch {
            if let faults { try thaw(to: faults) }
            throw error
        }
        if let slot, let faults { suspend(stage.occupant, with: faults, in: slot) }
        replaceOccupant(by: .cluster(fresh))
        return fresh
    }

    func suspend(_ occupant: Stage.Occupant, with faults: Faults, in slot: SuspensionSlot) {
        guard let view = dashboard.map({ SuspendedRun($0.moment) }) else { return }
        stage.put(
            Stage.SuspendedCluster(
                occupant: occupant, presenter: stage.presenter, chaos: stage.chaos, faults: faults, view: view),
            in: slot)
    }

    package func replaceOccupant(by fresh: Stage.Occupant) {
        let former = stage.cluster
        stage.replace(by: fresh)
        reportStage()
        adoptCluster(after: former)
    }

    func bringBack(from slot: SuspensionSlot) throws(CommandError) {
        if ![.typing, .questioned, .real].contains(slot) { endDetours() }
        // A write among these events empties the slot.
        readEvents()
        guard let frozen = stage.take(from: slot) else { throw CommandError("the old cluster is gone after a write") }
        let former = stage.cluster
        stage.replace(by: frozen.occupant)
        stage.presenter = frozen.presenter
        stage.chaos = frozen.chaos
        update(.broughtBack(frozen.view, from: slot))
        adoptCluster(after: former)
        if let pace, stage.cluster != nil { try? perform(.speed(pace)) }
        guard slot == .real else { return try thaw(to: frozen.faults) }
        if !frozen.faults.isFrozen { attempt([.thaw]) }
    }

    /// Returns the user's faults and the options to an earlier state. The fault of chaos is left to chaos.
    ///
    /// - Parameter onlyRepairs: True to leave out the faults that have ended since.
    package func revert(to faults: Faults, onlyRepairs: Bool = false) {
        settle()
        var now = present.userFaults
        // A node that seems to be down may be starting, because its first event comes later.
        for node in faults.downNodes where now[node].isDown && !now[node].isWiped { now.apply(.start, to: node) }
        attempt(faults.commands(from: now).filter { !onlyRepairs || !$0.isFault })
    }

    /// Stops the clock, and returns the user's faults before that.
    private func freeze() -> Faults {
        settle()
        let faults = present.userFaults
        attempt([.freeze])
        settle()
        return faults
    }

    private func thaw(to faults: Faults) throws(CommandError) {
        try stage.cluster?.reoccupy()
        revert(to: faults)
    }

    /// Stops the nodes, so that the next cluster can have their ports and their directory.
    private func vacate() throws(CommandError) {
        let running = present.nodes.filter { $0.isRunning }.map { NodeReference.node($0.id) }
        if !running.isEmpty { attempt([.nodes(.kill, running)]) }
        try stage.cluster?.vacate()
    }

    /// Carries out commands that fail only if their effect is there already.
    func attempt(_ commands: [Command]) {
        for command in commands { _ = try? stage.cluster?.perform(command, given: present) }
    }
}
