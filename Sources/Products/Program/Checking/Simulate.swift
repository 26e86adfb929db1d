import ArgumentParser
import Basics
import CommandLineIO
import Platform
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Synchronization
import TraceFiles

/// `raft-tui simulate`: runs a simulated cluster with random faults for each seed, and checks Raft's properties.
struct Simulate: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run simulated nodes under random faults, and check Raft's properties.",
        discussion: """
            Each seed has its own network, disks, clocks, clients and faults. After the faults the cluster must recover. \
            Then a new cluster has an accident, such as a damaged log. \
            Exit status: 0 if every seed passed, 1 if a property was broken, 2 if --trace can't be written, 64 usage.
            """)

    @Option(help: "The seeds, like 1...1000 (default: 1...100).")
    var seeds: SeedRange?

    @Option(help: "Run only this seed.")
    var seed: UInt64?

    @Option(help: "The number of nodes, 1 to 9.")
    var nodes = 5

    @Option(help: "How long faults are injected, in simulated time.")
    var duration = Interval.seconds(60)

    @Option(help: "Switch a safety rule off, to see what breaks. raft-tui rules lists them.")
    var without: [Rule] = []

    @Option(
        help: "A defect that no safety rule covers: \(World.Sabotage.allCases.map(\.rawValue).joined(separator: ", "))."
    )
    var sabotage: [World.Sabotage] = []

    @Option(help: "Write the events of one --seed to this file.", completion: .file())
    var trace: String?

    func validate() throws {
        guard (1...9).contains(nodes) else { throw ValidationError("--nodes is a number from 1 to 9, not \(nodes)") }
        guard seeds == nil || seed == nil else { throw ValidationError("use either --seed or --seeds") }
        guard trace == nil || seed != nil else {
            throw ValidationError("--trace needs --seed")
        }
    }

    func run() throws {
        let range = seeds?.range ?? (seed ?? 1)...(seed ?? 100)
        let progress = Mutex(
            SimulationProgress(total: Int(min(range.upperBound - range.lowerBound, UInt64(Int.max) - 1)) + 1))
        if let trace {
            let outcome = try write(range.lowerBound, to: trace)
            _ = progress.withLock { report(outcome, of: range.lowerBound, in: &$0) }
        } else {
            Parallel.forEach(in: range) { seed in
                var simulationRun = simulationRun(of: seed)
                return Outcome(simulationRun.run(), simulationRun)
            } use: { seed, outcome in
                progress.withLock { report(outcome, of: seed, in: &$0) }
            }
        }
        if progress.withLock({ $0.finish() }) > 0 { throw ExitCode(1) }
    }

    /// The end of a seed's run.
    struct Outcome {
        var verdict: SimulationRun.Verdict
        var now: Instant
        var steps: Int
        var isUndecided: Bool

        init(_ verdict: SimulationRun.Verdict, _ run: SimulationRun) {
            self.verdict = verdict
            now = run.world.now
            steps = run.world.steps
            isUndecided = run.isUndecided
        }
    }

    /// Prints a failure. Returns whether to go on with the next seed.
    private func report(_ outcome: Outcome, of seed: UInt64, in progress: inout SimulationProgress) -> Bool {
        progress.add(outcome)
        guard outcome.verdict != .passed else { return true }
        progress.clear()
        Console.print("seed \(seed): \(outcome.verdict)")
        Console.print("  at \(outcome.now.clockText) simulated time; reproduce: \(commandLine(seed))")
        Console.print("  inspect: raft-tui replay \(trace ?? "trace.ndjson")")
        return without.isEmpty && sabotage.isEmpty
    }

    private func simulationRun(of seed: UInt64) -> SimulationRun {
        SimulationRun(
            seed: seed, nodes: nodes, duration: duration, without: without, sabotage: Set(sabotage),
            keepsEvents: trace != nil, withAccident: true)
    }

    private func write(_ seed: UInt64, to trace: String) throws -> Outcome {
        var simulationRun = simulationRun(of: seed)
        let writer = try TraceWriter(path: trace)
        while true {
            let verdict = simulationRun.step()
            try writer.write(simulationRun.takeEvents(), simulationRun.world.audit)
            guard let verdict else { continue }
            try writer.close()
            return Outcome(verdict, simulationRun)
        }
    }

    private func commandLine(_ seed: UInt64) -> String {
        var words = ["raft-tui simulate --seed \(seed)"]
        if nodes != 5 { words.append("--nodes \(nodes)") }
        if duration != .seconds(60) { words.append("--duration \(DurationText.text(of: duration))") }
        words += without.map { "--without \($0.name)" } + sabotage.map { "--sabotage \($0.rawValue)" }
        return words.joined(separator: " ") + " --trace \(trace ?? "trace.ndjson")"
    }
}

/// The progress over all seeds, on standard error if that is a terminal, and the final result.
private struct SimulationProgress {
    private let total: Int
    private var line = ProgressLine()
    private var done = 0
    private var failures = 0
    private var undecided = 0
    private var simulated = 0.0
    private var steps = 0

    init(total: Int) { self.total = total }

    mutating func add(_ outcome: Simulate.Outcome) {
        done += 1
        failures += outcome.verdict == .passed ? 0 : 1
        undecided += outcome.isUndecided ? 1 : 0
        simulated += Interval(nanoseconds: outcome.now.nanoseconds).seconds
        steps += outcome.steps
        let text = "\(done) of \(total) seeds, \(Int(simulated / max(line.elapsed, 1e-6))) simulated seconds a second"
        line.show(text)
    }

    func clear() { line.clear() }

    /// Prints the result. Returns the number of failures.
    func finish() -> Int {
        clear()
        let elapsed = max(line.elapsed, 1e-6)
        let failed = failures == 0 ? "all passed" : "\(failures) failed"
        Console.print(
            "\(done.of("seed", "seeds")), \(failed); \(Int(simulated)) simulated seconds in \((elapsed * 10).rounded() / 10) s, \(Int(simulated / elapsed)) a second; \(steps) steps"
        )
        if undecided > 0 { Console.print("linearizability is undecided in \(undecided) of them: too many open calls") }
        return failures
    }
}

/// A range of seeds on the command line: `1...1000`.
struct SeedRange: ExpressibleByArgument {
    let range: ClosedRange<UInt64>

    init?(argument: String) {
        let ends = argument.split(separator: ".", omittingEmptySubsequences: true).map { UInt64($0) }
        guard argument.contains("..."), ends.count == 2, let first = ends[0], let last = ends[1], first <= last else {
            return nil
        }
        range = first...last
    }
}

extension Interval: ExpressibleByArgument {
    /// Parses a duration like `60s`.
    public init?(argument: String) {
        guard let range = Value.durations(argument), range.lowerBound == range.upperBound, range.lowerBound > .zero
        else { return nil }
        self = range.lowerBound
    }

    public var defaultValueDescription: String { DurationText.text(of: self) }
}

extension Rule: ExpressibleByArgument {
    public init?(argument: String) { self.init(name: argument) }

    public static var allValueStrings: [String] { allCases.map(\.name) }
}

extension World.Sabotage: ExpressibleByArgument {}

extension SimulationRun.Verdict: CustomStringConvertible {
    /// The verdict as a sentence.
    package var description: String {
        switch self {
        case .passed: "passed"
        case .broken(let finding): "\(finding)"
        case .stuck(let sentence), .unreadable(let sentence): sentence
        }
    }
}

extension Instant {
    /// The time like `12.345 s`.
    fileprivate var clockText: String {
        let milliseconds = nanoseconds / 1_000_000
        return formatted("%ld.%03ld s", [milliseconds / 1_000, milliseconds % 1_000])
    }
}
