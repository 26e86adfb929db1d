import Essentials
import NIOCore
import NIOPosix
import Platform
import RaftCore

/// A node's process, with all processes that it starts. They end together, also if this program is killed.
final class ProgramProcess {
    let process: pid_t
    private let watchdog: Watchdog
    private let channel: any Channel
    private let memoryCheck: RepeatedTask

    /// The limits keep a mistake from taking the machine along: size of files, open files.
    private static let limits = "ulimit -f 2097152; ulimit -n 1024; exec \"$@\""
    /// The most gigabytes of memory that a node may use. The system's own limit would also count memory that a program
    /// only reserves, as Java and AddressSanitizer do.
    private static let memoryMax = 4
    /// The most bytes that wait for a node that doesn't read.
    static let waitingBytesMax = 64 << 20

    /// Starts a node.
    ///
    /// - Parameters:
    ///   - handle: Called for each line that it prints to its standard output (`true`) or standard error.
    ///   - end: Called with the process's number when its standard output was closed, because it has ended.
    static func start(
        _ command: ProgramCommand, data: String, clock: NodeClock?, on loop: any EventLoop,
        _ handle: @escaping (LineReader.Line, Bool) -> Void, end: @escaping (pid_t) -> Void
    ) throws(SystemError) -> EventLoopFuture<ProgramProcess> {
        let (input, output, errors) = (try PrivatePipe(), try PrivatePipe(), try PrivatePipe())
        var environment = command.sandbox == nil ? ProcessInfo.processInfo.environment : Sandbox.environment
        environment["RAFT_DATA"] = data
        let ownEnvironment = environment
        environment.merge(clock?.environment ?? [:]) { "\($0):\($1)" }
        let confinement = command.sandbox?.words(data: data, shared: clock?.files ?? []) ?? []
        let process: pid_t
        defer { for end in [input.reader, output.writer, errors.writer] { close(end) } }
        process = try ChildProcess.start(
            "/bin/sh", ["-c", limits, "raft-tui-node"] + confinement + command.words, environment: environment,
            descriptors: [input.reader, output.writer, errors.writer])
        let watchdog = try Watchdog("kill -s KILL -- \"-$1\"", ["\(process)"], environment: ownEnvironment)
        let reader = NIOLoopBound(LineReader { handle($0, true) }, eventLoop: loop)
        let errorReader = NIOLoopBound(
            LineReader(handledMax: LineReader.wordsMax) { handle($0, false) }, eventLoop: loop)
        let (lines, ended) = (NIOLoopBound(handle, eventLoop: loop), NIOLoopBound(end, eventLoop: loop))
        NIOPipeBootstrap(group: loop).channelInitializer { channel in
            channel.eventLoop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(errorReader.value) }
        }.takingOwnershipOfDescriptor(input: errors.reader).whenFailure { _ in }
        return NIOPipeBootstrap(group: loop).channelInitializer { channel in
            channel.eventLoop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(reader.value) }
        }.takingOwnershipOfDescriptors(input: output.reader, output: input.writer).map { channel in
            channel.closeFuture.whenComplete { _ in ended.value(process) }
            let memoryCheck = loop.scheduleRepeatedTask(initialDelay: .zero, delay: .milliseconds(200)) { check in
                guard memory(of: process) > memoryMax << 30 else { return }
                check.cancel()
                kill(-process, SIGKILL)
                lines.value(.whole(Array("it used more than \(memoryMax) GB of memory".utf8)), false)
            }
            return ProgramProcess(process: process, watchdog: watchdog, channel: channel, memoryCheck: memoryCheck)
        }
    }

    private init(process: pid_t, watchdog: Watchdog, channel: any Channel, memoryCheck: RepeatedTask) {
        (self.process, self.watchdog) = (process, watchdog)
        (self.channel, self.memoryCheck) = (channel, memoryCheck)
    }

    /// Returns the bytes of memory that a process and those that it has started use. Only Linux knows them.
    private static func memory(of process: pid_t) -> Int {
        func numbers(_ file: String) -> [Int] {
            let text = (try? String(contentsOfFile: "/proc/\(process)/\(file)", encoding: .utf8)) ?? ""
            return text.split(separator: " ").compactMap { Int($0) }
        }
        // The second number counts the pages in memory, and the third those of them that belong to files.
        let pages = numbers("statm")
        guard pages.count > 2 else { return 0 }
        return numbers("task/\(process)/children").reduce((pages[1] - pages[2]) * Int(getpagesize())) {
            $0 + memory(of: pid_t($1))
        }
    }

    /// Writes a line to the node's standard input. Returns false if too much waits there already.
    func write(_ line: [UInt8]) -> Bool {
        let waiting = (try? channel.syncOptions?.getOption(.bufferedWritableBytes)) ?? 0
        guard waiting < ProgramProcess.waitingBytesMax else { return false }
        var buffer = channel.allocator.buffer(capacity: line.count + 1)
        buffer.writeBytes(line)
        buffer.writeInteger(UInt8(ascii: "\n"))
        channel.writeAndFlush(buffer, promise: nil)
        return true
    }

    func pause() { kill(-process, SIGSTOP) }

    func resume() { kill(-process, SIGCONT) }

    /// Whether the process exists and hasn't ended by itself.
    var isRunning: Bool {
        var information = siginfo_t()
        return waitid(P_PID, id_t(process), &information, WEXITED | WNOHANG | WNOWAIT) == 0
            && information.si_signo == 0
    }

    /// Kills the node and all that it has started. Returns its exit status as `waitpid` reports it.
    @discardableResult
    func end() -> Int32 {
        memoryCheck.cancel()
        // The process stays a zombie until it is waited for, so that its group can't belong to another program yet.
        kill(-process, SIGKILL)
        watchdog.end()
        channel.close(promise: nil)
        return ChildProcess.wait(for: process)
    }

    /// Whether processes that the ended node has started still exist. Large ones take some time to free their memory.
    var hasChildren: Bool { kill(-process, 0) == 0 }
}
