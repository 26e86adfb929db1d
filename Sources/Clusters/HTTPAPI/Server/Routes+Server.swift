import HTTP
import KeyValue
import NIOCore
import NIOHTTP1
import NodeForHTTP
import RaftCore
import RaftEvents
import TextColumns

// Routes of the node itself: status, metrics, events and faults.

extension HTTPHandler {
    /// Lists all routes and options.
    func index(_ request: APIRequest) -> Response {
        func line(_ example: String, _ help: String) -> String { example.padded(to: 45, gap: 1) + help }
        let routes = Route.all.map { route in
            let method = route.methods[0].rawValue
            let path = route.path.replacing("{key}", with: "x") + route.example
            return line(method.padded(to: 7) + path, route.help)
        }
        let lifetime = Int(StateMachine.sessionLifetime.seconds)
        let shortest = Int(StateMachine.shortestSessionLifetime.seconds)
        let options = [
            line("?read=" + ReadMode.allCases.map(\.rawValue).joined(separator: "|"), "consistency of a read"),
            line("?limit=100&after=x", "one page of a list"),
            line("?redirect=1", "redirect to the leader"),
            line("Idempotency-Key: NAME", "apply a write once, if it is retried within \(lifetime) s"),
            line("", "above \(StateMachine.slowRateMax) named writes a second, that time falls, down to \(shortest) s"),
        ]
        let lines = ["raft-tui, node \(node.id)", ""] + routes + [""] + options
        return Response(text: lines.joined(separator: "\n") + "\n")
    }

    func status(_ request: APIRequest) async -> Response {
        let faults = await node.faults()
        let (commands, undo) = (faults.map(\.command), faults.map(\.undo))
        guard let status = await node.status() else {
            let isStarting = await node.isReadingDisk()
            let reason =
                isStarting
                ? "is still reading its disk: retry later"
                : "is down: \(faults.isEmpty ? "start it" : "run raft-tui heal")"
            let body = FaultStatus(
                error: "\(node.id) \(reason), or ask another", node: node.id, faults: commands, undo: undo,
                starting: isStarting ? true : nil, wiped: undo.contains(Command.undo.description))
            return Response(json: body, hasLines: true, status: .serviceUnavailable, headers: ["Retry-After": "1"])
        }
        let state = status.state
        let learners = Array(state.members?.learners ?? [])
        let body = NodeStatus(
            node: node.id, role: state.standing, isVoter: status.isVoter, halted: state.halted,
            excluded: state.excluded?.sentence(of: node.id), clusterID: status.clusterID.boundID,
            term: status.term, leader: state.leader,
            leaderAddress: status.leaderAddress, commit: state.commit, applied: state.applied, last: state.last,
            snapshot: state.snapshot?.index, members: state.members?.members.map(\.id) ?? [], keys: state.storeCount,
            faults: commands, undo: undo,
            firstMembers: status.firstMembers.areInForce ? Array(status.firstMembers.nodes) : nil,
            problems: status.problems.isEmpty ? nil : status.problems, answeringVoters: status.answeringVoters,
            diskHangSeconds: status.diskHangSeconds, learners: learners.isEmpty ? nil : learners,
            jointVoters: state.members.flatMap { $0.isJoint ? [Array($0.outgoing), Array($0.voters)] : nil })
        return Response(json: body, hasLines: true)
    }

    /// Makes a linearizable read, because a node that knows a leader may still be cut off from it. A node without a vote fails
    /// although it can serve, so that a rollout doesn't go on to the next node.
    func health(_ request: APIRequest) async throws -> Response {
        guard let status = await node.status() else {
            let state = await node.isReadingDisk() ? "still reading its disk" : "down"
            throw HTTPError.unavailable("\(node.id) is \(state)")
        }
        if let reason = status.state.halted ?? status.state.excluded?.sentence(of: node.id) {
            throw HTTPError.unavailable(reason)
        }
        if status.diskHangSeconds != nil { throw HTTPError.unavailable(NodeProblem.hangingDisk(of: node.id).text) }
        guard status.isVoter else {
            let problem = status.problems.first { $0.peer == node.id } ?? status.problems.first
            throw HTTPError.unavailable(
                problem?.text ?? "\(node.id) has no vote: wait until it is added and has caught up")
        }
        guard let leader = status.state.leader else {
            throw HTTPError.unavailable(
                "\(node.id) knows no leader" + (status.problems.first.map { "; \($0.text)" } ?? ""))
        }
        guard await node.call(.get(key: Bytes("/health".utf8), .readindex), once: nil).isAnswer else {
            let healing = await node.faults().first.map { "undo '\($0.command)' with raft-tui heal" }
            let advice = healing ?? "check its disk, and the links of the leader \(leader)"
            throw HTTPError.unavailable("\(node.id) can't complete a read: \(advice)")
        }
        return .done
    }

    func metricsText(_ request: APIRequest) async -> Response {
        var text = MetricsText()
        let status = await node.status()
        text.one("raft_up", .gauge, "1 while the node runs.", status == nil ? 0 : 1)
        if let status { status.write(to: &text, node: node.id) }
        text.one("log_lines_dropped_total", .counter, "Lines that standard error didn't accept.", droppedLogLines())
        metrics.write(to: &text)
        text.one("http_connections", .gauge, "Open HTTP connections.", guards.connectionCount)
        text.one("http_event_readers", .gauge, "Open event streams.", readers.count)
        text.begin("http_complaints_total", .counter, "Invalid, rejected and timed-out requests.")
        for (complaint, count) in guards.clientErrors.counts {
            text.line("http_complaints_total{kind=\"\(complaint.rawValue)\"}", count)
        }
        return Response(text: text.text, type: "text/plain; version=0.0.4; charset=utf-8")
    }

    func events(_ request: APIRequest) throws(HTTPError) -> Response {
        let headers: HTTPHeaders = ["Content-Type": ServerSentEvents.contentType, "Cache-Control": "no-store"]
        if request.http.head.method == .HEAD { return Response(headers: headers) { _ in } }
        guard let mailbox = readers.add(limits: guards.limits) else {
            var refusal = HTTPError.unavailable(
                "all \(guards.limits.readers) event streams are in use: retry later")
            refusal.complaint = .tooManyReaders
            throw refusal
        }
        // If the client disconnects before the first write, the body below never runs.
        let channel = request.channel
        channel.closeFuture.whenComplete { [readers] _ in
            mailbox.close()
            readers.remove(mailbox)
        }
        let stream = EventStream(node: node, guards: guards, workers: workers)
        return Response(headers: headers) { [readers] writer in
            defer { readers.remove(mailbox) }
            try await stream.write(to: writer, mailbox: mailbox, channel: channel)
        }
    }

    func fault(_ request: APIRequest) throws -> Route.Step {
        try checkToken(request.http.header("Authorization"))
        let body = try request.body(limits: guards.limits)
        // RFC 7240, 4.1.
        let awaitsEffect = request.http.header("Prefer")?.lowercased().contains("respond-async") != true
        return .wait { .respond(try await self.inject(body, awaitsEffect: awaitsEffect)) }
    }

    private func inject(_ body: Bytes, awaitsEffect: Bool) async throws -> Response {
        // The node waits while the line is parsed, and a longer line takes longer.
        guard body.count <= guards.limits.faultLine else {
            throw HTTPError.tooLarge("the command is too long: the limit is \(guards.limits.faultLine) bytes")
        }
        guard let line = String(validating: body, as: UTF8.self) else {
            throw HTTPError(.badRequest, "the command is not valid UTF-8: send a line such as cut 1-2")
        }
        let command = line.hasSuffix("\n") ? String(line.dropLast()) : line
        guard !command.isEmpty, command.unicodeScalars.allSatisfy({ $0.value >= 0x20 && $0.value != 0x7f }) else {
            throw HTTPError(.badRequest, "invalid command: send one line such as cut 1-2")
        }
        switch await node.perform(line: command, awaitsEffect: awaitsEffect) {
        case .done: return awaitsEffect ? .done : Response(json: ["ok": true], status: .accepted)
        case .doneWithNote(let note): return Response(json: NoteBody(note: note))
        case .failed(let reason): throw HTTPError(.badRequest, reason)
        case .undecided(let reason): throw HTTPError(.gatewayTimeout, reason)
        }
    }

    private func checkToken(_ authorization: String?) throws(HTTPError) {
        guard let token, !token.isEmpty else {
            throw HTTPError(.forbidden, "fault injection is off: start the node with --secret-file")
        }
        // The scheme's name is case-insensitive (RFC 9110, 11.1).
        let words = authorization?.split(separator: " ", maxSplits: 1) ?? []
        guard words.count == 2, words[0].lowercased() == "bearer",
            HTTPHandler.isSame(Bytes(words[1].utf8), Bytes(token.utf8))
        else {
            throw HTTPError(
                .forbidden,
                "missing or invalid token: send Authorization: Bearer TOKEN. This command prints the token: printf 'raft-tui fault' | openssl dgst -sha256 -hmac SECRET",
                headers: ["WWW-Authenticate": #"Bearer realm="raft-tui""#], complaint: .wrongSecret)
        }
    }

    /// Compares in a time that doesn't depend on how many bytes match, so that the token can't be guessed byte by byte.
    private static func isSame(_ given: Bytes, _ secret: Bytes) -> Bool {
        var difference: UInt8 = given.count == secret.count ? 0 : 1
        for (index, byte) in given.enumerated() { difference |= byte ^ secret[index % secret.count] }
        return difference == 0
    }
}

extension ClusterID {
    fileprivate var boundID: String? { isBound && number != 0 ? String(number, radix: 16) : nil }
}

extension NodeKeyframe {
    fileprivate var standing: StateWord { halted == nil ? StateWord(role) : .halted }

    /// Index of the last log entry.
    fileprivate var last: LogIndex {
        log.reduce(base?.index ?? .zero) { $0.advanced(by: $1.count) }
    }
}

extension ServedStatus {
    fileprivate func write(to text: inout MetricsText, node: NodeID) {
        text.one("raft_node", .gauge, "Number of the node.", node.rawValue)
        text.one("raft_term", .gauge, "Current term.", term.rawValue)
        text.one("raft_is_voter", .gauge, "1 if the node is a voter.", isVoter ? 1 : 0)
        text.one("raft_halted", .gauge, "1 if the node has halted for good.", state.halted == nil ? 0 : 1)
        text.one(
            "raft_disk_hang_seconds", .gauge, "Time for which the disk has hung, 0 if it works.", diskHangSeconds ?? 0)
        text.one("raft_is_leader", .gauge, "1 if the node is the leader.", state.standing == .leader ? 1 : 0)
        text.one(
            "raft_leader", .gauge, "Number of the leader, 0 if unknown.", state.leader?.rawValue ?? 0)
        text.one("raft_commit_index", .gauge, "Commit index.", state.commit.rawValue)
        text.one("raft_applied_index", .gauge, "Index of the last applied entry.", state.applied.rawValue)
        text.one("raft_last_index", .gauge, "Index of the last log entry.", state.last.rawValue)
        text.one("raft_durable_index", .gauge, "Index of the last entry on disk.", state.durable.rawValue)
        text.one(
            "raft_snapshot_index", .gauge, "Index of the last entry in the snapshot.",
            state.snapshot?.index.rawValue ?? 0)
        text.one("raft_members", .gauge, "Number of members.", state.members?.members.count ?? 0)
        text.one("raft_keys", .gauge, "Number of keys.", state.storeCount)
        text.one("raft_messages_sent_total", .counter, "Raft messages sent.", counters.messagesSent)
        text.one("raft_messages_received_total", .counter, "Raft messages received.", counters.messagesReceived)
        text.one("raft_syncs_total", .counter, "Log syncs.", counters.syncs)
        text.one("raft_entries_written_total", .counter, "Log entries written.", counters.entriesWritten)
        text.one("raft_elections_won_total", .counter, "Elections won.", counters.elections)
    }
}
