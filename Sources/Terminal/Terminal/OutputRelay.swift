import CNcurses
import Dispatch
import Platform
import Synchronization

/// Copies a pipe to the terminal, on a thread of its own.
///
/// A terminal may take no output for a long time, as over a stalled connection. If the main thread waited for it, the nodes'
/// events would pile up in memory.
final class OutputRelay: Sendable {
    private let pipe: PrivatePipe
    private let isWriting = Atomic<Bool>(false)
    private let ended = DispatchSemaphore(value: 0)

    /// Returns `nil` if the process can't create another pipe.
    init?() {
        guard let pipe = try? PrivatePipe() else { return nil }
        // A whole frame must fit, also that of a very large window.
        pipe.enlarge(to: 1 << 20)
        self.pipe = pipe
        DispatchQueue(label: "raft-tui.output", qos: .userInteractive).async { [self] in
            var buffer = [UInt8](repeating: 0, count: 16_384)
            while true {
                let count = read(pipe.reader, &buffer, buffer.count)
                if count < 0, errno == EINTR { continue }
                guard count > 0 else { break }
                isWriting.store(true, ordering: .relaxed)
                OutputRelay.write(buffer[..<count], to: STDOUT_FILENO)
                isWriting.store(false, ordering: .relaxed)
            }
            ended.signal()
        }
    }

    /// The descriptor to write to.
    var descriptor: Int32 { pipe.writer }

    /// True while earlier output waits in the pipe.
    var isBehind: Bool { RealTime.wait(forReadable: [pipe.reader], nanoseconds: 0)[0] != 0 }

    /// True while the terminal has yet to take some output.
    var isBusy: Bool { isBehind || isWriting.load(ordering: .relaxed) }

    /// Waits until the terminal has taken all output. The relay can't be used afterwards.
    func finish() {
        close(pipe.writer)
        ended.wait()
        close(pipe.reader)
    }

    /// Writes all bytes, unless the descriptor fails.
    static func write(_ bytes: ArraySlice<UInt8>, to descriptor: Int32) {
        var rest = bytes
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { cn_send(descriptor, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            if count < 0, errno == EAGAIN {
                // Another program has left the terminal in non-blocking mode.
                RealTime.sleep(nanoseconds: 1_000_000)
                continue
            }
            guard count > 0 else { return }
            rest = rest.dropFirst(count)
        }
    }
}
