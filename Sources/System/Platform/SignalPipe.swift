import Synchronization

/// Signals as bytes in a pipe: the signal handler writes the signal's number, and the event loop reads it.
package final class SignalPipe {
    /// The end of the pipe to read from.
    package let descriptor: Int32
    private let writer: Int32
    private let numbers: [Int32]
    /// The descriptor that signal handlers write to. It is global because a handler can't capture anything.
    private static let target = Atomic<Int32>(-1)
    private static let secondsToEnd = Atomic<UInt32>(0)

    /// Handles these signals from now on. Only one ``SignalPipe`` can exist at a time.
    ///
    /// - Parameters:
    ///   - secondsToEnd: The time that the process has to end after a signal that asks for it; 0 for no limit.
    ///   - whenOver: Called when that time is over, even if all threads are blocked.
    package init(
        _ numbers: [Int32], secondsToEnd: UInt32 = 0,
        whenOver: @escaping @convention(c) (Int32) -> Void = { _ in _exit(0) }
    ) {
        self.numbers = numbers
        let pipe = PrivatePipe.forWaking()
        (descriptor, writer) = (pipe.reader, pipe.writer)
        SignalPipe.target.store(writer, ordering: .sequentiallyConsistent)
        SignalPipe.secondsToEnd.store(secondsToEnd, ordering: .sequentiallyConsistent)
        if secondsToEnd > 0 { signal(SIGALRM, whenOver) }
        for number in numbers {
            signal(number) { number in
                let before = errno
                let seconds = SignalPipe.secondsToEnd.load(ordering: .sequentiallyConsistent)
                let asksForEnd = number != SIGWINCH && number != SIGTSTP && number != SIGCONT
                if seconds > 0, asksForEnd { alarm(seconds) }
                var byte = UInt8(truncatingIfNeeded: number)
                _ = write(SignalPipe.target.load(ordering: .sequentiallyConsistent), &byte, 1)
                errno = before
            }
        }
    }

    /// Returns the numbers of the signals since the last call.
    package func takeSignals() -> [Int32] {
        var bytes = [UInt8](repeating: 0, count: 64)
        let count = read(descriptor, &bytes, bytes.count)
        return count > 0 ? bytes[..<count].map(Int32.init) : []
    }

    /// Restores the default actions. SIGHUP is ignored instead, so that the process can clean up after its terminal has
    /// closed.
    package func restore() {
        for number in numbers { signal(number, number == SIGHUP ? SIG_IGN : SIG_DFL) }
    }
}

/// A signal that ends the program. It is thrown, so that all callers clean up first.
package struct Interruption: Error {
    package let signal: Int32

    package init(signal: Int32) { self.signal = signal }

    /// Ends the process by the signal. A shell ends its loop or script only then, not after an exit status of 130.
    package func endProcess() -> Never {
        restoreDefaultAction(of: signal)
        raise(signal)
        // The first process of a container doesn't die of signals.
        exit(128 + signal)
    }
}

/// Outside ``Interruption``, whose property hides the C function.
private func restoreDefaultAction(of number: Int32) { signal(number, SIG_DFL) }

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
