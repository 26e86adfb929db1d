import ArgumentParser
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import GoLab
import RaftEvents
import TerminalSession
import TraceFiles

/// `raft-tui replay`: opens a trace in the dashboard.
struct ReplayTrace: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Open a trace in the dashboard, at the first broken property.",
        discussion: """
            If no property is broken, it opens where a recorded test has failed, or else at the beginning. \
            Space starts and stops it, [ and ] change its speed, and r r returns to the beginning. The trace can have \
            \(bytesMax >> 20) MiB. Exit status: 2 if the trace can't be read.
            """)

    @Argument(help: "The trace that --trace wrote.", completion: .file())
    var file: String

    @Option(help: "A fixed speed, from 1/1000 to 4, instead of the automatic pace.")
    var speed: Speed?

    @OptionGroup var screen: ScreenOptions

    /// All events are in memory.
    private static let bytesMax = 512 << 20

    /// Whether the events can be followed at their original speed. Those of etcd can, because its timeouts are long.
    private static func isSlow(_ events: [Event]) -> Bool {
        if case .began(let began)? = events.first?.kind { began.engine != nil } else { false }
    }

    func run() throws {
        IgnoredOptions("--speed", if: screen.plain, because: "--plain prints all events at once").report()
        var events: [Event] = []
        var end = TraceEnd()
        let trace = try TraceReader.read(file, bytesMax: ReplayTrace.bytesMax) { event in
            if !screen.plain { end.add(event) }
            events.append(event)
        }
        end.flush()
        // Text can be read at any pace, so without a screen the replay doesn't stop at a broken property.
        let stop = screen.plain ? events.last?.sequence : end.firstViolation ?? events.lastMoment?.sequence
        let rate = screen.plain ? 1 : speed?.rate ?? (ReplayTrace.isSlow(events) ? 1 : 0.1)
        let replay = Replay(events, stoppingAt: stop, speed: rate)
        let source: ClusterSource = { request in
            guard request.beginning == nil else {
                throw Failure("a replay has no lessons: start raft-tui without a trace")
            }
            return replay
        }
        var options = screen.session(on: source)
        options.replay = (replay, end)
        options.speed = ClockSpeed(rate: rate, isAutomatic: speed?.rate == nil)
        options.warning = trace.cut
        try TerminalSession.run(options)
    }
}
