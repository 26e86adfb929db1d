import Effort
import Foundation
import Testing
import TestSupport

/// The targets that SwiftPM finds in Package.swift.
@Suite(.long, .timeLimit(.minutes(10)))
struct ManifestTests {
    private struct Manifest: Decodable {
        struct Target: Decodable {
            let name: String
            let type: String
        }

        struct Dependency: Decodable {
            struct Repository: Decodable {
                struct Requirement: Decodable { let exact: [String]? }

                let identity: String
                let requirement: Requirement
            }

            let sourceControl: [Repository]
        }

        let targets: [Target]
        let dependencies: [Dependency]

        func names(ofType type: String) -> [String] { targets.filter { $0.type == type }.map(\.name) }
    }

    @Test("each package that the page compiles has an exact version, so that no later release can break the page")
    func pinnedForPage() throws {
        let script = try String(
            contentsOfFile: ManualPage.root.path + "/Sources/Products/WebPage/build.mjs", encoding: .utf8)
        let repositories = try manifest().dependencies.flatMap(\.sourceControl)
        let compiled = repositories.filter { script.contains("checkouts/\($0.identity)") }
        #expect(!compiled.isEmpty && compiled.allSatisfy { $0.requirement.exact != nil })
    }

    private func manifest(with variables: String...) throws -> Manifest {
        let scratch = try TemporaryDirectory()
        let script = """
            cd "$0"; . assets/scripts/common.sh
            "${swift[@]}" package --scratch-path "$1" dump-package
            """
        let environment = ["env", "-u", "RAFT_TUI_BENCHMARKS", "-u", "RAFT_TUI_MODULE"] + variables
        let ending = try Program.command(environment + ["bash", "-c", script, ManualPage.root.path, scratch.path])
        try #require(ending.status == 0, "\(ending.errors)")
        return try JSONDecoder().decode(Manifest.self, from: Data(ending.output.utf8))
    }

    @Test("swift run finds only one program, and swift test finds all tests")
    func plain() throws {
        let manifest = try manifest()
        let folders = try Program.command(
            [
                "sh", "-c", #"cd "$0"; grep -rlE '^ *@Test' --include='*.swift' Tests | cut -d / -f 3"#,
                ManualPage.root.path,
            ])
        let tests = Set(folders.output.split(separator: "\n").map { "\($0)Tests" })
        #expect(manifest.names(ofType: "executable") == ["raft-tui"])
        #expect(tests.contains("ProgramTests") && Set(manifest.names(ofType: "test")) == tests)
    }

    @Test("the build for one module has no other module's tests")
    func oneModule() throws {
        #expect(try manifest(with: "RAFT_TUI_MODULE=KeyValue").names(ofType: "test") == ["KeyValueTests"])
    }

    @Test("the optimized build has every program that make bench runs")
    func benchmarks() throws {
        let script = try String(contentsOf: ManualPage.root.appending(path: "Tests/Benchmarks/all.sh"), encoding: .utf8)
        let used = script.matches(of: /release\/([a-z-]+)/).map { String($0.1) }
        let programs = try manifest(with: "RAFT_TUI_BENCHMARKS=1").names(ofType: "executable")
        #expect(Set(programs) == Set(used + ["raft-tui"]))
    }
}
