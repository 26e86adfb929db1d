import ClusterControl
import Dashboard
import KeyValue
import Moment
import RaftEvents

// Continuing from the past. The simulated nodes of a branch replace other simulated nodes, and set real ones aside.
extension EffectRunner {
    /// Carries out commands at the moment on the screen. If one fails, nothing has changed.
    func branch(_ branch: Branch) throws(CommandError) {
        if stage.cluster?.isSettled == false { settle() }
        guard let dashboard, let source = stage.cluster else { throw .foreignPast }
        let state = dashboard.run.clusterState
        let nodes = try source.branch(at: branch.point, given: state)
        if branch.restores { nodes.restore(given: state) }
        if state.rate != dashboard.speed.rate { _ = try? nodes.perform(.speed(dashboard.speed.rate), given: state) }
        if branch.freezes { _ = try? nodes.perform(.freeze, given: state) }
        var calls: [DashboardMessage] = []
        for command in branch.commands where !branch.restores || !command.isDoneByRestoring {
            guard let call = try nodes.perform(command.withClient(timeout: Client.callTimeout), given: state) else {
                continue
            }
            calls.append(.called(call, by: command))
        }
        if !dashboard.moment.canBranch || dashboard.isAfterLetter {
            let slot: SuspensionSlot = dashboard.moment.canBranch ? .typing : .real
            attempt([.freeze])
            suspend(stage.occupant, with: present.userFaults, in: slot)
            stage.changeView(in: slot) { $0.console.noteWhatIf() }
        }
        stage.presenter = nil
        replaceOccupant(by: .cluster(nodes))
        stage.chaos = Chaos(inheriting: nodes, given: state)
        update(.branched(limits: nodes.limits, isFrozen: branch.freezes || state.rate == 0))
        for call in calls { update(call) }
        // The screen may have taken a while to go back, and that time must not count.
        nodes.slowDown(by: 1)
    }

    /// Lets the timeline drop the moments that the cluster has dropped, so that a branch can begin at all others.
    func reportForgotten() {
        guard let forgotten = stage.cluster?.past?.forgotten, forgotten != stage.forgotten else { return }
        stage.forgotten = forgotten
        update(.forgot(upTo: forgotten))
    }

    /// Keeps the shown moment in the cluster's past, and passes its obstacle to the dashboard.
    func reportObstacle() {
        guard let past = stage.cluster?.past, let run = dashboard?.run else { return }
        past.shown = run.past?.clusterState.sequence
        guard let shown = past.shown else { return }
        let first = run.chronicle.timeline[run.chronicle.firstIndex].sequence
        let obstacle = past.obstacle(at: shown, lookingFrom: first)
        if obstacle != run.past?.obstacle { update(.obstacle(obstacle)) }
    }

    /// Carries out `reset` during a what-if.
    func resetRealNodes() throws(CommandError) {
        endWhatIf()
        try perform(.reset)
        let way = stage.slotToUndo == nil ? "" : ": until the next write, undo brings them back"
        update(.done("the real nodes were reset" + way))
    }

    /// Brings back the real nodes in their present, if a what-if has set them aside.
    func endWhatIf() {
        guard stage.suspended[.real] != nil else { return }
        stage.changeView(in: .real) { $0.returnToPresent() }
        execute(.bringBack(.real))
        settle()
    }
}
