import ClusterControl
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent

// Commands in the past. They begin a what-if, or replace the later events of simulated nodes.
extension Model {
    @discardableResult
    mutating func performInPast(_ commands: [Command], about message: UInt64? = nil) -> OrderOutcome {
        run.stopPlaying()
        if moment.repeatsStepInPast {
            guard run.clusterState.leader != nil || !commands.contains(where: { $0.needsLeader }) else {
                reject("there is no leader at this moment")
                return .refused
            }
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
        let restores = past.index < run.lessonEnd
        let branch = Branch(
            point: point, state: past.clusterState, rate: speed.rate, restores: restores, commands: commands)
        request(.branch(branch))
        return .branched
    }

    /// Says why the cluster can't continue from the moment on the screen, and shows the nearest one from which it can.
    mutating func rejectPast() {
        guard moment.refusalOfAnyPast == nil, let obstacle = run.past?.obstacle, let nearest = obstacle.nearest else {
            return reject(moment.pastRefusal ?? Run.pastNotice)
        }
        run.showMoment(after: run.derived.timeline.index(ofSequence: nearest))
        reject("\(obstacle.reason.text): now at \(run.now.historyTime), the nearest that works")
    }

    /// Continues on the nodes of a branch.
    mutating func adopt(_ branch: Branch, on traits: ClusterTraits) {
        run.branch(startsWhatIf: !moment.canBranch)
        run.number = classroom.countCluster()
        run.traits = traits
        if present.load == nil { endOverride(for: .traffic) }
        // The console has its own note.
        guard !overlays.hasConsole else { return run.notice = Notice("") }
        let isFrozen = branch.freezes || branch.state.rate == 0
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

    // MARK: - The moment on the screen

    /// Whether the cluster must learn which moment is on the screen. An input may show the same one again, without its
    /// obstacle.
    func needsLookAtPast(after message: DashboardMessage) -> Bool {
        guard run.traits.recordsPast else { return false }
        switch message {
        case .replaced: return true
        case .forgot: return run.past != nil
        default:
            let mayShowSameMoment = message.isInput && run.heldIndex != nil
            return run.past?.index != run.heldIndex || mayShowSameMoment
        }
    }

    var lookAtPast: Effect {
        guard let shown = run.past?.clusterState.sequence else { return .releaseMoment }
        return .holdMoment(shown, first: run.derived.timeline[run.derived.firstIndex].sequence)
    }
}
