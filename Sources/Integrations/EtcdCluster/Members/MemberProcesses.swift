import NIOCore
import NIOPosix
import Platform
import RaftCore
import Synchronization

/// The processes of etcd's members. They end with this process, even if it is killed: all belong to the watchdog's process
/// group.
final class MemberProcesses: Sendable {
    private let program: EtcdProgram
    private let loop: any EventLoop
    private let watchdog: Watchdog
    private let members = Mutex<[NodeID: Member]?>([:])

    private struct Member {
        var process: pid_t
        var log: String
        var exit: EventLoopPromise<MemberExit>
    }

    /// The first signal ends only etcd, because the directory is removed after the members have stopped writing to it.
    /// The last signal ends the script, too. A suspended process handles signals only after it continues.
    private static let ending = "kill -HUP 0; kill -CONT 0; rm -rf -- \"$@\"; kill -KILL 0"

    /// Starts the watchdog.
    ///
    /// - Parameter directory: A temporary directory, removed when the members end.
    init(_ program: EtcdProgram, loop: any EventLoop, removing directory: String? = nil) throws(EtcdFailure) {
        precondition(directory?.contains("/raft-tui-") != false, "only a directory of our own may be removed")
        (self.program, self.loop) = (program, loop)
        do throws(SystemError) {
            watchdog = try Watchdog(
                Self.ending, directory.map { [$0] } ?? [], environment: EtcdProgram.environment())
        } catch {
            throw EtcdFailure("can't start /bin/sh: \(error)")
        }
    }

    deinit { end() }

    /// Starts a member.
    ///
    /// - Parameter log: The file for its output, which is emptied first.
    /// - Returns: How the process ended, when it has.
    func start(
        _ node: NodeID, arguments: [String], log: String
    ) throws(EtcdFailure) -> EventLoopFuture<MemberExit> {
        let (exitPipe, exit) = try members.withLock {
            members throws(EtcdFailure) -> (Int32, EventLoopPromise<MemberExit>) in
            guard members != nil, members?[node] == nil else { throw EtcdFailure("\(node) is running") }
            do throws(SystemError) {
                let (process, exitPipe) = try spawn(arguments, log: log)
                let exit = loop.makePromise(of: MemberExit.self)
                members?[node] = Member(process: process, log: log, exit: exit)
                return (exitPipe, exit)
            } catch {
                throw EtcdFailure("can't start \(program.path) for \(node), log \(log): \(error)")
            }
        }
        // Only the member has the writing end, so the pipe closes when the member ends.
        NIOPipeBootstrap(group: loop).takingOwnershipOfDescriptor(input: exitPipe)
            .flatMap(\.closeFuture)
            .whenComplete { _ in self.reap(node) }
        return exit.futureResult
    }

    private func spawn(_ arguments: [String], log: String) throws(SystemError) -> (process: pid_t, exitPipe: Int32) {
        let output = open(log, O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0o600)
        guard output >= 0 else { throw SystemError() }
        let pipe = try PrivatePipe()
        defer { for descriptor in [output, pipe.writer] { close(descriptor) } }
        do throws(SystemError) {
            let process = try ChildProcess.start(
                program.path, arguments, environment: EtcdProgram.environment(),
                descriptors: [nil, output, output, pipe.writer], group: watchdog.process)
            return (process, pipe.reader)
        } catch {
            close(pipe.reader)
            throw error
        }
    }

    /// Collects the exit status of a process that has closed its descriptors, and is about to end.
    private func reap(_ node: NodeID) {
        let end = members.withLock { members -> (Member, Int32)? in
            guard let member = members?[node] else { return nil }
            var code: Int32 = 0
            guard waitpid(member.process, &code, WNOHANG) != 0 else {
                loop.scheduleTask(in: .milliseconds(2)) { self.reap(node) }
                return nil
            }
            members?[node] = nil
            return (member, code)
        }
        guard let (member, code) = end else { return }
        member.exit.succeed(MemberExit(code, log: Self.end(ofFile: member.log)))
    }

    /// Whether a member's process exists, even if it is suspended.
    func isRunning(_ node: NodeID) -> Bool { members.withLock { $0?[node] != nil } }

    /// Kills members without warning. The result of ``start(_:arguments:log:)`` shows when each has ended.
    func kill(_ nodes: some Sequence<NodeID>) { send(SIGKILL, to: nodes) }

    /// Suspends members.
    func pause(_ nodes: some Sequence<NodeID>) { send(SIGSTOP, to: nodes) }

    /// Resumes suspended members.
    func resume(_ nodes: some Sequence<NodeID>) { send(SIGCONT, to: nodes) }

    /// Sends a signal while it holds the lock, because the ID of a process that has ended may soon belong to another
    /// program.
    private func send(_ signal: Int32, to nodes: some Sequence<NodeID>) {
        members.withLock { members in
            for node in nodes { if let member = members?[node] { Platform.kill(member.process, signal) } }
        }
    }

    /// Ends all members and the watchdog. Blocks until they have ended: some milliseconds, or longer with a temporary
    /// directory.
    func end() {
        guard
            let members = members.withLock({ members in
                defer { members = nil }
                return members
            })
        else { return }
        for member in members.values { Platform.kill(member.process, SIGKILL) }
        watchdog.end()
        for member in members.values {
            member.exit.succeed(MemberExit(ChildProcess.wait(for: member.process), log: ""))
        }
    }

    /// Returns the last 64 KB of a file.
    private static func end(ofFile path: String) -> String {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return "" }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        let start = max(0, lseek(file, 0, SEEK_END) - off_t(bytes.count))
        let count = pread(file, &bytes, bytes.count, start)
        let text = bytes.prefix(max(0, count))
        // If the file is longer, its first line here is incomplete.
        return String(decoding: start == 0 ? text : text.drop { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    }
}
