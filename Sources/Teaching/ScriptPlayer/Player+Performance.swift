import ClusterControl
import RaftCore
import RaftEvents
import Script

// Presentations: steps, the clock's pace between them, and elections with the same winners as in an earlier run.

extension Player {
    /// Shows the answer to a question, or goes to the next step. A clock that the presenter has frozen runs again.
    package mutating func next() {
        performance?.orderedRate = nil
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
        performance?.show(slide)
        if performance?.isRehearsing == false { state = .presenting } else { _ = answer() }
    }

    /// Shows the answer to a question. Returns false if there is none to show.
    private mutating func answer() -> Bool {
        guard performance?.answer() == true, case .question(let question, _)? = slide else { return false }
        chosen = question.commands.dropFirst((question.answer ?? 1) - 1).first
        return true
    }

    // MARK: - The clock

    /// Returns the length of a `sleep`. If the user waits for a replay, a long pause is cut to the time in which open calls
    /// and an election end.
    func shortened(_ pause: Interval) -> Interval {
        guard repeatsUser, let performance, performance.isHurried else { return pause }
        let election = (clusterState.settings?.electionTimeout.last ?? .seconds(1)) * 5
        return min(pause, election + (clusterState.openCalls.isEmpty ? .zero : performance.callTimeout))
    }

    /// Sets the clock's rate for this moment, unless the script has frozen the clock.
    mutating func direct(_ cluster: any Cluster) {
        guard let performance, !hasFrozenClock, cluster.hasStarted, cluster.isSettled,
            let rate, rate != performance.orderedRate
        else { return }
        // These commands throw if the clock is in this state already.
        if rate == 0 {
            _ = try? cluster.perform(.freeze, given: clusterState)
            // If the presenter thaws the clock by hand, it must run at the presentation's pace.
            if let pace = performance.pace { _ = try? cluster.perform(.speed(pace), given: clusterState) }
        } else {
            _ = try? cluster.perform(.speed(rate), given: clusterState)
            if performance.orderedRate ?? 0 == 0 { _ = try? cluster.perform(.thaw, given: clusterState) }
        }
        self.performance?.orderedRate = rate
    }

    private var rate: Double? {
        if case .presenting = state { return performance?.pace == nil ? nil : 0 }
        return performance?.rate(isSilent: script.isSilent)
    }

    /// False while the script or the presenter decides the clock's rate alone.
    package var allowsSlowMotion: Bool { performance?.allowsSlowMotion(isSilent: script.isSilent) ?? false }

    // MARK: - Elections

    /// Makes the same node win the election as when this `wait` line was played before, so that node numbers in the
    /// script still fit.
    mutating func repeatElection(on cluster: any Cluster) {
        guard let performance, performance.isRehearsing, let winner = performance.leaders[index],
            winner != clusterState.leader?.id, clusterState[winner]?.canCampaign == true
        else { return }
        let others = clusterState.nodes.filter { $0.canCampaign && $0.id != winner }.map { NodeReference.node($0.id) }
        if !others.isEmpty { _ = try? cluster.perform(.nodes(.holdTimer, others), given: clusterState) }
        _ = try? cluster.perform(.nodes(.timeout, [.node(winner)]), given: clusterState)
        self.performance?.heldTimers = others
    }

    /// Records the leader when a wait ends, and releases the timers that were held for its election.
    mutating func endElection(on cluster: any Cluster) {
        guard let performance else { return }
        let leader = clusterState.leader?.id
        self.performance?.leaders[index] = leader
        guard !performance.heldTimers.isEmpty else { return }
        _ = try? cluster.perform(.nodes(.freeTimer, performance.heldTimers), given: clusterState)
        self.performance?.heldTimers = []
    }
}

extension NodeState {
    /// Whether the node can start an election.
    fileprivate var canCampaign: Bool { isRunning && !isPaused && !isTimerHeld && halted == nil }
}
