import ClusterControl
import CommandLineIO
import Essentials
import OutsideView
import Platform
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// How the nodes take part in an exam.
struct ExamPace {
    /// How fast the cluster's time runs. It becomes 1 if the nodes don't follow it.
    private(set) var speed: Double
    /// The seed of simulated time; `nil` for real time.
    let seed: UInt64?
    /// How much longer than usual the nodes wait until they stand for election.
    var slowness = 1.0
    /// The reader with the dialect of earlier runs.
    var reader: MessageReader

    init(seed: UInt64?, _ corrections: DialectCorrections) {
        reader = MessageReader(corrections)
        self.seed = seed
        speed = seed == nil ? 4 : 1
    }

    /// Lets time pass as usual, because the nodes don't follow another clock.
    mutating func keep() {
        if speed != 1 { Console.report("the nodes have their own clock, so a whole exam takes some minutes") }
        speed = 1
    }
}

/// A script that was played on new nodes of a program.
struct ExamRun {
    let text: String
    let outcome: Player.Outcome
    let player: Player
    let trace: [Event]
    /// Whether the nodes didn't follow the cluster's clock.
    let hasOwnClock: Bool
    /// Whether a node has led at any time.
    var hadLeader = false
    /// The seed that repeats the run; `nil` in real time.
    var seed: UInt64?
    /// The reader at the end of the run.
    var reader = MessageReader()
}

extension ExamRun {
    /// Plays a script.
    ///
    /// - Parameters:
    ///   - attempt: Each attempt in simulated time has its own seed.
    ///   - slowdown: The divisor of the pace's speed. The clock is never slower than real time.
    ///   - givesUp: True to stop early if the first elections are in vain.
    init(
        _ text: String, _ command: ProgramCommand, _ signals: SignalPipe, pace: inout ExamPace, attempt: Int = 1,
        slowdown: Double = 1, givesUp: Bool = false
    ) throws {
        self.text = text
        let script = try Script(parsing: text, nodes: nil)
        var options = ProgramCluster.Options(command, size: script.nodes ?? 5)
        options.reader = pace.reader
        seed = pace.seed.map { $0 &+ UInt64(attempt - 1) }
        options.seed = seed
        let cluster = try ProgramCluster(options)
        defer { cluster.close() }
        if pace.speed > 1, cluster.refusal(of: .clock) != nil { pace.keep() }
        // Nodes with their own clock run in real time anyway, and a script with that line would be refused.
        let hasClock = cluster.refusal(of: .clock) == nil
        let played = hasClock ? script : script.without(.command(.speed(1)))
        var (player, trace) = (Player(played), [Event]())
        let speed = max(1, pace.speed / slowdown)
        var isHurried = speed == 1
        var (hadLeader, voteRequests) = (false, 0)
        outcome = try cluster.run(until: signals) { events in
            player.handle(events)
            trace += events
            hadLeader = hadLeader || player.clusterState.leader != nil
            voteRequests += events.count(where: \.isVoteRequest)
            let isInVain = voteRequests > ExamRun.vain.requests && (trace.last?.at ?? .zero) > .zero + ExamRun.vain.time
            if givesUp, !hadLeader, isInVain { return .finished(.failed(line: 0, "no leader")) }
            if !isHurried, player.clusterState.nodes.allSatisfy(\.isRunning), !player.clusterState.nodes.isEmpty {
                isHurried = true
                _ = try? cluster.perform(.speed(speed), given: player.clusterState)
            }
            let step = player.advance(on: cluster)
            _ = player.takeLines()
            return step
        }
        (self.player, self.trace) = (player, trace)
        hasOwnClock = cluster.hasOwnClock
        self.hadLeader = hadLeader
        reader = cluster.reader
    }

    /// Whether no node has asked for votes.
    var asksForNoVotes: Bool { !trace.contains(where: \.isVoteRequest) }

    /// Elections are in vain after this time, once 25 candidates have asked four nodes each.
    private static let vain = (time: Interval.seconds(5), requests: 100)

    /// A script without faults, at two speeds. Whatever breaks a rule in it doesn't end it.
    static let calm: String = {
        let tolerated = Property.allCases.map { "tolerate \($0.rawValue)" }
        let writes = (1...5).map { "set a \($0)" }
        let lines = ["wait leader within 60s"] + writes + ["sleep 4s", "speed 1", "sleep 1500ms"]
        return (["cluster 5"] + tolerated + lines).joined(separator: "\n")
    }()
}

extension Event {
    fileprivate var isVoteRequest: Bool {
        if case .sent(let sent) = kind { sent.message.kind == .voteRequest } else { false }
    }
}
