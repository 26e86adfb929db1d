import Canvas
import Explanations
import Moment
import RaftCore
import RaftEvents

/// The page of all messages in flight, and the page of one message.
package struct MessagePages: View {
    package let moment: Moment

    package init(moment: Moment) { self.moment = moment }

    /// Returns a message's name and its first fields, for a browser's menu; `nil` if it is no longer kept.
    package func excerpt(of number: UInt64) -> (title: String, lines: [String], message: RecordedMessage)? {
        guard let index = timeline.lastIndex(where: { $0.isSending(of: number) }),
            case .sent(let sent) = timeline[index].kind
        else { return nil }
        let message = sent.message
        let place = clusterState.inFlight[number].map { arrival(of: $0) } ?? "no longer in flight"
        let lines = [.fact("term", "\(message.term)")] + fields(of: message).prefix(10) + [.fact("now", place)]
        return ("\(message.from) → \(message.to): \(message.procedure)", lines.map { $0.text }, message)
    }

    var list: [Page.Line] {
        clusterState.inFlight.all.map { flight in
            let message = flight.sent.message
            return Page.Line(
                [
                    ("#\(flight.sent.number)".padded(to: 9, gap: 1), .plain.bold),
                    ("\(message.from) \(symbols.arrow) \(message.to)  ", .plain), (message.summary, .plain),
                    ("  " + arrival(of: flight), .faint),
                ], link: .inspect(flight.sent.number))
        }
    }

    private func arrival(of flight: ClusterState.InFlight) -> String {
        let message = flight.sent.message
        if clusterState.link(from: message.from, to: message.to).isHeld { return "held" }
        guard let due = flight.sent.due else { return "on the socket" }
        return "arrives in \(milliseconds(until: due))"
    }

    func lines(of number: UInt64, sentAt index: Int?, columns: Int) -> [Page.Line] {
        guard let index, timeline.indices.contains(index),
            case .sent(let sent) = timeline[index].kind
        else { return [Page.Line("this message is no longer kept", .faint)] }
        guard index <= moment.run.past?.index ?? index else { return [Page.Line("not sent yet", .faint)] }
        let message = sent.message
        var lines: [Page.Line] = [
            .fact("message", message.summary), .fact("from", "\(message.from)", link: .open(.node(message.from))),
            .fact("to", "\(message.to)", link: .open(.node(message.to))), .fact("term", "\(message.term)"),
            .fact("sent at", timeline[index].at.clockText, link: .showMoment(index)),
        ]
        if let original = sent.copyOf { lines.append(.fact("copy of", "#\(original)")) }
        if let flight = clusterState.inFlight[number] {
            lines.append(.fact("now", arrival(of: flight)))
            if message.kind == .voteRequest || message.isFromLeader {
                lines.append(.fact("checks", "appear here when it has arrived"))
            }
        } else if let end = timeline[index...].firstIndex(where: { $0.isEnd(of: number) }) {
            lines.append(.fact("ended", timeline[end].explanation.sentence, link: .showMoment(end)))
            lines += WhyPage(moment).checkLines(at: end, columns: columns)
        }
        return lines + [.heading((message.name.map { "\($0): " } ?? "") + message.procedure)] + fields(of: message)
            + [.fact("why it was sent", "Enter shows the cause", link: .explain(index))]
            + frameLines(of: sent, columns: columns)
    }

    /// Returns the message's fields, with the paper's names where it has them.
    private func fields(of message: RecordedMessage) -> [Page.Line] {
        let isRequest = message.kind == .voteRequest
        var fields: [(name: String, value: String?)] = [
            ("candidateId", isRequest ? "\(message.from)" : nil),
            ("lastLogIndex", isRequest ? message.last.map { "\($0.index)" } : nil),
            ("lastLogTerm", isRequest ? message.last.map { "\($0.term)" } : nil),
            ("by transfer", message.ignoresLeader.map { $0 ? "yes" : "no" }),
            ("voteGranted", message.isGranted.map { "\($0)" }),
            ("leaderId", message.kind == .append ? "\(message.from)" : nil),
            ("prevLogIndex", message.previous.map { "\($0.index)" }),
            ("prevLogTerm", message.previous.map { "\($0.term)" }),
            ("leaderCommit", message.commit.map { "\($0)" }),
            ("success", message.kind == .appendResponse ? "\(!message.isRejection)" : nil),
            ("match", message.match.map { "\($0), on disk" }),
            ("rejects what follows", message.rejected.map { "\($0)" }),
            ("hint", message.hint.map { "\($0)" }), ("disk lost, log ends at", message.lost.map { "\($0)" }),
            ("snapshot up to", isRequest ? nil : message.last.map { "\($0)" }),
            ("part", message.count.map { "\($0) bytes from \(message.offset ?? 0) of \(message.size ?? 0)" }),
            ("has", message.received.map { "\($0) bytes" }), ("round", message.round.map { "\($0.rawValue)" }),
            ("context", message.context.map { "\($0)" }),
            ("index", message.kind == .readIndexResponse ? message.index?.description ?? "none" : nil),
        ]
        if let entries = message.entries {
            fields.append(("entries", entries.isEmpty ? "none: a heartbeat" : "\(entries.count)"))
            for (offset, entry) in entries.prefix(64).enumerated() {
                let index = message.previous.map { "\($0.index.advanced(by: offset + 1))" } ?? "?"
                fields.append(("  \(index)", "term \(entry.term), \(entry.summary), \(entry.byteCount) bytes"))
            }
        }
        return fields.compactMap { name, value in value.map { .fact(name, $0) } }
    }
}

extension Event {
    package func isSending(of number: UInt64) -> Bool {
        if case .sent(let sent) = kind { sent.number == number } else { false }
    }

    fileprivate func isEnd(of number: UInt64) -> Bool {
        switch kind {
        case .delivered(let delivered): delivered.number == number
        case .lost(let lost): lost.number == number
        default: false
        }
    }
}

extension RecordedMessage {
    /// The remote procedure call that it belongs to, with the section of the paper or thesis.
    fileprivate var procedure: String {
        switch kind {
        case .voteRequest: isPreVote == true ? "PreVote (thesis §9.6)" : "RequestVote (Figure 2)"
        case .voteResponse: (isPreVote == true ? "PreVote" : "RequestVote") + " response"
        case .append where entries == nil: "AppendEntries without entries (Figure 2)"
        case .append: "AppendEntries (Figure 2)"
        case .appendResponse: "AppendEntries response"
        case .timeoutNow: "TimeoutNow (thesis §3.10)"
        case .snapshot: "InstallSnapshot (Figure 13)"
        case .snapshotResponse: "InstallSnapshot response"
        case .readIndexRequest: "ReadIndex (thesis §6.4)"
        case .readIndexResponse: "ReadIndex response"
        case .proposal: "Command forwarded to the leader"
        case .transferRequest: "Leadership transfer (thesis §3.10)"
        case .other: "Unknown to this program"
        }
    }
}
