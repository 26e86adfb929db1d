import Basics
import KeyValue

/// The results of a run of calls.
package struct CallTally: Hashable, Sendable {
    private var writes = 0
    private var reads = 0
    /// The calls that the store has answered, and the successful writes among them.
    private var answered = 0
    private var done = 0
    private var unanswered = 0
    /// The lowest and the highest number of a call.
    package private(set) var numbers: ClosedRange<UInt64>

    init(_ answer: News.Answer) {
        if answer.request.isRead { reads = 1 } else { writes = 1 }
        if answer.result.isAnswer { answered = 1 }
        if answer.result.isOK { done = writes }
        if answer.result == .unknown { unanswered = 1 }
        numbers = answer.call...answer.call
    }

    package var count: Int { writes + reads }
    /// True if all calls are successful writes.
    var isAllDone: Bool { done == count }

    func adding(_ other: CallTally) -> CallTally {
        var sum = self
        sum.writes += other.writes
        sum.reads += other.reads
        sum.answered += other.answered
        sum.done += other.done
        sum.unanswered += other.unanswered
        sum.numbers =
            min(numbers.lowerBound, other.numbers.lowerBound)...max(numbers.upperBound, other.numbers.upperBound)
        return sum
    }

    /// `17 writes: ok.`, or `3 writes and 1 read: 2 answered, 2 refused.`
    var text: String {
        let calls = [(writes, "write"), (reads, "read")].filter { $0.0 > 0 }.map { $0.of($1, $1 + "s") }
        let results = [
            (answered, answered == done ? "ok" : "answered"), (count - answered - unanswered, "refused"),
            (unanswered, "without an answer"),
        ].filter { $0.0 > 0 }
        let words = results.map { results.count == 1 ? $1 : "\($0) \($1)" }
        return calls.joined(separator: " and ") + ": " + words.joined(separator: ", ") + "."
    }
}
