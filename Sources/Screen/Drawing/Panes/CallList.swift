import Canvas
import DashboardState
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The latest calls with their answers, the newest first, below the enlarged chart. Bars show which calls overlap.
package struct CallList: View {
    package let moment: Moment
    let area: Rect

    private static let callsMax = 64
    /// The width of a line without its bar.
    private static let textWidth = 60

    private var calls: [CallHistory.Operation] { moment.run.shownCalls.operations.suffix(CallList.callsMax).reversed() }

    package var count: Int { calls.count }
    private var chosen: Int { max(0, min(viewport.chosenCall, count - 1)) }

    /// The positions of the calls that have rows below the heading.
    private var visible: Range<Int> {
        let room = max(0, area.size.rows - 1)
        let end = min(count, max(room, chosen + 1))
        return max(0, end - room)..<end
    }

    /// The timeline index of the chosen call's answer, or else of the call itself.
    package var chosenEvent: Int? { calls.dropFirst(chosen).first.map { $0.answer?.index ?? $0.index } }

    package var chosenText: String? { calls.dropFirst(chosen).first.map { Page.Line(text(of: $0)).text } }

    func position(atRow row: Int) -> Int? { row > area.row ? visible.dropFirst(row - area.row - 1).first : nil }

    func draw(on canvas: inout Canvas) {
        guard area.size.rows > 0 else { return }
        let calls = calls
        let note = calls.isEmpty ? "none yet" : "newest first"
        let heading: StyledText = [
            ("Calls", .plain.bold),
            ("  \(note)\(clusterState.load == nil ? "" : ", without those of the load")", .faint),
        ]
        canvas.write(heading, row: area.row, column: area.column + 1, limit: area.size.columns - 2)
        guard let first = calls.last?.at else { return }
        let axis = TimeAxis(from: first, to: now, columns: max(8, area.size.columns - CallList.textWidth - 3))
        let chosen = chosen
        for (row, index) in zip(area.rows.dropFirst(), visible) {
            let line = text(of: calls[index]) + [bar(of: calls[index], axis)]
            canvas.write(line, row: row, column: area.column + 1, limit: area.size.columns - 2)
            if index == chosen { canvas.write(symbols.selection, row: row, column: area.column, style: .plain.bold) }
        }
    }

    private func isAtFault(_ operation: CallHistory.Operation) -> Bool {
        audit.clients.findings.contains { $0.call == operation.call.call && moment.isShown($0) }
    }

    private func style(of operation: CallHistory.Operation) -> Style {
        guard !isAtFault(operation) else { return .fault.filled }
        return switch operation.answer?.result {
        case nil: .faint
        case .ok?, .value?, .keys?, .notFound?, .mismatch?: .plain
        case .unknown?: .plain.bold
        case .notLeader?, .error?, .refused?: Style(.red)
        }
    }

    private func text(of operation: CallHistory.Operation) -> StyledText {
        let call = operation.call
        let request = ClientCommand(call.request, via: call.via.map { .node($0) }, isRetry: call.isRetry).description
        let result = operation.answer.map { $0.result == .unknown ? "no answer" : "\($0.result)" } ?? "waits"
        let isAtFault = isAtFault(operation)
        let client = isAtFault ? "!" + call.client : call.client
        let widths = (client: 8, request: moment.sizeClass == .narrow ? 14 : 26, result: 17, duration: 9)
        return [
            (fitted(client, to: widths.client), isAtFault ? style(of: operation) : .faint),
            (fitted(request, to: widths.request), .plain),
            (fitted(result, to: widths.result), style(of: operation).bold),
            (fitted(((operation.answer?.at ?? now) - operation.at).inWords, to: widths.duration), .faint),
        ]
    }

    private func bar(of operation: CallHistory.Operation, _ axis: TimeAxis) -> (text: String, style: Style) {
        let start = axis.column(of: operation.at)
        let length = max(0, axis.column(of: operation.answer?.at ?? now) - start)
        let line = String(repeating: symbols.isASCII ? "=" : "━", count: length)
        let end = operation.answer == nil ? symbols.nextMark : "|"
        return (String(repeating: " ", count: start) + line + end, style(of: operation))
    }
}

/// Returns a text in exactly `width` columns, of which at least the last one is blank.
private func fitted(_ text: String, to width: Int) -> String { text.cut(to: width - 1).padded(to: width) }
