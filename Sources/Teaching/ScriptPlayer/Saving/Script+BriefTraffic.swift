import KeyValue
import RaftCore
import RaftEvents
import Script

extension Script {
    /// The number of writes with which each load is repeated.
    private static let writesOfLoad: Int64 = 50

    /// The script with only the beginning of each load, so that a run is restored quickly, however long its traffic was.
    /// A load that never ends runs again after the last line.
    package var withBriefTraffic: Script {
        var script = self
        script.statements = []
        var running: (start: Statement, timeLeft: Interval)?
        var interrupted: Statement?
        for statement in statements {
            var kinds = [statement.kind]
            switch (statement.kind, running) {
            case (.command(.load(let load?)), _):
                let time = Interval.microseconds(Script.writesOfLoad * 1_000_000 / Int64(max(1, load.rate)))
                (running, interrupted) = ((statement, time), nil)
            case (.command(.load(nil)), _):
                if interrupted != nil { kinds = [] }
                (running, interrupted) = (nil, nil)
            case (.sleep(let pause), let load?) where pause > load.timeLeft:
                kinds = [.sleep(load.timeLeft), .command(.load(nil)), .sleep(pause - load.timeLeft)]
                (running, interrupted) = (nil, load.start)
            case (.sleep(let pause), let load?): running?.timeLeft = load.timeLeft - pause
            default: break
            }
            script.statements += kinds.map { Statement(line: statement.line, kind: $0) }
        }
        if let interrupted { script.statements.append(interrupted) }
        return script
    }
}
