@testable import Picture
@testable import RaftCore

// Tallies, compared with the memory of the node that counts.
extension Truth {
    func isBallot(_ tally: Tally?, of raft: Raft) -> Bool {
        switch raft.role {
        case .candidate(let ballot), .preCandidate(let ballot):
            tally?.counts(ballot.granted, no: ballot.rejected, in: raft.configuration) == true
        default: false
        }
    }

    func isRound(_ tally: Tally, of raft: Raft) -> Bool {
        guard case .leader(let leadership) = raft.role else { return false }
        return leadership.reads.pending.contains { read in
            tally.counts(raft.confirming(read.round, leadership), in: raft.configuration)
        }
    }
}

extension Tally {
    /// Whether the tally has a mark for each voter of a configuration, these answers, and the verdict of Raft itself.
    package func counts(_ yes: NodeSet, no: NodeSet = [], in members: Configuration) -> Bool {
        let sets = [members.outgoing, members.voters].filter { !$0.isEmpty }
        let expected = sets.flatMap { $0 }.map {
            "\($0.rawValue)" + (yes.contains($0) ? "✓" : no.contains($0) ? "✗" : "·")
        }
        let shown = marks[0].split(separator: " ").filter { $0.first?.isNumber == true }.map(String.init)
        return shown == expected && groups.map(\.needed) == sets.map { $0.count / 2 + 1 }
            && isMajority == members.isMajority(yes)
    }
}
