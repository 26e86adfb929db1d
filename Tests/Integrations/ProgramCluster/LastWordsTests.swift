import Testing

@testable import ProgramCluster

/// The line that says why a node has ended, among those that languages print then.
struct LastWordsTests {
    @Test(
        "the reason is found above a stack trace, and below one",
        arguments: [
            (
                [
                    "started", "panic: assignment to entry in nil map", "", "goroutine 1 [running]:", "main.main()",
                    "\tp.go:6",
                ],
                "panic: assignment to entry in nil map"
            ),
            (
                [
                    "thread 'main' panicked at p.rs:5:8:", "called `unwrap()` on a `None` value",
                    "note: run with a backtrace",
                ],
                "thread 'main' panicked at p.rs:5:8: called `unwrap()` on a `None` value"
            ),
            (
                ["Traceback (most recent call last):", "  File \"a.py\", line 1", "KeyError: 'term'"],
                "KeyError: 'term'"
            ),
            (
                ["Exception in thread \"main\" java.lang.Error: no", "\tat Raft.main(Raft.java:3)"],
                "Exception in thread \"main\" java.lang.Error: no"
            ),
            (["became leader", "bye"], "bye"),
        ])
    func reason(lines: [String], reason: String) {
        var words = LastWords()
        for line in lines { words.add(line) }
        #expect(words.reason == reason)
    }

    @Test("a thread that has ended is told from a program's own words")
    func ends() {
        #expect("Exception in thread Thread-3 (replicate):".saysEnd)
        #expect(!"n1 t3 leader: error 11 to c2".saysEnd)
    }
}
