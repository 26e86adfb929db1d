/// The statements about one cluster, by their place in a report.
package struct Diagnosis: Sendable {
    let logs: ClusterLogs
    let state: LastState
    /// The elections that have replaced a leader, the earliest first.
    private(set) var elections: [(election: Election, fits: [Fit])]
    /// The members' hosts or addresses, by their IDs.
    let addresses: [String: PeerAddress]
    /// The warnings in these logs that have no pattern.
    let complaints: [Complaints.Item]

    /// The numbers of lines that fit on a screen.
    private static let lastLinesMax = 6
    private static let evidenceMax = 3

    /// Returns the clusters in these logs.
    package static func clusters(in collection: LogCollection) -> [Diagnosis] {
        var collection = collection
        collection.end()
        let all = collection.clusters.map { Diagnosis($0, collection) }
        return all.sorted { $0.state.latest?.line.moment ?? 0 > $1.state.latest?.line.moment ?? 0 }
    }

    private init(_ logs: ClusterLogs, _ collection: LogCollection) {
        self.logs = logs
        addresses = collection.addresses
        let files = Set(logs.timelines.flatMap { $0.lines.map(\.file) })
        complaints = collection.complaints.items.filter { files.contains($0.file) }
        let all = Election.all(in: logs)
        state = LastState(logs, latest: all.last)
        let horizon = logs.timelines.compactMap(\.horizon?.seconds).max() ?? -.infinity
        elections = all.filter { $0.oldLeader != nil && $0.line.time.seconds > horizon }
            .map { ($0, ElectionRules.fits($0, in: logs)) }
    }

    /// True if a line lists the voters, so that logs which share no member with it are of another cluster.
    package var listsVoters: Bool { logs.timelines.contains { $0.voters != nil } }

    /// Keeps only the elections whose time begins with a text. Returns false if there is none.
    package mutating func keepElections(at time: String) -> Bool {
        elections.removeAll { !$0.election.line.time.begins(with: time) }
        return !elections.isEmpty
    }

    /// The latest election, and when each log ends.
    var headline: [ReportStatement] {
        let ends = logs.timelines.compactMap { timeline in timeline.end.map { (timeline.id, $0) } }
        let consequences = [
            state.latest.map { .latest($0) } ?? Consequence.noElection,
            state.hasNoLeader
                ? .leaderless(state.leaderless.filter { !state.isOutranked($0) }.compactMap(\.writer)) : nil,
            state.latest.flatMap { $0.rivals.isEmpty ? nil : .rivals($0) }, ends.isEmpty ? nil : .ends(ends),
            logs.rebirth.map { .rebirth($0) },
        ]
        return consequences.compactMap { $0.map(ReportStatement.follows) } + [.check(.present)]
    }

    /// The last lines that speak against a working cluster.
    var lastLines: [ReportStatement] {
        var groups: [[ReportStatement]] = state.exits.map { exit in
            let words = logs[exit.writer ?? ""]?.news(from: exit.moment - LogTime.rounding, to: exit.moment)
            let lines = (words?.filter { $0.event == .notice(.lastWords) }.suffix(1) ?? []) + [exit]
            let fit = exit.event == .crashed ? Fit.crash(lines) : nil
            return lines.map { .wrote($0) } + (fit.map { [.fits([$0])] } ?? [])
        }
        groups += state.alarms.map { [.wrote($0), .check(.alarms)] }
        groups += state.leaderless.map { line in
            guard let latest = state.latest, state.isOutranked(line) else { return [.wrote(line)] }
            return [.wrote(line), .follows(.outranked(line, by: latest))]
        }
        if !state.fitsOfStepDown.isEmpty { groups.append([.fits(state.fitsOfStepDown)]) }
        let ended = Set(state.exits.compactMap(\.writer))
        let absent = state.unreached.filter { !ended.contains($0.member) }
        // The old leader's absence is explained with its election.
        let isTold = absent.contains { $0.member == elections.last?.election.oldLeader && $0.way != .certificate }
        let explained = isTold ? nil : absent.first?.member
        groups += absent.map { absent in
            let wrote = ReportStatement.wrote(absent.last, alsoBy: absent.witnesses.filter { $0 != absent.last.writer })
            return [wrote] + (absent.member == explained ? [.fits(state.fits(absent))] : [])
        }
        return groups.prefix(Diagnosis.lastLinesMax).flatMap { $0 }
    }

    /// Returns the lines and the explanations of an election.
    func statements(about election: Election, _ fits: [Fit]) -> [ReportStatement] {
        var subjects: Set<[EtcdEvent?]> = []
        let evidence = fits.flatMap(\.lines).filter {
            subjects.insert([$0.event.subject, $0.event.peer == nil ? $0.writer.map { .reached(peer: $0) } : nil])
                .inserted
        }.prefix(
            Diagnosis.evidenceMax)
        let loss = election.loss.map(\.line).flatMap { loss in evidence.contains { $0.order == loss.order } ? nil : loss
        }
        let lines = (evidence + [loss, election.line].compactMap { $0 }).sorted { $0.isBefore($1) }
        let crash = Fit.crash(lines.filter { $0.event == .crashed })
        let outage = election.outage.flatMap { $0.seconds < 1 ? nil : Consequence.outage($0.line, seconds: $0.seconds) }
        return lines.map { .wrote($0) } + (outage.map { [.follows($0)] } ?? []) + [.fits(crash.map { [$0] } ?? fits)]
            + (missingLog(for: election, fits).map { [.check(.log(of: $0))] } ?? [])
    }

    /// Returns the old leader if its log wasn't given and could show the cause.
    func missingLog(for election: Election, _ fits: [Fit]) -> String? {
        guard fits.count != 1, logs.timelines.allSatisfy(\.hasID) else { return nil }
        return election.oldLeader.flatMap { logs[$0] == nil ? $0 : nil }
    }
}
