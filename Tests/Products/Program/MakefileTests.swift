import Effort
import Foundation
import Platform
import Testing
import TestSupport

/// Runs the Makefile and its scripts in a checkout without a build.
@Suite(.timeLimit(.minutes(10)))
struct MakefileTests {
    private let checkout: TemporaryDirectory

    init() throws {
        checkout = try TemporaryDirectory()
        try #require(try shell(#"ln -s "$1"/{Makefile,Package.swift,Sources,Tests,assets} ."#).status == 0)
    }

    /// Runs a script in the checkout. `$1` is the real checkout, and `$2` is the program with these tests.
    private func shell(_ script: String) throws -> Program.Ending {
        try Program.command(
            ["bash", "-c", "cd \"$0\"\n" + script, checkout.path, ManualPage.root.path, System.programPath ?? ""],
            environment: ["RAFT_TUI_STRICT": "", "MAKEFLAGS": "", "PROGRESS_SECONDS": "0"])
    }

    @Test("no target turns warnings into errors for another one")
    func strictness() throws {
        let ending = try shell(
            #"""
            printf 'show:\n\t@printf "[%%s]" "$$RAFT_TUI_STRICT"\n' >show.mk
            show() { make -s -f Makefile -f show.mk SWIFT=true "$@" show; }
            show format check-format && show && RAFT_TUI_STRICT=1 show
            """#)
        #expect(ending.output == "[][][1]", "\(ending.errors)")
    }

    @Test("make check lists the modules for an unknown one", .long, arguments: ["KeyValu", "KeyValue Program", ".*"])
    func unknownModule(name: String) throws {
        let ending = try shell("make -s check MODULE='\(name)'")
        #expect(ending.status != 0)
        #expect(["'\(name)'", "Basics, ", "HTTPAPI, ", "KeyValue, "].allSatisfy(ending.errors.contains))
        #expect(!FileManager.default.fileExists(atPath: checkout.path + "/.build/check"))
    }

    @Test(
        "a filter chooses tests by their function or their sentence, and fails if it finds none", .long,
        arguments: [
            ("SetupTests/root()", 1), ("Refusal of sudo|root is told", 2), ("root is told|", 1), ("[no such", 0),
        ])
    func filter(text: String, count: Int) throws {
        let runner = "Tests/Tools/processes.py --filter SetupTests --only '\(text)'"
        let ending = try shell(runner + #" -- "$2" --testing-library swift-testing"#)
        #expect(ending.output.ranges(of: "✔ Test ").count == count, "\(ending.output)")
        #expect(ending.status == (count == 0 ? 1 : 0))
    }

    @Test("a run without a terminal shows its progress, and a failure before the other parts have ended")
    func progressOfTests() throws {
        let ending = try shell(
            """
            Tests/Tools/run.sh >output \\
                "slow=echo 'ok: a'; until grep -q '1 passed, 1 failed so far; waiting for slow$' output; do sleep 0.1; done" \\
                "quick=echo 'FAILED: b'; false"
            echo "status $?" | cat output -
            """)
        #expect(ending.output.contains(/(?s)FAILED: b.*slow: 1 passed/), "\(ending.output)")
        #expect(ending.output.hasSuffix("total: 1 passed, 1 failed\nstatus 1\n"))
    }

    @Test(
        "a run counts each kind of failure, and ends",
        arguments: [
            (#"'a=echo "FAILED: x"'"#, "0 passed, 1 failed"),
            ("'a=kill 0' then b=true", "1 passed, 1 failed"),
            (#"'a=printf "✘ Test %s() failed after 1 second.\n" figure8 a_b'"#, "0 passed, 2 failed"),
        ])
    func failures(parts: String, total: String) throws {
        let ending = try shell("Tests/Tools/run.sh " + parts)
        #expect(ending.output.hasSuffix("total: \(total)\n"))
        #expect(ending.status == 1)
    }

    @Test("a part waits for all that it comes after, and the run's last words follow a failure, too")
    func order() throws {
        let ending = try shell(
            """
            Tests/Tools/run.sh --ending bye 'a=touch a; false' then 'b=touch b' \\
                --after 'a b' 'c=[ -e a ] && [ -e b ]'
            """)
        #expect(ending.output.hasSuffix("total: 2 passed, 1 failed\nbye\n"), "\(ending.output)")
    }

    @Test("a run names its five slowest tests, the slowest first")
    func slowest() throws {
        let tests =
            #"for s in 3 10 1 7 2 5; do echo "✔ Test \"t$s\" with 2 test cases passed after $s.250 seconds."; done"#
        let output = try shell("Tests/Tools/run.sh 'a=\(tests)'").output
        let lines = [10, 7, 5, 3, 2].map { "  \($0).2 s  \"t\($0)\"\n" }.joined()
        #expect(output.contains("slowest:\n\(lines)total"), "\(output)")
    }

    @Test(
        "a run ends with what has failed",
        arguments: [("echo FAILED: x; seq 9", "FAILED: x"), ("echo no such file; false", "no such file")])
    func failuresComeLast(command: String, reason: String) throws {
        let output = try shell("Tests/Tools/run.sh 'a=\(command)' then b=true").output
        #expect(output.hasSuffix("failed in a:\n  \(reason)\ntotal: 1 passed, 1 failed\n"), "\(output)")
    }

    @Test("a run fails if its own script has an error")
    func errorOfRunner() throws {
        #expect(try shell("PROGRESS_SECONDS=0.5 Tests/Tools/run.sh a=false").status == 1)
    }

    @Test("a failure with a large value shows only the two ends of its line")
    func longLine() throws {
        let output = try shell("Tests/Tools/run.sh 'a=echo place $(seq 4000) reason; false'").output
        #expect(output.contains(/place 1 2 .{1,800} 4000 reason/))
    }

    @Test("a run removes the temporary files that its parts leave behind")
    func temporaryFiles() throws {
        let ending = try shell(
            "mkdir tmp; TMPDIR=$PWD/tmp Tests/Tools/run.sh 'a=mktemp -d \"$TMPDIR/aXXXXXX\"' && rmdir tmp")
        #expect(ending.status == 0, "\(ending.errors)")
    }

    @Test("only a Swift that has the native build system is asked for it", arguments: [true, false])
    func buildSystem(hasNative: Bool) throws {
        let ending = try shell(
            """
            echo 'case "$*" in *--build-system*) \(hasNative) || exit 64; esac; echo "$*"' >swift
            SWIFT='sh swift' assets/scripts/build.sh swift build
            """)
        #expect(ending.status == 0 && ending.output.contains("--build-system native") == hasNative)
    }

    @Test("a silent build shows its progress, and keeps its exit status")
    func progressOfBuild() throws {
        let ending = try shell(
            """
            echo '[ "$2" != --no-color-diagnostics ] || until grep -q "s: building the tests" output; do sleep 0.1; done; exit 3' >swift
            SWIFT='sh swift' assets/scripts/build.sh tests >output
            """)
        #expect(ending.status == 3)
    }
}
