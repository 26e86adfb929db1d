/// The result and the printed lines of each recorded run, according to the output of `go test`.
package struct RunResults {
    package enum Outcome: Sendable {
        case passed, failed
        /// The tests' process ended in this run, or before the next one.
        case cut
        /// The output lacks the result of the run's package.
        case unknown
    }

    package struct Result {
        package let run: LabRun
        package fileprivate(set) var outcome: Outcome
        /// The test's own words about its failure.
        package fileprivate(set) var reasons: [String] = []
        package fileprivate(set) var lines: ArraySlice<TestLine> = []
        /// When the package's next run began, in nanoseconds since 1970; `Int64.max` for the last run.
        package let end: Int64

        package var hasFailed: Bool { outcome == .failed || outcome == .cut }
    }

    package private(set) var all: [Result]
    /// The number of failures of each test that can't be assigned to one of its runs.
    package private(set) var unassigned: [String: Int] = [:]
    /// True if the output shows that tests have run, recorded or not.
    package let hasRunTests: Bool

    package init(of runs: [LabRun], _ output: TestOutput) {
        hasRunTests = !output.failures.isEmpty || output.endings.contains { !$0.wasCut }
        all = runs.enumerated().map { index, run in
            let isKnown = output.hasEnded || output.endings.contains { run.belongs(to: $0.package) }
            let next = runs[(index + 1)...].first { $0.package == run.package }
            return Result(run: run, outcome: isKnown ? .passed : .unknown, end: next?.began ?? .max)
        }
        var reportEnds: [Int: Int] = [:]
        for failure in output.failures {
            let run = runs.failed(failure.test, at: failure.at, after: failure.duration)
            guard let index = run.flatMap(runs.firstIndex) else {
                unassigned[failure.test, default: 0] += 1
                continue
            }
            all[index].outcome = .failed
            all[index].reasons += failure.reasons
            reportEnds[index] = failure.end
        }
        var cuts: [Int: Int] = [:]
        for ending in output.endings where ending.wasCut {
            guard let index = runs.lastIndex(where: { $0.belongs(to: ending.package) }) else { continue }
            // A panic in the test's own goroutine follows the report of its failure.
            if all[index].outcome != .failed { all[index].outcome = .cut }
            if let words = ending.lastWords { all[index].reasons.append(words) }
            cuts[index] = ending.end
        }
        var rest = output.lines.drop { $0.at < runs.first?.began ?? 0 }
        for index in all.indices {
            // A run's report is often read after the next run has begun.
            let next = index + 1 < runs.count ? runs[index + 1].began : .max
            let end = max(rest.prefix { $0.at < next }.endIndex, reportEnds[index] ?? 0)
            // Go can take seconds to print all stacks after a panic. That is no silence of the nodes.
            let last = max(rest.startIndex, min(end, cuts[index] ?? end))
            (all[index].lines, rest) = (rest[..<last], rest[end...])
        }
    }
}
