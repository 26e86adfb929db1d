import KeyValue
import RaftCore
import RaftEvents

/// Something that has happened, as a line of the history. The `String` of a case names an entry, a call or a message.
package enum News: Hashable, Sendable {
    // The user's commands, faults and steps.
    /// A command and its text, until news of its effect replaces it.
    case command(CommandName?, String)
    case fault(FaultNews)
    /// The copies of one message, and the number of other messages that were lost with them. `isChosen` if the user has
    /// dropped it.
    case lost(String, from: NodeID, to: NodeSet, others: Int, isChosen: Bool)
    /// Messages that still waited for their latency inside a node when it stopped.
    case lostWithSender(NodeSet)
    case duplicated(String, from: NodeID, to: NodeID)
    /// A node has skipped a rule that is off, for the first time.
    case skipped(NodeID, rule: String)
    /// The writes per second of a load; `nil` at its end.
    case load(Int?)
    /// A time without an answer under traffic, when it has ended.
    case outage(Outage)
    case step(StepNews)

    // Writes (paper §5.3).
    /// A client has begun with the node that answered its last call, although that node can't serve it any more.
    case remembered(String, NodeID, call: UInt64)
    case reached(String, leader: NodeID, Arrival, call: UInt64)
    case sent(NodeID, LogPosition, String)
    case stored(NodeSet, String, leader: NodeID)
    /// A client has sent its write again, to a leader that doesn't have the first entry.
    case askedAgain(NodeID, String)
    /// A leader has appended a write that its log already had.
    case retried(NodeID, String)
    /// `isStep` if an answer or a further entry is still to come.
    case committed(NodeID, LogPosition, String, Tally?, isStep: Bool)
    /// An entry of an earlier term was committed with one of the leader's own (paper §5.4.2).
    case committedOlder(NodeID, LogPosition, String)
    case fate(WriteFate)
    case answered(Answer)
    case changedVoters(NodeID, NodeSet)

    // Reads (thesis §6.4).
    case forwardedRead(String, NodeID, leader: NodeID)
    case checkedLeadership(NodeID, String)
    case confirmedLeader(NodeID, Tally)

    // Elections (paper §5.2).
    case askedForPreVotes(NodeID)
    case askedForVotes(NodeID, Term, hasTimedOut: Bool)
    /// A candidate sends nothing until its disk has stored its own vote.
    case stalledAsCandidate(NodeID, Term, DiskCondition)
    /// The term is `nil` for a pre-vote.
    case refusedVote(NodeSet, candidate: NodeID, Term?, Refusal)
    case campaignedInVain(LostElections)
    case splitVote(Term)
    /// `voters` doesn't include the winner.
    case won(NodeID, Term, voters: NodeSet)
    case steppedDown(NodeID, RoleChange.Reason, Term)
    case handedOver(NodeID, to: NodeID)
    case gaveUpTransfer(NodeID, to: NodeID)

    // Repairs (paper §5.3, §7).
    case repaired(NodeID, by: NodeID, RepairStep)
    /// The text names the first and the last removed command; `nil` if none was removed.
    case overwritten(Range<LogIndex>, String?, on: NodeID)
    case caughtUp(NodeSet)
    /// `isAsked` if a command has caused it.
    case tookSnapshot(NodeSet, LogIndex, isAsked: Bool)
    case sentSnapshot(NodeID, to: NodeID)
    case installedSnapshot(NodeID)

    // Runs of similar lines.
    case calls(CallTally)
    case elections(Int, winners: NodeSet, last: NodeID, Term)
    case commits(NodeID, ClosedRange<LogIndex>)

    /// A line about more entries says how many they are.
    static let listedEntriesMax = 3

    /// The way in which a write has come to a leader.
    package enum Arrival: Hashable, Sendable {
        case direct, atReplacedLeader
        case redirected(by: NodeID)
    }

    /// The reason why a vote or a pre-vote was refused (paper §5.4.1; thesis §9.6).
    package enum Refusal: Hashable, Sendable {
        /// The candidate's last entry is of an earlier term than the voter's. Its log may well be longer.
        case olderTerm
        /// The logs end in the same term.
        case shorterLog
        /// The voter leads, or has just heard from its leader.
        case hasLeader
    }

    /// The end of a call. Long keys and values are cut.
    package struct Answer: Hashable, Sendable {
        package let call: UInt64
        package let request: Request
        package let result: ClientResult
        /// The node that was asked; `nil` if that isn't known.
        package let node: NodeID?
        /// A write that was still open when this read began.
        var overlapped: Request?
        /// True if the user has repeated an earlier write.
        let isRetry: Bool
        /// True if that write had been applied, so that the result is the one from then.
        var isEarlierAnswer = false
    }

    /// The kinds of messages that the clock slows down for after a piece of news.
    enum Subject: Hashable, Sendable {
        case votes, entries, read
    }

    var subject: Subject? {
        switch self {
        case .repaired(_, _, .refusedAgain), .repaired(_, _, .foundConflict): nil
        case .sent, .retried, .repaired, .overwritten, .sentSnapshot, .installedSnapshot: .entries
        case .forwardedRead, .checkedLeadership, .confirmedLeader: .read
        case .askedForPreVotes, .askedForVotes, .handedOver: .votes
        default: nil
        }
    }

    var repairStep: RepairStep? { if case .repaired(_, _, let step) = self { step } else { nil } }
    package var isFate: Bool { if case .fate = self { true } else { false } }
    var isCommand: Bool { if case .command = self { true } else { false } }
    package var lostElections: LostElections? { if case .campaignedInVain(let lost) = self { lost } else { nil } }
    var isCampaign: Bool { lostElections != nil }
    var isFault: Bool { if case .fault = self { true } else { false } }
    var isOutage: Bool { if case .outage = self { true } else { false } }
    var isStep: Bool { if case .step = self { true } else { false } }

    /// True for the commands with which a script arranges a scene. Its faults and repairs belong to the story.
    package var isStaging: Bool {
        switch self {
        case .command, .step, .fault(.timers), .fault(.held), .fault(.released), .fault(.options): true
        default: false
        }
    }

    /// True for a step of the frozen clock that has changed nothing. The next line takes its place.
    var isIdleStep: Bool {
        switch self {
        case .step(.got), .step(.woke), .step(.unread), .step(.sentHeartbeats): true
        default: false
        }
    }

    /// True if a node has stopped by itself. That may happen right after any command.
    var isBreakdown: Bool {
        switch self {
        case .fault(.failed), .fault(.halted): true
        default: false
        }
    }

    /// True for the lines that stay in sight longest.
    package var isTurningPoint: Bool {
        switch self {
        case .fault, .won, .elections, .campaignedInVain, .splitVote, .steppedDown, .changedVoters, .skipped, .outage:
            true
        case .overwritten(let entries, _, _): entries.count > News.listedEntriesMax
        default: false
        }
    }

    /// True for a successful write, and for the fate of one.
    package var isOutcomeOfWrite: Bool { if case .answered(let answer) = self { answer.result == .ok } else { isFate } }

    var isLoss: Bool {
        switch self {
        case .lost, .lostWithSender: true
        default: false
        }
    }
}
