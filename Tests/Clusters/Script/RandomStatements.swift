import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

@testable import Script

extension String {
    fileprivate var bytes: Bytes { Bytes(utf8) }
}

extension Generator {
    private mutating func pick<Element>(_ elements: [Element]) -> Element {
        elements[Int(below(UInt64(elements.count)))]
    }

    private mutating func bytes() -> Bytes {
        let samples: [Bytes] = [
            Array("x".utf8), Array("via".utf8), Array("a b".utf8), [], [0, 1, 31, 127], [0xff, 0xc3], Array("é".utf8),
            Array("\"\\".utf8), Array("#1".utf8), Array("|&".utf8), Array("\r\n\t".utf8), Array("within".utf8),
            Array("on".utf8),
            Array("e\u{301}\u{202e}".utf8),
        ]
        return chance(0.7) ? pick(samples) : (0..<below(8)).map { _ in UInt8(truncatingIfNeeded: next()) }
    }

    private mutating func text() -> String { String(decoding: bytes(), as: UTF8.self) }

    private mutating func node() -> NodeID { NodeID(Int(below(9)) + 1) }

    private mutating func reference() -> NodeReference { chance(0.2) ? .leader : .node(node()) }

    private mutating func link() -> LinkReference {
        let from = Int(below(9)) + 1
        let to = from % 9 + 1
        return LinkReference(
            from: .node(NodeID(from)), to: chance(0.1) ? .leader : .node(NodeID(to)), isBothWays: chance(0.5))
    }

    private mutating func some<Element>(_ element: (inout Generator) -> Element) -> [Element] {
        (0...below(2)).map { _ in element(&self) }
    }

    private mutating func duration() -> Interval {
        Interval(nanoseconds: Int64(below(1_000)) * pick([1, 1_000, 1_000_000, 1_000_000_000]))
    }

    private mutating func durations(upTo limit: Interval) -> ClosedRange<Interval> {
        let (one, other) = (min(duration(), limit), min(duration(), limit))
        return min(one, other)...max(one, other)
    }

    private mutating func client(_ request: Request) -> Command {
        var name = text()
        if name.isEmpty || name.utf8.count > 32 || name.contains("~") { name = ClientCommand.defaultClient }
        return .client(
            ClientCommand(
                request, client: name, via: chance(0.3) ? reference() : nil, isRetry: !request.isRead && chance(0.3),
                isBackground: chance(0.3)))
    }

    mutating func command(_ name: CommandName) -> Command {
        switch name {
        case .set: client(.write(.set(key: bytes(), value: bytes())))
        case .setnx: client(.write(.setIfAbsent(key: bytes(), value: bytes())))
        case .get: client(.get(key: bytes(), pick(ReadMode.allCases)))
        case .del: client(.write(.delete(key: bytes())))
        case .incr: client(.write(.increment(key: bytes(), by: pick([1, -1, .max, .min, 7]))))
        case .cas: client(.write(.compareAndSet(key: bytes(), old: bytes(), new: bytes())))
        case .keys: client(.keys(prefix: bytes(), pick(ReadMode.allCases)))
        case .load:
            .load(chance(0.3) ? nil : Load(rate: Int(below(100_000)) + 1, clients: Int(below(256)) + 1))
        case .kill: .nodes(.kill, some { $0.reference() })
        case .power: .nodes(.power, some { $0.reference() })
        case .salvage: .nodes(.salvage, [reference()])
        case .wipe: .nodes(.wipe, some { $0.reference() })
        case .revive: .nodes(.revive, some { $0.reference() })
        case .pause: .nodes(.pause, some { $0.reference() })
        case .resume: .nodes(.resume, some { $0.reference() })
        case .timeout: .nodes(.timeout, [reference()])
        case .transfer: .transfer(reference())
        case .add: .members(adding: [node()], removing: chance(0.5) ? [] : [reference()])
        case .remove: .members(adding: [], removing: [reference()])
        case .snapshot: .nodes(.snapshot, some { $0.reference() })
        case .holdTimer: .nodes(.holdTimer, some { $0.reference() })
        case .freeTimer: .nodes(.freeTimer, chance(0.5) ? [] : some { $0.reference() })
        case .noop: .noop(reference(), count: chance(0.5) ? 1 : 3)
        case .timer: .timer(reference(), .milliseconds(170))
        case .align: .align(some { $0.reference() })
        case .disk: .disk(reference(), pick(DiskCondition.allCases))
        case .cut: .links(.cut, some { $0.link() })
        case .heal: .links(.heal, chance(0.5) ? [] : some { $0.link() })
        case .partition: .partition([[.node(NodeID(1)), .leader], [.node(NodeID(2))]])
        case .isolate: .isolate(reference())
        case .chaos: .chaos(isOn: chance(0.5))
        case .latency where chance(0.3): .latency(reference(), durations(upTo: Command.latencyMax))
        case .loss where chance(0.3): .loss(reference(), pick([0, 0.2, 1]))
        case .latency: .links(.latency(durations(upTo: Command.latencyMax)), chance(0.5) ? [link()] : [])
        case .loss: .links(.loss(pick([0, 0.2, 0.005, 1, 0.333])), chance(0.5) ? [link()] : [])
        case .hold: .links(.hold, some { $0.link() })
        case .release: .links(.release, chance(0.5) ? [] : some { $0.link() })
        case .deliver: .messages(.deliver, messages())
        case .drop: .messages(.drop, messages())
        case .duplicate: .messages(.duplicate, messages())
        case .freeze: .freeze
        case .thaw: .thaw
        case .step: .step(Int(below(10_000)) + 1)
        case .speed: .speed(pick([0.1, 0.001, 1, 4, 1.0 / 3, 0.3, 2.5]))
        case .rule: .rule(pick(Rule.allCases), isOn: chance(0.5))
        case .option: .option(option())
        case .undo: .undo
        case .reset: .reset
        case .compact: .compact(chance(0.5) ? nil : next())
        case .defragment: .defragment(reference())
        }
    }

    private mutating func messages() -> MessageReference {
        chance(0.5) ? .numbered(next()) : .oldest(link(), count: Int(below(9)) + 1)
    }

    private mutating func option() -> OptionChange {
        let (one, other) = (Int(below(60_000)) + 1, Int(below(60_000)) + 1)
        let (short, long) = (
            Interval.milliseconds(Int64(min(one, other))), Interval.milliseconds(Int64(max(one, other)))
        )
        return switch pick(OptionName.allCases) {
        case .prevote: .preVote(chance(0.5))
        case .checkquorum: .checkQuorum(chance(0.5))
        case .noop: .noop(chance(0.5))
        case .lease: .lease(chance(0.5))
        case .stayCandidate: .stayCandidate(chance(0.5))
        case .backByOne: .backByOne(chance(0.5))
        case .electionTimeout: .electionTimeout(short...long)
        case .heartbeat: .heartbeat(short)
        case .snapshotEvery: .snapshotEvery(chance(0.3) ? nil : one)
        case .snapshotTrailing: .snapshotTrailing(one)
        case .entriesPerMessage: .entriesPerMessage(pick([nil, 1, 1_000]))
        }
    }

    private mutating func boot() -> Boot {
        var log: [Entry] = []
        var term: UInt64 = 1
        for _ in 0..<below(5) {
            term += below(2)
            let write = SessionCommand(.set(key: pick(["x", "é", "a:b"]).bytes, value: pick(["", "5", "a=b"]).bytes))
            log.append(Entry(term: Term(term), payload: chance(0.5) ? .noop : .command(write.encoded())))
        }
        return Boot(node: node(), term: Term(term + below(3)), vote: chance(0.5) ? nil : node(), log: log)
    }

    private mutating func subject() -> Condition.Subject { chance(0.3) ? .any : .node(node()) }

    private mutating func number(_ number: Condition.NodeNumber) -> Condition {
        .number(number, subject(), pick(Condition.Comparison.allCases), next())
    }

    private mutating func key(in store: Condition.Store) -> Condition {
        .key(bytes(), isEqual: chance(0.5), bytes(), store, on: chance(0.5) ? subject() : nil)
    }

    private mutating func condition() -> Condition {
        switch pick(ConditionName.allCases) {
        case .leader: chance(0.5) ? .leader : .leads(node())
        case .no: .not(.leader)
        case .role: .role(subject(), pick(StateWord.allCases))
        case .term: number(.term)
        case .commit: number(.commit)
        case .applied: number(.applied)
        case .first: number(.first)
        case .last: number(.last)
        case .nextIndex: .progress(.next, ClusterState.LinkID(from: NodeID(1), to: NodeID(2)), .equal, below(9))
        case .matchIndex: .progress(.match, ClusterState.LinkID(from: NodeID(2), to: NodeID(1)), .unequal, below(9))
        case .lastTerm: number(.lastTerm)
        case .snapshot: number(.snapshot)
        case .log: .node(subject(), isEqual: chance(0.5), .log(chance(0.3) ? [] : some { Term($0.below(9)) }))
        case .vote: .node(subject(), isEqual: chance(0.5), .vote(chance(0.3) ? nil : node()))
        case .members: .node(subject(), isEqual: chance(0.5), .members(NodeSet(some { $0.node() })))
        case .value: key(in: .value)
        case .entry: key(in: .entry)
        case .message: .message(ClusterState.LinkID(from: NodeID(1), to: NodeID(2)))
        case .result: .result(isEqual: chance(0.5), pick(Condition.results), chance(0.5) ? bytes() : nil)
        case .cut: .cut(ClusterState.LinkID(from: NodeID(2), to: NodeID(1)))
        case .answered: .answered(bytes(), chance(0.5) ? bytes() : nil)
        case .acked: .acknowledged(pick(Condition.Comparison.allCases), below(100))
        case .converged: .converged
        case .stale: .stale
        case .safe: .safe
        case .linearizable: .linearizable
        case .violation: .violation(pick(Property.allCases))
        case .not: .not(condition())
        }
    }

    mutating func statement() -> Statement.Kind {
        if chance(0.5) { return .command(command(pick(CommandName.allCases))) }
        return switch pick(ScriptName.allCases) {
        case .title: .title(text())
        case .source: .source(text())
        case .cluster: .cluster(Int(below(9)) + 1)
        case .boot: .boot(boot())
        case .say: .say(text())
        case .ask:
            .ask(Question(text(), choices: [text(), text()], answer: Int(below(2)) + 1, kind: pick([.vote, .aloud])))
        case .elect: .ask(Question(text(), choices: [text(), text()], kind: .election(isSplit: chance(0.5))))
        case .choose:
            .ask(
                Question(
                    text(), choices: [text(), text()], kind: .commands([command(pick(CommandName.allCases)), .undo])))
        case .sleep: .sleep(duration())
        case .wait:
            .wait(
                chance(0.3) ? .and(condition(), condition()) : condition(),
                within: chance(0.3) ? Statement.defaultTimeout : duration())
        case .expect: .expect(condition())
        case .when: .when(condition(), command(pick(CommandName.allCases)))
        case .tolerate: .tolerate(pick(Property.allCases))
        case .forbid: .forbid([ForbiddenCommand(words: ["boot"]), ForbiddenCommand(words: ["get", "KEY", "local"])])
        case .once: .once(condition())
        case .hint: .guidance(.hint(hint()))
        case .goal: .guidance(.goal(text(), log: pick([nil, [], [Term(1), Term(3)]])))
        case .solved: .guidance(.solved(text()))
        case .begin: .guidance(.begin(.command(command(pick(CommandName.allCases)))))
        case .move: .move(pick(Move.Key.allCases))
        case .display: .display(pick([nil, .time, .view(node()), .checks(nil), .checks(node())]))
        }
    }

    private mutating func hint() -> Hint {
        var hint = Hint(text())
        guard chance(0.7) else { return hint }
        hint.condition = condition()
        hint.alert = pick([nil, nil, .warning, .deadEnd])
        if hint.alert == nil, chance(0.5) { hint.move = command(pick(CommandName.allCases)) }
        return hint
    }
}
