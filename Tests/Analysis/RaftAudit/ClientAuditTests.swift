import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import RaftAudit

/// A history of calls, as events.
private struct CallEvents {
    var audit = ClientAudit()
    private var sequence: UInt64 = 0

    mutating func call(_ number: UInt64, _ request: Request, by client: String = "c1", isRetry: Bool = false) {
        sequence += 1
        let call = ClientCall(client: client, call: number, request: request, isRetry: isRetry)
        audit.check(.called(call), sequence: sequence)
    }

    mutating func answer(_ number: UInt64, _ result: ClientResult, to client: String = "c1") {
        sequence += 1
        audit.check(.returned(ClientReturn(client: client, call: number, result: result)), sequence: sequence)
    }

    mutating func start(_ node: Int, with log: [TermRun]) {
        sequence += 1
        let started = NodeStarted(incarnation: .first, vote: nil, log: log)
        audit.check(.node(NodeID(node), .zero, .started(started)), sequence: sequence)
    }

    /// A call that is answered before anything else happens.
    mutating func perform(
        _ number: UInt64, _ request: Request, _ result: ClientResult, by client: String = "c1", isRetry: Bool = false
    ) {
        call(number, request, by: client, isRetry: isRetry)
        answer(number, result, to: client)
    }

    var isLinearizable: Bool {
        var whole = audit
        whole.finish()
        return whole.findings.isEmpty
    }
}

private func bytes(_ text: String) -> Bytes { Bytes(text.utf8) }

private func set(_ value: String, _ key: String = "x") -> Request {
    .write(.set(key: bytes(key), value: bytes(value)))
}

private func get(_ key: String = "x") -> Request { .get(key: bytes(key), .readindex) }

private func value(_ text: String) -> ClientResult { .value(bytes(text)) }

struct AbsentKeyTests {
    private var history = CallEvents()
    private let deletion = Request.write(.delete(key: bytes("x")))

    private mutating func readAbsentKeys() {
        for number in 100..<12_100 as Range<UInt64> { history.perform(number, get("absent \(number)"), .notFound) }
    }

    @Test("keys that don't exist take no memory, and are still checked")
    mutating func emptyAtFirst() {
        history.perform(1, set("1"), .ok)
        history.perform(2, deletion, .ok)
        readAbsentKeys()
        history.perform(3, .keys(prefix: [], .readindex, page: nil), .keys([]))
        #expect(history.audit.keys.isEmpty && history.audit.unchecked == 0 && history.isLinearizable)
        history.perform(4, get(), value("1"))
        #expect(!history.isLinearizable)
    }

    @Test("a key is kept while a write with an unknown result may create it")
    mutating func mayExist() {
        history.perform(1, set("1"), .unknown)
        history.perform(2, set("1", "y"), .ok)
        history.perform(3, get(), .notFound)
        history.perform(4, get(), value("1"))
        #expect(history.isLinearizable)
    }

    @Test(
        "in a store that had keys before, a forgotten deletion makes a read unchecked", .long, arguments: [false, true])
    mutating func resumed(isLongAgo: Bool) {
        history.start(1, with: [TermRun(term: Term(1), count: 5)])
        history.perform(1, deletion, .ok)
        if isLongAgo { readAbsentKeys() }
        history.perform(2, get(), value("1"))
        #expect(history.audit.keys.count < 5_000)
        #expect(history.isLinearizable == isLongAgo && history.audit.unchecked == (isLongAgo ? 1 : 0))
    }
}

struct ClientAuditTests {
    @Test("consecutive calls must have the answers of a single store")
    func sequential() {
        var history = CallEvents()
        history.perform(1, get(), .notFound)
        history.perform(2, set("1"), .ok)
        history.perform(3, get(), value("1"))
        history.perform(4, .write(.compareAndSet(key: bytes("x"), old: bytes("1"), new: bytes("2"))), .ok)
        history.perform(
            5, .write(.compareAndSet(key: bytes("x"), old: bytes("1"), new: bytes("3"))), .mismatch(bytes("2")))
        history.perform(6, .write(.delete(key: bytes("x"))), .ok)
        history.perform(7, .write(.increment(key: bytes("x"), by: 4)), value("4"))
        #expect(history.isLinearizable)
        history.perform(8, get(), value("2"))
        #expect(!history.isLinearizable)
        #expect(history.audit.findings.first?.call == 8)
    }

    @Test("a read must not miss a write that ended before the read began")
    func stale() {
        var history = CallEvents()
        history.perform(1, set("1"), .ok)
        history.perform(2, set("2"), .ok)
        history.perform(3, get(), value("1"))
        #expect(!history.isLinearizable)
    }

    @Test("a read during a write may see it or not, but a later read can't miss what an earlier one saw")
    func concurrent() {
        for (first, second, isPossible) in [("1", "2", true), ("2", "2", true), ("1", "1", true), ("2", "1", false)] {
            var history = CallEvents()
            history.perform(1, set("1"), .ok)
            history.call(2, set("2"), by: "writer")
            history.perform(3, get(), value(first))
            history.perform(4, get(), value(second))
            history.answer(2, .ok, to: "writer")
            #expect(history.isLinearizable == isPossible, "\(first) then \(second)")
        }
    }

    @Test("a write with an unknown result may take effect at any later time, once or never")
    func unknown() {
        for (reads, isPossible) in [
            (["1", "1"], true), (["1", "2"], true), (["2", "2"], true), (["2", "1"], false),
        ] {
            var history = CallEvents()
            history.perform(1, set("1"), .ok)
            history.perform(2, set("2"), .unknown)
            for (offset, read) in reads.enumerated() { history.perform(UInt64(3 + offset), get(), value(read)) }
            #expect(history.isLinearizable == isPossible, "\(reads)")
        }
    }

    @Test("a rejected write has no effect")
    func refused() {
        for result in [ClientResult.notLeader(nil), .error("n2 is down")] {
            var history = CallEvents()
            history.perform(1, set("1"), .ok)
            history.perform(2, set("2"), result)
            history.perform(3, get(), value("2"))
            #expect(!history.isLinearizable)
        }
    }

    @Test("a call without an answer may have taken effect")
    func open() {
        var history = CallEvents()
        history.call(1, set("1"), by: "writer")
        history.perform(2, get(), value("1"))
        #expect(history.isLinearizable)
        history.perform(3, get(), .notFound)
        #expect(!history.isLinearizable)
    }

    @Test("a repeated write has one effect and one answer")
    func retried() {
        let increment = Request.write(.increment(key: bytes("n"), by: 1))
        func history(first: ClientResult, again: ClientResult, then read: String) -> Bool {
            var history = CallEvents()
            history.perform(1, increment, first)
            history.perform(2, increment, again, isRetry: true)
            history.perform(3, get("n"), value(read))
            return history.isLinearizable
        }
        #expect(history(first: value("1"), again: value("1"), then: "1"))
        #expect(!history(first: value("1"), again: value("2"), then: "2"), "another answer")
        #expect(!history(first: value("1"), again: value("1"), then: "2"), "another effect")
        #expect(history(first: .unknown, again: value("1"), then: "1"))
        #expect(!history(first: .unknown, again: value("1"), then: "2"))
        #expect(history(first: .unknown, again: .unknown, then: "1"))
    }

    @Test("the answer to a repeated write may omit the conflicting value, but must not differ otherwise")
    func mismatchWithoutValue() {
        let swap = Request.write(.compareAndSet(key: bytes("x"), old: bytes("1"), new: bytes("2")))
        func history(_ first: ClientResult, _ again: ClientResult, value present: String = "3") -> Bool {
            var history = CallEvents()
            history.perform(1, set(present), .ok)
            history.perform(2, swap, first)
            history.perform(3, set("1"), .ok, by: "bob")
            history.perform(4, swap, again, isRetry: true)
            history.perform(5, get(), value("1"))
            return history.isLinearizable
        }
        #expect(history(.mismatch(bytes("3")), .mismatch(nil)))
        #expect(history(.mismatch(nil), .mismatch(nil)), "the first answer was lost on its way")
        #expect(history(.unknown, .mismatch(nil)))
        #expect(!history(.mismatch(bytes("3")), .mismatch(bytes("1"))))
        #expect(!history(.mismatch(bytes("3")), .ok))
        #expect(!history(.mismatch(nil), .mismatch(nil), value: "1"), "the swap had to succeed")
    }

    @Test("a list must have exactly the keys that exist", arguments: [["x"], [], ["x", "y"]])
    func keys(listed: [String]) {
        var history = CallEvents()
        history.perform(1, set("1", "x"), .ok)
        history.perform(2, get("y"), .notFound)
        history.perform(3, .keys(prefix: [], .readindex), .keys(listed.map { Array($0.utf8) }))
        #expect(history.isLinearizable == (listed == ["x"]) && history.audit.unchecked == 0)
    }

    @Test(
        "a page must have the keys between its bounds, and says nothing about others",
        arguments: [(["b", "c"], true), (["b", "d"], false), (["c", "d"], false), (["b"], false)])
    func page(listed: [String], isRight: Bool) {
        var history = CallEvents()
        for (number, key) in zip(1..., ["a", "b", "c", "d"]) { history.perform(UInt64(number), set("1", key), .ok) }
        let request = Request.keys(prefix: [], .readindex, page: ListPage(after: bytes("a"), limit: 1))
        history.perform(5, request, .keys(listed.map(bytes)))
        #expect(history.isLinearizable == isRight && history.audit.unchecked == 0)
    }

    @Test("the value that a key had on older disks may be any, but only one")
    func olderDisks() {
        let increment = Request.write(.increment(key: bytes("x"), by: 2))
        let swap = Request.write(.compareAndSet(key: bytes("x"), old: bytes("7"), new: bytes("8")))
        let firsts: [(request: Request, result: ClientResult, then: ClientResult)] = [
            (get(), value("7"), value("7")), (get(), .notFound, .notFound), (increment, value("9"), value("9")),
            (increment, .mismatch(bytes("a")), value("a")), (swap, .ok, value("8")),
            (swap, .mismatch(bytes("9")), value("9")), (swap, .notFound, .notFound), (set("1"), .ok, value("1")),
            (.write(.delete(key: bytes("x"))), .ok, .notFound),
            (.write(.delete(key: bytes("x"))), .notFound, .notFound),
        ]
        for (request, result, then) in firsts {
            var history = CallEvents()
            for node in 1...3 { history.start(node, with: node == 2 ? [TermRun(term: Term(1), count: 2)] : []) }
            history.perform(1, request, result)
            history.perform(2, get(), then)
            #expect(history.isLinearizable, "\(result) to \(request)")
            history.perform(3, get(), value("another"))
            #expect(!history.isLinearizable)
        }
        for impossible in [ClientResult.mismatch(bytes("7")), .mismatch(bytes("-1"))] {
            var history = CallEvents()
            history.start(1, with: [TermRun(term: Term(1), count: 2)])
            history.perform(1, impossible == .mismatch(bytes("7")) ? swap : increment, impossible)
            #expect(!history.isLinearizable, "\(impossible) to what would have been done")
        }
        // Either of the two reads may have found the initial value, because a write happened between them.
        for first in ["2", "3"] {
            let second = first == "2" ? "3" : "2"
            var history = CallEvents()
            history.start(1, with: [TermRun(term: Term(1), count: 2)])
            history.call(1, get(), by: "a")
            history.call(2, get(), by: "b")
            history.perform(3, set(second), .ok, by: "c")
            history.answer(1, value(second), to: "a")
            history.answer(2, value(first), to: "b")
            #expect(history.isLinearizable)
        }
        var restarted = CallEvents()
        restarted.start(1, with: [])
        restarted.start(1, with: [TermRun(term: Term(1), count: 2)])
        restarted.perform(1, get(), value("7"))
        #expect(!restarted.isLinearizable, "a log of this run holds only what this run's clients wrote")
    }

    @Test("a write with an unknown result that is repeated later may have taken effect long before")
    func lateRetry() {
        var history = CallEvents()
        history.perform(1, set("1"), .unknown)
        history.perform(2, set("2"), .ok, by: "bob")
        history.perform(3, set("1"), .ok, isRetry: true)
        history.perform(4, get(), value("2"))
        #expect(history.isLinearizable)
        history.perform(5, get(), value("3"))
        #expect(!history.isLinearizable)
    }

    @Test("the answer to a late retry must fit what others have seen meanwhile")
    func lateAnswer() {
        func history(answer: String) -> CallEvents {
            let increment = Request.write(.increment(key: bytes("x"), by: 1))
            var history = CallEvents()
            history.perform(1, increment, .unknown)
            history.perform(2, get(), value("1"), by: "bob")
            history.perform(3, set("7"), .ok, by: "bob")
            history.perform(4, increment, value(answer), isRetry: true)
            return history
        }
        #expect(history(answer: "1").isLinearizable)
        #expect(!history(answer: "8").isLinearizable)
    }

    @Test("a search that gives up is undecided, and resumes with the next write")
    func givesUp() {
        var history = CallEvents()
        history.perform(100, set("0"), .ok)
        for number in 0..<20 as Range<UInt64> {
            history.perform(number, .write(.increment(key: bytes("x"), by: 1 << number)), .unknown, by: "s\(number)")
        }
        history.perform(101, get(), value("-1"))
        #expect(history.audit.undecided == 1 && history.audit.isLastReadUndecided)
        #expect(history.isLinearizable, "nothing is proved")
        history.perform(102, set("new"), .ok)
        history.perform(103, get(), value("0"))
        #expect(history.audit.findings.map(\.call) == [103])
    }

    @Test("many writes with unknown results and few values don't stop the search")
    func manyUnknown() {
        var history = CallEvents()
        for number in 0..<60 as Range<UInt64> {
            let swap = Operation.compareAndSet(
                key: bytes("x"), old: bytes("\(number % 5)"), new: bytes("\(number % 4)"))
            history.perform(number, number % 3 == 0 ? set("\(number % 5)") : .write(swap), .unknown, by: "s\(number)")
        }
        history.perform(100, get(), value("never written"))
        #expect(history.audit.findings.map(\.call) == [100] && history.audit.undecided == 0)
    }

    @Test("more open writes than slots are undecided, and never a false finding")
    func tooManyOpen() {
        var history = CallEvents()
        for number in 0..<200 as Range<UInt64> { history.call(number, set("\(number)"), by: "s\(number)") }
        history.perform(200, get(), value("199"))
        for number in 0..<200 as Range<UInt64> { history.answer(number, .ok, to: "s\(number)") }
        history.perform(201, get(), value("150"))
        #expect(history.isLinearizable && history.audit.undecided > 0)
        history.perform(202, get(), value("7"))
        #expect(!history.isLinearizable)
    }

    @Test("a repeated write has taken effect once it is answered, even if the first answer is still missing")
    func retryEndsFirst() {
        var history = CallEvents()
        history.call(1, set("1"))
        history.perform(2, set("1"), .ok, isRetry: true)
        history.perform(3, get(), .notFound, by: "bob")
        history.answer(1, .ok)
        #expect(!history.isLinearizable)
    }

    @Test("a stale answer to a weak read is reported, but is no violation")
    func weakReads() {
        func local() -> Request { .get(key: bytes("x"), .local) }
        var history = CallEvents()
        history.perform(1, set("1"), .ok)
        history.call(2, set("2"), by: "w")
        history.call(3, local(), by: "r")
        history.answer(2, .ok, to: "w")
        history.answer(3, value("1"), to: "r")
        #expect(!history.audit.isLastReadStale, "the write was going on when the read began")
        history.perform(4, local(), value("1"))
        #expect(history.audit.isLastReadStale)
        #expect(history.isLinearizable)
        history.perform(5, local(), value("2"))
        #expect(!history.audit.isLastReadStale)
        history.perform(6, get(), value("2"))
        #expect(history.isLinearizable)
        history.perform(7, get(), value("1"))
        #expect(history.audit.isLastReadStale)
        #expect(!history.isLinearizable, "this one promised more")
    }

    @Test("the answer to a weak read doesn't restrict later answers")
    func weakReadsBindNobody() {
        var history = CallEvents()
        history.perform(1, set("1"), .ok)
        history.call(2, set("2"), by: "w")
        history.perform(3, .get(key: bytes("x"), .local), value("2"), by: "r")
        history.perform(4, get(), value("1"))
        history.answer(2, .ok, to: "w")
        history.perform(5, get(), value("2"))
        #expect(history.isLinearizable)
    }

    @Test("the audit gives the same result as trying every order of the calls", arguments: Effort.sample(of: 0..<40))
    func everyOrder(seed: UInt64) {
        var random = Generator(seed: seed)
        var counts = (possible: 0, impossible: 0)
        for _ in 0..<400 {
            let calls = SmallHistory(&random)
            #expect(calls.isFoundLinearizable == calls.hasOrder, "\(calls)")
            if calls.hasOrder { counts.possible += 1 } else { counts.impossible += 1 }
        }
        #expect(counts.possible > 30 && counts.impossible > 30, "\(counts)")
    }
}

/// Random overlapping calls on one key, with answers that may be right.
private struct SmallHistory {
    struct Call {
        var request: Request
        var result: ClientResult
        var begin: Int
        var end: Int
    }

    var calls: [Call] = []

    init(_ random: inout Generator) {
        for _ in 0..<(2 + random.below(5)) {
            let value = String(random.below(2))
            let request: Request =
                switch random.below(5) {
                case 0: .write(.set(key: bytes("x"), value: bytes(value)))
                case 4: .write(.setIfAbsent(key: bytes("x"), value: bytes(value)))
                case 1: .write(.compareAndSet(key: bytes("x"), old: bytes("0"), new: bytes("1")))
                case 2: .write(.delete(key: bytes("x")))
                default: .get(key: bytes("x"), .readindex)
                }
            let results: [ClientResult] =
                switch request {
                case .get: [.notFound, .value(bytes("0")), .value(bytes("1")), .unknown]
                case .write(.set): [.ok, .ok, .unknown, .notLeader(nil)]
                case .write(.delete): [.ok, .notFound, .unknown]
                default: [.ok, .mismatch(bytes("1")), .notFound, .unknown]
                }
            let begin = Int(random.below(8))
            calls.append(
                Call(
                    request: request, result: results[Int(random.below(UInt64(results.count)))], begin: begin,
                    end: begin + Int(random.below(5))))
        }
    }

    var isFoundLinearizable: Bool {
        var history = CallEvents()
        for moment in 0..<16 {
            for (number, call) in calls.enumerated() where call.begin == moment {
                history.call(UInt64(number + 1), call.request, by: "c\(number)")
            }
            for (number, call) in calls.enumerated() where call.end == moment {
                history.answer(UInt64(number + 1), call.result, to: "c\(number)")
            }
        }
        return history.isLinearizable
    }

    /// Whether some order of the calls explains every answer. Calls with unknown results may be left out.
    var hasOrder: Bool { hasOrder(after: [], value: nil) }

    private func hasOrder(after done: Set<Int>, value: Bytes?) -> Bool {
        let rest = calls.indices.filter { !done.contains($0) && calls[$0].result != .notLeader(nil) }
        if rest.allSatisfy({ calls[$0].result == .unknown }) { return true }
        for next in rest {
            // A call can't come before one that had ended when it began.
            let isEarly = rest.contains { calls[$0].result != .unknown && calls[$0].end < calls[next].begin }
            guard !isEarly else { continue }
            var outcome = Outcome.done
            var after = value
            switch calls[next].request {
            case .write(let operation): (after, outcome) = operation.applied(to: value)
            case .get: outcome = value.map { .value($0) } ?? .notFound
            case .keys: continue
            }
            let fits = calls[next].result == .unknown || calls[next].result == ClientResult(outcome)
            if fits, hasOrder(after: done.union([next]), value: after) { return true }
        }
        return false
    }
}
