import Canvas
import KeyValue
import RaftCore
import RaftEvents

/// The writes that clients got an "ok" for, and those of them that a later leader lacks (paper, Figure 3).
struct Promises: Sendable {
    /// The counts after the event at a timeline index.
    typealias Count = (index: Int, promised: Int, lost: Int)

    private var open: [UInt64: KeyValue.Operation] = [:]
    /// The entries of the promises that are kept so far, each with the latest term at its time.
    private var kept: [(entry: LogPosition, term: Term)] = []
    private var counts: [Count] = []

    /// A lesson's load writes far less. A user's own can run for hours.
    private static let keptMax = 10_000

    /// Returns the counts at a timeline index.
    func count(at index: Int) -> Count { counts.last { $0.index <= index } ?? (0, 0, 0) }

    /// Applies an event that `state` already includes.
    mutating func apply(_ event: Event, index: Int, given state: ClusterState) {
        var (_, promised, lost) = count(at: .max)
        switch event.kind {
        case .began: (open, kept, promised, lost) = ([:], [], 0, 0)
        case .called(let call):
            if case .write(let operation) = call.request { open[call.call] = operation }
            return
        case .returned(let answer):
            guard let operation = open.removeValue(forKey: answer.call), answer.result.isOK else { return }
            promised += 1
            if let entry = Promises.entry(of: operation, in: state) {
                kept.append((entry, state.nodes.map { $0.term }.max() ?? .zero))
            }
        case .node(let id, let term, .raft(.roleChanged(let change))) where change.role == .leader:
            guard let log = state[id]?.log else { return }
            let before = kept.count
            kept.removeAll {
                $0.term < term && $0.entry.index > log.base.index && log.term(at: $0.entry.index) != $0.entry.term
            }
            lost += before - kept.count
        default: return
        }
        counts.append((index, promised, lost))
        if kept.count > 2 * Promises.keptMax { kept.removeFirst(Promises.keptMax) }
        if counts.count > 2 * Promises.keptMax { counts.removeFirst(Promises.keptMax) }
    }

    /// Returns the latest committed entry with an operation.
    private static func entry(of operation: KeyValue.Operation, in state: ClusterState) -> LogPosition? {
        for node in state.nodes.sorted(by: { $0.commit > $1.commit }) {
            var index = node.isRunning ? node.commit : node.log.last
            while let entry = node.log.entry(at: index) {
                if entry.command?.operation == operation { return LogPosition(term: entry.term, index: index) }
                index = index.previous
            }
        }
        return nil
    }
}

extension Model {
    /// The height of the counter in large digits; 0 if the lesson has none, or if there is no room for them.
    var counterRows: Int {
        lecture?.promises != nil && size.rows >= Model.fullSize.rows && !display.showsDetails ? 3 : 0
    }

    /// The counter as words, for screens without room for large digits; `nil` if the lesson has none.
    var promiseLine: String? {
        lecture?.promises.map { $0.count(at: past?.index ?? .max) }.map { "promised \($0.promised), lost \($0.lost)" }
    }

    private static func style(ofLost count: Int) -> Style { Style(count > 0 ? .red : .plain, isBold: true) }

    /// Draws the counter, readable from the last row.
    func drawPromises(row: Int, on canvas: inout Canvas) {
        guard let count = lecture?.promises?.count(at: past?.index ?? .max) else { return }
        var column = 1
        let parts = [
            ("promised", count.promised, Style.plain.bold), ("lost", count.lost, Model.style(ofLost: count.lost)),
        ]
        for (name, number, style) in parts {
            column = canvas.write(name, row: row + 2, column: column, style: style)
            column += (isASCII ? 1 : 4) * "\(number)".count + (isASCII ? 2 : 1)
            canvas.writeLarge("\(number)", row: row, before: column, style: style, isASCII: isASCII)
            column += 2
        }
    }
}
