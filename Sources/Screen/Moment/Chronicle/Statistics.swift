import KeyValue
import RaftCore
import RaftEvents

/// The numbers of commits, elections and successful writes of a load (steady writes by clients) in each short interval
/// of cluster time.
package struct Statistics: Sendable {
    /// An interval of cluster time.
    package struct Stretch {
        fileprivate var number: Int64
        package var commits: Int = 0
        package var elections: Int = 0
        /// Successful writes of a load.
        package var loaded: Int = 0
    }

    private var stretches: [Stretch] = []

    /// The length of an interval.
    static let stretch = Interval.milliseconds(250)
    private static let stretchesMax = 480

    mutating func apply(_ event: Event) {
        if case .returned(let answer) = event.kind, answer.result.isOK, Load.number(of: answer.client) != nil {
            change(at: event.at) { $0.loaded += 1 }
        }
        guard case .node(_, _, .raft(let observation)) = event.kind else { return }
        switch observation {
        case .committed(let committed):
            // Count an entry once: at the leader, not when followers learn that it is committed.
            guard committed.stored != nil else { return }
            change(at: event.at) { $0.commits += committed.from.distance(to: committed.to) }
        case .roleChanged(let change) where change.role == .candidate:
            self.change(at: event.at) { $0.elections += 1 }
        default: break
        }
    }

    private mutating func change(at moment: Instant, _ body: (inout Stretch) -> Void) {
        let number = moment.nanoseconds / Statistics.stretch.nanoseconds
        if stretches.last?.number != number { stretches.append(Stretch(number: number)) }
        body(&stretches[stretches.count - 1])
        if stretches.count > 2 * Statistics.stretchesMax { stretches.removeFirst(Statistics.stretchesMax) }
    }

    /// Returns a number per second of cluster time, over the last two seconds.
    package func perSecond(_ value: (Stretch) -> Int, at now: Instant) -> Double {
        let span = 8
        return Double(series(value, span, until: now).reduce(0, +)) / (Statistics.stretch.seconds * Double(span))
    }

    /// Returns a number in each of the last `count` intervals before `now`, the latest last.
    package func series(_ value: (Stretch) -> Int, _ count: Int, until now: Instant) -> [Int] {
        let last = now.nanoseconds / Statistics.stretch.nanoseconds
        var numbers = Array(repeating: 0, count: max(0, count))
        for stretch in stretches.reversed() {
            let index = count - 1 - Int(last - stretch.number)
            guard index >= 0 else { break }
            if index < count { numbers[index] += value(stretch) }
        }
        return numbers
    }
}
