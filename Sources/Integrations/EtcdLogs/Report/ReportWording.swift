import Basics

/// Puts statements into words.
struct ReportWording {
    let names: ReportNames
    /// The time whose day goes without saying.
    let day: LogTime?

    private static let quoteMax = 200

    /// Returns a statement as one sentence. Of `fits`, each explanation has one.
    func sentences(_ statement: ReportStatement) -> [String] {
        switch statement {
        case .wrote(let line, let others):
            let notes = [
                ReportWording.code(names.place(of: line)),
                line.count > (line.event.isEnd ? 1 : 2) && line.event != .reached(peer: line.event.peer ?? "")
                    ? "\(line.count) such lines" : nil,
                others.isEmpty ? nil : "also \(names.list(others))",
            ]
            let time = line.knownTime.map { "\($0.text(onDayOf: day)) " } ?? ""
            return ["\(time)\(sentence(line)) (\(notes.compactMap { $0 }.joined(separator: ", ")))"]
        case .follows(let consequence): return [sentence(consequence)]
        case .fits(let fits): return fits.map { "\(sentence($0)). Check: \(command($0.check, on: $0.member))" }
        case .check(let check): return [command(check, on: nil)]
        }
    }

    func sentence(_ fit: Fit) -> String { fit.text.replacing("@", with: names.name(fit.member)) }

    /// Returns what a line says, beginning with its writer.
    func sentence(_ line: LogLine) -> String {
        let writer = names.name(line.writer)
        if line.isOfSystemd { return "systemd wrote about \(writer): \(quote(names.text(of: line)))" }
        return "\(writer) \(paraphrase(line) ?? "wrote \(quote(names.text(of: line)))")"
    }

    /// Returns `nil` unless the whole message is known.
    private func paraphrase(_ line: LogLine) -> String? {
        switch line.event {
        case .leader(line.writer, let term, _): "became the leader of term \(term)"
        case .leader(let id, let term, _): "named \(names.name(id)) as the leader of term \(term)"
        case .lostLeader(line.writer, let term): "stopped leading, in term \(term)"
        case .lostLeader(let id, let term): "lost its leader \(names.name(id)), in term \(term)"
        case .campaign(let term): "called an election in term \(term)"
        case .leaderless(let term): "had no leader" + (term > 0 ? " in term \(term)" : "")
        case .quorumLost: "stepped down, because no majority had answered"
        case .laterTerm(let term, let id, let message): "learned of term \(term) from a \(message) of \(names.name(id))"
        case .transfer(let term): "began to transfer its leadership of term \(term)"
        case .takeover(let term): "was asked to take over from the leader of term \(term)"
        case .ignored(let id): "ignored a vote request of \(names.name(id)), because its lease hadn't expired"
        case .started: "was starting"
        case .signalled: "received a signal to stop"
        case .closed: "was shutting down"
        case .crashed: names.isAnonymous ? "wrote a fatal error" : "wrote the fatal error \(quote(line.quote.string))"
        case .expelled: "learned that it was removed from the cluster"
        case .lateHeartbeat(let seconds?): "sent a heartbeat \(ReportWording.duration(seconds)) late"
        case .slowSync(let seconds?): "took \(ReportWording.duration(seconds)) to sync its disk"
        case .slowRequest(let seconds): "took \(ReportWording.duration(seconds)) to apply a request"
        case .alarm("NOSPACE", true): "reported that the store is full"
        case .alarm(let name, let isRaised):
            "reported the alarm \(ReportWording.code(name)) as \(isRaised ? "raised" : "disarmed")"
        case .failure(let id, let way, _):
            "had a failed connection to \(names.name(id)): "
                + (names.isAnonymous
                    ? way.rawValue : quote(line.quote.error.map(ReportWording.cause) ?? names.text(of: line)))
        case .reached(let id): "reached \(names.name(id))"
        case .clockDrift(let id, let seconds):
            "measured \(ReportWording.duration(seconds)) between its clock and that of \(names.name(id))"
        case .added(let id, let isLearner): "added \(names.name(id))\(isLearner ? " as a learner" : "")"
        case .removed(let id): "removed \(names.name(id)) from the members"
        default: nil
        }
    }

    /// Returns the end of an error of Go, which has the cause. The beginning has addresses.
    private static func cause(in error: String) -> String {
        let marks = ["x509: ", "tls: ", "connect: ", "read: ", "write: ", "\": "]
        let start = marks.lazy.compactMap { error.firstRange(of: $0) }.first
        return start.map { "… " + error[($0.upperBound)...] } ?? error
    }

    private func sentence(_ consequence: Consequence) -> String {
        switch consequence {
        case .latest(let election):
            return "Latest election in these logs: \(names.name(election.leader)), term \(election.term)"
                + time(of: election, onDayOf: nil)
        case .noElection: return "These logs show no election that has a winner"
        case .leaderless(let members):
            return "\(names.list(members)) last wrote that \(members.count.word("it", "they")) had no leader"
        case .outage(let line, let seconds):
            return
                "\(names.name(line.writer)) had written \(ReportWording.duration(seconds)) earlier that it had no leader"
        case .election(let election):
            let old = election.predecessor.map { $0 == election.leader ? " again" : ", after \(names.name($0))" } ?? ""
            return "Term \(election.term): \(names.name(election.leader))\(old)\(time(of: election, onDayOf: day))"
        case .outranked(let line, let election):
            return "Term \(election.term) outranks its term \(line.event.term ?? 0)"
        case .rivals(let election):
            return
                "Lines name \(names.list([election.leader] + election.rivals)) as leaders of this term, which one Raft "
                + "cluster can't have"
        case .rebirth(let line):
            return
                "The term of \(names.name(line.writer)) is lower after its start at \(line.time.text), as in a new or "
                + "restored cluster, so earlier lines are left out"
        case .ends(let ends):
            let groups = Dictionary(grouping: ends) { $0.time.text(onDayOf: day) }.sorted {
                $0.value[0].time.seconds < $1.value[0].time.seconds
            }
            let parts = groups.map { "\($0.key) (\(names.list($0.value.map(\.member))))" }
            return ends.count.word("The log ends at ", "The logs end at ") + parts.joined(separator: ", ")
        }
    }

    private func time(of election: Election, onDayOf day: LogTime?) -> String {
        election.line.knownTime.map { ", \(election.isDatedByLeader ? "at" : "by") \($0.text(onDayOf: day))" } ?? ""
    }

    private func command(_ check: CheckCommand, on member: String?) -> String {
        let there = member.map { " on \(names.name($0))" } ?? ""
        let unit = names.unit(member)
        return switch check {
        case .present: "For the present, run `raft-tui etcd URL`"
        case .log(let id): "The log of \(names.name(id)) may tell more: give it, too"
        case .journal: "`journalctl -u \(unit)`\(there), or the events of its pod"
        case .process: "`ps -o lstart,stat,wchan -C \(unit)`\(there)"
        case .kernel: "`uptime -s; sudo dmesg -T`\(there)"
        case .disk: "`iostat -x 5 3`\(there)"
        case .space: "`df -h`\(there)"
        case .load: "`vmstat 1 5`\(there)"
        case .ports: "`sudo ss -tanp`\(there)"
        case .certificate: "`openssl x509 -noout -text -in CERTIFICATE` on both sides"
        case .options: "`systemctl cat \(unit)`\(there), or its pod's manifest"
        case .permissions: "`namei -l PATH`\(there)"
        case .version: "`etcd --version`\(there)"
        case .files: "`sudo ls -lR DATA-DIR`\(there)"
        case .network: "`nc -vz \(names.host(member)) \(names.port(member))` on another member"
        case .names: "`getent hosts \(names.host(member))` on another member"
        case .members: "`etcdctl member list`"
        case .alarms: "`etcdctl alarm list`"
        case .status: "`etcdctl endpoint status --cluster`"
        }
    }

    func quote(_ text: String) -> String {
        ReportWording.code(text.count > ReportWording.quoteMax ? text.prefix(ReportWording.quoteMax) + "…" : text)
    }

    /// Returns a text as code in Markdown, in which it makes no link or element.
    static func code(_ text: String) -> String { "`" + text.replacing("`", with: "'").replacing("\n", with: " ") + "`" }

    private static func duration(_ seconds: Double) -> String {
        seconds < 1 ? "\(Int((seconds * 1_000).rounded())) ms" : "\((seconds * 10).rounded() / 10) s"
    }
}
