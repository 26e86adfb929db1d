import RaftAudit
import RaftCore
import RaftEvents

/// A shortest sequence of steps from the start of a small world to a broken property.
package struct Counterexample: Sendable {
    /// The broken property. Its event number is that of the last step.
    package let finding: Finding
    package let steps: [Step]

    package struct Step: Sendable {
        package let kind: StepKind
        /// The events inside the node that took the step.
        package let events: [Event.Kind]
    }

    /// A kind of step in a small world.
    package enum StepKind: Hashable, Sendable {
        /// A node's election timer expires.
        case electionTimeout(NodeID)
        /// A leader's heartbeats are due.
        case heartbeat(NodeID)
        /// A leader receives a client's command.
        case command(Entry, to: NodeID)
        /// A node's disk completes a write.
        case write(NodeID)
        /// A node loses its memory and restarts from its disk.
        case crash(NodeID)
        /// A node takes a snapshot.
        case snapshot(NodeID)
        /// A leader is asked to remove a member, or to add one.
        case change(NodeID, by: NodeID)
        /// A message is delivered.
        case delivery(Message)
    }

    /// Repeats `moves` from the start and records the events.
    init(_ broken: Broken, by moves: [SmallWorld.Move], in world: SmallWorld) {
        var world = world
        var servers = world.start().servers.map { world.servers[$0] }
        var commands = 0
        steps = world.whole(moves).map { move in
            if move.kind == .command { commands += 1 }
            return Step(move, on: &servers[world.index(of: move)], command: commands, in: world)
        }
        finding = Finding(broken.property, broken.sentence, sequence: UInt64(steps.count))
    }
}

extension SmallWorld {
    /// Returns `moves` together with the automatic moves between them whose messages are delivered later.
    fileprivate mutating func whole(_ moves: [Move]) -> [Move] {
        var whole: [(move: Move, isNeeded: Bool)] = []
        var senders: [UInt32: Int] = [:]
        var state = start()
        func note(_ move: Move, _ sent: [UInt32], isNeeded: Bool) {
            for message in sent where senders[message] == nil { senders[message] = whole.count }
            whole.append((move, isNeeded))
        }
        for move in moves {
            note(move, sent(by: move, in: state), isNeeded: true)
            sendings = []
            if let successor = successor(of: state, by: move) { state = successor.state }
            for sending in sendings ?? [] { note(sending, sent(by: sending, in: state), isNeeded: false) }
        }
        for index in whole.indices.reversed() where whole[index].isNeeded && whole[index].move.kind == .delivery {
            if let sender = senders[UInt32(whole[index].move.operand)] { whole[sender].isNeeded = true }
        }
        return whole.filter { $0.isNeeded }.map { $0.move }
    }
}

extension Counterexample.Step {
    fileprivate init(_ move: SmallWorld.Move, on server: inout SmallServer, command: Int, in world: SmallWorld) {
        let before = server.raft
        var outcome = SmallServer.Outcome(isObserved: true)
        world.carryOut(move, on: &server, command: command, into: &outcome)
        events = outcome.events.map { .node(before.id, $0.term, $0.event) }
        switch move.kind {
        case .command: kind = .command(server.raft.log[server.raft.log.lastIndex], to: before.id)
        case .write: kind = .write(before.id)
        case .crash: kind = .crash(before.id)
        case .snapshot: kind = .snapshot(before.id)
        case .change: kind = .change(NodeID(move.change.member + 1), by: before.id)
        case .delivery: kind = .delivery(world.messages[UInt32(move.operand)])
        case .deadline, nil:
            kind = before.role.name == .leader ? .heartbeat(before.id) : .electionTimeout(before.id)
        }
    }
}
