// Measures the answers for 500 random boards of seven logs with up to twelve entries. They obey Log Matching, but many
// can't exist, which makes the search for a history take longest.
import Foundation
import Futures
import RaftCore

var random = Generator(seed: 1)
var slowest = (outlook: Duration.zero, origin: Duration.zero)
var verdicts: [String: Int] = [:]
let clock = ContinuousClock()
for _ in 1...500 {
    var branches: [[Term]] = [[]]
    for term in 1...8 + random.below(20) {
        let parent = branches[branches.count - 1 - Int(random.below(UInt64(min(4, branches.count))))]
        branches.append(
            Array((parent.prefix(11) + repeatElement(Term(term), count: 1 + Int(random.below(3)))).prefix(12)))
    }
    let board = Board((1...7).map { _ in Board.Row(log: branches[branches.count - 1 - Int(random.below(8))]) })
    slowest.outlook = max(slowest.outlook, clock.measure { precondition(!Outlook(board).lines.isEmpty) })
    slowest.origin = max(slowest.origin, clock.measure { verdicts[Origin(board).verdict.rawValue, default: 0] += 1 })
}
print("who can win, and all fates: at most \(slowest.outlook)")
print("can the logs exist: at most \(slowest.origin); \(verdicts)")
