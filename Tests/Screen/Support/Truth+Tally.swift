@testable import RaftCore
@testable import ScreenContent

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
        let expected = sets.map { voters in
            let silent = voters.subtracting(yes).subtracting(no)
            return voters.intersection(yes).map { "\($0)" } + silent.map { _ in "○" }
                + voters.subtracting(yes).intersection(no).map { _ in "✗" }
        }
        let shown = lines(isNamed: true).map { line in
            line.split { " ┃".contains($0) }.map(String.init).filter { $0 != "old" && $0 != "new" }
        }
        return shown == expected && groups.map(\.needed) == sets.map { $0.count / 2 + 1 }
            && isMajority == members.isMajority(yes)
    }
}
