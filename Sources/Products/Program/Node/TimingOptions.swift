import ArgumentParser
import RaftCore
import RaftEvents
import Script

/// Raft's timing on the command line of a node. All nodes of a cluster should have the same.
struct TimingOptions: ParsableArguments {
    // The default is long enough for processes that share a busy machine, and short enough that a class waits less than
    // a second for a leader.
    @Option(
        help: """
            How long a node waits for its leader before it starts an election. 200ms is short for 200ms..400ms. Use more \
            if the disks or the network are slow.
            """)
    var electionTimeout = ElectionTimeout(range: .milliseconds(200) ... .milliseconds(400))

    @Option(help: "How often a leader sends heartbeats: at least three times within the shortest election timeout.")
    var heartbeat = Interval.milliseconds(50)

    func validate() throws {
        let shortest = electionTimeout.range.lowerBound
        guard heartbeat * 3 > shortest else { return }
        throw ValidationError(
            """
            --heartbeat \(DurationText.text(of: heartbeat)) is too long for --election-timeout \(electionTimeout): three heartbeats must fit into \
            \(DurationText.text(of: shortest)), or a lost message starts an election.
            """)
    }
}

/// An election timeout on the command line.
struct ElectionTimeout: ExpressibleByArgument, CustomStringConvertible {
    let range: ClosedRange<Interval>

    init(range: ClosedRange<Interval>) { self.range = range }

    init?(argument: String) {
        guard let given = Value.durations(argument) else { return nil }
        range = given.lowerBound...(given.lowerBound == given.upperBound ? given.lowerBound * 2 : given.upperBound)
        guard Command.timers.contains(range.lowerBound), Command.timers.contains(range.upperBound) else { return nil }
    }

    var description: String {
        "\(DurationText.text(of: range.lowerBound))..\(DurationText.text(of: range.upperBound))"
    }
}
