import Dispatch
import Essentials
import Synchronization

/// Work on all cores whose results are used in order.
package enum Parallel {
    private struct State<Result> {
        /// The next number to work on, and the next one whose result is used; `nil` after the last.
        var next: UInt64?
        var used: UInt64?
        /// The results that wait for an earlier one.
        var results: [UInt64: Result] = [:]
    }

    /// Calls `work` for each number, several at a time, and `use` with the results in the order of the numbers.
    ///
    /// - Parameter use: Returns false to end the work. Later results are dropped.
    package static func forEach<Result: Sendable>(
        in numbers: ClosedRange<UInt64>, _ work: @Sendable (UInt64) -> Result,
        use: @Sendable (UInt64, Result) -> Bool
    ) {
        @Sendable func after(_ number: UInt64) -> UInt64? { number < numbers.upperBound ? number + 1 : nil }
        let state = Mutex(State<Result>(next: numbers.lowerBound, used: numbers.lowerBound))
        DispatchQueue.concurrentPerform(iterations: ProcessInfo.processInfo.activeProcessorCount) { _ in
            while let number = state.withLock({ state in
                defer { state.next = state.next.flatMap(after) }
                return state.next
            }) {
                let result = work(number)
                state.withLock { state in
                    state.results[number] = result
                    while let used = state.used, let result = state.results.removeValue(forKey: used) {
                        let continues = use(used, result)
                        state.used = continues ? after(used) : nil
                        if !continues { state.next = nil }
                    }
                }
            }
        }
    }
}
