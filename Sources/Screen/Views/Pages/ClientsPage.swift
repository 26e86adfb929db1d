import Canvas
import KeyValue
import Moment
import RaftAudit
import RaftCore
import RaftEvents

/// The acknowledged writes, how long the cluster was unavailable, and the latest calls with their answers, on a common
/// time axis with the faults.
struct ClientsPage: View {
    let moment: Moment

    func lines(columns: Int) -> [Page.Line] {
        let operations = moment.run.shownCalls.operations
        return [verdictLine, ledgerLine(operations), stopwatchLine] + faultLines
            + (operations.isEmpty ? [] : [Page.Line.heading("Calls, newest first")])
            + strip(Array(operations.suffix(64)), columns: columns)
    }

    /// The audit's verdict in one line.
    private var verdictLine: Page.Line {
        let findings = audit.findings.filter(moment.isShown)
        if let first = findings.first { return .fact("verdict", "\(first)", Style(.red, isBold: true)) }
        if clusterState.isOnlyAsked {
            return .fact("verdict", "nothing is checked on a cluster that is only looked at", .faint)
        }
        let unchecked = [(audit.safety.unchecked, "step", "steps"), (audit.clients.unchecked, "call", "calls")]
            .filter { $0.0 > 0 }.map { $0.0.of($0.1, $0.2) }
        if !unchecked.isEmpty {
            let parts = unchecked.joined(separator: " and ")
            let cause = clusterState.droppedEvents > 0 ? ", because events were dropped" : ""
            return .fact("verdict", "no violation found, \(parts) not checked\(cause)", Style(.orange))
        }
        return .fact("verdict", "safe and linearizable so far", Style(.green, isBold: true))
    }

    /// The number of acknowledged writes, of open calls, and of entries that were removed from logs.
    private func ledgerLine(_ operations: [CallHistory.Operation]) -> Page.Line {
        let open = operations.count { $0.answer == nil }
        let unknown = operations.count { $0.answer?.result == .unknown }
        let isBroken = audit.findings.contains {
            ($0.property == .promise || $0.property == .leaderCompleteness) && moment.isShown($0)
        }
        var words = [clusterState.acknowledgedWrites.of("write acknowledged", "writes acknowledged")]
        if open > 0 { words.append(open.of("call open", "calls open")) }
        if unknown > 0 { words.append("\(unknown) unknown") }
        if moment.run.shownCalls.struckOut > 0 {
            words.append(
                moment.run.shownCalls.struckOut.of("entry removed", "entries removed")
                    + (isBroken ? ", ACKNOWLEDGED DATA LOST" : ", not acknowledged"))
        }
        return .fact("writes", words.joined(separator: "; "), isBroken ? Style(.red, isBold: true) : .plain)
    }

    private static let fault = Style(.red, isBold: true, isReversed: true)

    private var stopwatchLine: Page.Line {
        guard let since = moment.run.shownCalls.leaderlessSince else {
            return .fact("availability", "there is a leader")
        }
        return .fact("availability", "no leader for \(Self.milliseconds(now - since))", Style(.orange, isBold: true))
    }

    private var faultLines: [Page.Line] {
        let faults = moment.run.shownCalls.faults.suffix(8)
        guard !faults.isEmpty else { return [] }
        let heading = Page.Line(
            Page.padded("after", to: 30) + Page.padded("no leader for", to: 18) + "first write took", .faint)
        return [heading]
            + faults.map { fault in
                let leader = fault.lostLeader ? lasted(from: fault.at, to: fault.leader) : "none lost"
                return Page.Line(
                    Page.padded(fault.text, to: 30) + Page.padded(leader, to: 18)
                        + (fault.asked.map { lasted(from: $0, to: fault.commit) } ?? "no write"))
            }
    }

    private func lasted(from start: Instant, to end: Instant?) -> String {
        guard let end else { return "\(Self.milliseconds(now - start)) so far" }
        return Self.milliseconds(end - start)
    }

    /// Returns a line for each call: the request, the answer, and a bar from the call to its answer.
    private func strip(_ operations: [CallHistory.Operation], columns: Int) -> [Page.Line] {
        guard let first = operations.first?.at else { return [] }
        let width = max(8, columns - 50)
        let axis = TimeAxis(from: first, to: now, columns: width)
        var marks = Array(repeating: " ", count: width)
        for fault in moment.run.shownCalls.faults where fault.at >= first {
            marks[axis.column(of: fault.at)] = symbols.sign(of: TimelineMarks.Kind.fault).0
        }
        let faults = Page.Line([
            (Page.padded("faults", to: 48), .faint), (marks.joined(), Style(.red, isBold: true)),
        ])
        return (marks.contains { $0 != " " } ? [faults] : []) + operations.reversed().map { line(of: $0, axis) }
    }

    private func line(of operation: CallHistory.Operation, _ axis: TimeAxis) -> Page.Line {
        let answer = operation.answer
        let style: Style =
            switch answer?.result {
            case nil: Style(.yellow)
            case .ok?, .value?, .keys?, .notFound?, .mismatch?: Style(.green)
            case .unknown?: Style(.orange, isBold: true)
            case .notLeader?, .error?, .refused?: Style(.red)
            }
        let isAtFault = audit.clients.findings.contains { $0.call == operation.call.call && moment.isShown($0) }
        let start = axis.column(of: operation.at)
        let end = max(start, axis.column(of: answer?.at ?? now))
        let bar =
            String(repeating: " ", count: start)
            + String(repeating: symbols.isASCII ? "=" : "━", count: end - start)
            + (answer == nil ? symbols.nextMark : "|")
        let call = operation.call
        let what = ClientCommand(call.request, via: call.via.map { .node($0) }, isRetry: call.isRetry).description
        return Page.Line(
            [
                (Page.padded((isAtFault ? "!" : "") + operation.call.client, to: 6), isAtFault ? Self.fault : .faint),
                (Page.fitted(what, to: 26), .plain),
                (
                    Page.fitted(
                        answer.map { $0.result == .unknown ? "no answer" : "\($0.result)" } ?? symbols.ellipsis, to: 16),
                    isAtFault ? Self.fault : style.bold
                ),
                (bar, isAtFault ? Self.fault : style),
            ], link: .explain(answer?.index ?? operation.index))
    }

    /// The keys that a client listed last.
    var keysLines: [Page.Line] {
        for operation in moment.run.shownCalls.operations.reversed() {
            guard case .keys(let keys)? = operation.answer?.result else { continue }
            return keys.map { key in
                // The last element can be a note about keys that were left out.
                let isNote = key.starts(with: "…[".utf8)
                let request = isNote ? operation.call.request : .get(key: key, .readindex)
                return Page.Line(
                    isNote ? String(decoding: key, as: UTF8.self) : Word.shown(key), isNote ? .faint : .plain,
                    link: .perform(.client(ClientCommand(request))))
            }
        }
        return []
    }
}

extension View {
    fileprivate static func milliseconds(_ length: Interval) -> String { "\(length.nanoseconds / 1_000_000) ms" }

    /// Returns the time until a moment; zero if it has passed.
    func milliseconds(until moment: Instant) -> String { Self.milliseconds(max(.zero, moment - now)) }
}

extension Page {
    /// Returns `text`, cut or padded to exactly `width` columns, of which at least the last one is blank.
    static func fitted(_ text: String, to width: Int) -> String {
        var fitted = ""
        var taken = 0
        for glyph in Glyph.all(in: text) {
            guard taken + glyph.width < width else { break }
            fitted += glyph.text
            taken += glyph.width
        }
        return fitted + String(repeating: " ", count: width - taken)
    }
}
