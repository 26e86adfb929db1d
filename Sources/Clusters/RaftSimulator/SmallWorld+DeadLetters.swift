import RaftCore

// Removes messages that no longer matter, so that there are fewer states.

extension SmallWorld {
    /// Removes the messages that can no longer affect their receivers, in `state` or in any later state. Whether they
    /// were ever sent makes no difference to what can happen.
    ///
    /// Each reason below shows that the message, delivered now or later, changes nothing and triggers only messages
    /// that were sent before. The reasons assume all safety rules, no snapshots and no membership changes. If one of
    /// these assumptions is false, nothing is removed.
    func forgetDeadLetters(in state: inout State) {
        guard bounds.isReduced, settings.rules == .all, bounds.snapshots == 0, bounds.changes == 0 else { return }
        let canCrash = pasts[state.past].crashes < bounds.crashes
        let (letters, standings, last) = (letters, standings, Term(bounds.terms))
        var told = UInt64.zero
        state.messages.removeAll { number in
            let letter = letters[Int(number)]
            let receiver = standings[Int(state.servers[letter.to])]
            let sender = standings[Int(state.servers[letter.from])]
            if receiver.ignores(letter, from: sender, canCrash: canCrash, lastTerm: last) { return true }
            guard receiver.onlyLearnsTerm(letter, canCrash: canCrash, lastTerm: last) else { return false }
            defer { told |= 1 << UInt64(letter.to) }
            return told & 1 << UInt64(letter.to) != 0
        }
    }

    /// The parts of a message that decide whether it still matters.
    struct Letter: Sendable {
        var from: Int
        var to: Int
        var term: Term
        var kind: Kind

        enum Kind: Sendable {
            case voteRequest
            case voteResponse
            case append(proven: LogIndex, commit: LogIndex)
            case accepted(LogIndex)
            case rejected(previous: LogIndex)
            case lost
            case timeoutNow
            case snapshot
            case snapshotResponse
            case readIndex
        }

        init(_ message: Message) {
            from = Int(message.from.rawValue) - 1
            to = Int(message.to.rawValue) - 1
            term = message.term
            switch message.body {
            case .voteRequest: kind = .voteRequest
            case .voteResponse: kind = .voteResponse
            case .append(let append):
                let proven = append.previous.index.advanced(by: append.entries.count)
                kind = .append(proven: proven, commit: min(append.commit, proven))
            case .appendResponse(let response):
                switch response.outcome {
                case .accepted(let match): kind = .accepted(match)
                case .rejected(let previous, _): kind = .rejected(previous: previous)
                case .lost: kind = .lost
                }
            case .timeoutNow: kind = .timeoutNow
            case .snapshot: kind = .snapshot
            case .snapshotResponse: kind = .snapshotResponse
            case .readIndexRequest, .readIndexResponse: kind = .readIndex
            }
        }
    }

    /// The parts of a node that decide which messages still matter to it, and which moves it allows.
    struct StateWord: Sendable {
        let term: Term
        let role: RoleName
        let isWriting: Bool
        /// Whether it has committed entries that its snapshot doesn't contain.
        let hasNewCommits: Bool
        private let durableTerm: Term
        private let vote: Int?
        private let commit: LogIndex
        /// The last index up to which a follower's log is on disk and known to match the leader's.
        private let promised: LogIndex
        /// The last index at which each node is known to match, by the node's index; zero unless this is a leader.
        private var match = SIMD8<UInt64>()

        init(_ server: SmallServer) {
            let raft = server.raft
            term = raft.currentTerm
            role = raft.role.name
            isWriting = !server.writes.isEmpty
            hasNewCommits = raft.commitIndex > raft.snapshot?.last.index ?? .zero
            durableTerm = server.disk.hardState.term
            vote = server.disk.hardState.vote.map { Int($0.rawValue) - 1 }
            commit = raft.commitIndex
            promised = min(raft.verifiedIndex, raft.durableIndex)
            guard case .leader(let leadership) = raft.role else { return }
            for peer in leadership.peers { match[Int(peer.peer.rawValue) - 1] = peer.match.rawValue }
        }

        /// Whether `letter` can no longer affect the node.
        func ignores(_ letter: Letter, from sender: StateWord, canCrash: Bool, lastTerm: Term) -> Bool {
            // A crash may undo a term that isn't on disk, and then the message matters again. Some cases also need a
            // node that isn't writing: until its writes complete, it holds back responses, so these were not all sent
            // before.
            guard letter.term <= durableTerm else { return false }
            let isPast = letter.term < durableTerm
            let isPresent = letter.term == term
            switch letter.kind {
            case .voteRequest:
                // Either the vote is rejected for good, and the rejection can't inform the candidate of a later term
                // because there is none. Or the vote was granted, and the candidate no longer counts votes.
                guard durableTerm == lastTerm, !isWriting else { return false }
                guard !isPast else { return true }
                guard let vote else { return false }
                return vote != letter.from || sender.durableTerm == lastTerm && sender.role != .candidate
            case .voteResponse:
                // Responses from earlier terms are ignored, and every candidacy starts a new term.
                return isPast || isPresent && role != .candidate
            case .append(let proven, let commit):
                guard !isWriting else { return false }
                // The message is rejected, and the rejection doesn't affect a sender that can't lead in the last term.
                if isPast, durableTerm == lastTerm { return sender.follows(lastTerm, canCrash: canCrash) }
                // The follower keeps these entries for the rest of the term, and it has acknowledged every greater
                // match in a message of its own.
                guard !canCrash, letter.term == lastTerm, isPresent, role == .follower else { return false }
                return promised > .zero && proven <= promised && commit <= self.commit
            case .accepted(let index):
                // A leader ignores a match below the one that it knows.
                return isPast || isPresent && hasLearned(index, of: letter.from)
            case .rejected(let previous):
                // A leader doesn't move back below the match that it knows.
                return isPast || isPresent && hasLearned(previous.previous, of: letter.from)
            case .timeoutNow, .snapshotResponse: return isPast
            case .snapshot, .lost: return false
            // There are no reads in a small world.
            case .readIndex: return false
            }
        }

        /// Whether the node learns nothing from a response about `index`. A leader doesn't if it knows a greater match,
        /// and a follower never leads in this term. A candidate may learn something: it may have led an earlier term,
        /// and the rejection of a message from that time carries the present term.
        private func hasLearned(_ index: LogIndex, of server: Int) -> Bool {
            switch role {
            case .follower: true
            case .leader: index.rawValue < match[server]
            case .candidate, .precandidate: false
            }
        }

        /// Whether `letter` only informs the node that the last term has started. One such message is enough.
        func onlyLearnsTerm(_ letter: Letter, canCrash: Bool, lastTerm: Term) -> Bool {
            guard case .rejected = letter.kind, letter.term == lastTerm else { return false }
            return term < lastTerm && follows(lastTerm, canCrash: canCrash)
        }

        /// Whether the node can't become the leader of the last term. Either it is a follower in that term. Or it leads
        /// the term before, and only a message of the last term ends its leadership and makes it a follower.
        private func follows(_ lastTerm: Term, canCrash: Bool) -> Bool {
            if durableTerm == lastTerm { return role == .follower }
            return role == .leader && term == durableTerm && term.next == lastTerm && !canCrash
        }
    }
}
