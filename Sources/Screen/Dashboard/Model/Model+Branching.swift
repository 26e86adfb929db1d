import ClusterControl
import Moment
import Picture
import RaftCore
import RaftEvents

// Commands in the past. They begin a what-if, or replace the later events of simulated nodes.
extension Model {
    @discardableResult
    mutating func performInPast(_ commands: [Command], about message: UInt64? = nil) -> OrderOutcome {
        if moment.repeatsStepInPast {
            tryAtShownStep(commands)
            return .branched
        }
        // A reset has the same result at any moment, and is meant for the real nodes.
        if commands == [.reset], run.isWhatIf || !moment.canBranch {
            reject(Run.pastNotice)
            return .refused
        }
        guard moment.pastRefusal == nil else {
            rejectPast()
            return .refused
        }
        run.goBeforeUnseenCommand()
        guard let past = run.past else { return .refused }
        var point = BranchPoint(after: past.clusterState.sequence, at: past.now)
        point.message = message
        if case .messages(_, .numbered(let number))? = commands.first { point.message = number }
        effects.append(.branch(Branch(point: point, restores: past.index < run.presentationEnd, commands: commands)))
        return .branched
    }

    /// Says why the cluster can't continue from the moment on the screen, and shows the nearest one from which it can.
    mutating func rejectPast() {
        guard moment.refusalOfAnyPast == nil, let obstacle = run.past?.obstacle, let nearest = obstacle.nearest else {
            return reject(moment.pastRefusal ?? Run.pastNotice)
        }
        run.showMoment(after: run.chronicle.timeline.index(ofSequence: nearest))
        reject("\(obstacle.reason.text): now at \(run.now.clockText), the nearest that works")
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
