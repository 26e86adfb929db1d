import ByteCoding
import DequeModule
import KeyValue
import RaftCore
import RaftEvents

/// One Raft node as a value: its Raft state, its state machine with the client sessions, and the clients that wait for
/// replies.
///
/// A host passes in events with ``handle(_:at:into:)`` and carries out the ``Effects``. The live cluster and the
/// simulator host the same value, so that what tests show in the simulator holds in the live cluster.
package struct Node: Sendable {
    package private(set) var raft: Raft
    package internal(set) var machine = StateMachine()
    /// The index of the last applied entry.
    package internal(set) var applied = LogIndex.zero
    /// Whether a follower applies committed entries in ``apply(at:into:)``, not in ``handle(_:at:into:)``. The host
    /// calls it when the step's write and messages are on their way: the leader waits for the follower's
    /// acknowledgement, but nothing waits for its state machine.
    package var appliesLater = false
    /// The reason why the disk failed; `nil` while it works. After a failure, the node rejects client requests and
    /// ignores all other input.
    package private(set) var diskFailure: String?

    /// When this leader last added a tick to a command (``SessionCommand/isTick``) or began to lead, and its term then.
    private var lastTick: (term: Term, at: Instant)?
    private var writes = WaitingWrites()
    private var reads: [RequestID: Request] = [:]
    /// Reads that can be answered once `index` is applied.
    private var confirmedReads: [(id: RequestID, index: LogIndex)] = []
    private var output = Output(isObserved: false)
    /// The snapshot that is being written.
    var writing: SnapshotWriting?
    package var isWritingSnapshot: Bool { writing != nil }
    /// The leader's snapshot that was received in this step.
    var arrived: ArrivedSnapshot?
    /// The last entry of a snapshot that was too large to keep. Entries are counted from there until the next attempt,
    /// as if it had been kept.
    var tooLarge: LogIndex?
    var recovery = StoreRecovery()

    /// Creates a node that has just started and has applied nothing.
    package init(raft: Raft) { self.raft = raft }

    /// Creates a node that has just started. `machine` is the state in the snapshot on its disk.
    package init(raft: Raft, machine: StateMachine) {
        self.raft = raft
        self.machine = machine
        applied = raft.snapshot?.last.index ?? .zero
    }

    /// The time at which the host must pass in ``Input/deadline``.
    package var deadline: Instant? { diskFailure == nil ? raft.deadline : nil }

    /// The facts that decide what a ``Replica`` does next.
    struct Glance: Hashable, Sendable {
        let term: Term
        let deadline: Instant?
        let commit: LogIndex
        let isLeader, isVoter, isHalted, hasUnapplied, hasFailed: Bool
        /// The index of the latest configuration if it is committed, and zero otherwise.
        let committedChange: LogIndex
        let incarnation: Incarnation
        let electorate: NodeSet
        let isEmpty, hasEntriesOnDisk, isStoreRecovered: Bool
    }

    /// This is `mutating`, so that an optional node is read in place.
    mutating func glance() -> Glance {
        let change = raft.configurations.latestIndex
        return Glance(
            term: raft.currentTerm, deadline: deadline, commit: raft.commitIndex, isLeader: raft.isLeader,
            isVoter: raft.isVoter, isHalted: raft.violation != nil, hasUnapplied: hasUnapplied,
            hasFailed: diskFailure != nil, committedChange: change <= raft.commitIndex ? change : .zero,
            incarnation: raft.incarnation, electorate: raft.configuration.electorate,
            isEmpty: raft.log.lastIndex == .zero, hasEntriesOnDisk: raft.durableIndex > .zero,
            isStoreRecovered: recovery.isComplete)
    }

    /// Handles one input at the time `now`, and adds the resulting work to `effects`.
    package mutating func handle(_ input: NodeInput, at now: Instant, into effects: inout Effects) {
        guard diskFailure == nil else { return rejectRequests(input, into: &effects) }
        switch input {
        case .raft(let input): step(input, at: now, &effects)
        case .requests(let requests): handle(requests, at: now, &effects)
        case .takeSnapshot: takeSnapshot(keeping: nil, &effects)
        case .snapshotWritten(let outcome): finishSnapshot(outcome, at: now, &effects)
        case .snapshotArrived(let snapshot): install(snapshot, at: now, &effects)
        case .diskFailed(let reason): failDisk(reason, &effects)
        }
    }

    /// Changes the settings from the next step on.
    package mutating func adopt(_ settings: Settings) { raft.adopt(settings) }

    mutating func replaceFirstMembers(by first: Configuration) { raft.replaceFirstMembers(by: first) }

    mutating func replaceIncarnation(by new: Incarnation) { raft.replaceIncarnation(by: new) }

    // MARK: - Steps

    mutating func step(_ input: Input, at now: Instant, _ effects: inout Effects) {
        let wasLeader = raft.isLeader
        output.clear()
        output.isObserved = effects.isObserved
        raft.handle(input, at: now, into: &output)
        if !recovery.isComplete { recovery.note(input, applied: applied, raft) }
        for observation in output.observations { effects.events.append(.raft(observation)) }
        if let write = output.write {
            // One input causes at most one write: a second would overwrite the first.
            precondition(effects.write == nil, "an input leads to two writes, \(write.number) being the second")
            effects.write = write
        }
        effects.messages.append(contentsOf: output.messages)
        effects.snapshotTasks.append(contentsOf: output.snapshotTasks)
        if let image = output.installed { restore(image, &effects) }
        for answer in output.reads { handle(answer, &effects) }
        if raft.violation != nil {
            releaseClients(&effects)
        } else if wasLeader, !raft.isLeader {
            releaseWrites(&effects)
        }
        if !appliesLater || raft.isLeader { finishStep(&effects) }
    }

    /// Reports that this step goes against `rule`, which is off.
    func skip(_ rule: Rule, _ effects: inout Effects) {
        if effects.isObserved { effects.events.append(.raft(.skipped(Skipped(rule)))) }
    }

    /// Whether ``apply(at:into:)`` has anything to do.
    package var hasUnapplied: Bool {
        diskFailure == nil && raft.violation == nil
            && (applied < raft.commitIndex || confirmedReads.contains { $0.index <= applied })
    }

    /// Applies the entries that were postponed because of ``appliesLater``, and answers the reads that wait for them.
    package mutating func apply(at now: Instant, into effects: inout Effects) {
        guard diskFailure == nil else { return }
        finishStep(&effects)
    }

    private mutating func finishStep(_ effects: inout Effects) {
        applyCommitted(&effects)
        if !recovery.isComplete { recovery.note(applied: applied, raft) }
        answerConfirmedReads(&effects)
        takeSnapshotIfDue(&effects)
    }

    /// Handles client requests. Writes are appended together. Reads share the rounds in which a majority confirms the
    /// leader.
    private mutating func handle(_ requests: [ClientRequest], at now: Instant, _ effects: inout Effects) {
        if let violation = raft.violation {
            for request in requests {
                effects.replies.append(Reply(id: request.id, result: .error(.halted(raft.id, violation))))
            }
            return
        }
        let keepsSessions = raft.settings.rules[.exactlyOnce]
        var payloads: [Payload] = []
        var ids: [RequestID] = []
        for request in requests {
            guard case .write(let command) = request.kind else { continue }
            guard command.operation.bytes <= Operation.bytesMax else {
                effects.replies.append(Reply(id: request.id, result: .error(.tooLarge(limit: Operation.bytesMax))))
                continue
            }
            guard !raft.isLeader || hasRoom(for: command.operation) else {
                effects.replies.append(Reply(id: request.id, result: .refused(.full)))
                continue
            }
            let isTick = payloads.isEmpty && isTickDue(at: now)
            // Always accept a command with a tick: without ticks no session would ever expire and make room for
            // another.
            guard !raft.isLeader || isTick || machine.hasRoom(forSessionOf: command.client) else {
                effects.replies.append(Reply(id: request.id, result: .error(.tooManySessions(raft.id)), isFinal: true))
                continue
            }
            // While the rule `exactlyOnce` is off, the command is logged without a session, and every duplicate is
            // applied.
            var entered = keepsSessions ? command : SessionCommand(command.operation)
            entered.isTick = isTick
            payloads.append(.command(entered.encoded()))
            ids.append(request.id)
        }
        if !payloads.isEmpty {
            if !keepsSessions, raft.isLeader { skip(.exactlyOnce, &effects) }
            propose(payloads, for: ids, at: now, &effects)
        }
        for request in requests {
            guard case .read(let read) = request.kind else { continue }
            switch read.readMode {
            case .leader where !raft.isLeader:
                effects.replies.append(Reply(id: request.id, result: .notLeader(raft.leader)))
            case .leader, .local: effects.replies.append(reply(to: read, request.id))
            case .readindex, nil:
                reads[request.id] = read
                step(.read(request.id), at: now, &effects)
            case .lease:
                reads[request.id] = read
                step(.leaseRead(request.id), at: now, &effects)
            }
        }
    }

    /// Whether the leader's next command must be a tick. A term begins without one, so that ticks keep their distance even when
    /// the leader changes.
    private mutating func isTickDue(at now: Instant) -> Bool {
        guard raft.isLeader else { return false }
        if let lastTick, lastTick.term == raft.currentTerm, now < lastTick.at + machine.tickInterval { return false }
        defer { lastTick = (raft.currentTerm, now) }
        return lastTick?.term == raft.currentTerm
    }

    /// Whether the store has room for `operation`. Writes that are not applied yet aren't counted: they may exceed the
    /// store's limit, because a snapshot has room for more.
    private func hasRoom(for operation: KeyValue.Operation) -> Bool {
        if case .delete = operation { return true }
        return machine.store.bytes + operation.bytes <= Store.bytesMax
    }

    private mutating func propose(
        _ payloads: [Payload], for ids: [RequestID], at now: Instant, _ effects: inout Effects
    ) {
        // Register the clients that wait for these entries first, because the step may already apply the entries.
        let first = raft.log.lastIndex.next
        let isLeader = raft.isLeader
        if isLeader { writes.add(ids, from: LogPosition(term: raft.currentTerm, index: first)) }
        step(.propose(payloads), at: now, &effects)
        let refusal: ClientResult
        switch output.proposal {
        case .rejected(let leader): refusal = .notLeader(leader)
        case .overloaded: refusal = overload
        case .appended, nil: return
        }
        if isLeader { writes.drop(ids.count) }
        for id in ids { effects.replies.append(Reply(id: id, result: refusal)) }
    }

    private var overload: ClientResult { .error(.overloaded(raft.id)) }

    // MARK: - Applying

    /// Applies committed entries in order, and answers the clients that wait for them.
    private mutating func applyCommitted(_ effects: inout Effects) {
        while applied < raft.commitIndex, raft.violation == nil {
            let index = applied.next
            let entry = raft.log[index]
            let outcome: Outcome?
            do throws(ByteReadingError) {
                outcome = try apply(entry, at: index, &effects)
            } catch {
                return halt(at: index, error, &effects)
            }
            applied = index
            let byTerm = raft.settings.rules[.answerByIndexAndTerm]
            while let waiting = writes.next(upTo: index) {
                let isItsOwn = waiting.position.index == index && (waiting.position.term == entry.term || !byTerm)
                if isItsOwn, waiting.position.term != entry.term { skip(.answerByIndexAndTerm, &effects) }
                let result = isItsOwn ? outcome.map(ClientResult.init) ?? .ok : .unknown
                let isSessionGone = isItsOwn && outcome == .sessionExpired
                effects.replies.append(Reply(id: waiting.id, result: result, isSessionGone: isSessionGone))
            }
        }
    }

    /// Halts the node at a committed entry that it can't apply. Skipping the entry would make its store differ from
    /// those of the other nodes.
    private mutating func halt(at index: LogIndex, _ error: ByteReadingError, _ effects: inout Effects) {
        let advice = if case .unknownVersion = error { ": use the version of raft-tui that wrote it" } else { "" }
        let violation = raft.haltUnable(toApply: index, "\(error)\(advice)")
        effects.events.append(.raft(.halted(violation)))
        releaseClients(&effects)
    }

    private mutating func apply(
        _ entry: Entry, at index: LogIndex, _ effects: inout Effects
    ) throws(ByteReadingError) -> Outcome? {
        guard case .command(let bytes) = entry.payload else {
            if effects.isObserved { effects.events.append(.applied(Applied(index: index))) }
            return nil
        }
        let command = try SessionCommand(decoding: bytes)
        let isDuplicate = effects.isObserved && machine.hasApplied(command)
        let outcome = machine.apply(command)
        if effects.isObserved {
            let key = command.operation.key
            let isOwned = !command.client.isEmpty
            effects.events.append(
                .applied(
                    Applied(
                        index: index, key: key, value: machine.store[key], client: isOwned ? command.client : nil,
                        sequence: isOwned ? command.sequence : nil, isDuplicate: isDuplicate)))
        }
        return outcome
    }

    /// Answers all waiting writes after this leader has stepped down: their outcome is unknown. While the rule
    /// `answerByIndexAndTerm` is off, they wait for any entry at their index instead.
    private mutating func releaseWrites(_ effects: inout Effects) {
        guard raft.settings.rules[.answerByIndexAndTerm] else { return }
        releaseWrites(upTo: LogIndex(.max), &effects)
    }

    /// Answers the writes that wait for an entry up to `index`: their outcome is unknown.
    mutating func releaseWrites(upTo index: LogIndex, _ effects: inout Effects) {
        while let waiting = writes.next(upTo: index) {
            effects.replies.append(Reply(id: waiting.id, result: .unknown))
        }
    }

    // MARK: - Reading

    private mutating func handle(_ answer: ReadAnswer, _ effects: inout Effects) {
        switch answer {
        case .ready(let id, let index): confirmedReads.append((id, index))
        case .overloaded(let id):
            reads[id] = nil
            effects.replies.append(Reply(id: id, result: overload))
        case .rejected(let id, let leader):
            reads[id] = nil
            effects.replies.append(Reply(id: id, result: .notLeader(leader)))
        }
    }

    /// Answers the confirmed reads whose index is applied (thesis §6.4, step 4).
    private mutating func answerConfirmedReads(_ effects: inout Effects) {
        guard !confirmedReads.isEmpty else { return }
        for read in confirmedReads where read.index <= applied {
            guard let request = reads.removeValue(forKey: read.id) else { continue }
            effects.replies.append(reply(to: request, read.id))
        }
        confirmedReads.removeAll { $0.index <= applied }
    }

    private func reply(to read: Request, _ id: RequestID) -> Reply {
        switch read {
        case .get(let key, _): return Reply(id: id, result: machine.store[key].map { .value($0) } ?? .notFound)
        case .keys(let prefix, _, let page):
            var reply = Reply(id: id, result: .unknown)
            reply.search = KeySearch(of: prefix, on: page, in: machine.store)
            return reply
        case .write: return Reply(id: id, result: .error("expected a read, got a write"))
        }
    }

    // MARK: - Failure

    /// Stops the node after a disk failure, and answers all waiting requests.
    mutating func failDisk(_ reason: String, _ effects: inout Effects) {
        diskFailure = reason
        effects.events.append(.failed(reason: reason))
        releaseClients(&effects)
    }

    /// Answers all waiting requests with an unknown outcome.
    private mutating func releaseClients(_ effects: inout Effects) {
        releaseWrites(upTo: LogIndex(.max), &effects)
        for id in reads.keys.sorted() { effects.replies.append(Reply(id: id, result: .unknown)) }
        reads = [:]
        confirmedReads = []
    }

    private func rejectRequests(_ input: NodeInput, into effects: inout Effects) {
        guard case .requests(let requests) = input, let diskFailure else { return }
        for request in requests {
            effects.replies.append(Reply(id: request.id, result: .error(.diskFailed(raft.id, diskFailure))))
        }
    }
}

extension Raft {
    fileprivate var isLeader: Bool { if case .leader = role { true } else { false } }
}
