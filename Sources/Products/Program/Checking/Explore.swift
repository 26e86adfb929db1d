import ArgumentParser
import Basics
import CommandLineIO
import Explanations
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator

/// `raft-tui explore`: tests the node by going through every state of a small cluster.
struct Explore: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Explore every state of a small cluster, and check Raft's properties.",
        discussion: """
            Messages arrive in any order, late, twice or never. Election timers run out at any time. Nodes crash and \
            restart. If a property is broken, a shortest path to it is printed. \
            Exit status: 0 if nothing is broken, 1 if a property is, 64 for wrong arguments.
            """)

    @Option(help: "The number of nodes, 1 to 5.")
    var nodes = 3

    @Option(help: "The latest term that a node may start, from 1.")
    var terms: UInt64 = 2

    @Option(help: "How many commands clients send.")
    var commands = 2

    @Option(help: "The number of crashes.")
    var crashes = 1

    @Option(help: "How many snapshots nodes take.")
    var snapshots = 0

    @Option(help: "How many times a leader removes a member, or adds it again.")
    var changes = 0

    @Flag(help: "A write reaches the disk in a separate step. A crash before that step loses it.")
    var diskSteps = false

    @Flag(help: "A new leader appends an empty entry, as live ones do.")
    var noop = false

    @Flag(help: "A leader goes back one entry for each refusal, as in the paper's Figure 2.")
    var backByOne = false

    @Option(help: "Switch a safety rule off, to see what breaks. raft-tui rules lists them.")
    var without: [Rule] = []

    @Option(help: "Give up after this many states.")
    var statesMax = 50_000_000

    func validate() throws {
        guard (1...5).contains(nodes) else { throw ValidationError("--nodes is a number from 1 to 5, not \(nodes)") }
        guard terms >= 1 else { throw ValidationError("--terms is 1 or more, not \(terms)") }
        guard (0...20).contains(commands) else {
            throw ValidationError("--commands is a number from 0 to 20, not \(commands)")
        }
        for (name, count) in [("crashes", crashes), ("snapshots", snapshots), ("changes", changes)] where count < 0 {
            throw ValidationError("--\(name) is 0 or more, not \(count)")
        }
        guard (1...2_000_000_000).contains(statesMax) else {
            throw ValidationError("--states-max is a number from 1 to 2000000000, not \(statesMax)")
        }
        for rule in without where Explore.beyond.contains(rule) {
            throw ValidationError(
                "--without \(rule.name) shows nothing: small worlds have no reads, sessions or wiped disks")
        }
        guard diskSteps || !without.contains(.persistBeforeReply) else {
            throw ValidationError("--without persistBeforeReply needs --disk-steps")
        }
        guard snapshots > 0 || !without.contains(.keepMatchingSuffix) else {
            throw ValidationError("--without keepMatchingSuffix needs --snapshots")
        }
        let ofMembers: [Rule] = [.configurationAfterOwnCommit, .oneChangeAtATime, .jointNeedsBothMajorities]
        for rule in without where ofMembers.contains(rule) && changes == 0 {
            throw ValidationError("--without \(rule.name) needs --changes")
        }
    }

    func run() throws {
        IgnoredOptions("--changes", "--back-by-one", if: nodes == 1, because: "there is only one node").report()
        var exploration = Exploration(bounds: bounds, without: without)
        var progress = ExplorationProgress()
        while exploration.states < statesMax {
            switch exploration.advance() {
            case .safe: return Console.print(progress.end(exploration, "all safe"))
            case .broken(let example):
                let shortest = Exploration.shortest(example, within: exploration, statesMax: min(statesMax, 3_000_000))
                Console.print((shortest ?? example).story)
                if shortest == nil { Console.print("there may be a shorter counterexample") }
                Console.print(progress.end(exploration, "\(example.finding.property.rawValue) is violated"))
                throw ExitCode(1)
            case nil: progress.show(exploration)
            }
        }
        Console.print(progress.end(exploration, "all safe so far, stopped by --states-max \(statesMax.grouped)"))
    }

    private var bounds: SmallWorld.Bounds {
        var bounds = SmallWorld.Bounds()
        bounds.nodes = nodes
        bounds.terms = terms
        bounds.commands = commands
        bounds.crashes = crashes
        bounds.snapshots = snapshots
        bounds.changes = changes
        bounds.diskTakesSteps = diskSteps
        bounds.hasNoops = noop
        bounds.backsUpByOne = backByOne
        return bounds
    }

    /// The rules about features that the explored clusters don't have.
    private static let beyond: [Rule] = [
        .rememberIdentity, .readIndexNeedsOwnTermCommit, .readIndexNeedsMajority, .exactlyOnce, .answerByIndexAndTerm,
        .snapshotHoldsSessions, .leaseExpires,
    ]
}

extension Counterexample {
    /// The steps as lines, with the broken property at the end.
    fileprivate var story: [String] {
        var lines: [String] = []
        for (index, step) in steps.enumerated() {
            lines.append(formatted("%3ld. ", [index + 1]) + step.kind.sentence)
            for event in step.events {
                let explanation = Event(at: .zero, sequence: 0, kind: event).explanation
                if explanation.weight > .background { lines.append("       \(explanation.line)") }
            }
        }
        return lines + ["\(finding)"]
    }
}

/// The progress of an exploration, on standard error if that is a terminal, and its result.
private struct ExplorationProgress {
    private var line = ProgressLine()

    mutating func show(_ exploration: Exploration) {
        let rate = Int(Double(exploration.states) / line.elapsed).grouped
        line.show("\(exploration.depth) steps deep, \(exploration.states.grouped) states, \(rate) a second")
    }

    func end(_ exploration: Exploration, _ result: String) -> String {
        line.clear()
        let time = "\((line.elapsed * 10).rounded() / 10) s"
        return "\(exploration.states.grouped) states, \(exploration.depth) steps deep, \(result); \(time)"
    }
}

extension Counterexample.StepKind {
    /// For example `n1's election timer expires`.
    fileprivate var sentence: String {
        switch self {
        case .electionTimeout(let node): "\(node)'s election timer expires"
        case .heartbeat(let node): "\(node) sends heartbeats"
        case .command(let entry, let node): "\(node) receives a command: \(ObservedEntry(entry).summary)"
        case .write(let node): "\(node)'s disk completes its writes"
        case .crash(let node): "\(node) crashes and restarts from its disk"
        case .snapshot(let node): "\(node) takes a snapshot"
        case .change(let node, let leader): "\(leader) changes the membership of \(node)"
        case .delivery(let message): "\(message.to) receives from \(message.from): \(RecordedMessage(message).summary)"
        }
    }
}
