import CommandLineIO
import Essentials
import Explanations
import RaftAudit
import RaftCore
import RaftEvents
import Scratch
import TextColumns
import TraceFiles

/// The verdicts on the recorded tests of a lab: one paragraph for each test, also if it has run several times.
package struct LabReport {
    private let results: RunResults
    private let hasNoTests: Bool
    private let hasFailed: Bool
    package private(set) var isBroken = false
    private var entries: [(test: String, entry: Entry)] = []
    private var kept = KeptTraces()

    private struct Entry {
        var outcomes: [RunResults.Outcome] = []
        var messages = 0
        var broken = 0
        /// The number of runs that failed or broke a rule.
        var faults = 0
        /// The reasons why a rule couldn't be checked.
        var gaps: Set<String> = []
        /// The broken rules that were proved.
        var rules: Set<[Rule]> = []
        /// The evidence of the first runs that broke a rule or failed, and the commands that open these runs.
        var details: [String] = []
    }

    /// The number of runs of a test whose traces are kept.
    private static let keptMax = 10

    /// - Parameter hasFailed: Whether the command has failed.
    package init(on results: RunResults, hasNoTests: Bool, hasFailed: Bool) {
        (self.results, self.hasNoTests, self.hasFailed) = (results, hasNoTests, hasFailed)
    }

    /// Audits a run, and keeps its traces if it failed or broke a rule.
    package mutating func add(_ result: RunResults.Result, _ test: LabTest) throws {
        let run = result.run
        var audits: [(group: Int, audit: Audit)] = []
        var messages = 0
        var gaps: Set<String> = []
        if test.hasUnknownCallers { gaps.insert("the ends of the network don't show which server sends a message") }
        for group in 0..<test.groups {
            var audit = Audit()
            let before = messages
            let unread = test.forEachEvent(of: group) { event in
                audit.check(event.kind, sequence: event.sequence)
                if case .sent = event.kind { messages += 1 }
            }
            audit.finish()
            gaps.formUnion(unread.union(audit.safety.gaps))
            if messages > before { audits.append((group, audit)) }
        }
        guard messages > 0 || !gaps.isEmpty || result.hasFailed else { return }
        let broken = audits.filter { $0.audit.firstFinding != nil }
        let index = entries.firstIndex { $0.test == run.test } ?? entries.endIndex
        if index == entries.endIndex { entries.append((run.test, Entry())) }
        entries[index].entry.outcomes.append(result.outcome)
        entries[index].entry.messages += messages
        entries[index].entry.gaps.formUnion(gaps)
        entries[index].entry.broken += broken.isEmpty ? 0 : 1
        isBroken = isBroken || !broken.isEmpty
        guard !broken.isEmpty || result.hasFailed else { return }
        entries[index].entry.faults += 1
        guard entries[index].entry.faults <= LabReport.keptMax else { return }
        let number = entries[index].entry.outcomes.count
        if results.all.count(where: { $0.run.test == run.test }) > 1 {
            let word =
                switch result.outcome {
                case .failed: " failed"
                case .cut: " didn't end"
                case .passed where results.unassigned[run.test] == nil: " passed"
                case .passed, .unknown: ""
                }
            entries[index].entry.details.append("run \(number)\(word):")
        }
        entries[index].entry.details += result.reasons
        for (group, audit) in broken.isEmpty ? audits : broken {
            let (test, audit) = LabReport.notingWithdrawals(in: test, group: group, audit)
            let finding = audit.firstFinding
            // Many runs show the same mistake.
            let isNew = finding.map { entries[index].entry.rules.insert($0.rules).inserted } ?? false
            let (path, messages) = try kept.add(test, group: group, audit, number: number)
            let proof = finding.map { isNew ? [$0.sentence] + messages + $0.ruleLines : [$0.sentence] } ?? []
            let failure =
                result.hasFailed ? test.failure(of: group, reasons: result.reasons) : (sentences: [], servers: [])
            entries[index].entry.details +=
                proof + failure.sentences + failure.servers + [
                    "\(Console.programName) replay \(path.contains(" ") ? "'\(path)'" : path)"
                ]
        }
    }

    /// Returns the test with the lines that hide withdrawn findings from a replay, and its audit. The audit is
    /// repeated, because these lines change the events' numbers.
    private static func notingWithdrawals(in test: LabTest, group: Int, _ audit: Audit) -> (LabTest, Audit) {
        guard !audit.safety.withdrawals.isEmpty else { return (test, audit) }
        let noted = test.starting(with: audit.safety.withdrawals)
        var repeated = Audit()
        noted.forEachEvent(of: group) { repeated.check($0.kind, sequence: $0.sequence) }
        repeated.finish()
        return (noted, repeated)
    }

    /// Writes the paragraphs to standard error, so that other programs can read the tests' own output.
    ///
    /// - Parameter coversNetwork: Whether `go test` may measure the coverage of `labrpc`. Then it builds the lab's own
    ///   file, and not the one with the recorder.
    package func write(coversNetwork: Bool) {
        guard !entries.isEmpty else {
            let sentence =
                if hasNoTests {
                    "no test has such a name"
                } else if results.all.isEmpty, coversNetwork, results.hasRunTests {
                    "nothing was recorded, because go can't do that while it covers labrpc: leave it out of -coverpkg"
                } else if results.all.isEmpty, hasFailed {
                    "nothing to check, because the command failed before any test started a server: see its error above"
                } else {
                    "no test has sent messages of Raft through labrpc"
                }
            return Console.report(sentence)
        }
        for (test, entry) in entries {
            let (runs, unassigned) = (entry.outcomes.count, results.unassigned[test] ?? 0)
            var verdict = entry.broken == 0 ? "no rule broken" : runs > 1 ? "\(entry.broken) BROKEN" : "BROKEN"
            if runs > 1 { verdict = "\(runs) runs, \(verdict)" }
            if !entry.gaps.isEmpty { verdict += ", but not all rules were checked" }
            let result = LabReport.result(of: entry.outcomes, unassigned: unassigned)
            let test = test.isEmpty ? "a network outside of tests" : test
            var lines = ["\(test): \(verdict), in \(entry.messages) messages; \(result)"] + entry.details
            lines += entry.gaps.sorted().map { "not checked: \($0)" }
            if unassigned > 0 {
                lines.append("it isn't known which: leave out the package, so that go test tells at once")
            }
            Console.writeError(lines.map(Glyph.line).joined(separator: "\n  ") + "\n")
        }
    }

    /// Returns the words for the results of a test's runs.
    private static func result(of outcomes: [RunResults.Outcome], unassigned: Int) -> String {
        let failed = outcomes.count { $0 == .failed || $0 == .cut } + unassigned
        let ending = outcomes.contains(.cut) ? ", and the tests' process ended" : ""
        if failed > 0 { return (outcomes.count > 1 ? "\(failed) failed" : "the test failed") + ending }
        if outcomes.contains(.unknown) { return "the output doesn't say whether the test passed" }
        return outcomes.count > 1 ? "all passed" : "the test passed"
    }
}

/// The traces that stay after the tests.
private struct KeptTraces {
    private var directory: ScratchDirectory?

    /// - Parameter number: How often the test has run.
    /// - Returns: The trace's path, and the messages that prove its first finding.
    mutating func add(_ test: LabTest, group: Int, _ audit: Audit, number: Int) throws -> (String, [String]) {
        let directory = try self.directory ?? ScratchDirectory(for: "go", isReport: true)
        self.directory = directory
        let names = [test.name, test.groups > 1 ? "group\(group + 1)" : "", number > 1 ? "\(number)" : ""]
        let path = "\(directory.path)/\(names.filter { !$0.isEmpty }.joined(separator: "-")).jsonl"
        let file = try TraceWriter(path: path, cachesEntries: true)
        let evidence = audit.firstFinding?.messages ?? []
        var messages: [String] = []
        var end = Instant.zero
        try test.forEachEvent(of: group) { event in
            try file.write(event)
            if evidence.contains(event.sequence) { messages.append(event.explanation.line) }
            end = event.at
        }
        try file.write(findingsOf: audit, at: end)
        try file.close()
        return (path, messages)
    }
}
