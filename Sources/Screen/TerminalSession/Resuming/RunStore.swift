import CommandLineIO
import Essentials
import Platform
import RaftStorage
import RealNode

/// The saved runs, in the folder `runs` of the state directory.
///
/// A run is a file `N.json`, and for temporary disks also a folder `N`. Each new run gets a higher number than all
/// others. Its file is written last and removed first, so a run is either whole or absent. Nothing is removed before its
/// successor is on disk.
package struct RunStore {
    /// A run's file.
    package struct Entry {
        let file: String
        /// `nil` if the file is damaged, or from a later version. Such a file is never replaced.
        package let run: SavedRun?
    }

    package enum Outcome {
        /// The run is the latest now. These runs of others have made room for it.
        case saved(evicting: [SavedRun])
        /// The run had no values of the user, so only its lesson was added to the latest run.
        case addedToLatest
    }

    /// The number of runs with the user's values that are kept.
    package static let runsMax: Int = 5

    private let stateDirectory: String
    /// Replaces a file atomically.
    package var writeFile: (_ bytes: [UInt8], _ path: String) throws -> Void = Files.write(bytes:to:)

    package init(stateDirectory: String) { self.stateDirectory = stateDirectory }

    /// The store in the user's state directory.
    package static func standard() throws -> RunStore {
        guard let path = StateDirectory.path else { throw Failure("HOME is not set") }
        return RunStore(stateDirectory: path)
    }

    private var folder: String { stateDirectory + "/runs" }
    /// The only run of version 0.8.0 and earlier. It moves into the folder when the next run is saved.
    private var singleFile: String { stateDirectory + "/last-run" }

    private func file(numbered number: Int) -> String { "\(folder)/\(number).json" }
    private func disks(of file: String) -> String { String(file.dropLast(".json".count)) }

    private var names: [String] { (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] }

    private var numbers: [Int] {
        names.filter { $0.hasSuffix(".json") }.compactMap { Int32($0.prefix { $0 != "." }) }.map { Int($0) }.sorted(
            by: >)
    }

    private var nextNumber: Int { (numbers.first ?? 0) + 1 }

    // MARK: - Reading

    /// The files of all runs, the latest first.
    private var files: [String] { [singleFile].filter { access($0, F_OK) == 0 } + numbers.map(file) }

    /// All runs, the latest first.
    package var entries: [Entry] { files.map { Entry(file: $0, run: read($0)) } }

    /// True if a run has ended within the last ten minutes, perhaps by accident.
    var hasRecentRun: Bool { files.first.flatMap(modificationDate).map { $0.timeIntervalSinceNow > -600 } ?? false }

    /// Returns the latest run for 1, the one before it for 2, and so on.
    package func run(at place: Int) throws -> SavedRun {
        let files = files
        guard !files.isEmpty else {
            throw Failure("there is no run to resume: start without --resume, and press s for your lessons and tasks")
        }
        guard place <= files.count else {
            throw Failure("there is no run \(place) to resume: the oldest one is --resume \(files.count)")
        }
        let file = files[place - 1]
        let remedy = place < files.count ? "try --resume \(place + 1)" : "start without --resume"
        guard var run = read(file) else { throw Failure("\(file) is damaged, or from a later version: \(remedy)") }
        switch run.cluster?.contents {
        case .directory(let path)? where access(path, F_OK) != 0, .folder(let path)? where access(path, F_OK) != 0:
            throw Failure("that run's disks were in \(path), which is gone: \(remedy)")
        default:
            run.checkStamp()
            return run
        }
    }

    /// Throws if another dashboard has begun to remove the disks of a run. Call this after copying them.
    static func requireWhole(_ run: SavedRun) throws {
        guard case .folder(let path)? = run.cluster?.contents, access(path + ".json", F_OK) != 0 else { return }
        throw Failure("another dashboard has just replaced that run: enter the command again")
    }

    private func read(_ file: String) -> SavedRun? {
        guard let bytes = try? Files.bytes(file), var run = try? JSONDecoder().decode(SavedRun.self, from: Data(bytes)),
            run.isValid
        else { return nil }
        if case .folder? = run.cluster?.contents { run.cluster?.contents = .folder(disks(of: file)) }
        if run.cluster?.savedAt == nil { run.cluster?.savedAt = modificationDate(of: file)?.timeIntervalSince1970 }
        return run
    }

    private func modificationDate(of file: String) -> Date? {
        try? FileManager.default.attributesOfItem(atPath: file)[.modificationDate] as? Date
    }

    // MARK: - Saving

    /// Saves a run. After an error, all runs are as they were.
    ///
    /// - Parameters:
    ///   - resumed: The run that this one has continued. If another dashboard has continued it too and has ended first,
    ///     both successors are kept.
    ///   - wasReset: True if a new cluster has replaced the resumed one, so this run lacks its values.
    package func save(_ run: SavedRun, continuing resumed: SavedRun?, wasReset: Bool = false) throws -> Outcome {
        let mask = umask(0o077)
        defer { umask(mask) }
        let lock = try lockFolder()
        defer { close(lock) }
        try tidy()
        let earlier = entries
        let plan = RetentionPlan(for: run, continuing: resumed, wasReset: wasReset, among: earlier.map(\.run))
        if plan.addsToLatest {
            try write(plan.run, to: earlier[0].file)
            return .addedToLatest
        }
        try add(plan.run)
        for index in plan.superseded + plan.evicted { remove(earlier[index].file) }
        return .saved(evicting: plan.evicted.compactMap { earlier[$0].run })
    }

    /// Waits until no other dashboard is saving. Returns the descriptor that holds the lock.
    private func lockFolder() throws -> Int32 {
        do { try Files.createPrivateFolder(folder) } catch { throw WriteError(path: folder, cause: error) }
        let descriptor = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw WriteError(path: folder) }
        // Some network file systems have no locks. A dashboard must still be able to save there.
        while flock(descriptor, LOCK_EX) != 0, errno == EINTR {}
        return descriptor
    }

    /// Removes the disks that an interrupted save has left, and takes in the run of an earlier version.
    private func tidy() throws {
        for name in names where Int(name) != nil && access("\(folder)/\(name).json", F_OK) != 0 {
            try? FileManager.default.removeItem(atPath: "\(folder)/\(name)")
        }
        guard access(singleFile, F_OK) == 0 else { return }
        guard rename(singleFile, file(numbered: nextNumber)) == 0 else { throw WriteError(path: folder) }
    }

    private func add(_ run: SavedRun) throws {
        let file = file(numbered: nextNumber)
        var run = run
        run.cluster?.savedAt = Date.now.timeIntervalSince1970
        if let directory = run.directory { run.cluster?.stamp = DataDirectory.Stamp(of: directory) }
        do {
            if case .folder(let source)? = run.cluster?.contents {
                guard mkdir(disks(of: file), 0o700) == 0 else { throw WriteError(path: disks(of: file)) }
                try DataDirectory.copyDisks(from: source, to: disks(of: file), mayLink: true)
            }
            try write(run, to: file)
        } catch {
            remove(file)
            throw error
        }
    }

    private func write(_ run: SavedRun, to file: String) throws {
        var run = run
        let name = URL(filePath: disks(of: file)).lastPathComponent
        if case .folder? = run.cluster?.contents { run.cluster?.contents = .folder(name) }
        try writeFile(Array(JSONEncoder().encode(run)), file)
        try DirectoryDisk.syncNames(in: folder)
    }

    private func remove(_ file: String) {
        guard unlink(file) == 0 || errno == ENOENT else { return }
        try? FileManager.default.removeItem(atPath: disks(of: file))
    }
}
