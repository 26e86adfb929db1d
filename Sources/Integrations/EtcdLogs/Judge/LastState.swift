/// The members' last logged state. It may have changed since.
struct LastState: Sendable {
    /// A member that others last failed to reach.
    struct Unreached: Sendable {
        let member: String
        /// The earliest failure, and the last one with a known reason.
        let first: LogLine
        let last: LogLine
        let way: EtcdEvent.Break
        let witnesses: [String]
    }

    private let logs: ClusterLogs
    let latest: Election?
    /// The lines by which members last had no leader.
    let leaderless: [LogLine]
    /// The lines by which members' last processes end.
    let exits: [LogLine]
    /// The member with the most witnesses comes first.
    private(set) var unreached: [Unreached]
    /// True if the latest leader has written that it leads no more, or the last line of no member names it.
    private(set) var hasNoLeader = false
    /// For each alarm whose last line raises it, that line.
    let alarms: [LogLine]

    /// etcd repeats a failure that lasts within this time.
    private static let probeInterval = 35.0

    init(_ logs: ClusterLogs, latest: Election?) {
        self.logs = logs
        self.latest = latest
        leaderless = logs.timelines.compactMap(\.view).filter(\.event.lacksLeader)
        exits = logs.timelines.compactMap(\.exit)
        let removed = logs.removed
        let failures = Dictionary(
            logs.timelines.flatMap { LastState.lastFailures(of: $0, in: logs) }, uniquingKeysWith: +)
        unreached = failures.filter { !removed.contains($0.key) }.compactMap(LastState.unreached)
            .sorted { ($1.witnesses.count, $0.member) < ($0.witnesses.count, $1.member) }
        let lines = Dictionary(logs.timelines.flatMap(\.alarms).map { ($0.key, $0.value) }) {
            $0.isBefore($1) ? $1 : $0
        }
        alarms = lines.sorted { $0.key < $1.key }.filter { $0.value.event == .alarm($0.key, isRaised: true) }.map(
            \.value)
        hasNoLeader = isLeaderless
        // A member that is cut off from a working cluster fails to reach all others.
        let alone = Set(leaderless.compactMap(\.writer))
        if !hasNoLeader { unreached.removeAll { alone.isSuperset(of: $0.witnesses) } }
    }

    /// Returns a member's last failed connections, without those that later lines of either side make old news.
    private static func lastFailures(of timeline: MemberTimeline, in logs: ClusterLogs) -> [(String, [LogLine])] {
        timeline.failures.filter { peer, lines in
            guard let last = lines.last, last.knownTime != nil else { return true }
            let isLeaderSince =
                timeline.view.map { $0.event.members.first == peer && !$0.event.lacksLeader && last.isBefore($0) }
                ?? false
            let hasAnswered = logs[peer]?.news(from: last.moment - LogTime.rounding, to: .infinity).contains {
                if case .leader = $0.event { true } else { $0.event == .reached(peer: timeline.id) }
            }
            return timeline.lines.last?.moment ?? 0 < last.moment + probeInterval && !isLeaderSince
                && hasAnswered != true
        }.map { ($0.key, $0.value) }
    }

    private static func unreached(_ member: String, _ lines: [LogLine]) -> Unreached? {
        let ways = lines.sorted { $0.isBefore($1) }.compactMap { line -> (line: LogLine, way: EtcdEvent.Break)? in
            if case .failure(_, let way, _) = line.event { (line, way) } else { nil }
        }
        guard let first = ways.first, let last = ways.last(where: { $0.way != .unknown }) ?? ways.last else {
            return nil
        }
        let witnesses = Set(lines.compactMap(\.writer)).sorted()
        return Unreached(member: member, first: first.line, last: last.line, way: last.way, witnesses: witnesses)
    }

    /// Returns true if a line without a leader is of an earlier term than the latest election.
    func isOutranked(_ line: LogLine) -> Bool { line.event.term ?? .max < latest?.term ?? 0 }

    /// False if every member that has named the latest leader has started again since.
    var isLastNamed: Bool { !exits.isEmpty || logs.timelines.contains { $0.view?.event.term == latest?.term } }

    private var isLeaderless: Bool {
        let against = leaderless.filter { !isOutranked($0) }
        let isFollowed = logs.timelines.contains { timeline in
            let isRefusing = unreached.contains { $0.member == timeline.id && $0.way.isAnswered && !hasRunOn($0) }
            return timeline.view?.event.lacksLeader == false && timeline.view?.event.term == latest?.term && !isRefusing
        }
        return !against.isEmpty && (!isFollowed || against.contains { $0.writer == latest?.leader })
    }

    /// Returns true if a member has written lines since it first wasn't reached.
    private func hasRunOn(_ absent: Unreached) -> Bool {
        logs[absent.member]?.lines.last?.moment ?? -.infinity > absent.first.moment + LogTime.rounding
    }

    /// A member that was added, and that no member has reached since.
    var awaited: String? {
        let latest = logs.news.last { if case .added(_, false) = $0.event { true } else { false } }
        let isSuspect = hasNoLeader && latest.map { self.latest?.line.isBefore($0) == true } == true
        let added = (isSuspect ? latest?.event.members ?? [] : []).filter {
            logs[$0] == nil && !logs.removed.contains($0)
        }
        return (unreached.map(\.member) + added).first { member in
            let lines = logs.timelines.map(\.lines).joined()
            return logs.news.contains {
                $0.event == .added(member, isLearner: false) || $0.event == .added(member, isLearner: true)
            }
                && !lines.contains { $0.event == .reached(peer: member) }
        }
    }

    /// The explanations of the latest leader's step-down, if no line names a member that is absent.
    var fitsOfStepDown: [Fit] {
        guard hasNoLeader, unreached.isEmpty, exits.isEmpty,
            let line = logs.news.last(where: { $0.event == .quorumLost }), latest?.line.isBefore(line) != false
        else { return [] }
        let added = awaited.map {
            [Fit(member: $0, text: "@ was added before it ran, and the majority needed it", check: .members)]
        }
        return (added ?? []) + Fit.silentMajority(after: line)
    }

    /// Returns the explanations that fit a member that wasn't reached.
    func fits(_ absent: Unreached) -> [Fit] {
        let hasRunOn = hasRunOn(absent)
        func fit(_ text: String, _ check: CheckCommand, isFirst: Bool = false) -> Fit {
            Fit(
                member: absent.member, text: text, check: check, lines: [absent.last],
                likelihood: isFirst ? .likely : .possible)
        }
        let unstarted =
            awaited == absent.member ? [fit("@ was added, and hadn't been started", .members, isFirst: true)] : []
        switch absent.way {
        case .certificate, .plainText:
            let lines = logs.news.filter { $0.event == .notice(.certificate) || $0.event.peer == absent.member }
            return [
                Fit.certificate(lines, of: absent.member)
                    ?? fit("one side refused the other's certificate", .certificate)
            ]
        case .otherCluster:
            return [fit("@ and its caller were started with different tokens, members or data", .options)]
        case .otherVersion: return [fit("the version of @ was too far from the others'", .version)]
        case .unknownHost, .lookup:
            return unstarted + [fit("the name of @ wasn't in DNS, or the name server failed", .names)]
        case .closed, .broken, .refused, .stranger:
            return
                (unstarted + [
                    fit("the process of @ ended, or didn't listen at that address", .process),
                    fit("a firewall or a proxy rejected the connections to @", .network, isFirst: hasRunOn),
                ]).likeliest
        case .timeout, .handshake, .noRoute, .unknown:
            return
                (unstarted + [
                    fit("the network lost the messages of @", .network, isFirst: hasRunOn || absent.way == .noRoute),
                    fit("@ stood still: it was paused, got no CPU time, or its disk hung", .process),
                    fit("the process or the machine of @ ended", .kernel),
                ]).likeliest
        }
    }
}
