/// Finds the explanations that fit an election. Each rule rests on lines that are there, never on one that is missing.
struct ElectionRules {
    private let election: Election
    private let old: String
    private let logs: ClusterLogs
    /// The moment at which the first member lost the old leader.
    private let loss: Double
    /// The lines from shortly before the loss to shortly after the election: the old leader's, and the others'.
    private let own: [LogLine]
    private let others: [LogLine]

    /// The time in which etcd notices a fault, and in which a stalled member writes about it.
    private static let reach = 20.0
    /// The time in which an election follows a fault.
    private static let timeout = 3.0
    /// A shorter delay causes no election.
    private static let delayMin = 0.5
    private static let delayMax = 3_600.0

    /// Returns the likeliest explanations; none for the first election of a cluster.
    static func fits(_ election: Election, in logs: ClusterLogs) -> [Fit] {
        guard let old = election.oldLeader else { return [] }
        let rules = ElectionRules(election, old: old, logs)
        let all = [
            rules.removal, rules.stop, rules.transfer, rules.crash, rules.restart, rules.slowDisk, rules.stall,
            rules.laterTerm, rules.lostMajority, rules.brokenConnections, rules.deafMember, rules.load, rules.silence,
        ]
        return all.flatMap { $0 }.likeliest
    }

    private init(_ election: Election, old: String, _ logs: ClusterLogs) {
        self.election = election
        self.old = old
        self.logs = logs
        let since = election.earlier?.moment ?? -.infinity
        loss = max(since, (election.loss.map { [$0.line.moment] } ?? []).reduce(election.line.moment, min))
        let start = max(since, loss - ElectionRules.reach)
        let lines = logs.timelines.flatMap { $0.news(from: start, to: election.line.moment + ElectionRules.reach) }
            .filter { $0.knownTime != nil }.sorted { $0.isBefore($1) }
        own = lines.filter { $0.writer == old }
        others = lines.filter { $0.writer != old }
    }

    private var moment: Double { election.line.moment + LogTime.rounding }

    private func fit(
        _ cause: ElectionCause, _ text: String, _ check: CheckCommand, _ likelihood: Fit.Likelihood, _ lines: [LogLine],
        member: String? = nil
    ) -> [Fit] {
        guard likelihood == .possible || !lines.isEmpty else { return [] }
        return [
            Fit(cause: cause, member: member ?? old, text: text, check: check, lines: lines, likelihood: likelihood)
        ]
    }

    /// The old leader's lines since it was elected.
    private var reign: [LogLine] {
        logs[old]?.news(from: election.earlier?.moment ?? -.infinity, to: moment).filter { $0.knownTime != nil } ?? []
    }

    /// The others' failed connections to the old leader.
    private func failures(_ isWanted: (EtcdEvent.Break) -> Bool) -> [LogLine] {
        others.filter {
            if case .failure(old, let way, _) = $0.event { way != .unknown && isWanted(way) } else { false }
        }
    }

    // MARK: - Events that a line names

    private var removals: [LogLine] {
        (own + others).filter {
            ($0.event == .removed(old) || $0.event == .expelled && $0.writer == old) && $0.moment <= moment
        }
    }

    private var removal: [Fit] { fit(.leaderRemoved, "@ was removed from the cluster", .members, .stated, removals) }

    private var stop: [Fit] {
        let handovers = own.filter { $0.event == .transfer(term: election.term - 1) }
        let end = (handovers.first?.moment ?? .infinity) + LogTime.rounding
        let signals = reign.filter { $0.event == .signalled && $0.moment <= end }
        guard removals.isEmpty, !signals.isEmpty else { return [] }
        return old == election.leader
            ? fit(.restart, "@ was stopped, and started again", .journal, .stated, signals)
            : fit(.plannedStop, "@ was stopped in an orderly way", .journal, .stated, signals + handovers)
    }

    private var transfer: [Fit] {
        guard removals.isEmpty, stop.isEmpty else { return [] }
        let begun = own.filter { $0.event == .transfer(term: election.term - 1) }
        let lines = begun + others.filter { $0.event == .takeover(term: election.term - 1) }
        // A leader that is stopped transfers its leadership, too, and only its own log says so.
        return fit(.transfer, "@ handed over its leadership", .status, .stated, lines)
            + fit(
                .plannedStop, "@ was being stopped, and handed over first", .journal, .stated,
                begun.isEmpty ? lines : [])
    }

    private var crash: [Fit] {
        fit(.processEnded, "the process of @ ended", .journal, .stated, reign.filter { $0.event == .crashed }.suffix(1))
    }

    /// A start says that the process has ended before, but not when.
    private var restart: [Fit] {
        guard stop.isEmpty else { return [] }
        let since = election.earlier?.moment ?? loss - ElectionRules.reach
        guard let timeline = logs[old], let start = timeline.start(from: since) else { return [] }
        if start.moment <= moment {
            let cause: ElectionCause = old == election.leader ? .restart : .processEnded
            let starts = others.filter { $0.event.isStart && $0.moment <= moment }
            let text =
                "the process of @ ended, and was started again"
                + (starts.isEmpty ? "" : ", like those of other members")
            return fit(cause, text, .journal, .stated, [start] + starts)
        }
        let hasRunOn = timeline.news(from: max(since, moment), to: start.moment).contains {
            $0.moment > moment && $0.isBefore(start)
        }
        return fit(
            .processEnded, "the process or the machine of @ ended, and came back later", .kernel, .likely,
            hasRunOn ? [] : [start])
    }

    /// Returns the lines about delays that overlap the election. Such a line comes at the delay's end.
    private func delays(of member: MemberTimeline?, _ subject: EtcdEvent) -> [LogLine] {
        (member?.delays.between(loss - ElectionRules.timeout, moment + ElectionRules.delayMax) ?? []).filter {
            let seconds = $0.event.seconds ?? 1
            return $0.event.subject == subject && seconds > ElectionRules.delayMin && $0.moment - seconds <= moment
        }
    }

    private var slowDisk: [Fit] {
        let followers = logs.timelines.filter { $0.id != old }.flatMap { delays(of: $0, .slowSync(nil)) }
        let text =
            Set(followers.map(\.writer)).count > 1
            ? "the disks of followers such as @ were" : "the disk of @, a follower, was"
        let unsigned = logs.unsigned.between(loss - ElectionRules.timeout, loss + ElectionRules.timeout).filter {
            $0.event.subject == .slowSync(nil) && abs($0.moment - loss) < ElectionRules.timeout
        }
        let unknown = Fit(
            cause: .slowDisk, text: "the disk of @ was too slow", check: .disk, lines: unsigned, likelihood: .likely)
        return fit(.slowDisk, "the disk of @ was too slow", .disk, .stated, delays(of: logs[old], .slowSync(nil)))
            + fit(.slowDisk, "\(text) too slow", .disk, .likely, followers, member: followers.first?.writer)
            + (unsigned.isEmpty ? [] : [unknown])
    }

    // MARK: - Events that the lines suggest

    /// A member that has campaigned alone returns with a later term, which deposes the leader (thesis, §9.6).
    private var laterTerm: [Fit] {
        let answers = own.filter { line in
            guard case .laterTerm(let term, _, "MsgAppResp") = line.event else { return false }
            return term < election.term && line.moment <= moment
        }
        let member = answers.first?.event.members.first
        return fit(
            .memberCameBack, "@ had raised its term while it heard no leader, and so deposed the leader", .status,
            .likely, answers, member: member)
    }

    private var lostMajority: [Fit] {
        guard
            let stepDown = reign.last(where: { $0.event == .quorumLost })
                ?? own.first(where: { $0.event == .quorumLost })
        else {
            return []
        }
        let near =
            logs[old]?.news(from: stepDown.moment - ElectionRules.reach, to: stepDown.moment + ElectionRules.reach)
            ?? []
        let additions = near.filter { if case .added(_, false) = $0.event { $0.isBefore(stepDown) } else { false } }
        let refusals = near.filter { if case .failure(_, let way, _) = $0.event { way.isAnswered } else { false } }
        let ends = others.filter { ($0.event.isStart || $0.event.isEnd) && $0.moment <= moment }
        let isOutvoted = election.leader != old && abs(stepDown.moment - election.line.moment) < ElectionRules.timeout
        return fit(
            .memberAddedEarly, "@ was added before it ran, and the majority needed it", .members, .likely,
            additions.isEmpty ? [] : additions + [stepDown], member: additions.last?.event.members.first)
            + fit(
                .majorityLost, "@ lost its majority, because other members ended", .status,
                .likely,
                isOutvoted && ends.isEmpty || (refusals + ends).isEmpty ? [] : [stepDown] + ends + refusals)
            + fit(
                .network, "the network cut @ off from the majority", .network,
                stall.isEmpty && isOutvoted ? .likely : .plausible, [stepDown])
            + (isOutvoted ? [] : Fit.silentMajority(after: stepDown))
    }

    /// A leader that was paused sends its heartbeats late, or still believes that it leads long after the election.
    private var stall: [Fit] {
        let start = election.line.moment + election.line.time.slack + ElectionRules.delayMin
        let later = logs[old]?.leaders[election.term]?.between(start, moment + ElectionRules.delayMax) ?? []
        let awakenings = later.filter { $0.event == .leader(election.leader, term: election.term, after: old) }
        let lines = delays(of: logs[old], .lateHeartbeat(nil)) + awakenings
        return fit(.stall, "@ stood still: it was paused, or got no CPU time", .load, .likely, lines)
    }

    /// True if the old leader has noticed the loss itself in time, so that its process ran.
    private var hasRun: Bool { own.contains { $0.event == .quorumLost && $0.moment < moment + ElectionRules.timeout } }

    private var brokenConnections: [Fit] {
        let lines = failures(\.isAnswered)
        guard let first = lines.first, first.moment <= moment, old != election.leader || logs[old] == nil else {
            return []
        }
        return fit(.processEnded, "the process of @ ended", .process, .likely, hasRun ? [] : lines)
            + fit(.network, "a firewall or a proxy rejected the connections to @", .network, .possible, lines)
    }

    private var deafMember: [Fit] {
        let member = laterTerm.first?.member ?? election.leader
        let lines = others.filter { $0.event == .ignored(candidate: member) && $0.moment <= moment }
        guard member != old else { return [] }
        let text = "@ heard no leader while other members did"
        return fit(.deafMember, text, .network, .plausible, lines + laterTerm.flatMap(\.lines), member: member)
    }

    private var load: [Fit] {
        let slow = own.filter { if case .slowRequest(let seconds) = $0.event { seconds >= 1 } else { false } }
        return fit(.overloaded, "@ was overloaded", .load, .plausible, slow)
            + fit(
                .fullBuffer, "@ dropped messages, because its buffers were full", .load, .plausible,
                own.filter { $0.event == .notice(.buffers) })
    }

    /// These causes are indistinguishable to the other members, which only observe silence.
    private var silence: [Fit] {
        let timeouts = failures { !$0.isAnswered }
        let network = fit(.network, "the network lost the messages of @", .network, .possible, timeouts)
        let hasWritten = own.contains { $0.moment > moment }
        if hasRun || !brokenConnections.isEmpty || !laterTerm.isEmpty { return network }
        return fit(
            .stall, "@ stood still: it was paused, got no CPU time, or its disk hung", .process, .possible, timeouts)
            + network
            + (hasWritten
                ? [] : fit(.processEnded, "the process or the machine of @ ended", .kernel, .possible, timeouts))
    }
}
