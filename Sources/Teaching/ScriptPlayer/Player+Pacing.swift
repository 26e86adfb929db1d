import ClusterControl
import RaftCore
import RaftEvents
import Script

// A script with a presenter: steps, the clock's pace between them, and elections with the same winners as in an earlier run.

extension Player {
    /// Shows the answer to a question, or goes to the next step. A clock that the presenter has frozen runs again.
    package mutating func next() {
        pacing?.orderedRate = nil
        guard case .presenting = state else {
            // The script may be waiting on a clock that it has frozen itself.
            if needsTime { hasFrozenClock = false }
            return
        }
        guard !answer() else { return }
        state = .ready
    }

    /// True if the script can continue only while the clock runs.
    private var needsTime: Bool {
        switch state {
        case .awaiting, .waiting, .sleeping: true
        case .ready: script.statements.dropFirst(index).first?.kind.takesTime == true
        case .starting, .settling, .presenting: false
        }
    }

    /// Shows a slide and waits for the presenter. While earlier steps are replayed, it continues at once.
    mutating func present(_ slide: Slide) {
        pacing?.show(slide)
        if pacing?.isRehearsing == false { state = .presenting } else { _ = answer() }
    }

    /// Shows the answer to a question. Returns false if there is none to show.
    private mutating func answer() -> Bool {
        guard pacing?.answer() == true, case .question(let question, _)? = slide else { return false }
        chosen = question.commands.dropFirst((question.answer ?? 1) - 1).first
        return true
    }

    // MARK: - The clock

    /// Returns the length of a `sleep`. If the user waits for a replay, a long pause is cut to the time in which open calls
    /// and an election end.
    func shortened(_ pause: Interval) -> Interval {
        guard repeatsUser, let pacing, pacing.isHurried else { return pause }
        let election = (clusterState.settings?.electionTimeout.last ?? .seconds(1)) * 5
        return min(pause, election + (clusterState.openCalls.isEmpty ? .zero : pacing.callTimeout))
    }

    /// Sets the clock's rate for this moment, unless the script has frozen the clock.
    mutating func direct(_ cluster: any Cluster) {
        guard let pacing, !hasFrozenClock, cluster.hasStarted, cluster.isSettled,
            let rate, rate != pacing.orderedRate
        else { return }
        // These commands throw if the clock is in this state already.
        if rate == 0 {
            _ = try? cluster.perform(.freeze, given: clusterState)
            // If the presenter thaws the clock by hand, it must run at the lesson's pace.
            if let pace = pacing.pace { _ = try? cluster.perform(.speed(pace), given: clusterState) }
        } else {
            _ = try? cluster.perform(.speed(rate), given: clusterState)
            if pacing.orderedRate ?? 0 == 0 { _ = try? cluster.perform(.thaw, given: clusterState) }
        }
        self.pacing?.orderedRate = rate
    }

    private var rate: Double? {
        if case .presenting = state { return pacing?.pace == nil ? nil : 0 }
        return pacing?.rate(isSilent: script.isSilent)
    }

    /// False while the script or the presenter decides the clock's rate alone.
    package var allowsSlowMotion: Bool { pacing?.allowsSlowMotion(isSilent: script.isSilent) ?? false }

    // MARK: - Elections

    /// Makes the same node win the election as when this `wait` line was played before, so that node numbers in the
    /// script still fit.
    mutating func repeatElection(on cluster: any Cluster) {
        guard let pacing, pacing.isRehearsing, let winner = pacing.leaders[index],
            winner != clusterState.leader?.id, clusterState[winner]?.canCampaign == true
        else { return }
        let others = clusterState.nodes.filter { $0.canCampaign && $0.id != winner }.map { NodeReference.node($0.id) }
        if !others.isEmpty { _ = try? cluster.perform(.nodes(.holdTimer, others), given: clusterState) }
        _ = try? cluster.perform(.nodes(.timeout, [.node(winner)]), given: clusterState)
        self.pacing?.heldTimers = others
    }

    /// Records the leader when a wait ends, and releases the timers that were held for its election.
    mutating func endElection(on cluster: any Cluster) {
        guard let pacing else { return }
        let leader = clusterState.leader?.id
        self.pacing?.leaders[index] = leader
        guard !pacing.heldTimers.isEmpty else { return }
        _ = try? cluster.perform(.nodes(.freeTimer, pacing.heldTimers), given: clusterState)
        self.pacing?.heldTimers = []
    }
}

extension NodeState {
    /// Whether the node can start an election.
    fileprivate var canCampaign: Bool { isRunning && !isPaused && !isTimerHeld && halted == nil }
}
