import Testing

@testable import GoLab

/// The results of runs, according to the output of `go test`.
struct RunResultsTests {
    /// - Parameters:
    ///   - runs: The test and the package of each run. They begin at 0 s, 10 s, and so on.
    ///   - output: Texts, by the second in which they are read.
    private func results(_ runs: [String], _ output: KeyValuePairs<Int64, String>) -> [RunResults.Result] {
        var reader = TestOutput(isLate: false)
        for (second, text) in output { reader.read(ArraySlice("\(text)\n".utf8), at: second * 1_000_000_000) }
        let files = runs.enumerated().map { "test-\($0 * 10_000_000_000)-\($1).7" }
        return RunResults(of: LabRun.all(in: files), reader).all
    }

    @Test("a test that panics after another has failed hasn't passed")
    func panicAfterFailure() {
        let all = results(
            ["TestA-raft", "TestB-raft"], [9: "--- FAIL: TestA (9.00s)", 15: "panic: oh\n\tx.go:1\nFAIL\traft\t15s"])
        #expect(all.map(\.outcome) == [.failed, .cut] && all[1].reasons == ["panic: oh"])
        #expect(all[1].lines.map(\.text) == ["panic: oh"])
    }

    @Test("a panic belongs to the last run of its own package")
    func packages() {
        let all = results(
            ["TestA-6824raft", "TestB-6824kv"], [30: "panic: oh\nFAIL\t6.824/raft\t5s\nok  \t6.824/kv\t5s"])
        #expect(all.map(\.outcome) == [.cut, .passed])
    }

    @Test("the panic of a server's process is a reason for its test's failure")
    func serverPanic() {
        let all = results(["TestA-raft"], [5: "panic: oh\nFatal: no\n--- FAIL: TestA (5.00s)\nFAIL\nFAIL\traft\t5s"])
        #expect(all[0].outcome == .failed && all[0].reasons == ["panic: oh", "Fatal: no"])
    }

    @Test("a report that is read late belongs to the run that has failed, with its lines")
    func lateReport() {
        let all = results(
            ["TestA-raft", "TestA-raft"],
            [11: "--- FAIL: TestA (10.00s)\n    a_test.go:7: why\nnext", 20: "FAIL\nFAIL\traft\t20s"])
        #expect(all.map(\.outcome) == [.failed, .passed] && all[0].reasons == ["a_test.go:7: why"])
        #expect(all[0].lines.count == 2 && all[1].lines.first?.text == "next")
    }

    @Test("a failure is found after output without a line break", arguments: [3, 3000])
    func noLineBreak(length: Int) {
        let text = String(repeating: "x", count: length) + "--- FAIL: TestA (5.00s)\nFAIL\nFAIL\traft\t5s"
        #expect(results(["TestA-raft"], [5: text])[0].outcome == .failed)
    }

    @Test("a run whose package reports no result isn't said to have passed")
    func unknown() { #expect(results(["TestA-raft"], [1: "go test > log"])[0].outcome == .unknown) }
}
