import DashboardState
import Foundation
import RaftEvents
import Testing
import TestSupport

@testable import TerminalSession

struct RunStoreTests {
    private let directory: TemporaryDirectory
    private let store: RunStore

    init() throws {
        directory = try TemporaryDirectory()
        store = RunStore(stateDirectory: directory.path)
    }

    private func run(_ name: String, hasValues: Bool = true, isChosen: Bool = true, in path: String? = nil) -> SavedRun
    {
        var run = SavedRun(arguments: [name], workingDirectory: "/", speed: ClockSpeed(rate: 1))
        let contents: SavedRun.Contents = path.map { .directory($0) } ?? .script(name)
        run.cluster = SavedRun.Cluster(nodes: 1, contents: contents, faults: Faults(ClusterState()))
        run.cluster?.hasOwnWrite = hasValues
        run.cluster?.hasChosenValue = isChosen
        return run
    }

    private func save(_ runs: SavedRun..., continuing resumed: SavedRun? = nil) throws {
        for run in runs { _ = try store.save(run, continuing: resumed) }
    }

    private var names: String { store.entries.map { $0.run?.arguments[0] ?? "?" }.joined() }

    @Test("a sixth run replaces the oldest one with only counted values, or else the oldest one")
    func sixth() throws {
        try save(run("a"), run("b", isChosen: false), run("c"), run("d", isChosen: false), run("e"), run("f"))
        #expect(names == "fedca")
        try save(run("g"), run("h", isChosen: false))
        #expect(names == "hgfec")
        try save(run("i", isChosen: false))
        #expect(names == "igfec")
    }

    @Test("a resumed run replaces itself, and of two dashboards that have resumed it, both are kept")
    func resumed() throws {
        try save(run("a"), run("b"), run("c"))
        let second = try store.run(at: 2)
        try save(run("B"), continuing: second)
        #expect(names == "Bca")
        try save(run("x"), continuing: second)
        #expect(names == "xBca")
    }

    @Test("after a reset, the resumed run stays while there is room, and then costs no other run its place")
    func reset() throws {
        try save(run("a", isChosen: false), run("b"), run("c"), run("d"))
        _ = try store.save(run("x", isChosen: false), continuing: store.run(at: 1), wasReset: true)
        #expect(names == "xdcba")
        let outcome = try store.save(run("y"), continuing: store.run(at: 3), wasReset: true)
        guard case .saved(let evicted) = outcome else { throw CancellationError() }
        #expect(names == "yxdba" && evicted.flatMap(\.arguments) == ["c"])
    }

    @Test("a run without values takes no place, and leaves its lesson and its audience's code with the latest run")
    func withoutValues() throws {
        try save(run("a", hasValues: false), run("b", hasValues: false))
        #expect(names == "b")
        var lesson = run("d", hasValues: false)
        (lesson.step, lesson.audienceCode) = (Bookmark(lesson: "election", number: 3), "k7fq2m")
        try save(run("c"), lesson)
        let latest = try store.run(at: 1)
        #expect(names == "d" && latest.step == lesson.step && latest.cluster?.contents == .script("c"))
        try save(run("e", hasValues: false))
        #expect(try names == "c" && store.run(at: 1).step == nil && store.run(at: 1).audienceCode == "k7fq2m")
    }

    @Test("a data directory has one place, also after a run that hasn't written to it")
    func dataDirectory() throws {
        try save(
            run("a", in: directory.path), run("b"), run("c", hasValues: false, isChosen: false, in: directory.path))
        #expect(try names == "cb" && store.run(at: 1).hasChosenValue)
    }

    @Test("a damaged run is named with the way around it, and is never replaced")
    func damaged() throws {
        try save(run("a"))
        try Data("{".utf8).write(to: URL(filePath: directory.path + "/runs/2.json"))
        let error = #expect(throws: (any Error).self) { try store.run(at: 1) }
        #expect("\(try #require(error))".hasSuffix("2.json is damaged, or from a later version: try --resume 2"))
        try save(run("b"), run("c"), run("d"), run("e"), run("f"))
        #expect(names == "fedcb?")
    }

    @Test("the only run of an earlier version counts as chosen, and is replaced only by its own successor")
    func earlierVersion() throws {
        var old = run("a")
        old.cluster?.hasChosenValue = nil
        try JSONEncoder().encode(old).write(to: URL(filePath: directory.path + "/last-run"))
        let resumed = try store.run(at: 1)
        try save(run("b"), run("c"), run("d"), run("e", isChosen: false), run("f"))
        #expect(names == "fdcba")
        try save(run("A"), continuing: resumed)
        #expect(names == "Afdcb")
    }

    @Test("dashboards that quit at the same moment are all kept")
    func together() throws {
        let (path, runs) = (directory.path, try "abcde".map { try JSONEncoder().encode(run("\($0)")) })
        DispatchQueue.concurrentPerform(iterations: runs.count) { index in
            #expect(throws: Never.self) {
                let run = try JSONDecoder().decode(SavedRun.self, from: runs[index])
                _ = try RunStore(stateDirectory: path).save(run, continuing: nil)
            }
        }
        #expect(String(names.sorted()) == "abcde")
    }
}
