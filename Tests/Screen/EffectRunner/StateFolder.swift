import DashboardState
import Foundation
import RaftAudit
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import TerminalSession

/// A folder of saved runs, with a list of what it must hold. Each run is known by its only argument.
final class StateFolder {
    private struct Kept {
        let name: String
        let isChosen: Bool
        /// A simulated run's script, or the text on a real one's disk.
        let values: String
    }

    private let directory: TemporaryDirectory
    private(set) var store: RunStore
    /// The latest first.
    private var kept: [Kept] = []
    private var count = 0

    init() throws {
        directory = try TemporaryDirectory()
        store = RunStore(stateDirectory: directory.path)
    }

    func run(with cluster: SavedRun.Cluster) -> SavedRun {
        count += 1
        var run = SavedRun(arguments: ["run \(count)"], workingDirectory: "/", speed: ClockSpeed(rate: 1))
        run.cluster = cluster
        return run
    }

    /// Returns the run of another dashboard, with a temporary disk.
    func runWithDisk(hasValues: Bool, isChosen: Bool) throws -> SavedRun {
        let disks = "\(directory.path)/temporary-\(count)"
        try FileManager.default.createDirectory(atPath: disks + "/n1", withIntermediateDirectories: true)
        try Data("values \(count)".utf8).write(to: URL(filePath: disks + "/n1/log"))
        var cluster = SavedRun.Cluster(nodes: 1, contents: .folder(disks), faults: Faults(ClusterState()))
        (cluster.hasOwnWrite, cluster.hasChosenValue) = (hasValues, isChosen)
        return run(with: cluster)
    }

    /// Returns a saved run as `--resume` does.
    func resume(_ run: SavedRun) throws -> SavedRun {
        try store.run(at: #require(kept.firstIndex { [$0.name] == run.arguments }) + 1)
    }

    /// Tries to save a run while no file can be written. Nothing may change, also not the run's own disk.
    func saveWhileFull(_ run: SavedRun, continuing resumed: SavedRun?) throws {
        var full = store
        full.writeFile = { _, _ in throw POSIXError(.ENOSPC) }
        let own = try values(of: run)
        #expect(throws: POSIXError.self) { try full.save(run, continuing: resumed) }
        #expect(try values(of: run) == own)
        try check()
    }

    /// Saves a run as quitting does, and checks all runs afterwards. The first run must have values.
    func save(_ run: SavedRun, continuing resumed: SavedRun?) throws {
        let new = Kept(name: run.arguments[0], isChosen: run.hasChosenValue, values: try values(of: run))
        let outcome = try store.save(run, continuing: resumed)
        if case .folder(let temporary)? = run.cluster?.contents {
            try FileManager.default.removeItem(atPath: temporary)
        }
        guard case .saved(let evicted) = outcome else {
            #expect(!run.hasValues)
            return try check()
        }
        kept.removeAll { [$0.name] == resumed?.arguments }
        var lost: [String] = []
        if kept.count == 5 { lost = [kept.remove(at: kept.lastIndex { !$0.isChosen } ?? 4).name] }
        #expect(evicted.flatMap(\.arguments) == lost, "the message names each run that is lost")
        kept.insert(new, at: 0)
        try check()
    }

    private func check() throws {
        let runs = try store.entries.map { try #require($0.run) }
        try #require(runs.flatMap(\.arguments) == kept.map(\.name))
        try #require(try runs.map(values) == kept.map(\.values))
        let folders = try FileManager.default.contentsOfDirectory(atPath: directory.path + "/runs")
        #expect(folders.count { !$0.hasSuffix(".json") } == kept.count { $0.values.hasPrefix("values ") })
    }

    private func values(of run: SavedRun) throws -> String {
        switch run.cluster?.contents {
        case .script(let text)?: text
        case .folder(let path)?: try String(contentsOfFile: path + "/n1/log", encoding: .utf8)
        default: ""
        }
    }
}
