import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent

/// The commands of the console with their answers, and the user's calls from elsewhere.
package struct ConsoleLog: Sendable {
    package struct Entry: Codable, Sendable {
        /// The command as it was typed; empty for a notice.
        package let line: String
        /// The answer. It may have several lines.
        package var result: String = ""
        /// The part of Raft in the answer.
        package var detail: String = ""
        package var hint: String?
        package var isTrouble: Bool = false
        /// The number of the call while it has no answer.
        package var openCall: UInt64?
        /// A command that ends later, until it has its outcome. It isn't stored, because it ends with its run.
        fileprivate var openCommand: Command?
        /// The call's place in a task's script; `nil` outside a task.
        fileprivate var place: Place?

        private enum CodingKeys: CodingKey {
            case line, result, detail, hint, isTrouble, openCall, place
        }
    }

    /// The number of lines in a task's script before a call was added, and when the call got its answer.
    fileprivate struct Place: Codable, Sendable {
        let call: UInt64
        let start: Int
        var answer: Int?
    }

    /// The entries, the latest last.
    package private(set) var entries: [Entry] = []
    /// True from a command until the next events. Notices in that time are its answer.
    private var isAnswering = false
    /// The lines of the task's script; `nil` outside a task.
    private var script: [Substring]?

    private static let entriesMax = 200
    private static let reopenedMax = 8
    /// The length at which an answer is cut, in letters. It is four times the longest line that can be typed.
    private static let resultMax = 16_384

    /// Starts with the entries of an earlier run, whose open calls have ended with it.
    package init(_ entries: [Entry] = []) {
        self.entries = entries
        endCalls()
    }

    package mutating func begin(_ line: String, hint: String? = nil) {
        entries = entries.suffix(ConsoleLog.entriesMax - 1) + [Entry(line: line, hint: hint)]
        isAnswering = true
    }

    /// Sets the answer of the command that was just entered, or else adds a notice.
    package mutating func add(_ notice: Notice) {
        if !isAnswering || entries.last?.openCall != nil { begin("") }
        entries[entries.count - 1].result = notice.text
        entries[entries.count - 1].isTrouble = notice.isTrouble
    }

    /// Notes that a command has started a call. Returns the hint for its line.
    package mutating func add(call: UInt64, line: String) -> String? {
        if !isAnswering || entries.last?.line == "" { begin(line) }
        entries[entries.count - 1].openCall = call
        entries[entries.count - 1].place = script.map { Place(call: call, start: $0.count) }
        isAnswering = false
        return entries.last?.hint
    }

    /// Notes, before the command that causes it, that the cluster continues from an earlier moment with these open calls.
    mutating func noteBranch(_ note: String, reopening calls: [(call: UInt64, line: String)]) {
        entries.removeAll { entry in calls.contains { $0.call == entry.openCall } }
        endCalls()
        let open = calls.suffix(ConsoleLog.reopenedMax).map { Entry(line: $0.line, openCall: $0.call) }
        entries.insert(contentsOf: [Entry(line: "", result: note)] + open, at: entries.count - (isAnswering ? 1 : 0))
    }

    /// Notes that the command that was just entered went to other nodes.
    package mutating func noteWhatIf() {
        guard isAnswering, let line = entries.popLast()?.line else { return }
        if !line.isEmpty { entries.append(Entry(line: line, result: "only tried in a what-if")) }
        isAnswering = false
    }

    /// Prepares for a new version of a task's script. Its unchanged beginning makes the same calls with the same results.
    /// The calls and results after that no longer count.
    package mutating func follow(script text: String) {
        let (old, new) = (script ?? [], text.split { $0.isNewline }.filter { !$0.hasPrefix("#") })
        script = new
        let kept = zip(old, new).prefix { $0 == $1 }.count
        guard kept < old.count else { return }
        for (index, entry) in entries.enumerated() {
            guard let place = entry.place else { continue }
            if kept <= place.start {
                entries[index] = Entry(line: entry.line, result: "taken back")
            } else if let answer = place.answer, kept < answer {
                entries[index].openCall = place.call
                entries[index].isTrouble = false
            }
        }
    }

    /// Drops a task's entries, which say nothing about the next cluster.
    mutating func leaveTask() { if script != nil { self = ConsoleLog() } }

    package mutating func endAnswer() { isAnswering = false }

    /// Completes the entry of a call, and moves it to the end, where it is in sight. `derived` must include the answer.
    mutating func apply(_ answer: ClientReturn, _ derived: DerivedState, _ names: NodeNames) {
        guard let index = entries.lastIndex(where: { $0.openCall == answer.call }) else { return }
        let isStale = derived.auditedState.audit.clients.staleRead == answer.call
        let report = CallReport(answer, derived.auditedState.clusterState, derived.recent, isStale: isStale)
        let rest = report.result.dropFirst(ConsoleLog.resultMax).count
        entries[index].result =
            String(report.result.prefix(ConsoleLog.resultMax)) + (rest > 0 ? " … and \(rest) more letters" : "")
        if answer.result.isRedirect { entries[index].result = names.put(into: report.result) }
        let overlap = CallReport.overlap(of: answer, derived.recent) ?? ""
        entries[index].detail = (isStale ? "STALE, " : "") + names.put(into: report.detail, keeping: [overlap])
        entries[index].isTrouble = isStale || !answer.result.isOK && !answer.result.isRedirect
        entries[index].openCall = nil
        entries[index].place?.answer = script?.count
        entries.append(entries.remove(at: index))
    }

    /// Notes that the command that was just entered ends later.
    package mutating func awaitOutcome(of command: Command) {
        if isAnswering { entries[entries.count - 1].openCommand = command }
    }

    /// Completes the entry of such a command, and moves it to the end.
    package mutating func end(_ command: Command, with outcome: Notice) {
        let index = entries.lastIndex { $0.openCommand == command && !$0.isTrouble }
        begin(index.map { entries.remove(at: $0).line } ?? command.description)
        add(outcome)
        endAnswer()
    }

    /// Ends the open calls, because their client is gone.
    mutating func endCalls() {
        for index in entries.indices where entries[index].openCall != nil {
            entries[index] = Entry(line: entries[index].line, result: "no answer in that run", isTrouble: true)
        }
    }
}

extension Run {
    /// The console's entries, with the present reason for each wait.
    package var consoleEntries: [ConsoleLog.Entry] {
        console.entries.map { entry in
            guard let call = entry.openCall else { return entry }
            let report = CallReport(waiting: call, present, derived.recent)
            var entry = entry
            entry.result = report.result
            entry.detail = spokenNames.put(into: report.detail)
            return entry
        }
    }
}
