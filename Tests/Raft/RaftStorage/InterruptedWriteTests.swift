import TestSupport
import Dispatch
import Platform
import Synchronization
import Testing

@testable import RaftStorage

/// The number of signals received.
private let signals = Atomic<Int>(0)

/// Writes that the system doesn't finish at once.
struct InterruptedWriteTests {
    @Test("a write that is cut short or interrupted by signals continues until everything is written")
    func interrupted() throws {
        let directory = try TemporaryDirectory()
        // A pipe accepts what fits and then blocks its writer, which a file never does.
        let path = directory.path + "/pipe"
        #expect(mkfifo(path, 0o600) == 0)
        let reader = open(path, O_RDONLY | O_NONBLOCK)
        defer { close(reader) }
        let bytes = (0..<300_000).map { UInt8(truncatingIfNeeded: $0 / 7) }
        let writer = Writer(path: path, bytes: bytes)
        writer.start()
        for round in 1...5 {
            writer.waitUntilItWaits()
            writer.interrupt()
            while signals.load(ordering: .sequentiallyConsistent) < round, !writer.isOver {}
        }
        var read: [UInt8] = []
        while true {
            let isOver = writer.isOver
            var buffer = [UInt8](repeating: 0, count: 65_536)
            let count = Platform.read(reader, &buffer, buffer.count)
            if count > 0 { read += buffer.prefix(count) } else if isOver { break }
        }
        #expect(writer.hasWritten)
        #expect(read.count == bytes.count)
        let isWhole = read == bytes
        #expect(isWhole)
    }
}

/// A thread that writes to a pipe.
private final class Writer: Sendable {
    private let path: String
    private let bytes: [UInt8]
    private let state = Mutex((directory: "", hasWritten: false, isOver: false))
    // Written before `start` returns, and only read after that.
    private nonisolated(unsafe) var thread: pthread_t?

    init(path: String, bytes: [UInt8]) {
        self.path = path
        self.bytes = bytes
    }

    var hasWritten: Bool { state.withLock { $0.hasWritten } }

    var isOver: Bool { state.withLock { $0.isOver } }

    /// Starts the thread, and handles the signal that interrupts its writes.
    func start() {
        var action = sigaction()
        let handler: @convention(c) (Int32) -> Void = { _ in signals.add(1, ordering: .sequentiallyConsistent) }
        #if os(Linux)
            action.__sigaction_handler.sa_handler = handler
        #else
            action.__sigaction_u.__sa_handler = handler
        #endif
        sigaction(SIGUSR2, &action, nil)
        DispatchQueue(label: "writer").async { self.run() }
        while state.withLock({ $0.directory }).isEmpty {}
    }

    private func run() {
        var unblocked = sigset_t()
        sigemptyset(&unblocked)
        sigaddset(&unblocked, SIGUSR2)
        pthread_sigmask(SIG_UNBLOCK, &unblocked, nil)
        thread = pthread_self()
        var name = [CChar](repeating: 0, count: 256)
        let length = readlink("/proc/thread-self", &name, name.count)
        let directory = name.prefix(max(0, length)).map { UInt8(bitPattern: $0) }
        state.withLock { $0.directory = "/proc/" + String(decoding: directory, as: UTF8.self) }
        let pipe = open(path, O_WRONLY)
        let hasWritten = writeAll(bytes) { start, count, _ in write(pipe, start, count) }
        close(pipe)
        state.withLock {
            $0.hasWritten = hasWritten
            $0.isOver = true
        }
    }

    /// Returns when the thread is blocked by the system, or has ended.
    func waitUntilItWaits() {
        let file = state.withLock { $0.directory } + "/stat"
        while !isOver {
            let descriptor = open(file, O_RDONLY)
            var buffer = [UInt8](repeating: 0, count: 256)
            let count = read(descriptor, &buffer, buffer.count)
            close(descriptor)
            // "number (name) state …"
            let text = String(decoding: buffer.prefix(max(0, count)), as: UTF8.self)
            if text.split(separator: ")").last?.hasPrefix(" S") != false { return }
        }
    }

    func interrupt() { if let thread, !isOver { pthread_kill(thread, SIGUSR2) } }
}
