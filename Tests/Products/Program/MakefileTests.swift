import Foundation
import TestSupport
import Testing

/// Checks for whom warnings are errors, in a copy of the Makefile. The program `true` stands in for Swift.
@Suite(.timeLimit(.minutes(10)))
struct MakefileTests {
    private let checkout: TemporaryDirectory

    init() throws {
        checkout = try TemporaryDirectory()
        let makefile = try String(contentsOf: Page.root.appending(path: "Makefile"), encoding: .utf8)
        try (makefile + "\nstrictness:\n\t@printf %s \"$$RAFT_TUI_STRICT\"\n")
            .write(toFile: checkout.path + "/Makefile", atomically: false, encoding: .utf8)
    }

    @discardableResult
    private func make(_ arguments: String...) throws -> String {
        let ending = try Program.command(
            ["make", "--no-print-directory", "-C", checkout.path, "SWIFT=true"] + arguments,
            environment: ["RAFT_TUI_STRICT": "", "MAKEFLAGS": ""])
        #expect(ending.status == 0, "\(ending.errors)")
        return ending.output
    }

    @Test("warnings are errors from the first use of a contributor's target until make clean")
    func contributor() throws {
        #expect(try make("strictness") == "")
        #expect(try make("check-format", "strictness") == "1")
        #expect(try make("strictness") == "1")
        try make("clean")
        #expect(try make("strictness") == "")
    }

    @Test("the dry run with which make test checks the documentation doesn't turn warnings into errors")
    func dryRun() throws {
        try make("-n", "check-format")
        #expect(try make("strictness") == "")
    }
}
