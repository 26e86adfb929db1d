import ClusterControl
import RaftCore
import RaftEvents

/// The elections of a transcript that must have the same winner in a replay.
struct RepeatedElections {
    /// An election that ended before step `end` of the transcript. To let `winner` win again, the script holds the
    /// election timers of the nodes in `held`.
    struct Election {
        var end: Int
        /// `nil` if no node may win yet, because a pin starts the election.
        var winner: NodeID?
        var held: [NodeID]
    }

    /// By the index of the step before them; -1 for the beginning.
    private(set) var elections: [Int: Election] = [:]
    private let transcript: Transcript
    private var steps: [Transcript.Step] { transcript.steps }

    init(in transcript: Transcript, around pins: [Pin]) {
        self.transcript = transcript
        elections = findElections()
        for pin in pins { splitElection(at: pin, among: pins) }
    }

    /// Finds the elections and the steps around them. No timers are held where the original commands decided who leads.
    private func findElections() -> [Int: Election] {
        var elections: [Int: Election] = [:]
        // The step after which the leader may have been lost, and the leader then.
        var (begin, former) = (-1, NodeID?.none)
        for end in 0...steps.count {
            guard let winner = end < steps.count ? steps[end].leader : transcript.leader else { continue }
            let between = steps[max(0, begin)..<end]
            // A leader that was lost and came back was elected, too.
            if winner != former || between.contains(where: { $0.leader == nil }) {
                let hasHeldTimers = end < steps.count ? steps[end].hasHeldTimers : transcript.hasHeldTimers
                let isFree =
                    transcript.began?.engine == nil && !hasHeldTimers
                    && !between.contains { $0.hasHeldTimers || $0.command.has(.decidesLeader) }
                let all = begin < 0 ? (transcript.began?.nodes ?? 0).nodes : steps[begin].running
                let held = isFree ? all.filter { $0 != winner } : []
                elections[begin] = Election(end: end, winner: winner, held: held)
            }
            (begin, former) = (end, winner)
        }
        return elections
    }

    /// Lets no election begin before the one that a pin starts, and the original winner win after it.
    private mutating func splitElection(at pin: Pin, among pins: [Pin]) {
        guard pin.election != nil else { return }
        let (first, last) = (pin.steps.lowerBound, pin.steps.upperBound)
        let earlier = pins.last { $0.steps.upperBound < first }?.steps.upperBound ?? -1
        let begin = pin.holdsTimers ? max(earlier, steps[..<first].lastIndex { $0.leader != nil } ?? -1) : first
        elections = elections.filter { !(begin..<last).contains($0.key) }
        for key in elections.keys where key < first && elections[key]?.end ?? 0 > first {
            elections[key]?.end = first
            elections[key]?.winner = nil
        }
        let running = steps[last].running
        if pin.holdsTimers { elections[begin] = Election(end: first, winner: nil, held: running) }
        let end = steps[(last + 1)...].firstIndex { $0.leader != nil } ?? steps.count
        guard !steps[last].hasHeldTimers, let winner = end < steps.count ? steps[end].leader : transcript.leader else {
            return
        }
        elections[last] = Election(end: end, winner: winner, held: running.filter { $0 != winner })
    }
}

extension Int {
    /// The nodes from 1 to this number.
    fileprivate var nodes: [NodeID] { self > 0 ? (1...self).map { NodeID($0) } : [] }
}
