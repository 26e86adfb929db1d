import ClusterControl
import Moment
import Picture
import RaftCore
import RaftEvents

// Commands in the past. They begin a what-if, or replace the later events of simulated nodes.
extension Model {
    mutating func performInPast(_ command: Command) {
        if moment.repeatsStepInPast { return tryAtShownStep(command) }
        // A reset has the same result at any moment, and is meant for the real nodes.
        if command == .reset, run.isWhatIf || !moment.canBranch { return reject(Run.pastNotice) }
        guard moment.pastRefusal == nil else { return rejectPast() }
        if extendBranch({ $0.commands.append(command) }) { return }
        run.goBeforeUnseenCommand()
        guard let past = run.past else { return }
        momentOfBranch = past
        var point = BranchPoint(after: past.clusterState.sequence, at: past.now)
        if case .messages(_, .numbered(let number)) = command { point.message = number }
        effects.append(.branch(Branch(point: point, restores: past.index < run.presentationEnd, commands: [command])))
    }

    /// Says why the cluster can't continue from the moment on the screen, and shows the nearest one from which it can.
    mutating func rejectPast() {
        guard moment.refusalOfAnyPast == nil, let obstacle = run.past?.obstacle, let nearest = obstacle.nearest else {
            return reject(moment.pastRefusal ?? Run.pastNotice)
        }
        run.showMoment(after: run.chronicle.timeline.index(ofSequence: nearest))
        reject("\(obstacle.reason.text): now at \(run.now.clockText), the nearest that works")
    }

    /// Changes the branch that the present input has just asked for. Returns false if there is none.
    @discardableResult
    mutating func extendBranch(_ change: (inout Branch) -> Void) -> Bool {
        guard case .branch(var branch)? = effects.last else { return false }
        change(&branch)
        effects[effects.count - 1] = .branch(branch)
        return true
    }

    /// Continues on the nodes of a branch.
    mutating func adoptBranch(limits: [Capability: String], isFrozen: Bool) {
        run.number = classroom.countCluster()
        run.branch(startsWhatIf: !moment.canBranch)
        run.traits = ClusterTraits(limits: limits)
        if present.load == nil { endOverride(for: .traffic) }
        // The console has its own note.
        guard !overlays.hasConsole else { return run.notice = Notice("") }
        if isFrozen, !setup.display.hasButtons {
            let kind = run.isWhatIf ? "a what-if" : "a new branch"
            advise(
                "\(kind), with a frozen clock: \(moment.recipe(for: .runningClock)) runs it, and Right makes one step")
        } else if run.isWhatIf {
            advise("simulated nodes continue from that moment; \(moment.recipe(for: .exit)) returns to the real ones")
        } else {
            say("new branch from this event")
        }
    }
}
