import KeyValue
import RaftCore

// The possible steps from each state of a small world.

extension SmallWorld {
    /// A possible step, packed into 32 bits because one is stored for every state.
    struct Move: Hashable, Sendable {
        let code: UInt32

        enum Kind: UInt32 {
            case deadline
            case command
            case write
            case crash
            case delivery
            case snapshot
            case change
        }

        init(_ kind: Kind, _ operand: Int) { code = kind.rawValue << 28 | UInt32(operand) }

        init(code: UInt32) { self.code = code }

        var kind: Kind? { Kind(rawValue: code >> 28) }

        /// The index of the node that takes the step, or the number of the delivered message.
        var operand: Int { Int(code & 0x0fff_ffff) }

        /// Creates the move that asks the leader at `index` to remove the node at `other`, or to add it.
        init(change other: Int, at index: Int) { self.init(.change, other << 8 | index) }

        /// The indices of the leader and of the member to change.
        var change: (leader: Int, member: Int) { (operand & 0xff, operand >> 8) }
    }

    /// A node's reaction to an input.
    struct Step: Sendable {
        /// The number of the node's state afterwards.
        var server: UInt32
        /// The numbers of the messages that it sends.
        var sent: [UInt32]
        /// The index in ``SmallWorld/additions`` of what the step adds to the history, if anything.
        var addition: Int?
        /// Whether the step changes the node's log.
        var changesLog: Bool
        /// The property that the step breaks without regard to other nodes or the history.
        var broken: Broken?
    }

    /// The history after a step.
    struct History: Sendable {
        var past: UInt32
        var broken: Broken?
    }

    /// The state after a move, and the property that the move breaks.
    struct Successor: Sendable {
        var state: State
        var broken: Broken?
    }

    /// Finds all possible moves in `state`, except those that would only use up the bounds.
    func moves(in state: State, into moves: inout [Move]) {
        moves.removeAll(keepingCapacity: true)
        let past = pasts[state.past]
        for (index, server) in state.servers.enumerated() {
            let standing = standings[Int(server)]
            if standing.role == .leader || standing.term.rawValue < bounds.terms {
                moves.append(Move(.deadline, index))
            }
            if standing.role == .leader, past.commands < bounds.commands { moves.append(Move(.command, index)) }
            if standing.isWriting { moves.append(Move(.write, index)) }
            if past.crashes < bounds.crashes { moves.append(Move(.crash, index)) }
            if past.snapshots < bounds.snapshots, standing.hasNewCommits { moves.append(Move(.snapshot, index)) }
            if standing.role == .leader, past.changes < bounds.changes {
                for other in state.servers.indices { moves.append(Move(change: other, at: index)) }
            }
        }
        for message in state.messages { moves.append(Move(.delivery, Int(message))) }
    }

    /// Returns the index of the node that takes the step.
    func index(of move: Move) -> Int {
        switch move.kind {
        case .delivery: letters[move.operand].to
        case .change: move.change.leader
        default: move.operand
        }
    }

    /// Returns the state after `move`, or `nil` if it changes nothing.
    mutating func successor(of state: State, by move: Move) -> Successor? {
        let index = index(of: move)
        let server = state.servers[index]
        let number = stepNumber(of: move, on: server, past: state.past)
        let (after, changesLog) = (steps[number].server, steps[number].changesLog)
        let history = history(of: state.past, step: number)
        var broken = steps[number].broken ?? history.broken
        if broken == nil, after == server {
            // Moves that only send messages have already happened, and a crash that loses nothing only uses up the
            // bound.
            guard move.kind != .crash, !bounds.isReduced || history.past != state.past else { return nil }
        }
        var next = State(servers: state.servers, past: history.past, messages: state.messages)
        next.servers[index] = after
        var open = next.messages.filter { letters[Int($0)].to == index }.map { Move(.delivery, Int($0)) }
        if standings[Int(after)].role == .leader { open.append(Move(.deadline, index)) }
        _ = next.add(steps[number].sent, open: &open)
        saturate(&next, open: &open)
        forgetDeadLetters(in: &next)
        if broken == nil, changesLog { broken = brokenLogMatching(in: next, changedAt: index) }
        return Successor(state: next, broken: broken)
    }

    /// Performs all moves that only send messages, without a change of a node or of the history. It starts with the
    /// `open` moves and continues with those that follow from them. This is safe because additional messages never rule
    /// out a later state.
    private mutating func saturate(_ state: inout State, open: inout [Move]) {
        while bounds.isReduced, let move = open.popLast() {
            let server = state.servers[index(of: move)]
            let number = stepNumber(of: move, on: server, past: state.past)
            guard steps[number].server == server, steps[number].broken == nil else { continue }
            let history = history(of: state.past, step: number)
            guard history.past == state.past, history.broken == nil else { continue }
            if state.add(steps[number].sent, open: &open) { sendings?.append(move) }
        }
    }

    /// Returns the numbers of the messages that `move` sends.
    mutating func sent(by move: Move, in state: State) -> [UInt32] {
        steps[stepNumber(of: move, on: state.servers[index(of: move)], past: state.past)].sent
    }

    /// Returns the number of the step that `move` causes on `server`.
    private mutating func stepNumber(of move: Move, on server: UInt32, past: UInt32) -> Int {
        if move.kind == .delivery, let number = deliveries.number(of: move.operand, to: Int(server)) { return number }
        let command = move.kind == .command ? pasts[past].commands + 1 : 0
        let key = Fingerprint(low: UInt64(server) << 32 | UInt64(move.code), high: UInt64(command))
        let (number, isNew) = stepNumbers.insert(key)
        if isNew { steps.append(step(move, on: server, command: command)) }
        if move.kind == .delivery { deliveries.note(number, of: move.operand, to: Int(server)) }
        return number
    }

    /// The step numbers of deliveries. They are looked up most often, so they are in arrays instead of a hash table.
    struct Deliveries: Sendable {
        /// For each node and message: the step's number plus one, or zero if it is unknown.
        private var rows: ContiguousArray<ContiguousArray<UInt32>> = []

        func number(of message: Int, to server: Int) -> Int? {
            guard server < rows.count, message < rows[server].count, rows[server][message] > 0 else { return nil }
            return Int(rows[server][message]) - 1
        }

        mutating func note(_ number: Int, of message: Int, to server: Int) {
            while rows.count <= server { rows.append([]) }
            while rows[server].count <= message { rows[server].append(0) }
            rows[server][message] = UInt32(number + 1)
        }
    }

    private mutating func step(_ move: Move, on number: UInt32, command: Int) -> Step {
        let before = servers[number]
        var after = before
        var outcome = SmallServer.Outcome(isObserved: false)
        carryOut(move, on: &after, command: command, into: &outcome)
        let addition = addition(by: move, before: before.raft, after: after.raft, outcome.messages)
        if !addition.isEmpty { additions.append(addition) }
        return Step(
            server: self.number(of: after), sent: Set(outcome.messages.map { self.number(of: $0) }).sorted(),
            addition: addition.isEmpty ? nil : additions.count - 1, changesLog: before.raft.log != after.raft.log,
            broken: broken(by: move, before: before.raft, after: after.raft))
    }

    /// Performs `move` on `server`.
    func carryOut(_ move: Move, on server: inout SmallServer, command: Int, into outcome: inout SmallServer.Outcome) {
        switch move.kind {
        case .deadline: server.handle(.deadline, diskTakesSteps: bounds.diskTakesSteps, into: &outcome)
        case .command:
            let payload = Payload.command(SmallWorld.command(command))
            server.handle(.propose([payload]), diskTakesSteps: bounds.diskTakesSteps, into: &outcome)
        case .write: server.completeWrite(into: &outcome)
        case .crash: server.crash(into: &outcome)
        case .snapshot: server.takeSnapshot(diskTakesSteps: bounds.diskTakesSteps, into: &outcome)
        case .change:
            let node = NodeID(move.change.member + 1)
            let isMember = server.raft.configuration.target.contains(node)
            server.handle(
                .changeMembers(adding: isMember ? [] : [node], removing: isMember ? [node] : []),
                diskTakesSteps: bounds.diskTakesSteps, into: &outcome)
        case .delivery:
            let message = messages[UInt32(move.operand)]
            server.handle(.message(message), diskTakesSteps: bounds.diskTakesSteps, into: &outcome)
        case nil: break
        }
    }

    /// Returns the command with this number. Each sets `x` to a different value.
    private static func command(_ number: Int) -> Bytes {
        SessionCommand(.set(key: Bytes("x".utf8), value: Bytes("\(number)".utf8))).encoded()
    }

    private mutating func history(of past: UInt32, step: Int) -> History {
        guard let addition = steps[step].addition else { return History(past: past) }
        let (number, isNew) = historyNumbers.insert(Fingerprint(low: UInt64(past), high: UInt64(addition)))
        if isNew {
            var after = pasts[past]
            let broken = after.add(additions[addition])
            histories.append(History(past: pasts.number(of: after), broken: broken))
        }
        return histories[number]
    }
}

extension SmallWorld.State {
    /// Adds new messages to the state, and their deliveries to `open`. Returns whether there were any.
    fileprivate mutating func add(_ sent: [UInt32], open: inout [SmallWorld.Move]) -> Bool {
        let before = messages.count
        for message in sent {
            let index = index(of: message)
            guard index == messages.count || messages[index] != message else { continue }
            messages.insert(message, at: index)
            open.append(SmallWorld.Move(.delivery, Int(message)))
        }
        return messages.count > before
    }

    private func index(of message: UInt32) -> Int {
        var (low, high) = (0, messages.count)
        while low < high {
            let middle = (low + high) / 2
            if messages[middle] < message { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
