import Essentials

extension WhyReport {
    private struct Line: Encodable { var file, text: String }

    private struct Explanation: Encodable {
        var cause, text: String
        var member: String?
    }

    private struct Item: Encodable {
        var time: String
        var term: Int
        var from, to: String
        var secondsWithoutLeader: Double
        var withoutLeaderAt: String?
        var cause: String
        var member, missingLog: String?
        var partial: Bool?
        var proof: [Line]
        var fits: [Explanation]
    }

    private struct State: Encodable {
        struct Silent: Encodable { var member, reason, since: String; var seenBy: [String] }
        struct Newest: Encodable { var member: String; var term, index: Int }

        var leadership = "unknown"
        var leader, leaderSince, noLeaderSince: String?
        var term: Int?
        var members = 0, missingForMajority = 0
        var silent: [Silent] = []
        var stopped: [String] = [], withoutLeader: [String] = []
        var newest: Newest?
        var leaderSilentSince, awaited: String?
        var noLeaderProven: Bool?
        var storeFull = false
        var leadersOfOneTerm: [String]?
    }

    private struct Event: Encodable { var time, member, text, file: String }

    private struct Report: Encodable {
        var elections: [Item]
        var state: State
        var events: [Event]
        var leftOutBefore: String?
    }

    private var names: ReportNames { wording.names }

    /// The report as JSON, on one line.
    package var json: String {
        let events = story.items.map(\.line).map {
            Event(
                time: $0.time.text, member: names.name($0.writer), text: wording.sentence($0), file: names.place(of: $0)
            )
        }
        let cuts = diagnosis.logs.timelines.compactMap(\.horizon) + [diagnosis.logs.rebirth?.time].compactMap { $0 }
        let report = Report(
            elections: diagnosis.elections.map(item), state: state, events: events,
            leftOutBefore: cuts.max { $0.seconds < $1.seconds }?.text)
        let encoder = JSONEncoder.sorted()
        return String(decoding: (try? encoder.encode(report)) ?? Data(), as: UTF8.self)
    }

    private func item(_ election: Election, _ fits: [Fit]) -> Item {
        let supported = fits.first.flatMap { $0.likelihood >= .likely ? $0 : nil }
        let seconds = ((election.outage?.seconds ?? 0) * 1_000).rounded() / 1_000
        return Item(
            time: election.line.time.text, term: election.term, from: election.oldLeader.map(names.name) ?? "unknown",
            to: names.name(election.leader), secondsWithoutLeader: seconds,
            withoutLeaderAt: seconds > 0 ? names.name(election.outage?.line.writer) : nil,
            cause: (supported?.cause ?? .unknown).rawValue, member: supported?.member.map(names.name),
            missingLog: diagnosis.missingLog(for: election, fits).map(names.name), partial: fits.count > 1 ? true : nil,
            proof: (supported?.lines.prefix(5) ?? []).map { Line(file: names.place(of: $0), text: names.text(of: $0)) },
            fits: fits.map {
                Explanation(cause: $0.cause.rawValue, text: wording.sentence($0), member: $0.member.map(names.name))
            })
    }

    private var state: State {
        let last = diagnosis.state
        let voters = diagnosis.logs.voters
        var state = State(members: voters.count, newest: newest, awaited: last.awaited.map(names.name))
        state.silent = last.unreached.map {
            State.Silent(
                member: names.name($0.member), reason: $0.way.rawValue, since: $0.first.time.text,
                seenBy: $0.witnesses.map(names.name))
        }
        state.stopped = last.exits.map { names.name($0.writer) }
        state.storeFull = last.alarms.contains { $0.event == .alarm("NOSPACE", isRaised: true) }
        if let latest = last.latest, !latest.rivals.isEmpty {
            state.leadersOfOneTerm = ([latest.leader] + latest.rivals).map(names.name)
        } else if last.hasNoLeader {
            let absent = Set(last.unreached.map(\.member) + last.exits.compactMap(\.writer))
            let writers = Set(last.leaderless.compactMap(\.writer))
            state.leadership = "no leader"
            state.noLeaderSince =
                last.leaderless.compactMap { diagnosis.logs[$0.writer ?? ""]?.loss }.max { $0.isBefore($1) }?.time.text
            state.noLeaderProven = diagnosis.listsVoters && 2 * voters.subtracting(writers).count <= voters.count
            state.missingForMajority = max(
                0, voters.count / 2 + 1 - voters.subtracting(absent.subtracting(writers)).count)
        } else if let latest = last.latest, last.isLastNamed {
            state.leadership = "leader"
            state.leader = names.name(latest.leader)
            state.term = latest.term
            state.leaderSince = latest.line.knownTime?.text
            state.leaderSilentSince = last.unreached.first { $0.member == latest.leader }?.first.time.text
            state.withoutLeader = last.leaderless.map { names.name($0.writer) }
        }
        return state
    }

    /// The newest entry that a member has named as its last one.
    private var newest: State.Newest? {
        diagnosis.logs.news.compactMap { line in
            guard case .position(let term, let index, _) = line.event else { return nil }
            return State.Newest(member: names.name(line.writer), term: term, index: index)
        }.max { ($0.term, $0.index) < ($1.term, $1.index) }
    }
}
