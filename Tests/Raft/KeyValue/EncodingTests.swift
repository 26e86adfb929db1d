import ByteCoding
import KeyValue
import Testing

struct CommandBytesTests {
    private let commands = [
        SessionCommand(
            client: "c1", sequence: 3, firstIncomplete: 2, operation: .set(key: "x".bytes, value: [0, 255, 10])),
        SessionCommand(client: "käse", sequence: .max, firstIncomplete: 0, operation: .delete(key: [])),
        SessionCommand(.increment(key: "n".bytes, by: .min)), Self.tick,
        SessionCommand(.setIfAbsent(key: "lock".bytes, value: "alice".bytes)),
        SessionCommand(
            client: "c", sequence: 1, firstIncomplete: 1,
            operation: .compareAndSet(key: "x".bytes, old: "1".bytes, new: [UInt8](repeating: 7, count: 300))),
    ]

    private static let tick: SessionCommand = {
        var command = SessionCommand(.delete(key: "n".bytes))
        command.isTick = true
        return command
    }()

    @Test("a command survives encoding and decoding")
    func roundTrip() throws {
        for command in commands { #expect(try SessionCommand(decoding: command.encoded()) == command) }
    }

    @Test("truncated, overlong and unknown commands are rejected without a crash")
    func garbage() {
        for command in commands {
            let bytes = command.encoded()
            for count in 0..<bytes.count {
                #expect(throws: ByteReadingError.self) { try SessionCommand(decoding: Array(bytes.prefix(count))) }
            }
            #expect(throws: ByteReadingError.self) { try SessionCommand(decoding: bytes + [0]) }
        }
        #expect(throws: ByteReadingError.unknownVersion(9)) { try SessionCommand(decoding: [9]) }
        #expect(throws: ByteReadingError.invalid("unknown operation")) { try SessionCommand(decoding: [1, 9]) }
        #expect(throws: ByteReadingError.self) { try SessionCommand(decoding: [1, 1, 2, 0xff, 0xfe, 0, 0, 0, 0]) }
    }
}

/// The encoding of the state machine.
struct StateMachineFormTests {
    private func machine() -> StateMachine {
        var machine = StateMachine()
        for number in 1...40 as ClosedRange<UInt64> {
            let key = Bytes("k\(number % 7)".utf8)
            let operation: KeyValue.Operation =
                switch number % 4 {
                case 0: .set(key: key, value: Bytes("\(number)".utf8))
                case 1: .increment(key: Bytes("n".utf8), by: 2)
                case 2: .compareAndSet(key: key, old: [], new: [])
                default: .delete(key: key)
                }
            _ = machine.apply(
                SessionCommand(
                    client: "c\(number % 3)", sequence: number / 3 + 1, firstIncomplete: 1, operation: operation))
        }
        return machine
    }

    @Test("a state machine survives encoding and decoding: its store, its sessions and their age")
    func roundTrip() throws {
        let machine = machine()
        #expect(try StateMachine(decoding: machine.encoded()) == machine)
        #expect(try StateMachine(decoding: StateMachine().encoded()) == StateMachine())
    }

    @Test("state machines with different content have different digests")
    func digests() throws {
        let machine = machine()
        #expect(try StateMachine(decoding: machine.encoded()).digest == machine.digest)
        #expect(machine.withoutSessions.digest != machine.digest)
        var other = machine
        _ = other.apply(SessionCommand(.set(key: [9], value: [9])))
        #expect(other.digest != machine.digest)
        var (one, another) = (StateMachine(), StateMachine())
        _ = one.apply(SessionCommand(.set(key: [1, 2], value: [3])))
        _ = another.apply(SessionCommand(.set(key: [1], value: [2, 3])))
        #expect(one.digest != another.digest)
    }

    @Test("a write that is repeated after a restore is still applied once")
    func sessionsStay() throws {
        var machine = StateMachine()
        let command = SessionCommand(
            client: "c1", sequence: 1, firstIncomplete: 1, operation: .increment(key: [1], by: 1))
        let outcome = machine.apply(command)
        var restored = try StateMachine(decoding: machine.encoded())
        #expect(restored.apply(command) == outcome)
        #expect(restored.store[[1]] == Bytes("1".utf8))
    }

    @Test("a session that has rejected another write is as recent after a snapshot as before")
    func refusedName() throws {
        func named(_ amount: Int64) -> SessionCommand {
            let operation = Operation.increment(key: [1], by: amount)
            return SessionCommand(
                client: "name", sequence: operation.fingerprint, firstIncomplete: 0, operation: operation)
        }
        var machine = StateMachine()
        _ = machine.apply(named(1))
        for number in 0..<StateMachine.generationSessionsMin {
            var command = SessionCommand(.set(key: [2], value: [2]))
            (command.client, command.sequence, command.firstIncomplete) = ("c\(number)", 1, 1)
            command.isTick = number < StateMachine.generationTicksMin
            _ = machine.apply(command)
        }
        var tick = SessionCommand(.set(key: [2], value: [2]))
        tick.isTick = true
        _ = machine.apply(tick)
        #expect(machine.apply(named(2)) == .nameUsed)
        #expect(try StateMachine(decoding: machine.encoded()) == machine)
    }

    @Test("a snapshot whose sessions are from the future is rejected")
    func impossibleClock() {
        #expect(throws: (any Error).self) { try StateMachine(decoding: [[1, 2, 5, 6]]) }
    }

    @Test("a block that is truncated, or of an unknown kind or version, is rejected")
    func refusesOthers() {
        let blocks = machine().encoded()
        for block in blocks {
            for count in 2..<block.count {
                #expect(throws: (any Error).self) { try StateMachine(decoding: [Array(block.prefix(count))]) }
            }
        }
        #expect(throws: (any Error).self) { try StateMachine(decoding: [[9]]) }
        #expect(throws: ByteReadingError.unknownVersion(9)) { try StateMachine(decoding: [[blocks[0][0], 9, 0]]) }
    }
}

extension StateMachine {
    /// The blocks of a snapshot, each with one key or one client.
    func encoded() -> [Bytes] {
        var blocks: [Bytes] = []
        let written = write(blockBytes: 1) { blocks.append($0) }
        #expect(written == digest)
        return blocks
    }

    /// The state machine that these blocks contain.
    init(decoding blocks: [Bytes]) throws(ByteReadingError) {
        self.init()
        for block in blocks { try load(block) }
    }
}
