import Platform
import RaftEvents

extension Cluster {
    /// Runs the event loop of a subcommand without a user. Throws an ``Interruption`` if a signal arrives.
    package func run<Result>(until signals: SignalPipe, _ handle: ([Event]) throws -> LoopStep<Result>) throws -> Result
    {
        try run(orReadable: signals.descriptor) { events in
            let step = try handle(events)
            try signals.check()
            return step
        }
    }
}
