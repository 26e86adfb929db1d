import Canvas
import DashboardState
import Explanations
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The page of all messages in flight, and the page of one message.
package struct MessagePages: View {
    package let moment: Moment

    package init(moment: Moment) { self.moment = moment }

    /// Returns a message's name and its first fields, for a browser's menu; `nil` if it is no longer kept.
    package func excerpt(of number: UInt64) -> (title: String, lines: [String], message: RecordedMessage)? {
        guard let index = timeline.lastIndex(where: { $0.isSending(of: number) }),
            let sent = sending(at: index)
        else { return nil }
        let message = sent.message
        let place = clusterState.inFlight[number].map { arrival(of: $0) } ?? "no longer in flight"
        let lines = (fields(of: message) + extensions(of: message)).prefix(11) + [.fact("now", place)]
        return (message.title, lines.map { $0.text }, message)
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
        guard let index, let sent = sending(at: index) else {
            return [Page.Line("this message is no longer kept", .faint)]
        }
        guard index <= moment.run.past?.index ?? index else { return [Page.Line("not sent yet", .faint)] }
        let message = sent.message
        var lines = fields(of: message) + [.heading("More")]
        if let source = message.source { lines.append(.fact("defined in", source)) }
        if let name = message.name { lines.append(.fact("its own name", name)) }
        lines +=
            extensions(of: message) + [
                .fact("from", "\(message.from)", link: .open(.node(message.from))),
                .fact("to", "\(message.to)", link: .open(.node(message.to))),
                .fact("sent at", timeline[index].at.historyTime, link: .showMoment(index)),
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
        return lines + [.fact("why it was sent", "Enter shows the cause", link: .explain(index))]
            + frameLines(of: sent, columns: columns)
    }

    /// `AppendEntries n5 → n1`.
    func title(of number: UInt64, sentAt index: Int?) -> String {
        index.flatMap { sending(at: $0) }?.message.title ?? "Message #\(number)"
    }

    /// Returns the message that was sent at an index of the timeline; `nil` if it is no longer kept.
    private func sending(at index: Int) -> MessageSent? {
        guard timeline.indices.contains(index), case .sent(let sent) = timeline[index].kind else { return nil }
        return sent
    }

    /// The most entries of a message that are listed.
    private static let entriesMax = 64

    /// Returns the fields that the paper has, in the order of its Figure 2.
    private func fields(of message: RecordedMessage) -> [Page.Line] {
        let isRequest = message.kind == .voteRequest
        let entries = (message.entries ?? []).prefix(MessagePages.entriesMax).enumerated().map { offset, entry in
            let index = message.previous.map { "\($0.index.advanced(by: offset + 1))" } ?? "?"
            return Page.Line.fact("  \(index)", "term \(entry.term), \(entry.summary), \(entry.byteCount) bytes")
        }
        let head = facts([
            ("term", "\(message.term)"), ("candidateId", isRequest ? "\(message.from)" : nil),
            ("lastLogIndex", isRequest ? message.last.map { "\($0.index)" } : nil),
            ("lastLogTerm", isRequest ? message.last.map { "\($0.term)" } : nil),
            ("voteGranted", message.isGranted.map { "\($0)" }),
            ("leaderId", message.kind == .append ? "\(message.from)" : nil),
            ("prevLogIndex", message.previous.map { "\($0.index)" }),
            ("prevLogTerm", message.previous.map { "\($0.term)" }),
            ("entries", message.entries.map { $0.isEmpty ? "none: a heartbeat" : "\($0.count)" }),
        ])
        return head + entries
            + facts([
                ("leaderCommit", message.commit.map { "\($0)" }),
                ("success", message.kind == .appendResponse ? "\(!message.isRejection)" : nil),
                ("snapshot up to", isRequest ? nil : message.last.map { "\($0)" }),
                ("part", message.count.map { "\($0) bytes from \(message.offset ?? 0) of \(message.size ?? 0)" }),
            ])
    }

    /// Returns the fields that the paper doesn't have.
    private func extensions(of message: RecordedMessage) -> [Page.Line] {
        facts([
            ("by transfer", message.ignoresLeader.map { $0 ? "yes" : "no" }),
            ("match", message.match.map { "\($0), on disk" }),
            ("rejects what follows", message.rejected.map { "\($0)" }), ("hint", message.hint.map { "\($0)" }),
            ("disk lost, log ends at", message.lost.map { "\($0)" }), ("has", message.received.map { "\($0) bytes" }),
            ("round", message.round.map { "\($0.rawValue)" }), ("context", message.context.map { "\($0)" }),
            ("index", message.kind == .readIndexResponse ? message.index?.description ?? "none" : nil),
        ])
    }

    private func facts(_ fields: [(name: String, value: String?)]) -> [Page.Line] {
        fields.compactMap { name, value in value.map { .fact(name, $0) } }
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
    fileprivate var title: String { "\(procedure) \(from) → \(to)" }

    /// The remote procedure call that it belongs to.
    private var procedure: String {
        let election = isPreVote == true ? "PreVote" : "RequestVote"
        return switch kind {
        case .voteRequest: election
        case .voteResponse: election + " response"
        case .append: entries == nil ? "AppendEntries without entries" : "AppendEntries"
        case .appendResponse: "AppendEntries response"
        case .timeoutNow: "TimeoutNow"
        case .snapshot: "InstallSnapshot"
        case .snapshotResponse: "InstallSnapshot response"
        case .readIndexRequest: "ReadIndex"
        case .readIndexResponse: "ReadIndex response"
        case .proposal: "Forwarded command"
        case .transferRequest: "Leadership transfer"
        case .other: "Unknown message"
        }
    }

    /// The place in the paper or the thesis that defines it.
    fileprivate var source: String? {
        switch kind {
        case .voteRequest, .voteResponse: isPreVote == true ? "thesis §9.6" : "Figure 2"
        case .append, .appendResponse: "Figure 2"
        case .timeoutNow, .transferRequest: "thesis §3.10"
        case .snapshot, .snapshotResponse: "Figure 13"
        case .readIndexRequest, .readIndexResponse: "thesis §6.4"
        case .proposal, .other: nil
        }
    }
}
