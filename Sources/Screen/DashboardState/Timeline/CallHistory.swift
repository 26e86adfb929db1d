import KeyValue
import RaftCore
import RaftEvents

/// The latest calls of clients with their answers, without those of a load.
package struct CallHistory: Sendable {
    package struct Operation: Sendable {
        package var call: ClientCall
        package var at: Instant
        /// The timeline index of the event that reported the call.
        package var index: Int
        /// `nil` while the call is open.
        package var answer: Answer?
    }

    package struct Answer: Sendable {
        package var result: ClientResult
        package var at: Instant
        package var index: Int
    }

    package private(set) var operations: [Operation] = []

    private static let operationsMax = 200

    mutating func apply(_ event: Event, index: Int) {
        switch event.kind {
        case .began: operations = []
        case .called(let call) where call.owner == .user:
            operations.append(Operation(call: call, at: event.at, index: index))
            if operations.count > 2 * CallHistory.operationsMax { operations.removeFirst(CallHistory.operationsMax) }
        case .returned(let answer) where answer.owner == .user:
            guard let number = operations.lastIndex(where: { $0.call.call == answer.call }) else { return }
            operations[number].answer = Answer(result: answer.result, at: event.at, index: index)
        default: break
        }
    }
}
