import CommandLineIO
import Dispatch
import Explanations
import NodeForHTTP
import Platform
import RaftCore
import RaftEvents
import Synchronization

/// The log of a node process, on standard error: starts and failures, changes of role, term or leader, injected faults,
/// and closed connections. Each line is a fixed message, with the variable parts as its metadata.
package final class Journal: Sendable {
    private let id: NodeID
    /// Whether the node was started with addresses of other nodes.
    private let hasPeers: Bool
    private let state = Mutex(State())
    private let lines: LogQueue

    private struct State {
        var failure: String?
        var reported: ServerState?
        var closedConnections: [String: Int64] = [:]
    }

    /// Seconds without a reason for a closed connection after which it is logged again. Rejected nodes retry sooner.
    private static let repeatSeconds: Int64 = 60
    private static let reasonsMax = 256

    /// Creates the log of the node `id`.
    package init(id: NodeID, hasPeers: Bool) {
        self.id = id
        self.hasPeers = hasPeers
        lines = LogQueue(write: Console.tryToWriteError) { count in
            Journal.line("warning \(id): count=\(count) [raft_tui] log lines dropped", at: time(nil))
        }
    }

    /// The number of lines that were lost because standard error didn't accept them.
    package var droppedLineCount: Int { lines.droppedCount }

    /// Waits for at most a second until all lines are written.
    package func flush() { lines.flush(within: .seconds(1)) }

    /// Why the node can't start or has failed; `nil` while it is healthy.
    package var failure: String? { state.withLock(\.failure) }

    /// Logs a message at the level `info`.
    package func log(_ message: String, _ metadata: [String: String] = [:]) {
        write("info", metadata, "raft_tui", message)
    }

    /// Logs a problem that the operator may have to solve, at the level `warning`.
    package func warn(_ message: String, _ metadata: [String: String] = [:]) {
        write("warning", metadata, "raft_tui", message)
    }

    /// Logs a warning of the HTTP server.
    package func warnOfClients(_ message: String, _ metadata: [String: String]) {
        write("warning", metadata, "HTTPAPI", message)
    }

    private func write(_ level: String, _ metadata: [String: String], _ source: String, _ message: String) {
        let details = metadata.sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }.joined()
        lines.add { [id, now = time(nil)] in Journal.line("\(level) \(id):\(details) [\(source)] \(message)", at: now) }
    }

    private static func line(_ text: String, at seconds: Int) -> String {
        "\(LocalTime.local(seconds, "%Y-%m-%dT%H:%M:%S%z")) \(text)\n"
    }

    /// Logs what happened to the node.
    package func log(_ report: ServerReport) {
        switch report {
        case .ordered(let line): log("fault injected over HTTP", ["command": "\(line)"])
        case .started(let started):
            let entries = started.log.reduce(0) { $0 + $1.count }
            var metadata = ["entries": "\(entries)"]
            if let port = started.port { metadata["port"] = "\(port)" }
            log("node started", metadata)
            for repair in started.repairs { warn("log repaired", ["repair": "\(repair)"]) }
            if hasPeers, started.members?.members.map(\.id) == [id] {
                warn("only member of its cluster, although --peers names others: run raft-tui status for what to do")
            }
        // Not logged, because a node without a leader asks for pre-votes again and again.
        case .state(let new) where new.role == .precandidate: break
        case .state(let new):
            guard isNew(new) else { return }
            var metadata = ["role": "\(new.role.rawValue)", "term": "\(new.term)"]
            if let leader = new.leader { metadata["leader"] = "\(leader)" }
            log("state changed", metadata)
        case .noticed(let event): warn("cluster problem", ["event": event.explanation.sentence])
        case .problem(let problem):
            warn(problem.peer == id ? "problem with this node" : "problem with a peer", ["problem": problem.text])
        case .hungUp(let reason): if isNew(reason) { warn("connection closed", ["reason": "\(reason)"]) }
        case .failed(let reason):
            state.withLock { $0.failure = $0.failure ?? reason }
            // Wake the main thread, which waits for signals.
            kill(getpid(), SIGTERM)
        }
    }

    private func isNew(_ new: ServerState) -> Bool {
        state.withLock { state in
            defer { state.reported = new }
            return state.reported != new
        }
    }

    private func isNew(_ reason: String) -> Bool {
        let now = Int64(time(nil))
        return state.withLock { state in
            if state.closedConnections.count >= Journal.reasonsMax { state.closedConnections = [:] }
            let last = state.closedConnections.updateValue(now, forKey: reason)
            return last.map { now - $0 >= Journal.repeatSeconds } ?? true
        }
    }
}
