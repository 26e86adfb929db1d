import Basics
import CommandLineIO
import Essentials
import Script

/// The folder with the results of one task. Nothing in it is overwritten: outdated files move to `earlier/1`,
/// `earlier/2` and so on.
struct GradeFolder {
    static let table = "grades.csv"
    static let importTable = "import.csv"
    static let importArchive = "feedback.zip"
    static let pages = "feedback"
    static let marks = "progress.jsonl"
    /// The beginning of each page, which the task's heading follows.
    static let pageMark = "Task:    "

    /// The record of one call of `grade`. It names the task and the files that the call wrote.
    private struct Call: Codable, Equatable {
        var heading: String
        var identity: [String]
        /// The digest of each file, by its name in the folder.
        var digests: [String: String]
    }

    let path: String
    private let task: ChosenTask
    private let journal: ResultJournal<Call>
    /// The earlier calls. Stored folders of 0.8.0 and before have no such records.
    private let calls: [Call]

    /// Creates the folder, unless it exists.
    ///
    /// - Throws: ``Failure`` if it has the results of another task, or other files with the names of results.
    init(_ path: String, for task: ChosenTask) throws {
        self.path = path
        self.task = task
        journal = ResultJournal(path: "\(path)/written.jsonl")
        calls = try journal.records()
        if let other = try otherTask() {
            throw Failure("\(path) has the results of \(other): name another folder with --to")
        }
        try requireOwnFiles()
        do { try Files.createPrivateFolder("\(path)/\(GradeFolder.pages)") } catch {
            throw Failure("can't create the folder \(path) for the results: name another one with --to")
        }
    }

    // MARK: - What the folder has

    private func exists(_ name: String) -> Bool { FileManager.default.fileExists(atPath: "\(path)/\(name)") }

    /// The heading of each page, by its name.
    private var headings: [String: String] {
        var headings: [String: String] = [:]
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(path)/\(GradeFolder.pages)")) ?? []
        for name in names.map({ "\(GradeFolder.pages)/\($0)" }) where name.hasSuffix(".txt") {
            guard let text = try? Files.read("\(path)/\(name)"), text.hasPrefix(GradeFolder.pageMark) else { continue }
            headings[name] = String(text.dropFirst(GradeFolder.pageMark.count).prefix { !$0.isNewline })
        }
        return headings
    }

    /// Names the task whose results the folder has; `nil` if that is this task, or if there are none.
    private func otherTask() throws -> String? {
        if let last = calls.last { return last.identity == task.script.identity ? nil : name(ofTask: last.heading) }
        // Without a record of calls, the pages name the last task, and the marks have the goals of all tasks.
        let found = Set(headings.values)
        let heading = found.contains(task.heading) ? task.heading : found.min()
        if let heading, heading != task.heading { return name(ofTask: heading) }
        let marked = try Marking.tasks(in: "\(path)/\(GradeFolder.marks)").map(\.identity)
        if marked.isEmpty || marked.contains(task.script.identity) { return nil }
        return heading.map(name(ofTask:)) ?? "another task"
    }

    private func name(ofTask heading: String) -> String {
        heading == task.heading ? "this task with other goals" : "'\(heading)'"
    }

    private func requireOwnFiles() throws {
        guard calls.isEmpty, !exists(GradeFolder.marks) else { return }
        let table = "\(path)/\(GradeFolder.table)"
        try Files.requireReplaceable(table, beginningWith: "\u{feff}student,", "a table of grades")
        guard !exists(GradeFolder.table),
            let name = [GradeFolder.importTable, GradeFolder.importArchive].first(where: exists)
        else { return }
        throw Failure("\(path)/\(name) exists, and grade would replace it: name another folder with --to")
    }

    private static func digest(_ bytes: [UInt8]) -> String { String(FNV1a.hash(bytes[...]), radix: 16) }

    /// Whether the teacher has changed a file. Without the digests of earlier calls, that isn't known.
    private func isChanged(_ name: String, digest: String) -> Bool {
        !calls.isEmpty && !calls.contains { $0.digests[name] == digest }
    }

    /// Returns a file that the teacher has changed, if it stays in its place because `bytes` are nothing new.
    func teachersVersion(of name: String, insteadOf bytes: [UInt8]) -> [UInt8]? {
        guard calls.last?.digests[name] == GradeFolder.digest(bytes), let found = try? Files.bytes("\(path)/\(name)")
        else { return nil }
        return isChanged(name, digest: GradeFolder.digest(found)) ? found : nil
    }

    // MARK: - Writing

    /// Writes the results, and returns sentences about the files that were there before.
    ///
    /// - Parameter files: The contents by their names in the folder.
    func write(_ files: [String: [UInt8]]) throws -> [String] {
        let call = Call(
            heading: task.heading, identity: task.script.identity, digests: files.mapValues(GradeFolder.digest))
        let earlierFiles = calls.last.map { Array($0.digests.keys) } ?? Array(headings.keys)
        let names = Set(files.keys).union(earlierFiles + [GradeFolder.importTable, GradeFolder.importArchive])
        var (outdated, changed): ([String], [String]) = ([], [])
        for name in names.sorted() where exists(name) {
            let digest = GradeFolder.digest(try Files.bytes("\(path)/\(name)"))
            guard digest != call.digests[name] else { continue }
            let isChanged = isChanged(name, digest: digest)
            if isChanged { changed.append(name) }
            // The teacher's version stays in its place while there is nothing new to write there.
            let hasNews = call.digests[name] != calls.last?.digests[name]
            if hasNews || !isChanged { outdated.append(name) }
        }
        // In this order, the next call completes an interrupted one.
        let shelf = outdated.isEmpty ? nil : try moveAside(outdated)
        if call != calls.last { try journal.append(call) }
        for (name, bytes) in files where !exists(name) { try Files.write(bytes: bytes, to: "\(path)/\(name)") }
        return sentences(changed: changed, outdated: Set(outdated), shelf: shelf)
    }

    /// Moves files to a new folder, and returns its path.
    private func moveAside(_ names: [String]) throws -> String {
        let numbers = (try? FileManager.default.contentsOfDirectory(atPath: "\(path)/earlier"))?.compactMap {
            Int32($0)
        }
        let shelf = "\(path)/earlier/\(Int(numbers?.max() ?? 0) + 1)"
        for name in names {
            do {
                try Files.createPrivateFolder(name.contains("/") ? "\(shelf)/\(GradeFolder.pages)" : shelf)
                try FileManager.default.moveItem(atPath: "\(path)/\(name)", toPath: "\(shelf)/\(name)")
            } catch { throw Failure("can't move \(path)/\(name) to \(shelf): name another folder with --to") }
        }
        return shelf
    }

    private func sentences(changed: [String], outdated: Set<String>, shelf: String?) -> [String] {
        let staying = changed.filter { !outdated.contains($0) }.map { "\(path)/\($0) stays as you have changed it." }
        guard let shelf else { return staying }
        let moved = changed.filter(outdated.contains).map {
            "Your changes are in \(shelf)/\($0), and NOT in the new results: copy those that still hold."
        }
        let names = outdated.sorted().joined(separator: ", ")
        let unknown = calls.isEmpty ? ["If you had changed one of these, copy your changes from there: \(names)."] : []
        return ["The last call's outdated files have moved to \(shelf)."] + unknown + staying + moved
    }
}
