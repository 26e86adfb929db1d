import ClusterControl
import Platform
import RaftEvents
import Terminal

/// A signal that ends the program. It is thrown, so that all callers clean up first.
package struct Interruption: Error {
    package let signal: Int32

    package init(signal: Int32) { self.signal = signal }

    /// Ends the process by the signal. A shell ends its loop or script only then, not after an exit status of 130.
    package func endProcess() -> Never {
        Platform.signal(signal, SIG_DFL)
        raise(signal)
        // The first process of a container doesn't die of signals.
        exit(128 + signal)
    }
}

extension SignalPipe {
    /// Handles the signals that end the program. Must be created before a cluster creates its temporary directory, so
    /// that an interrupt or a closed output pipe doesn't leave the directory behind.
    package convenience init() {
        signal(SIGPIPE, SIG_IGN)
        // Under `nohup`, the program must outlive its terminal.
        let ignoresHangup = signal(SIGHUP, SIG_IGN) != nil
        self.init([SIGINT, SIGQUIT, SIGTERM] + (ignoresHangup ? [] : [SIGHUP]))
    }

    /// Throws an ``Interruption`` if a signal has arrived.
    package func check() throws {
        if let signal = takeSignals().first { throw Interruption(signal: signal) }
    }
}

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
