import RaftCore
import RaftEvents

// Which rule of Raft each event shows, if any.

extension Event {
    /// The rule of Raft that this event shows, and the node that followed the rule; `nil` if the event shows none.
    ///
    /// Three rules have no events, because they only prevent something: reads wait for an entry of the leader's own
    /// term, entries after a snapshot stay in the log, and a client receives only the result of its own entry.
    package var firedRule: (line: RuleLine, node: NodeID)? {
        switch kind {
        case .node(let node, _, let event): event.firedRule.map { ($0, node) }
        case .sent(let sent) where sent.copyOf == nil: sent.message.firedRule.map { ($0, sent.message.from) }
        default: nil
        }
    }
}

extension NodeEvent {
    fileprivate var firedRule: RuleLine? {
        switch self {
        case .raft(let observation): observation.firedRule
        case .started(let started): started.incarnation == .first ? .persist : .identity
        case .applied(let applied): applied.isDuplicate ? .exactlyOnce : .apply
        case .snapshot(let step): step.stage == .restored ? .snapshotSessions : .takeSnapshot
        case .stopped, .unwiped, .paused, .resumed, .timerHeld, .timerFreed, .disk, .failed, .hungUp, .reported, .state,
            .salvaged, .excluded, .ignores:
            nil
        }
    }
}

extension Observation {
    fileprivate var firedRule: RuleLine? {
        switch self {
        case .termChanged(let change): change.peer == nil ? .campaign : .laterTerm
        case .roleChanged(let change): change.firedRule
        case .voteCast(let cast): cast.firedRule
        case .voteCounted(let counted): counted.isPreVote ? .preVote : .majorityElects
        case .truncated(let truncated): truncated.last > truncated.first ? .truncateTail : .truncateOnConflict
        case .appendRejected(let rejected): rejected.isEarlierTerm ? .earlierTerm : .logMatching
        case .progressed(let progressed): progressed.firedRule
        case .committed(let committed): committed.stored == nil ? .commitProven : .majorityCommits
        case .heldBack: .commitOwnTerm
        case .persisted: .persist
        case .readRound: .readMajority
        case .configured(let configured): configured.members.isJoint ? .joint : .membersInLog
        case .changeRejected(let rejected): rejected.firedRule
        case .compacted: .takeSnapshot
        case .snapshotReceived, .snapshotInstalled: .sendSnapshot
        case .transfer: .transfer
        case .diskLost: .identity
        case .diskHung(let hung): hung.target == nil ? nil : .transfer
        case .lease: .lease
        case .timerSet, .appended, .halted, .skipped: nil
        }
    }
}

extension RoleChange {
    fileprivate var firedRule: RuleLine? {
        switch reason {
        case .electionTimeout: .electionTimeout
        case .requested: .transfer
        case .preVoteWon: .campaign
        case .electionWon, .electionLost: .majorityElects
        case .laterTerm: .laterTerm
        case .leaderDiscovered: .heartbeat
        case .votedForAnother: .voteOnce
        case .majorityLost: .checkQuorum
        case .removed: .membersInLog
        case .unseen: nil
        }
    }
}

extension VoteCast {
    fileprivate var firedRule: RuleLine? {
        switch reason {
        case nil where !isGranted: nil
        case nil: isPreVote ? .preVote : .voteOnce
        case .alreadyVoted: .voteOnce
        case .newerLog: .electionRestriction
        case .leaderAlive, .justStarted: .leaderAlive
        case .earlierTerm: .earlierTerm
        case .notAVoter, .notAMember: .identity
        }
    }
}

extension Progressed {
    fileprivate var firedRule: RuleLine {
        if installing != nil { return .sendSnapshot }
        return isProbing ? .probe : .replicate
    }
}

extension ChangeRejected {
    fileprivate var firedRule: RuleLine? {
        switch reason {
        case .termNotCommitted: .changeAfterCommit
        case .changeOpen: .oneChange
        case .transferOpen: .transfer
        case .notLeader, .lastVoter, .noMajority, .nothingToChange: nil
        }
    }
}

extension RecordedMessage {
    fileprivate var firedRule: RuleLine? {
        switch kind {
        case .voteRequest: isPreVote == true ? .preVote : .campaign
        case .append: isHeartbeat ? .heartbeat : .replicate
        case .timeoutNow: .transfer
        case .snapshot: .sendSnapshot
        case .readIndexRequest, .readIndexResponse: .readMajority
        case .proposal, .transferRequest, .other: nil
        // The decision behind a response has an event of its own.
        case .voteResponse, .appendResponse, .snapshotResponse: nil
        }
    }
}
