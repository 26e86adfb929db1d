import CommandLineIO
import Essentials
import Platform
import Script
import Synchronization

/// Marks scripts on all cores, and records each mark at once, so that an interrupted call can continue.
struct Marking {
    let task: ChosenTask
    let programVersion: String
    /// The file with the marks so far.
    let record: String

    /// A line of the record. It has the whole task and script, so that a change of either is marked again.
    private struct Line: Codable {
        var task: String
        var script: String
        var mark: Mark
    }

    /// Returns the tasks for which a record of any version has marks.
    static func tasks(in record: String) throws -> [Script] {
        struct Head: Codable { var task: String }
        return Set(try ResultJournal<Head>(path: record).records().map(\.task)).sorted().compactMap { text in
            // The program's version and the task's name come first.
            text.split(separator: "\n", maxSplits: 2).last.flatMap { try? Script(parsing: String($0), nodes: nil) }
        }
    }

    /// Returns the mark of each script, and the number of those that an earlier call has marked.
    func marks(of scripts: Set<String>) throws -> (marks: [String: Mark], earlier: Int) {
        let version = "\(programVersion)\n\(task.name)\n\(task.script)"
        let journal = ResultJournal<Line>(path: record)
        let lines = ((try? journal.records()) ?? []).filter { $0.task == version && scripts.contains($0.script) }
        let earlier = Dictionary(lines.map { ($0.script, $0.mark) }) { $1 }
        let rest = scripts.subtracting(earlier.keys).sorted()
        guard !rest.isEmpty else { return (earlier, earlier.count) }
        try journal.create()
        let doubts = try Doubts(for: task)
        let state = Mutex((marks: earlier, progress: ProgressLine(), error: (any Error)?.none))
        Parallel.forEach(in: 0...UInt64(rest.count - 1)) { [task] number in
            let script = rest[Int(number)]
            let result = Result { try Mark(of: script, for: task, doubts) }
            state.withLock { state in
                do {
                    let line = Line(task: version, script: script, mark: try result.get())
                    state.marks[script] = line.mark
                    try journal.append(line)
                } catch { state.error = error }
                let count = state.marks.count
                state.progress.show("\(count) of \(scripts.count) different scripts")
            }
        } use: { _, _ in
            state.withLock { $0.error == nil }
        }
        let end = state.withLock { $0 }
        end.progress.clear()
        if let error = end.error { throw error }
        return (end.marks, earlier.count)
    }
}
