import Effort
import KeyValue
import Testing

/// Paper §8, thesis §6.3.
struct SessionTests {
    private func increment(_ client: String, _ sequence: UInt64, firstIncomplete: UInt64? = nil) -> SessionCommand {
        SessionCommand(
            client: client, sequence: sequence, firstIncomplete: firstIncomplete ?? sequence,
            operation: .increment(key: "n".bytes, by: 1))
    }

    @Test("a repeated write is applied once, and answered the same both times")
    func once() {
        var machine = StateMachine()
        #expect(machine.apply(increment("c1", 1)) == .value("1".bytes))
        #expect(machine.apply(increment("c1", 1)) == .value("1".bytes))
        #expect(machine.apply(increment("c2", 1)) == .value("2".bytes), "another client's first write is another write")
        #expect(machine.apply(increment("c1", 2)) == .value("3".bytes))
    }

    @Test("a write without a client is applied every time")
    func nobody() {
        var machine = StateMachine()
        let command = SessionCommand(.increment(key: "n".bytes, by: 1))
        #expect(machine.apply(command) == .value("1".bytes))
        #expect(machine.apply(command) == .value("2".bytes))
    }

    @Test("writes of one client that overtake each other are each applied once")
    func overtaking() {
        var machine = StateMachine()
        #expect(machine.apply(increment("c1", 2, firstIncomplete: 1)) == .value("1".bytes))
        #expect(machine.apply(increment("c1", 1, firstIncomplete: 1)) == .value("2".bytes))
        #expect(machine.apply(increment("c1", 2, firstIncomplete: 1)) == .value("1".bytes))
        #expect(machine.apply(increment("c1", 1, firstIncomplete: 1)) == .value("2".bytes))
    }

    @Test("a late copy of a write that its client has completed isn't applied again")
    func late() {
        var machine = StateMachine()
        _ = machine.apply(increment("c1", 1))
        _ = machine.apply(increment("c1", 2))
        #expect(machine.apply(increment("c1", 1)) == .sessionExpired)
        #expect(machine.store["n".bytes] == "2".bytes)
    }

    @Test("a session for a single write rejects every other write")
    func oneWrite() {
        var machine = StateMachine()
        func once(_ operation: KeyValue.Operation) -> Outcome {
            machine.apply(
                SessionCommand(
                    client: "name", sequence: operation.fingerprint, firstIncomplete: 0, operation: operation))
        }
        for _ in 1...2 { #expect(once(.increment(key: "n".bytes, by: 1)) == .value("1".bytes)) }
        #expect(once(.increment(key: "n".bytes, by: 2)) == .nameUsed)
        #expect(once(.set(key: "x".bytes, value: [])) == .nameUsed)
        #expect(once(.increment(key: "n".bytes, by: 1)) == .value("1".bytes))
        #expect(machine.store.count == 1 && machine.store["n".bytes] == "1".bytes)
    }

    @Test("a write whose condition failed fails again when it is repeated, whatever the value is by then")
    func longMismatch() throws {
        for (count, isKept) in [(256, true), (257, false)] {
            var machine = StateMachine()
            let value = Bytes(repeating: 7, count: count)
            _ = machine.apply(SessionCommand(.set(key: "x".bytes, value: value)))
            let command = SessionCommand(
                client: "c1", sequence: 1, firstIncomplete: 1,
                operation: .compareAndSet(key: "x".bytes, old: "1".bytes, new: "2".bytes))
            #expect(machine.apply(command) == .mismatch(value))
            _ = machine.apply(SessionCommand(.set(key: "x".bytes, value: "1".bytes)))
            #expect(machine.apply(command) == .mismatch(isKept ? value : nil))
            #expect(machine.store["x".bytes] == "1".bytes)
            #expect(try StateMachine(decoding: machine.encoded()) == machine)
            #expect(machine.encoded().joined().count < 1_200)
        }
    }

    /// Applies one write of each of `count` new clients, and then a tick.
    private func pass(_ second: Int, with count: Int, _ machine: inout StateMachine) {
        for client in 0..<count { _ = machine.apply(increment("client-\(second)-\(client)", 1)) }
        var tick = SessionCommand(.delete(key: []))
        tick.isTick = true
        _ = machine.apply(tick)
    }

    @Test("a write that is repeated within seconds is applied once, however many other clients write meanwhile", .long)
    func rememberedForSeconds() {
        for start in [0, 5] {
            var machine = StateMachine()
            for second in 0..<start { pass(second, with: 3_000, &machine) }
            let first = increment("first", 1)
            let outcome = machine.apply(first)
            for second in 0..<Int(StateMachine.generationTicksMin) { pass(100 + second, with: 3_000, &machine) }
            #expect(machine.apply(first) == outcome)
        }
    }

    @Test(
        "the sessions of silent clients expire after many others have written, at the same point on every node", .long)
    func forgotten() throws {
        var machine = StateMachine()
        _ = machine.apply(increment("first", 1))
        for second in 0..<40 { pass(second, with: 100, &machine) }
        #expect(machine.hasApplied(increment("first", 1)), "few have written since")
        for second in 100..<136 { pass(second, with: 1_000, &machine) }
        #expect(!machine.hasApplied(increment("first", 1)))
        #expect(machine.sessionCount < 30_000)
        #expect(machine.apply(increment("first", 2)) == .sessionExpired, "it may have been applied: nobody knows")
        #expect(try StateMachine(decoding: machine.encoded()) == machine)
    }

    @Test("a session keeps only its latest results if its client never says which ones it has received")
    func resultsBounded() {
        var machine = StateMachine()
        let count = UInt64(StateMachine.resultsPerSessionMax + 50)
        for sequence in 1...count { _ = machine.apply(increment("c1", sequence, firstIncomplete: 1)) }
        #expect(machine.apply(increment("c1", count, firstIncomplete: 1)) == .value("\(count)".bytes))
        #expect(machine.apply(increment("c1", 1, firstIncomplete: 1)) == .sessionExpired)
        #expect(machine.store["n".bytes] == "\(count)".bytes)
    }
}
